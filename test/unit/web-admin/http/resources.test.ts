import type { Cdr } from '#cluster/store/cdr/cdr-read-port.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { configErrors } from '#cluster/schema/errors.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import type { AuditEntryView } from '#web-admin/features/platform/audit/schemas.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { EMPTY_CONTROL, panelWith, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

const openPanel = panelWith('accounts', 'approvals', 'audit', 'calls', 'live', 'settings', 'staff');

interface Answered {
  readonly status: number;
  readonly code: string | undefined;
  readonly body: Readonly<Record<string, unknown>>;
}

async function send(
  panel: OpenedPanel,
  method: 'GET' | 'POST' | 'PATCH',
  url: string,
  cookie: string,
  payload?: object,
): Promise<Answered> {
  const headers = panel.headers(cookie);
  const answer = await panel.server.inject({ method, url, headers, ...(payload ? { payload } : {}) });
  const body = answer.json<Record<string, unknown> & { error?: { code: string } }>();
  return { status: answer.statusCode, code: body.error?.code, body };
}

const NEW = {
  name: 'wang.fang',
  displayName: '王芳',
  password: 'a long password',
  roles: ['agent'],
  departments: ['reception'],
};

spec('accounts', (it) => {
  it('are created by the security administrator and never returned with secrets', async () => {
    const panel = await openPanel();
    const admin = await panel.logIn(['securityAdministrator']);
    assert.is((await send(panel, 'POST', '/api/accounts', admin, NEW)).status, 200);
    const { body } = await send(panel, 'GET', '/api/accounts', admin);
    assert.match(JSON.stringify(body), /王芳/);
    assert.not.match(JSON.stringify(body), /plain|passwordHash|totpKey|GEZD/);
    assert.is((await send(panel, 'POST', '/api/accounts', admin, NEW)).code, 'PANEL_NAME_TAKEN');
  });

  it('cannot combine the security or audit administrator role with any but a read-only role', async () => {
    const panel = await openPanel();
    const admin = await panel.logIn(['securityAdministrator']);
    const make = async (...roles: string[]): Promise<string | undefined> => {
      const name = roles.join('-').slice(0, 30);
      return (await send(panel, 'POST', '/api/accounts', admin, { ...NEW, name, roles })).code;
    };
    for (const role of ['operations', 'dutyManager', 'complianceOfficer', 'agent'])
      for (const other of ['securityAdministrator', 'auditAdministrator'])
        assert.is(await make(role, other), 'PANEL_ROLES_SEPARATED', `${role} ${other}`);
    assert.is(await make('auditor', 'auditAdministrator'), undefined);
    assert.is(await make('systemAdministrator', 'operations'), undefined);
  });

  it('let the first account keep its setup roles until its roles are changed', async () => {
    const panel = await openPanel();
    const first = await panel.logIn(['securityAdministrator', 'operations', 'dutyManager']);
    const [own] = panel.identity.options.cache.accounts;
    const url = `/api/accounts/${own?.accountId ?? ''}`;
    const change = (fields: object): Promise<Answered> => send(panel, 'PATCH', url, first, fields);
    assert.is((await change({ revision: 1, displayName: '李娜', roles: own?.roles })).status, 200);
    const fewer = ['securityAdministrator', 'operations'];
    assert.is((await change({ revision: 2, roles: fewer })).code, 'PANEL_ROLES_SEPARATED');
    assert.is((await change({ revision: 2, roles: ['securityAdministrator'] })).status, 200);
  });

  it('never combine two of the three administrator roles, on creation or update', async () => {
    const panel = await openPanel();
    const admin = await panel.logIn(['securityAdministrator']);
    const both = { ...NEW, roles: ['systemAdministrator', 'auditAdministrator'] };
    assert.is((await send(panel, 'POST', '/api/accounts', admin, both)).code, 'PANEL_ROLES_SEPARATED');
    const made = await send(panel, 'POST', '/api/accounts', admin, {
      ...NEW,
      roles: ['systemAdministrator'],
    });
    const url = `/api/accounts/${String(made.body['accountId'])}`;
    const roles = ['systemAdministrator', 'securityAdministrator'];
    assert.is((await send(panel, 'PATCH', url, admin, { revision: 1, roles })).code, 'PANEL_ROLES_SEPARATED');
  });

  it('reject a stale revision and the removal of the last security administrator', async () => {
    const panel = await openPanel();
    const admin = await panel.logIn(['securityAdministrator']);
    const [own] = panel.identity.options.cache.accounts;
    const url = `/api/accounts/${own?.accountId ?? ''}`;
    const late = await send(panel, 'PATCH', url, admin, { revision: 9, displayName: 'x' });
    assert.is(late.code, 'PANEL_CONFLICT');
    for (const change of [{ isDisabled: true }, { roles: ['operations'] }])
      assert.is(
        (await send(panel, 'PATCH', url, admin, { revision: 1, ...change })).code,
        'PANEL_LAST_ADMINISTRATOR',
      );
  });

  it('record the actor and the old and new values of changed fields in the audit log', async () => {
    const panel = await openPanel();
    const admin = await panel.logIn(['securityAdministrator']);
    const { body } = await send(panel, 'POST', '/api/accounts', admin, NEW);
    const url = `/api/accounts/${String(body['accountId'])}`;
    const form = { displayName: '王芳', departments: ['reception'], isDisabled: false, revision: 1 };
    await send(panel, 'PATCH', url, admin, { ...form, roles: ['supervisor'], resetSecondFactor: true });
    const cookie = await panel.logIn(['auditor']);
    const read = (await send(panel, 'GET', '/api/audit', cookie))
      .body as unknown as readonly AuditEntryView[];
    const entry = read.find(({ action }) => action === 'accountChanged');
    assert.equal([entry?.actorName, entry?.subject], ['Someone', 'wang.fang']);
    assert.equal(entry?.detail, { roles: 'supervisor', rolesBefore: 'agent', secondFactor: 'reset' });
  });

  it('have a paginated audit log that loses no entries with the same timestamp', async () => {
    const panel = await openPanel();
    const cookie = await panel.logIn(['auditor']);
    panel.store.entries.length = 0;
    for (const subject of ['1', '2', '3', '4', '5']) panel.identity.audit('', 'login', subject, 'done', {});
    const read: AuditEntryView[] = [];
    for (let page = 0; page < 3; page += 1) {
      const last = read.at(-1);
      const before =
        last === undefined ? '' : `&before=${String(last.wallMs)}:${String(last.index)}:${last.logId}`;
      const { body } = await send(panel, 'GET', `/api/audit?limit=2${before}`, cookie);
      read.push(...(body as unknown as readonly AuditEntryView[]));
    }
    assert.equal(read.map(({ subject }) => subject).sort(), ['1', '2', '3', '4', '5']);
  });

  it('cannot be changed without a quorum, and return an error that says so', async () => {
    const panel = await openPanel();
    const admin = await panel.logIn(['securityAdministrator']);
    panel.store.isUnavailable = true;
    const { status, code } = await send(panel, 'POST', '/api/accounts', admin, NEW);
    assert.equal([status, code], [503, 'STORE_NO_LEADER']);
  });
});

spec('approvals', (it) => {
  const REQUEST = { kind: 'general', subject: 'open the archive', reason: 'a court asks', hours: 1 };
  const ISOLATED = { ...REQUEST, kind: 'endIsolation', subject: 'a' };

  it('require two users, work without a quorum, and audit each step', async () => {
    const panel = await openPanel();
    const [one, two] = [await panel.logIn(['dutyManager']), await panel.logIn(['operations'])];
    panel.store.isUnavailable = true;
    const asked = await send(panel, 'POST', '/api/approvals', one, REQUEST);
    const url = `/api/approvals/${String(asked.body['approvalId'])}/decision`;
    const own = await send(panel, 'POST', url, one, { decision: 'approve' });
    assert.is(own.code, 'PANEL_APPROVAL_REFUSED');
    const other = await send(panel, 'POST', url, two, { decision: 'approve', note: 'seen it' });
    assert.is(other.body['state'], 'approved');
    assert.equal(
      panel.store.entries.map(({ action, outcome }) => `${action} ${outcome}`),
      ['approvalRequested done', 'approvalGiven refused', 'approvalGiven done'],
    );
    assert.is(panel.store.approvals.at(-1)?.revision, 2);
    const { subject, reason, requestedBy } = panel.store.entries.at(-1)?.detail ?? {};
    assert.equal([subject, reason, requestedBy], [REQUEST.subject, REQUEST.reason, 'Someone']);
  });

  it('are paginated back to old entries, and are served from the cache without the store', async () => {
    const panel = await openPanel();
    await send(panel, 'POST', '/api/approvals', await panel.logIn(['dutyManager']), REQUEST);
    await panel.clock.advance(9 * 24 * 3_600_000);
    const one = await panel.logIn(['dutyManager']);
    await panel.identity.options.cache.refresh();
    assert.equal(panel.identity.options.cache.approvals, []);
    await send(panel, 'POST', '/api/approvals', one, { ...REQUEST, subject: 'the second' });
    const read = async (query = ''): Promise<readonly unknown[]> => {
      const { body } = await send(panel, 'GET', `/api/approvals${query}`, one);
      return (body as unknown as readonly Readonly<Record<string, unknown>>[]).map(({ subject }) => subject);
    };
    assert.equal(await read(), ['the second', REQUEST.subject]);
    assert.equal(await read('?limit=1'), ['the second']);
    assert.equal(await read(`?before=${String(panel.clock.wallMs())}`), [REQUEST.subject]);
    panel.store.isUnavailable = true;
    assert.equal(await read(), ['the second']);
    const older = await send(panel, 'GET', '/api/approvals?before=1', one);
    assert.is(older.code, 'STORE_NO_LEADER', 'the error is not reported as an empty list');
  });

  it('are shown to eligible approvers, and their outcome to the requester', async () => {
    const panel = await openPanel();
    const [one, two] = [await panel.logIn(['dutyManager']), await panel.logIn(['operations'])];
    const other = await panel.logIn(['agent']);
    const seenBy = async (cookie: string): Promise<readonly unknown[]> => {
      const { approvals } = (await send(panel, 'GET', '/api/live', cookie)).body as unknown as SiteSnapshot;
      return approvals.map(({ state }) => state);
    };
    const seen = async (): Promise<readonly unknown[]> => {
      // Concurrent requests share one cached snapshot, so let it expire.
      await panel.clock.advance(200);
      return Promise.all([one, two, other].map(seenBy));
    };
    const { body } = await send(panel, 'POST', '/api/approvals', one, REQUEST);
    assert.equal(await seen(), [['pending'], ['pending'], []]);
    const url = `/api/approvals/${String(body['approvalId'])}/decision`;
    await send(panel, 'POST', url, two, { decision: 'refuse' });
    assert.equal(await seen(), [['refused'], [], []]);
    assert.is((await send(panel, 'GET', '/api/approvals', other)).code, 'PANEL_NOT_ALLOWED');
  });

  it('do not wait for an account that has prepared their subject', async () => {
    const panel = await openPanel();
    const cookies = [];
    for (const role of ['dutyManager', 'operations', 'operations']) cookies.push(await panel.logIn([role]));
    const [requester, author] = panel.identity.options.cache.accounts;
    const request = { kind: 'general', subject: 'a text', authorIds: [author!.accountId] } as const;
    await assertRejects(
      withApproval(panel.identity, requester!, request, () => undefined),
      /two-person rule/,
    );
    await panel.clock.advance(200);
    const counts = [];
    for (const cookie of cookies)
      counts.push(
        ((await send(panel, 'GET', '/api/live', cookie)).body as unknown as SiteSnapshot).approvals.length,
      );
    assert.equal(counts, [1, 0, 1]);
  });

  it('end isolation by notifying the node on approval, and can be retried if that fails', async () => {
    const panel = await openPanel();
    const [one, two] = [await panel.logIn(['dutyManager']), await panel.logIn(['operations'])];
    const confirmed = (): readonly string[] =>
      panel.commands.filter(({ method }) => method === 'confirm').map(({ service }) => service);
    const asked = await send(panel, 'POST', '/api/approvals', one, ISOLATED);
    assert.equal(confirmed(), []);
    const url = `/api/approvals/${String(asked.body['approvalId'])}/decision`;
    panel.answers.set('confirm', () => {
      throw new Error('the node service is restarting');
    });
    assert.is((await send(panel, 'POST', url, two, { decision: 'approve' })).status, 500);
    panel.answers.set('confirm', {});
    assert.is((await send(panel, 'POST', url, two, { decision: 'approve' })).body['state'], 'approved');
    assert.equal(confirmed(), ['node', 'node']);
  });

  it('require the permission of their specific action, both to request and to decide', async () => {
    const panel = await openPanel();
    const [runs, gives] = [await panel.logIn(['operations']), await panel.logIn(['securityAdministrator'])];
    assert.is((await send(panel, 'POST', '/api/approvals', gives, REQUEST)).status, 200);
    assert.is((await send(panel, 'POST', '/api/approvals', gives, ISOLATED)).code, 'PANEL_NOT_ALLOWED');
    const asked = await send(panel, 'POST', '/api/approvals', runs, ISOLATED);
    const url = `/api/approvals/${String(asked.body['approvalId'])}/decision`;
    for (const decision of ['approve', 'refuse'])
      assert.is((await send(panel, 'POST', url, gives, { decision })).code, 'PANEL_NOT_ALLOWED');
    assert.is((await send(panel, 'POST', url, runs, { decision: 'withdraw' })).body['state'], 'withdrawn');
  });

  it('reject an unknown subject, and an action that this release cannot execute', async () => {
    const panel = await openPanel();
    const [one, two] = [await panel.logIn(['dutyManager']), await panel.logIn(['operations'])];
    const unknown = await send(panel, 'POST', '/api/approvals', one, { ...ISOLATED, subject: 'z' });
    assert.is(unknown.code, 'PANEL_NOT_FOUND');
    await send(panel, 'POST', '/api/approvals', one, REQUEST);
    const [record] = panel.store.approvals;
    assert.ok(record !== undefined);
    const later = { ...record, approvalId: 'of-a-later-release', kind: 'promoteDr' };
    panel.identity.options.cache.merge({ approvals: [later] });
    const url = '/api/approvals/of-a-later-release/decision';
    assert.is((await send(panel, 'POST', url, two, { decision: 'approve' })).code, 'PANEL_NOT_FOUND');
  });

  it('expire after their deadline', async () => {
    const panel = await openPanel();
    const [one, two] = [await panel.logIn(['dutyManager']), await panel.logIn(['operations'])];
    const asked = await send(panel, 'POST', '/api/approvals', one, REQUEST);
    await panel.clock.advance(20 * 60_000);
    const renewed = await panel.identity.findSession(two.split('=')[1] ?? '');
    assert.ok(renewed !== undefined);
    await panel.clock.advance(45 * 60_000);
    const again = await panel.logIn(['operations']);
    const url = `/api/approvals/${String(asked.body['approvalId'])}/decision`;
    assert.is(
      (await send(panel, 'POST', url, again, { decision: 'approve' })).code,
      'PANEL_APPROVAL_REFUSED',
    );
  });
});

spec('settings', (it) => {
  it('are activated only if the expected version is still active', async () => {
    const panel = await openPanel();
    const cookie = await panel.logIn(['operations']);
    panel.answers.set('activateSettings', { version: 5 });
    const url = '/api/settings/versions/5/activate?insteadOf=4';
    assert.is((await send(panel, 'POST', url, cookie)).body['version'], 5);
    const asked = panel.commands.find(({ method }) => method === 'activateSettings');
    assert.equal(asked?.params, { version: 5, insteadOf: 4, by: 'someone-0' });
    panel.answers.set('activateSettings', () => {
      throw configErrors.CONFIG_CONFLICT({ what: 'settings' });
    });
    const outrun = await send(panel, 'POST', url, cookie);
    assert.equal([outrun.status, outrun.code], [409, 'PANEL_CONFLICT']);
    assert.equal(
      panel.store.entries.map(({ action, subject }) => [action, subject]),
      [['settingsActivated', '5']],
    );
  });

  it('report a successful activation even if the directory refresh afterwards fails', async () => {
    const panel = await openPanel();
    const cookie = await panel.logIn(['operations']);
    panel.answers.set('activateSettings', { version: 5 });
    panel.answers.set('directory', () => {
      throw new Error('no answer within 800 ms');
    });
    const { status } = await send(panel, 'POST', '/api/settings/versions/5/activate', cookie);
    assert.is(status, 200);
    const wang = { name: '王芳', departments: [], skills: [], language: 'zh' };
    assert.is((await send(panel, 'POST', '/api/staff/agents/1001', cookie, wang)).status, 200);
    assert.match(panel.logged.join(), /no answer within 800 ms/);
  });
});

spec('CDRs', (it) => {
  const record = (callId: string, department: string | null): Cdr => ({
    callId,
    isEndEstimated: false,
    divertedFrom: null,
    node: 'a',
    generation: 1,
    direction: 'inbound',
    caller: '139',
    dialled: '010',
    department,
    priority: 0,
    isEmergency: false,
    openedWallMs: 5,
    answeredWallMs: null,
    endedWallMs: null,
    waitedMs: null,
    talkedMs: null,
    seat: null,
    agent: null,
    endReason: null,
    mos: null,
    recording: null,
    disposition: null,
  });
  const SEARCH = { from: 0, to: 10, limit: 10 };

  it("are limited to a supervisor's own departments in searches, lookups and CSV exports", async () => {
    const panel = await openPanel();
    panel.records.push(record('mine', 'reception'), record('other', 'emergency'));
    const cookie = await panel.logIn(['supervisor'], ['reception']);
    const { body } = await send(panel, 'POST', '/api/calls/search', cookie, SEARCH);
    assert.equal(
      (body as unknown as Cdr[]).map(({ callId }) => callId),
      ['mine'],
    );
    assert.is((await send(panel, 'GET', '/api/calls/mine', cookie)).status, 200);
    assert.is((await send(panel, 'GET', '/api/calls/other', cookie)).code, 'PANEL_NOT_FOUND');
    const headers = panel.headers(cookie);
    const payload = { from: 0, to: 10 };
    const csv = await panel.server.inject({ method: 'POST', url: '/api/calls/csv', headers, payload });
    assert.match(csv.body, /mine/);
    assert.not.match(csv.body, /other/);
  });

  it('are visible to every department that handled the call, and listed only once', async () => {
    const panel = await openPanel();
    const steps = [{ kind: 'queued', detail: { department: 'reception' }, node: 'a', wallMs: 5 }];
    panel.records.push({ ...record('moved', 'emergency'), steps });
    const ofReception = await panel.logIn(['supervisor'], ['reception']);
    assert.is((await send(panel, 'GET', '/api/calls/moved', ofReception)).status, 200);
    const ofFever = await panel.logIn(['supervisor'], ['fever']);
    assert.is((await send(panel, 'GET', '/api/calls/moved', ofFever)).code, 'PANEL_NOT_FOUND');
    const ofBoth = await panel.logIn(['supervisor'], ['reception', 'emergency']);
    const { body } = await send(panel, 'POST', '/api/calls/search', ofBoth, SEARCH);
    assert.is((body as unknown as Cdr[]).length, 1);
  });

  it("show an agent's outbound calls to that agent's departments", async () => {
    const panel = await openPanel();
    const staff = [
      { id: '1001', departments: ['reception'] },
      { id: '1002', departments: ['emergency'] },
    ];
    panel.answers.set('directory', { ...(EMPTY_CONTROL['directory'] as object), agents: staff });
    await panel.live.refreshDirectory();
    panel.records.push(
      { ...record('own', null), agent: '1001' },
      { ...record('other', null), agent: '1002' },
    );
    const cookie = await panel.logIn(['supervisor'], ['reception']);
    await send(panel, 'POST', '/api/calls/search', cookie, SEARCH);
    const ofNone = panel.filters.find(({ department }) => department === null);
    assert.equal(ofNone?.handlers, { agents: ['1001'], seats: [] });
    assert.is((await send(panel, 'GET', '/api/calls/own', cookie)).status, 200);
    assert.is((await send(panel, 'GET', '/api/calls/other', cookie)).code, 'PANEL_NOT_FOUND');
  });

  it("are not queried for a department outside the user's scope", async () => {
    const panel = await openPanel();
    const cookie = await panel.logIn(['agent'], ['reception']);
    await send(panel, 'POST', '/api/calls/search', cookie, { ...SEARCH, department: 'emergency' });
    assert.equal(panel.filters, []);
  });

  it('are found by number regardless of its formatting', async () => {
    const panel = await openPanel();
    const { numberPlan } = exampleRouting;
    panel.answers.set('directory', { ...(EMPTY_CONTROL['directory'] as object), numberPlan });
    await panel.live.refreshDirectory();
    const cookie = await panel.logIn(['operations']);
    const search = { ...SEARCH, number: '+86 139-1234-5678' };
    assert.is((await send(panel, 'POST', '/api/calls/search', cookie, search)).status, 200);
    assert.equal(
      panel.filters.map(({ number }) => number),
      ['13912345678'],
    );
  });

  it('never write a searched number to the log', async () => {
    const panel = await openPanel();
    const cookie = await panel.logIn(['operations']);
    await send(panel, 'POST', '/api/calls/search', cookie, { ...SEARCH, number: '13912345678' });
    await send(panel, 'POST', '/api/calls/search', cookie, { ...SEARCH, number: 'x13912345678' });
    assert.equal(panel.logged, []);
  });
});
