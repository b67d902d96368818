/** A change that waits for a second person, on two panels with one store. */
import { smsSettings } from '#appliance/business/channels/sms/index.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { panelWith, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openTestStore } from '#test/support/store/test-store.js';
import type { ApprovalView } from '#web-admin/features/platform/accounts/schemas.js';
import type { ErrorBody } from '#web-admin/http/endpoint.js';

const SECRET = 'hush-7781';
const GATEWAY = { kind: 'smpp', host: '127.0.0.1', port: 2775, account: 'ward', secret: SECRET };
const CHANNEL = {
  kind: 'sms',
  name: '值班',
  language: 'zh',
  severity: 'critical',
  isEnabled: true,
  numbers: ['13800138000'],
};

/** Has the fields of every response that these tests read. */
interface Answer extends ApprovalView {
  readonly error: ErrorBody;
  readonly settings: object;
  readonly version: number;
  readonly channelId: string;
  readonly 0: ApprovalView;
}

let store: StorePort;

/** Li works at node A and Wang at node B, whose store fails for the statements that `failing` matches. */
async function open(t: TestContext) {
  await resetStore(store);
  const { admin } = new BusinessNode(t, store, createAdapter);
  const faults = { failing: /$^/ };
  const guard = (sql: string) =>
    faults.failing.test(sql) ? Promise.reject(new Error('the node fails')) : Promise.resolve();
  const database: StorePort = {
    query: (statement, ...rest) => guard(statement[0]).then(() => store.query(statement, ...rest)),
    execute: (statements, ...rest) => guard(statements.join()).then(() => store.execute(statements, ...rest)),
  };
  const openPanel = panelWith('sms', 'approvals', 'alert-channels');
  const a = await openPanel({ database });
  const b = await openPanel({ database, nodeId: 'b', store: a.store, clock: a.clock });
  const sync = () => Promise.all([a, b].map(({ identity }) => identity.options.cache.refresh()));
  const person = async (panel: OpenedPanel) => {
    await sync();
    const headers = panel.headers(await panel.logIn(['operations']));
    return async (
      path: string,
      payload?: object,
      method: 'GET' | 'POST' | 'DELETE' = payload ? 'POST' : 'GET',
    ) => {
      await sync();
      return (
        await panel.server.inject({ method, url: `/api/${path}`, headers, ...(payload && { payload }) })
      ).json<Answer>();
    };
  };
  const [li, wang] = [await person(a), await person(b)];
  const { settings, version } = await li('sms/settings');
  const change = { ...settings, version, isEnabled: true, gateway: GATEWAY };
  const latest = async () => (await wang('approvals'))[0];
  return {
    a,
    li,
    wang,
    faults,
    change,
    latest,
    approve: async (by = wang) =>
      by(`approvals/${(await latest()).approvalId}/decision`, { decision: 'approve' }),
    saved: () => smsSettings.read(admin),
    third: await person(a),
    runJob: async () => {
      await sync();
      await a.tasks.find(({ name }) => name === 'approved-changes')!.run();
    },
  };
}

spec('a change that needs a second person', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it("is applied by the approval at another node, in the requester's name, and shows its secret to nobody", async (t) => {
    const { a, li, change, latest, approve, saved } = await open(t);
    const { error } = await li('sms/settings', change);
    assert.equal([error.code, error.isKept, (await saved()).version], ['PANEL_APPROVAL_REQUIRED', true, 0]);
    const rows = await store.query(['SELECT * FROM pending_changes'], 'weak', 5000);
    assert.is(rows.length, 1);
    const waiting = await latest();

    const decided = await approve();
    assert.equal([decided.outcome, decided.isUsable], ['applied', false]);
    assert.equal([(await saved()).version, (await saved()).settings.gateway], [1, GATEWAY]);
    const entry = a.store.entries.find(({ action }) => action === 'smsSettingsSaved');
    assert.is(entry?.actor, waiting.requestedBy);
    assert.not.match(
      JSON.stringify([rows, waiting, decided, a.identity.options.cache.approvals, a.store.entries]),
      SECRET,
    );
  });

  it('gives a client that repeats its request the response, once', async (t) => {
    const { li, wang, change, approve, saved } = await open(t);
    await li('sms/settings', change);
    await approve();
    assert.is((await wang('sms/settings', change)).error.code, 'PANEL_CONFLICT');
    assert.equal([await li('sms/settings', change), (await saved()).version], [{ version: 1 }, 1]);
    assert.is((await li('sms/settings', change)).error.code, 'PANEL_CONFLICT');
  });

  it('is the latest one that the requester has sent with the same subject', async (t) => {
    const { li, change, approve, saved } = await open(t);
    await li('sms/settings', change);
    await li('sms/settings', { ...change, perSecond: 7 });
    await approve();
    assert.is((await saved()).settings.perSecond, 7);
  });

  it('lapses if the settings have changed since, and its approval cannot be used later', async (t) => {
    const { li, wang, change, approve, saved } = await open(t);
    await li('sms/settings', change);
    const { settings, version } = await wang('sms/settings');
    await wang('sms/settings', { ...settings, version, perSecond: 3 });
    assert.is((await approve()).outcome, 'lapsed');
    assert.equal([(await li('approvals'))[0].outcome, (await saved()).settings.isEnabled], ['lapsed', false]);
    assert.is((await li('sms/settings', { ...change, version: 1 })).error.code, 'PANEL_APPROVAL_REQUIRED');
  });

  it('is not applied once it is withdrawn or refused', async (t) => {
    const { li, wang, change, latest, saved, runJob } = await open(t);
    for (const [person, decision] of [
      [li, 'withdraw'],
      [wang, 'refuse'],
    ] as const) {
      await li('sms/settings', change);
      await person(`approvals/${(await latest()).approvalId}/decision`, { decision });
      await runJob();
    }
    assert.is((await saved()).version, 0);
  });

  it('is applied once if two people approve it at two nodes', async (t) => {
    const { a, li, third, change, latest, approve, saved } = await open(t);
    await li('sms/settings', change);
    await Promise.all([approve(), approve(third)]);
    assert.equal([(await saved()).version, (await latest()).outcome], [1, 'applied']);
    assert.is(a.store.entries.filter(({ action }) => action === 'smsSettingsSaved').length, 1);
  });

  it("is applied by another node if the approver's fails after its claim", async (t) => {
    const { a, li, faults, change, latest, approve, saved, runJob } = await open(t);
    await li('sms/settings', change);
    faults.failing = /SELECT sealed, claim/;
    assert.is((await approve()).outcome, 'applying');
    faults.failing = /$^/;
    await runJob();
    assert.is((await saved()).version, 0);
    a.clock.jumpWall(2 * MINUTE_MS);
    await runJob();
    await runJob();
    assert.equal([(await saved()).version, (await latest()).outcome], [1, 'applied']);
  });

  it('gives no session to an outsider who guesses its header', async (t) => {
    const { a, li, change, latest } = await open(t);
    await li('sms/settings', change);
    const { approvalId, requestedBy } = await latest();
    for (const guess of ['', approvalId, requestedBy]) {
      const headers = { ...a.headers(), 'x-wardline-approved': guess };
      assert.is((await a.server.inject({ url: '/api/sms/settings', headers })).statusCode, 401);
    }
  });

  it('is left to the requester if the store cannot keep it', async (t) => {
    const { li, faults, change, approve, saved } = await open(t);
    faults.failing = /INTO pending_changes/;
    assert.is((await li('sms/settings', change)).error.isKept, undefined);
    const { outcome, isUsable } = await approve();
    assert.equal([outcome, isUsable, (await saved()).version], [undefined, true, 0]);
    assert.equal(await li('sms/settings', change), { version: 1 });
  });

  it('is not replaced by a request that another process has written into the store', async (t) => {
    const { li, change, approve } = await open(t);
    await li('sms/settings', change);
    const forged = JSON.stringify({ method: 'POST', url: '/api/alert-channels', body: CHANNEL, host: 'a' });
    await store.execute(
      [['UPDATE pending_changes SET sealed = ?', dataKey.encrypt('pending_changes.sealed', forged)]],
      5000,
    );
    assert.is((await approve()).outcome, undefined);
    assert.equal(await li('alert-channels'), []);
  });

  it('includes silencing the last alert channel', async (t) => {
    const { li, wang, approve } = await open(t);
    const add = async () => `alert-channels/${(await wang('alert-channels', CHANNEL)).channelId}`;
    const [first, last] = [await add(), await add()];
    assert.equal(await li(first, undefined, 'DELETE'), { done: true });
    for (const edit of [{ isEnabled: false }, { department: 'reception' }])
      assert.is((await li(last, { ...CHANNEL, ...edit })).error.code, 'PANEL_APPROVAL_REQUIRED');
    assert.is((await li(last, undefined, 'DELETE')).error.isKept, true);
    await approve();
    assert.equal(await li('alert-channels'), []);
  });

  it('is no repetition once a later write has undone it', async (t) => {
    const { li, wang, approve } = await open(t);
    const path = `alert-channels/${(await wang('alert-channels', CHANNEL)).channelId}`;
    const off = { ...CHANNEL, isEnabled: false };
    await li(path, off);
    await approve();
    assert.equal(await wang(path, CHANNEL), { done: true });
    assert.is((await li(path, off)).error.code, 'PANEL_APPROVAL_REQUIRED');
  });
});
