/** What one security administrator can reach through an account or an API key that only that person has vouched for. */
import type { AccountsContract } from '#cluster/contracts/accounts.js';
import { createClient } from '#cluster/base/contract.js';
import { CONFIRMED } from '#cluster/store/identity/account-trust.js';
import type { ApiResponse } from '#web-admin/http/contract.js';
import { CONTRACT } from '#test/support/panel/contract.js';
import { FIRST_CODE, openPanel, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { Person } from '#test/support/panel/person.js';
import { assert, spec } from '#test/support/spec.js';

const RESTRICTED = 'PANEL_ACCOUNT_RESTRICTED';
const SEARCH = ['calls/c-1/patient/search', { identifier: 'P1' }] as const;
const BREAK_GLASS = ['calls/c-1/patients/p/access', { purpose: 'urgentCare', breakGlass: true }] as const;
const NOTICE = { number: '13800138000', key: 'k', values: { text: 'hello' } };

async function openSite() {
  const panel = await openPanel();
  const admin = await Person.at(panel, 'li').found(FIRST_CODE);
  const { codes } = await createClient<AccountsContract>(async (method, params) =>
    panel.operations.commands[method]!(params),
  )('issueFounderCodes');
  const colleague = await Person.at(panel, 'wang').found(codes[0]!);
  const add = async (name: string, roles: readonly string[]): Promise<Person> =>
    Person.at(panel, name).enrol((await admin.create(name, roles)).enrolmentCode);
  const confirm = async (owner: Person): Promise<void> => {
    for (const one of [admin, colleague]) assert.is(await one.vouchFor(owner), 'ok');
  };
  return { panel, admin, colleague, add, confirm };
}

/** Gives an account the trust of an older agent or API client: unconfirmed, but not restricted. */
async function makeLegacy({ identity }: OpenedPanel, name: string): Promise<void> {
  const trust = { ...CONFIRMED, state: 'unconfirmed', wasConfirmed: false, sponsorIds: ['x'] } as const;
  await identity.change(identity.options.cache.findByName(name)!, { trust }, 'test');
}

async function askWithKey(panel: OpenedPanel, key: string, path: string, payload?: object) {
  panel.answers.set('queueSms', { ids: ['1'] });
  const answer = await panel.server.inject({
    method: payload === undefined ? 'GET' : 'POST',
    url: `/api/${path}`,
    headers: { ...panel.headers(), authorization: `Bearer ${key}` },
    ...(payload && { payload }),
  });
  const { error, checkCode } = answer.json<{ error?: { code: string }; checkCode?: string }>();
  return error?.code ?? checkCode ?? 'ok';
}

spec('a flood of forbidden requests', (it) => {
  it('does not fill the audit log, which counts what it has left out', async () => {
    const { panel, add } = await openSite();
    const agent = await add('chen', ['agent']);
    const readRefusals = () => panel.store.entries.filter(({ action }) => action === 'notAllowed');
    for (let count = 0; count < 520; count += 1)
      assert.is(await agent.attempt('accounts'), 'PANEL_NOT_ALLOWED');
    assert.is(readRefusals().length, 500);
    await panel.clock.advance(10_000);
    await agent.attempt('accounts');
    assert.equal(
      readRefusals()
        .slice(500)
        .map(({ detail }) => detail),
      [{ unlistedRefusals: '20' }],
    );
  });
});

spec('an agent whose account one person has reset', (it) => {
  it('gets no search and no break-glass until two people confirm it, and the refusal is audited', async () => {
    const { panel, admin, colleague, add, confirm } = await openSite();
    await confirm(await add('chen', ['agent']));
    const { enrolmentCode, accountId } = await admin.change('chen', { resetSecondFactor: true });
    const impostor = await Person.at(panel, 'chen').enrol(enrolmentCode);
    assert.equal(
      [await impostor.attempt(...SEARCH), await impostor.attempt(...BREAK_GLASS)],
      [RESTRICTED, RESTRICTED],
    );
    const { actor, action, outcome, detail } = panel.store.entries.at(-1)!;
    assert.equal(
      [actor, action, outcome, detail],
      [accountId, 'notAllowed', 'refused', { why: 'unconfirmed' }],
    );
    const { waiting } = await colleague.call<ApiResponse<'GET /api/confirmations'>>('confirmations');
    assert.equal(
      waiting.map(({ account }) => [account.name, account.awaits]),
      [['chen', 'patientData']],
    );
    assert.is(await admin.vouchFor(impostor), 'ok');
    assert.is(await impostor.attempt(...SEARCH), RESTRICTED);
    assert.is(await colleague.vouchFor(impostor), 'ok');
    assert.is(await impostor.attempt(...SEARCH), 'PATIENT_NOT_SERVED');
  });

  it('is refused every list and record of patients, but takes calls and handles an emergency', async () => {
    const { add } = await openSite();
    const agent = await add('chen', ['agent']);
    const isRefused = async (route: string): Promise<boolean> => {
      assert.ok(route in CONTRACT, route);
      const [method, path] = route.split(' ') as ['GET' | 'POST', string];
      const url = path.replace('/api/', '').replaceAll(/:\w+/g, '1');
      return (await agent.attempt(url, method === 'GET' ? undefined : {})) === RESTRICTED;
    };
    for (const route of [
      'POST /api/calls/search',
      'POST /api/contacts/search',
      'POST /api/tickets/search',
      'GET /api/tickets/:ticketId',
      'POST /api/consents/search',
      'POST /api/consents',
      'GET /api/tasks',
      'POST /api/tasks/search',
      'POST /api/tasks/take',
      'POST /api/tasks/:id/call',
      'POST /api/calls/:callId/number',
      'POST /api/calls/:callId/desk/registration',
      'GET /api/calls/:callId/patients/:patientRef/record',
    ])
      assert.ok(await isRefused(route), route);
    for (const route of [
      'POST /api/seat',
      'POST /api/seat/phone',
      'GET /api/live',
      'GET /api/calls/:callId/patient',
      'POST /api/calls/:callId/emergency',
      'POST /api/calls/:callId/on-call',
      'POST /api/help-request',
      'POST /api/conversations/:conversationId/emergency',
      'POST /api/conversations/:conversationId/messages',
    ])
      assert.not.ok(await isRefused(route), route);
  });

  it('is treated like an account that one person has created, re-enabled or made an agent', async () => {
    const { panel, admin, add, confirm } = await openSite();
    const created = await add('chen', ['agent']);
    const enabled = await add('zhao', ['agent']);
    await confirm(enabled);
    for (const isDisabled of [true, false]) await admin.change('zhao', { isDisabled });
    const board = await add('board', ['wallBoard']);
    await makeLegacy(panel, 'board');
    await admin.change('board', { roles: ['agent'] });
    const auditor = await add('sun', ['auditor']);
    await confirm(auditor);
    await admin.change('sun', { roles: ['auditor', 'agent'], departments: ['reception'] });
    await panel.clock.advance(60_000);
    for (const one of [created, enabled, board, auditor])
      assert.is(await (await one.logIn()).attempt(...SEARCH), RESTRICTED, one.name);
    assert.is(await auditor.attempt('audit'), 'ok');
    await auditor.attempt('calls/search', { from: 0, to: 9, limit: 5 });
    assert.equal(panel.filters, [], 'the role that awaits confirmation opens no department');
  });

  it('keeps working if it is unconfirmed but not restricted, unless its enrolment code was still unused', async () => {
    const { panel, admin, add } = await openSite();
    const working = await add('chen', ['agent']);
    const { enrolmentCode } = await admin.create('zhao', ['agent']);
    for (const name of ['chen', 'zhao']) await makeLegacy(panel, name);
    const late = await Person.at(panel, 'zhao').enrol(enrolmentCode);
    assert.equal(
      [await working.attempt(...SEARCH), await late.attempt(...SEARCH)],
      ['PATIENT_NOT_SERVED', RESTRICTED],
    );
  });

  it('is not restricted while the first founder sets the site up alone', async () => {
    const panel = await openPanel();
    const founder = await Person.at(panel, 'li').found(FIRST_CODE);
    const agent = await Person.at(panel, 'chen').enrol(
      (await founder.create('chen', ['agent'])).enrolmentCode,
    );
    assert.is(await agent.attempt(...SEARCH), 'PATIENT_NOT_SERVED');
  });
});

spec('an API key that one person has made', (it) => {
  it('sends no SMS until two people confirm it, and again after a new key or department', async () => {
    const { panel, admin, colleague } = await openSite();
    const { accountId } = await admin.create('his', ['integration']);
    const makeKey = async (): Promise<string> =>
      (await admin.call<{ key: string }>(`accounts/${accountId}/key`, {})).key;
    const confirm = async (key: string): Promise<void> => {
      const checkCode = await askWithKey(panel, key, 'key');
      for (const one of [admin, colleague]) {
        assert.is(await askWithKey(panel, key, 'sms/messages', NOTICE), RESTRICTED);
        assert.is(await one.attempt(`accounts/${accountId}/confirmation`, { checkCode }), 'ok');
      }
      assert.is(await askWithKey(panel, key, 'sms/messages', NOTICE), 'ok');
    };
    await confirm(await makeKey());
    const key = await makeKey();
    assert.is(await askWithKey(panel, key, 'live'), 'ok');
    await confirm(key);
    await admin.change('his', { departments: ['reception'] });
    await confirm(key);
  });

  it('is not confirmed by a vote for the key that it has replaced', async () => {
    const { panel, admin, colleague } = await openSite();
    const { accountId } = await admin.create('his', ['integration']);
    const makeKey = () => admin.call<{ key: string; checkCode: string }>(`accounts/${accountId}/key`, {});
    const path = `accounts/${accountId}/confirmation`;
    const first = await makeKey();
    assert.is(await colleague.attempt(path, { checkCode: first.checkCode }), 'ok');
    const { key, checkCode } = await makeKey();
    assert.is(await colleague.attempt(path, { checkCode: first.checkCode }), 'PANEL_WRONG_CHECK_CODE');
    assert.is(await admin.attempt(path, { checkCode }), 'ok');
    assert.is(await askWithKey(panel, key, 'sms/messages', NOTICE), RESTRICTED);
  });

  it('keeps working if it was never restricted, and is listed for confirmation', async () => {
    const { panel, admin } = await openSite();
    const { accountId } = await admin.create('his', ['integration']);
    const { key } = await admin.call<{ key: string }>(`accounts/${accountId}/key`, {});
    await makeLegacy(panel, 'his');
    assert.is(await askWithKey(panel, key, 'sms/messages', NOTICE), 'ok');
    const { waiting } = await admin.call<ApiResponse<'GET /api/confirmations'>>('confirmations');
    assert.equal(
      waiting.map(({ account, isEnrolled }) => [account.awaits, isEnrolled]),
      [['key', true]],
    );
  });
});
