/** Tests the panel's SMS routes against prepared answers of the business process. */
import { splitSms } from '#cluster/rules/sms/model/sms-text.js';
import { sendSms } from '#web-admin/features/platform/alerts/send-sms.js';
import { commandsOver } from '#web-admin/site-state/local-commands.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';

spec('SMS in the panel', (it) => {
  it('shows numbers, texts and the gateway only to the roles that need them', async () => {
    const panel = await openPanel();
    const send = async (role: string, url: string, payload?: object) => {
      const headers = panel.headers(await panel.logIn([role]));
      return (await panel.server.inject({ url, headers, ...(payload && { method: 'POST', payload }) })).body;
    };
    const gateway = { kind: 'http', url: 'https://sms/?key=s3cret' };
    const settings = { isEnabled: true, gateway, perSecond: 1, perNumberPerDay: 1, templates: [] };
    panel.answers.set('smsSettings', {
      version: 1,
      settings,
      hasSecret: false,
      callback: { token: 'none', earlierTokens: 0 },
    });
    panel.answers.set('smsOptOuts', { entries: [{ number: '+8613800138000', by: null, wallMs: 1 }] });
    panel.answers.set('smsText', { text: '请复诊' });
    assert.match(await send('operations', '/api/sms/settings'), /s3cret/);
    assert.not.match(await send('supervisor', '/api/sms/settings'), /s3cret/);
    assert.match(await send('operations', '/api/sms/opt-outs/search', {}), '+86138****8000');
    assert.match(await send('operations', '/api/sms/messages/1'), 'PANEL_NOT_ALLOWED');
    assert.match(await send('complianceOfficer', '/api/sms/messages/1'), '请复诊');
    assert.is(panel.store.entries.at(-1)?.action, 'smsRead');
  });

  it('audits a search by number of a user who sees masked numbers', async () => {
    const panel = await openPanel();
    const headers = panel.headers(await panel.logIn(['auditor']));
    panel.answers.set('smsMessages', { entries: [] });
    panel.answers.set('smsOptOuts', { entries: [] });
    for (const url of ['/api/sms/messages/search', '/api/sms/opt-outs/search'])
      for (const payload of [{}, { number: '13800130901' }]) {
        const { statusCode } = await panel.server.inject({ url, headers, method: 'POST', payload });
        assert.is(statusCode, 200);
      }
    const searches = panel.store.entries.filter(({ action }) => action === 'numberSearched');
    assert.equal(
      searches.map(({ subject }) => subject),
      ['138****0901', '138****0901'],
    );
  });

  it('does not repeat an alert that has reached some of its numbers', async () => {
    const commands = commandsOver((_process, _method, { number }) =>
      number === 'bad' ? Promise.reject(new Error('refused')) : Promise.resolve({ problem: null }),
    );
    const kindOf = async (...numbers: string[]) => (await sendSms(commands, numbers, 'x'))?.kind;
    assert.equal(
      [await kindOf('1'), await kindOf('1', 'bad'), await kindOf('bad')],
      [undefined, 'partial', 'rejected'],
    );
  });

  it('splits texts at 70 characters', () => {
    assert.equal(
      [70, 71, 134, 135].map((length) => splitSms('好'.repeat(length)).length),
      [1, 2, 2, 3],
    );
  });
});
