/**
 * Plays seeded days through real call control at both sites, delivers the nodes' journals to the store in a random order,
 * and compares the report with what the carrier and the callers have seen.
 */
import { readContacts, readReport, RollUp } from '#appliance/business/workforce/reports/index.js';
import type { Actor } from '#appliance/business/base/model/actor.js';
import type { DataContext } from '#appliance/business/base/context.js';
import { INCOMING_OUTCOMES } from '#appliance/business/workforce/reports/model/call-outcomes.js';
import { METRICS, type Figures } from '#appliance/business/workforce/reports/model/metrics.js';
import { addDays, dayOf, QUARTER_HOUR_MS } from '#cluster/base/calendar.js';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { sum } from '#cluster/base/lists.js';
import { seededRng, type Rng } from '#cluster/base/rng.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Statement } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { REPORT_DIRECTORY, STORE_MS } from '#test/support/reports/report-site.js';
import { NUMBERS, playTenCalls, RecordedCalls } from '#test/support/sim/recorded-calls.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openMemoryStore } from '#test/support/store/test-store.js';

const [ZONE, FIRST_DAY] = ['Asia/Shanghai', '2027-01-04'];
const MIDNIGHT = Date.parse(`${FIRST_DAY}T00:00:00+08:00`);
const DAYS = 6;
const PAIR = ['a', 'b'] as const;

type Scene = (hospital: RecordedCalls, entry: 'a' | 'b', rng: Rng) => Promise<unknown>;
const partnerOf = (id: 'a' | 'b') => (id === 'a' ? 'b' : 'a');

/** Callers who need no agent, and can therefore join any scene. */
const CALLERS: readonly Scene[] = [
  (hospital, entry) => hospital.dial([entry], NUMBERS.ivr, 'callsLeftIvr'),
  (hospital, entry) => hospital.dial([entry], NUMBERS.closed, 'callsAfterHours'),
  (hospital, entry) => hospital.dial(['d', entry], NUMBERS.unstaffed, 'callsLeftQueue'),
  (hospital) => hospital.dial(['d'], NUMBERS.reception, 'callsRefused'),
  async (hospital, entry) => {
    const leg = await hospital.dial([entry], NUMBERS.ivr, 'callsSelfServed');
    await hospital.press(leg, '4');
    await hospital.wait(2000);
    hospital.sites.hangUp(leg);
  },
  async (hospital, entry) => {
    const leg = await hospital.dial([entry], NUMBERS.unstaffed, 'callsCallback');
    await hospital.wait(2000);
    await hospital.press(leg, '2');
  },
];

const answerAtReception = async (hospital: RecordedCalls) => {
  await hospital.sites.logIn('a', '8005');
  await hospital.wait(1500);
  return hospital.sites.answer('8005');
};

const SCENES = {
  async 'through the IVR to an agent'(hospital, entry) {
    const leg = await hospital.dial([entry], NUMBERS.ivr, 'callsAnswered');
    await hospital.wait(2000);
    await hospital.press(leg, '0');
    await answerAtReception(hospital);
  },
  async 'transferred to a queue that does not answer'(hospital, entry) {
    await hospital.dial([entry], NUMBERS.reception, 'callsAnswered');
    await hospital.transfer(await answerAtReception(hospital), NUMBERS.unstaffed);
  },
  async 'an emergency after hours'(hospital, entry) {
    await hospital.press(await hospital.dial([entry], NUMBERS.closed, 'callsAnswered'), '1');
    await hospital.sites.logIn('a', '8001');
    await hospital.wait(1000);
    await hospital.sites.answer('8001');
  },
  async 'handed over to the other site'(hospital, _, rng) {
    const isAnswered = rng.integer(0, 2) > 0;
    const leg = await hospital.dial(
      ['d'],
      NUMBERS.emergency,
      isAnswered ? 'callsAnswered' : 'callsLeftQueue',
    );
    await hospital.sites.logIn('a', '8001');
    await hospital.wait(3000);
    assert.is(hospital.sites.ringing('8001').length, 1);
    if (isAnswered) await hospital.sites.answer('8001');
    else hospital.sites.hangUp(leg);
  },
  async 'sent to the partner by the SIP engine'(hospital, entry) {
    const { sites } = hospital;
    const dialling = hospital.dial([entry, partnerOf(entry)], NUMBERS.reception, 'callsAnswered');
    sites.sendElsewhere([...sites.legs.values()].at(-1)!);
    await dialling;
    await answerAtReception(hospital);
  },
  async 'a draining node'(hospital, entry) {
    const { admission } = hospital.sites.nodes[entry].control;
    admission.drain(true);
    await hospital.dial([entry, partnerOf(entry)], NUMBERS.unstaffed, 'callsLeftQueue');
    admission.drain(false);
  },
  async 'a full trunk'(hospital, entry, rng) {
    const pair = PAIR.map((id) => hospital.sites.nodes[id].control.lines);
    for (let count = rng.integer(1, 8); count > 0; count -= 1) {
      for (const lines of pair) lines.onPartner({ main: 200 });
      await hospital.dial([entry, partnerOf(entry)], NUMBERS.reception, 'callsRefused');
    }
    for (const lines of pair) lines.onPartner({});
  },
} satisfies Record<string, Scene>;

async function playScene(hospital: RecordedCalls, scene: Scene, rng: Rng): Promise<void> {
  await scene(hospital, rng.pick(PAIR), rng);
  for (let count = rng.integer(0, 4); count > 0; count -= 1)
    await rng.pick(CALLERS)(hospital, rng.pick(PAIR), rng);
  const failing = rng.pick<readonly ('a' | 'b')[]>([[], [], ['a'], ['b'], PAIR]);
  for (const call of failing === PAIR ? hospital.calls : [])
    if (call.leg.state !== 'over' && call.outcome !== 'callsAnswered' && call.outcome !== 'callsCallback')
      call.outcome = 'callsFailed';
  for (const id of failing) await hospital.kill(id);
  await hospital.wait(rng.integer(100, 2000));
}

async function openReports(t: TestContext) {
  const port = openMemoryStore(t);
  const clock = new FakeClock({ wallMs: MIDNIGHT });
  await applyMigrations(port, { nowWallMs: MIDNIGHT, deadlineMs: STORE_MS });
  const context = {
    store: new Store(port, clock),
    dataKey,
    clock,
    timeZone: ZONE,
    directory: () => REPORT_DIRECTORY,
  };
  const rollUp = new RollUp(context);
  return {
    context,
    write: async (statements: readonly Statement[]): Promise<void> => {
      await port.execute(statements, STORE_MS);
      while (await rollUp.step());
    },
    read: (day = FIRST_DAY) => readReport(context, { first: day, last: day }, { kind: 'all' }),
  };
}

const outcomesOf = (figures: Pick<Figures, (typeof INCOMING_OUTCOMES)[number]>) =>
  Object.fromEntries(
    INCOMING_OUTCOMES.filter((name) => figures[name] > 0).map((name) => [name, figures[name]]),
  );

spec('the outcomes of incoming calls', { deadlineMs: 100_000 }, (it) => {
  it("are those that the callers had, and add up to the carrier's count, on random days", async (t) => {
    const rng = seededRng('call outcomes');
    const { write, read } = await openReports(t);
    const calls: RecordedCalls['calls'] = [];
    for (let day = 0; day < DAYS; day += 1) {
      const journals: (readonly Statement[])[][] = [[], [], []];
      for (const [at, scene] of Object.values<Scene>(SCENES).entries()) {
        // Each scene begins just before a quarter hour, and many just before midnight.
        const quarter = rng.pick([96, rng.integer(1, 95)]);
        const wallMs = MIDNIGHT + day * DAY_MS + quarter * QUARTER_HOUR_MS - rng.pick([120, 130, 1000, 5000]);
        const hospital = new RecordedCalls(wallMs, day * 10 + at);
        await hospital.wait(100);
        await playScene(hospital, scene, rng);
        for (const [node, entries] of (await hospital.finish()).entries()) journals[node]!.push(...entries);
        calls.push(...hospital.calls);
      }
      while (journals.flat().length > 0)
        await write(rng.pick(journals).splice(0, rng.integer(1, 200)).flat());
    }
    for (let number = 0; number <= DAYS; number += 1) {
      const day = addDays(FIRST_DAY, number);
      const placed = calls.filter(({ wallMs }) => dayOf(wallMs, ZONE) === day);
      const expected: Record<string, number> = {};
      for (const { outcome } of placed) expected[outcome] = (expected[outcome] ?? 0) + 1;
      const { totals, trunks, departments, trend } = await read(day);
      assert.equal(outcomesOf(totals), expected, day);
      const sums = [
        totals.incoming,
        sum(trunks.map(({ incoming }) => incoming)),
        sum(trunks.map((trunk) => trunk.calls)),
        ...[departments, trend].map((rows) => sum(rows.map(({ figures }) => figures.incoming))),
      ];
      assert.equal([...new Set(sums), totals.repeatCalls], [placed.length, 0], day);
    }
    assert.is(new Set(calls.map(({ outcome }) => outcome)).size, 8);
  });

  it("count ten calls as ten, and show a supervisor no number from the IVR's CDRs", async (t) => {
    const { write, read, context } = await openReports(t);
    await write(await playTenCalls(MIDNIGHT));
    const { totals } = await read();
    assert.equal(outcomesOf(totals), { callsAnswered: 2, callsLeftIvr: 4, callsAfterHours: 4 });
    assert.equal(
      [totals.incoming, totals.offered, METRICS.servedRate.of(totals), METRICS.selfService.of(totals)],
      [10, 3, 20, 0],
    );
    const supervisor = { roles: ['supervisor'], departments: ['reception'] } as unknown as Actor;
    const drill = { first: FIRST_DAY, last: FIRST_DAY, count: 'incoming' } as const;
    const { contacts } = await readContacts(context as unknown as DataContext, drill, supervisor, {
      limit: 20,
    });
    assert.equal(
      contacts.map(({ canOpen, number }) => canOpen || number),
      ['', '', '', '', true, true],
    );
  });

  it('credit a handed-over call to the agent at the other site', async (t) => {
    const { write, read } = await openReports(t);
    const hospital = new RecordedCalls(MIDNIGHT);
    await hospital.sites.logIn('a', '8001');
    await hospital.dial(['d'], NUMBERS.emergency, 'callsAnswered');
    await hospital.wait(3000);
    await hospital.sites.answer('8001');
    await write((await hospital.finish()).flat(2));
    const { totals, agents } = await read();
    assert.equal([totals.incoming, totals.offered, totals.handled], [1, 1, 1]);
    assert.equal(
      agents.map(({ id, figures }) => [id, figures.handled]),
      [['1001', 1]],
    );
  });

  it('count the refusals that get no CDR in a flood, up to a limit', async (t) => {
    const { write, read } = await openReports(t);
    const hospital = new RecordedCalls(MIDNIGHT);
    const { sites } = hospital;
    sites.nodes.a.telephony.requireEncryption = { phones: true, trunks: true };
    for (let count = 0; count < 2100; count += 1) sites.dial('a', '13800138000', NUMBERS.reception);
    await write((await hospital.finish()).flat(2));
    assert.equal(outcomesOf((await read()).totals), { callsRefused: 2001 });
  });
});
