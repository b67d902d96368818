/** Requests that try to deny service to other users. */
import { configErrors } from '#cluster/schema/errors.js';
import { FakeStore } from '#test/support/fakes/fake-store.js';
import { FIRST_CODE, openPanel } from '#test/support/panel/open-panel.js';
import { post, totpCodeOf } from '#test/support/panel/visit.js';
import { assert, spec } from '#test/support/spec.js';

const MANAGER = { name: 'li.na', password: 'correct horse battery' };

spec('abuse of the panel', (it) => {
  it('cannot lock the duty manager out of a known browser by guessing from the same address', async () => {
    const panel = await openPanel();
    const pending = await post(panel, '/api/session/first', {
      ...MANAGER,
      code: FIRST_CODE,
      displayName: '李娜',
    });
    const enrolment = await post(panel, '/api/session/totp/enrol', {}, pending.cookie);
    const confirm = (cookie: string) =>
      post(panel, '/api/session/totp', { code: totpCodeOf(enrolment.body.key ?? '', panel) }, cookie);
    const opened = await confirm(enrolment.cookie);
    const known = /__Host-wardline-browser=[^;]+/.exec(opened.cookie)?.[0] ?? '';
    const logout = await panel.server.inject({
      method: 'DELETE',
      url: '/api/session',
      headers: panel.headers(opened.cookie),
    });
    assert.not.match(String(logout.headers['set-cookie']), 'browser');
    await panel.clock.advance(60_000);

    const guess = async (name: string, cookie = ''): Promise<string | undefined> =>
      (await post(panel, '/api/session', { name, password: 'a guess' }, cookie)).body.error?.code;
    for (let count = 0; count < 35; count += 1)
      await guess(count < 5 ? MANAGER.name : `name-${String(count)}`);
    const forged = known.replace(/=./, '=~');
    assert.equal(
      [await guess(MANAGER.name), await guess(MANAGER.name, forged), await guess('another', known)],
      ['PANEL_LOCKED', 'PANEL_LOCKED', 'PANEL_LOCKED'],
    );
    const again = await confirm((await post(panel, '/api/session', MANAGER, known)).cookie);
    assert.is(again.body.state, 'open');

    // Guessing in the known browser is limited too, and a new password makes copies of its cookie worthless.
    const changed = await post(
      panel,
      '/api/session/password',
      { old: MANAGER.password, password: 'another long passphrase' },
      again.cookie,
    );
    assert.is(await guess(MANAGER.name, known), 'PANEL_LOCKED');
    const codes = [];
    for (let count = 0; count < 6; count += 1) codes.push(await guess(MANAGER.name, changed.cookie));
    assert.is(codes.indexOf('PANEL_LOCKED'), 5);
  });

  it('gets no long list or deep nesting as far as the validator', async () => {
    const panel = await openPanel();
    const headers = {
      ...panel.headers(await panel.logIn(['supervisor'])),
      'content-type': 'application/json',
    };
    const send = async (channels: string): Promise<string> =>
      (
        await panel.server.inject({
          method: 'POST',
          url: '/api/campaigns',
          headers,
          payload: `{"channels":${channels}}`,
        })
      ).body;
    assert.match(
      await send(JSON.stringify([...Array(5001).keys()])),
      'body.channels has more than 5000 entries',
    );
    assert.match(await send('[1e19]'), 'body.channels.0 is too large');
    const overlong = await panel.server.inject({ url: `/api/campaigns/${'x'.repeat(300)}`, headers });
    assert.match(overlong.body, '"path":"id"');
    assert.match(await send(`${'['.repeat(20_000)}${']'.repeat(20_000)}`), 'nested more than 32 levels');
  });

  it('cannot occupy the store with provisioning requests, all of which are still recorded', async () => {
    const database = new FakeStore();
    const commits: number[] = [];
    database.execute = async (statements) => void commits.push(statements.length - 1);
    const panel = await openPanel({ database });
    panel.answers.set('phoneSecrets', () => {
      throw configErrors.DEVICE_NOT_FOUND({ what: 'phone', id: '' });
    });
    for (let index = 10; index < 50; index += 1)
      await panel.server.inject({
        url: `/provision/805ec00080${String(index)}.cfg`,
        remoteAddress: `10.0.0.${String(index)}`,
      });
    await panel.clock.advance(1000);
    assert.equal(commits, [1, 1, 1, 37]);
  });
});
