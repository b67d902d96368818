/** Tests the API of forecasts, rosters and suggestions with two in-memory panels on a test store. */
import type {
  AdherenceView,
  ForecastView,
  OwnShiftsView,
  RosterView,
  SuggestionsView,
} from '#appliance/business/workforce/staffing/schemas.js';
import { FakeClock } from '#cluster/base/clock.js';
import { sum } from '#cluster/base/lists.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { resetStore } from '#test/support/business/business-node.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { answerRouting, DEMO_ROUTING, prepareStaffing } from '#test/support/staffing/staffing-site.js';
import { putRows } from '#test/support/store/test-tables.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { openTicketPanel, type User } from '#test/support/tickets/ticket-site.js';

const HOUR_MS = 3_600_000;
const WEEK = '2026-12-21';
const LATER = '2027-01-04';
/** Wednesday noon in the hospital. */
const NOW = Date.parse('2026-12-23T12:00:00+08:00');

const shift = (date: string, from = '08:00', to = '16:00') => ({ date, from, to });
const read = (user: User, week: string) => user<RosterView>('GET', `rosters/${week}`);
const agentIn = (roster: RosterView, id: string) => roster.agents.find(({ agentId }) => agentId === id)!;

async function change(user: User, week: string, action: string, body: object = {}) {
  return user('POST', `rosters/${week}/${action}`, { revision: (await read(user, week)).revision, ...body });
}

async function open(t: TestContext, store: StorePort, hasHistory: boolean) {
  const panel = await openTicketPanel(t, store, { clock: new FakeClock({ wallMs: NOW }) });
  await prepareStaffing(panel);
  if (hasHistory) await seedPanel(panel, 'history', 'rosters');
  return { panel, agent: await panel.user(['agent']), manager: await panel.user(['dutyManager']) };
}

async function openStore(t: TestContext): Promise<StorePort> {
  const client = await openTestStore(t);
  await resetStore(client);
  return client;
}

spec('rosters of a new site', { deadlineMs: 120_000 }, (it, before) => {
  let store: StorePort;
  before({ deadlineMs: 60_000 }, async (t) => {
    store = await openStore(t);
  });

  it('explain that there is no history', async (t) => {
    const { manager } = await open(t, store, false);
    const { historyDays, forecast, isDemo } = await manager<ForecastView>('GET', `forecasts/${WEEK}`);
    assert.equal([historyDays, forecast, isDemo], [0, null, false]);
    assert.equal((await manager<SuggestionsView>('GET', 'routing/suggestions')).suggestions, []);
    assert.is(
      (await change(manager, WEEK, 'fill', { source: 'proposal' })).error?.code,
      'ROSTER_NO_FORECAST',
    );
  });

  it('show an agent only what is published, on either node, and measure adherence', async (t) => {
    const [a, b] = [await open(t, store, false), await open(t, store, false)];
    const own = () => b.agent<OwnShiftsView>('GET', `rosters/${WEEK}/own`);
    const shifts = [shift(WEEK, '20:00', '04:00'), shift('2026-12-23'), shift('2026-12-24')];
    await a.manager('PUT', `rosters/${WEEK}/agents/1001`, { revision: 0, shifts });
    assert.equal((await own()).shifts, []);
    await change(a.manager, WEEK, 'publish');
    await a.manager('PUT', `rosters/${WEEK}/agents/1001`, { revision: 2, shifts: [] });
    assert.equal((await own()).shifts, shifts);
    await change(b.manager, WEEK, 'fill', { source: 'published' });
    assert.is(agentIn(await read(a.manager, WEEK), '1001').hasUnpublishedChanges, false);

    const states = [
      [-5, 'ready'],
      [-4, 'talking'],
      [-3, 'notReady'],
      [-1, 'wrapUp'],
    ] as const;
    const sql =
      "INSERT INTO agent_states (from_wall_ms, to_wall_ms, seat, agent, state) VALUES (?, ?, 's', '1001', ?)";
    await store.execute(
      states.map(([hour, state]) => [sql, NOW + hour * HOUR_MS, NOW + (hour + 1) * HOUR_MS, state]),
      10_000,
    );
    const { agents } = await a.manager<{ agents: AdherenceView[] }>('GET', `rosters/${WEEK}/adherence`);
    const expected = {
      agentId: '1001',
      scheduledMs: 12 * HOUR_MS,
      adherentMs: 2 * HOUR_MS,
      notReadyMs: HOUR_MS,
      unscheduledMs: HOUR_MS,
    };
    assert.equal([agents[0], (await own()).adherence], [expected, expected]);

    await change(a.manager, '2026-12-28', 'fill', { source: 'previousWeek' });
    const copied = agentIn(await read(a.manager, '2026-12-28'), '1001').shifts;
    assert.equal(
      copied.map(({ date }) => date),
      ['2026-12-28', '2026-12-30', '2026-12-31'],
    );
  });

  it('refuse a stale edit or publication, and publish a violation only on request', async (t) => {
    const { manager } = await open(t, store, false);
    const put = (revision: number, shifts: object[]) =>
      manager('PUT', `rosters/${LATER}/agents/1002`, { revision, shifts });
    await put(0, [shift(LATER, '16:00', '24:00'), shift('2027-01-05')]);
    assert.is((await put(0, [shift(LATER)])).error?.code, 'PANEL_CONFLICT');
    const stale = await manager('POST', `rosters/${LATER}/publish`, { revision: 0, acceptViolations: true });
    assert.is(stale.error?.code, 'PANEL_CONFLICT');
    assert.is((await change(manager, LATER, 'publish')).error?.code, 'ROSTER_BREAKS_RULES');
    assert.is((await read(manager, LATER)).publishedWallMs, null);
    assert.is((await change(manager, LATER, 'publish', { acceptViolations: true })).httpStatus, 200);
    assert.is((await read(manager, LATER)).publishedWallMs, NOW);
  });

  it('name the field of bad input', async (t) => {
    const { manager } = await open(t, store, false);
    const put = (...shifts: object[]) =>
      manager('PUT', `rosters/${LATER}/agents/1003`, { revision: 0, shifts });
    const leave = (first: string, last: string) =>
      manager('PUT', 'availability/1003', { revision: 0, unavailable: [], leave: [{ first, last }] });
    const { rules } = await read(manager, LATER);
    const answers = [
      await read(manager, '2026-12-22'),
      await read(manager, '2026-13-45'),
      await put(shift(WEEK)),
      await put(shift(LATER), shift(LATER, '15:30', '20:00')),
      await put(shift(LATER, '08:15')),
      await put(shift(LATER, '08:00', '08:00')),
      await leave('2027-02-30', '2027-03-01'),
      await leave('2027-02-02', '2027-02-01'),
      await manager('PUT', 'roster-rules', { ...rules, shiftHoursMax: 6 }),
      await change(manager, '2026-12-14', 'fill', { source: 'proposal' }),
      await manager('GET', `forecasts/${WEEK}?lostNode=x`),
    ];
    assert.equal(
      answers.map(({ error }) => error?.fields?.[0]?.path),
      [
        'week',
        'week',
        'shifts.0.date',
        'shifts.1.from',
        'shifts.0.from',
        'shifts.0.to',
        'leave.0.first',
        'leave.0.last',
        'patterns.0.to',
        'week',
        'lostNode',
      ],
    );
  });
});

spec('rosters with the demo history', { deadlineMs: 120_000 }, (it, before) => {
  let store: StorePort;
  before({ deadlineMs: 60_000 }, async (t) => {
    store = await openStore(t);
  });

  it('forecast better than "same time last week", with scenarios and holidays', async (t) => {
    const { panel, manager } = await open(t, store, true);
    const get = async (query: string) =>
      (await manager<ForecastView>('GET', `forecasts/${LATER}?${query}`)).forecast!;
    const normal = await get('');
    assert.ok(normal.backtest!.errorPercent < normal.backtest!.naiveErrorPercent);
    assert.ok(normal.serviceLevelPercent! >= 80);
    for (const query of ['volumePercent=200&model=erlangA', 'lostNode=a'])
      assert.ok((await get(query)).serviceLevelPercent! < normal.serviceLevelPercent! - 10, query);
    assert.is((await get('lostNode=d')).lostSeatPercent, 0);
    const mondayCalls = async () =>
      sum((await get('department=complaints')).slots.slice(0, 48).map(({ calls }) => calls));
    assert.ok((await mondayCalls()) > 5);
    const departments = DEMO_ROUTING.departments.map((one) =>
      one.hours === undefined
        ? one
        : { ...one, hours: { ...one.hours, exceptions: [{ date: LATER, hours: [] }] } },
    );
    answerRouting(panel, 2, { ...DEMO_ROUTING, departments });
    assert.is(await mondayCalls(), 0);
  });

  it('are proposed within the rules, around leave, and keep the past days', async (t) => {
    const { manager } = await open(t, store, true);
    const pastOf = ({ agents }: RosterView) =>
      agents.map(({ shifts }) => shifts.filter(({ date }) => date <= '2026-12-23'));
    const seeded = await read(manager, WEEK);
    await manager('PUT', 'availability/1005', {
      revision: 0,
      unavailable: [],
      leave: [{ first: '2026-12-24', last: '2027-01-10' }],
    });
    for (const week of [WEEK, LATER]) await change(manager, week, 'fill', { source: 'proposal' });
    const [current, later] = [await read(manager, WEEK), await read(manager, LATER)];
    assert.equal(pastOf(current), pastOf(seeded));
    assert.equal(
      [current, later].flatMap(({ agents }) =>
        agents.flatMap(({ shifts }) => shifts.flatMap(({ violations }) => violations)),
      ),
      [],
    );
    assert.equal([agentIn(later, '1005').shifts.length, agentIn(later, '1001').shifts.length], [0, 5]);
  });

  it('do not count an agent who lacks the licence for a clinical queue', async (t) => {
    const { manager } = await open(t, store, true);
    const scheduled = async () =>
      sum(
        (await read(manager, WEEK)).coverage
          .find((one) => one.departmentId === 'pharmacy')!
          .slots.map((slot) => slot.scheduled),
      );
    assert.ok((await scheduled()) > 0);
    const policy = JSON.stringify({ transitionEndsWallMs: 1, recheckDays: 180, isRecheckEnforced: false });
    await store.execute(
      [["INSERT INTO qualification_settings (name, json, changed_wall_ms) VALUES ('policy', ?, 1)", policy]],
      10_000,
    );
    assert.is(await scheduled(), 0);
  });

  it('propose no shift after a licence has expired, and mark one that is copied from the week before', async (t) => {
    const { panel, manager } = await open(t, store, true);
    const [week, next] = ['2027-03-01', '2027-03-08'];
    const directory = panel.answers.get('directory') as { agents: readonly { id: string }[] };
    const agents = directory.agents.map((agent) => ({ ...agent, departments: ['reception', 'pharmacy'] }));
    panel.answers.set('directory', { ...directory, agents });
    await panel.live.refreshDirectory();
    const expires = Date.parse('2027-03-04T00:00:00+08:00');
    await putRows(store, 'licences', {
      licence_id: 'l',
      agent_id: '1001',
      scope: 'nurse',
      state: 'verified',
      verified_wall_ms: NOW,
      expires_wall_ms: expires,
    });
    t.defer(() => store.execute([["DELETE FROM licences WHERE licence_id = 'l'"]], 10_000));
    const shiftsIn = async (monday: string) => agentIn(await read(manager, monday), '1001').shifts;
    await change(manager, week, 'fill', { source: 'proposal' });
    const dates = (await shiftsIn(week)).map(({ date }) => date);
    assert.ok(dates.length > 0 && dates.every((date) => date < '2027-03-04'), dates.join());
    await change(manager, next, 'fill', { source: 'previousWeek' });
    assert.equal(
      (await shiftsIn(next)).map(({ violations }) => violations),
      dates.map(() => ['licence']),
    );
  });

  it("limit a supervisor to the account's departments", async (t) => {
    const { panel, manager } = await open(t, store, true);
    const supervisor = await panel.user(['supervisor'], ['appointments']);
    const week = '2027-02-01';
    const { agents, coverage } = await read(supervisor, week);
    assert.equal(
      agents.map(({ agentId }) => agentId),
      ['1005', '1006', '1007', '1008', '1009', '1010'],
    );
    assert.equal(
      coverage.map(({ departmentId }) => departmentId),
      ['appointments'],
    );
    await change(supervisor, week, 'fill', { source: 'proposal' });
    const planned = (await read(manager, week)).agents.filter(({ shifts }) => shifts.length > 0);
    assert.equal(
      planned.map(({ agentId }) => agentId),
      ['1007'],
    );
    const refused = [
      await supervisor('PUT', `rosters/${week}/agents/1005`, { revision: 0, shifts: [] }),
      await supervisor('PUT', 'availability/1001', { revision: 0, unavailable: [], leave: [] }),
      await supervisor('GET', `forecasts/${week}?department=reception`),
    ];
    assert.equal(
      refused.map(({ httpStatus }) => httpStatus),
      [404, 404, 404],
    );
    const rulesOf = async (user: User) =>
      (await user<SuggestionsView>('GET', 'routing/suggestions')).suggestions
        .map(({ ruleId, to }) => `${ruleId} ${to}`)
        .sort();
    assert.equal(await rulesOf(supervisor), []);
    assert.equal(await rulesOf(manager), [' reception', 'medication pharmacy', 'report appointments']);
  });
});
