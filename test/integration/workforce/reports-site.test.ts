/**
 * Plays a five-minute script of real calls in a lab site and compares the report with it. The expected counts are written
 * out by hand. The expected durations are timed at the phones, and never read from Wardline.
 */
import type { Contact, Report } from '#appliance/business/workforce/reports/schemas.js';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { METRICS, type Metric } from '#appliance/business/workforce/reports/model/metrics.js';
import { CallLab, isOver, rings, type Phone } from '#test/support/box/call-lab.js';
import { clock, makeTestBox, RELAXED_TIMERS, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { EMERGENCY_NUMBER, MAIN_NUMBER, StorySite } from '#test/support/site/story.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const [APPOINTMENT_NUMBER, IVR_NUMBER] = ['01065129114', '01065129100'];
const DEPARTMENT_OF: Readonly<Record<string, string>> = {
  1001: 'emergency',
  1005: 'reception',
  1007: 'appointments',
};
const STEP_MS = 30_000;
/** Signalling and polling delay each timed event by a fraction of this. */
const TOLERANCE_SECONDS = 1;

function makeCalls() {
  const { routing, telephony } = parseExampleCalls(parseSite(labSite()), true);
  const queue = { strategy: 'longestIdle', ringMs: 90_000, maxWaitMs: 600_000 } as const;
  const agents = telephony.agents.map((agent) => ({
    ...agent,
    departments: [DEPARTMENT_OF[agent.id] ?? 'pharmacy'],
  }));
  return {
    routing,
    telephony: {
      ...telephony,
      agents,
      wrapUpMs: 60_000,
      dispatch: { ...telephony.dispatch, reserve: 0 },
      queues: Object.values(DEPARTMENT_OF).map((departmentId) => ({ ...queue, departmentId })),
    },
  };
}

const now = (): number => clock.wallMs() / 1000;
const sum = (values: readonly number[]): number => values.reduce((total, one) => total + one, 0);
const pause = (seconds: number): Promise<void> => clock.sleep(Math.max(0, seconds * 1000));
const today = (): string => new Date().toLocaleDateString('sv-SE', { timeZone: 'Asia/Shanghai' });

interface Caller {
  readonly leg: string;
  readonly dialledAt: number;
}

interface Conversation {
  readonly phone: Phone;
  readonly leg: string;
  readonly answeredAt: number;
}

/** Acts for the callers and agents, and notes in seconds what a person with a stopwatch would see. */
class Script {
  readonly answeredWaits: number[] = [];
  readonly talks: number[] = [];
  readonly wrapUps: number[] = [];
  readonly busyTimes: number[] = [];
  readonly trunkTimes: number[] = [];
  readonly lab: CallLab;

  constructor(lab: CallLab) {
    this.lab = lab;
  }

  async dial(number: string, patient: number): Promise<Caller> {
    return {
      leg: await this.lab.trunk.call('carrier', number, String(13_900_000_700 + patient)),
      dialledAt: now(),
    };
  }

  async hangUp({ leg, dialledAt }: Caller): Promise<void> {
    await this.lab.trunk.command({ do: 'hangUp', call: leg });
    this.trunkTimes.push(now() - dialledAt);
  }

  async untilRinging({ extension }: Phone): Promise<string> {
    return (await this.lab.until(this.lab.phones, extension, undefined, rings, `${extension} rings`, STEP_MS))
      .id;
  }

  async pickUp(phone: Phone, atSeconds = 0): Promise<Conversation> {
    const leg = await this.untilRinging(phone);
    await pause(atSeconds - now());
    await this.lab.phones.command({ do: 'answer', call: leg });
    return { phone, leg, answeredAt: now() };
  }

  async answer(phone: Phone, queuedAt: number, waitSeconds: number): Promise<Conversation> {
    const conversation = await this.pickUp(phone, queuedAt + waitSeconds);
    this.answeredWaits.push(conversation.answeredAt - queuedAt);
    return conversation;
  }

  async talk(sinceSeconds: number, seconds: number): Promise<void> {
    await pause(seconds);
    this.talks.push(now() - sinceSeconds);
  }

  /** Waits until the agent is released, and enters a disposition three seconds later. */
  async wrapUp({ phone, leg, answeredAt }: Conversation, code: number): Promise<void> {
    await this.lab.until(this.lab.phones, phone.extension, leg, isOver, 'the agent is released', STEP_MS);
    const releasedAt = now();
    await pause(3);
    await this.lab.dialCode(phone, `*15*${String(code)}#`);
    this.wrapUps.push(now() - releasedAt);
    this.busyTimes.push(now() - answeredAt);
  }

  async finish(caller: Caller, conversation: Conversation, talkSeconds: number, code: number): Promise<void> {
    await this.talk(conversation.answeredAt, talkSeconds);
    await this.hangUp(caller);
    await this.wrapUp(conversation, code);
  }

  async serve(
    number: string,
    patient: number,
    phone: Phone,
    waitSeconds: number,
    talkSeconds: number,
  ): Promise<void> {
    const caller = await this.dial(number, patient);
    await this.finish(caller, await this.answer(phone, caller.dialledAt, waitSeconds), talkSeconds, 1);
  }

  async abandon(number: string, patient: number, seconds: number): Promise<void> {
    const caller = await this.dial(number, patient);
    await pause(seconds);
    await this.hangUp(caller);
    await pause(1);
  }

  /** @returns The caller, the first conversation, and the time of the transfer. */
  async transfer(patient: number, phone: Phone, to: string) {
    const caller = await this.dial(MAIN_NUMBER, patient);
    const first = await this.answer(phone, caller.dialledAt, 3);
    await this.talk(first.answeredAt, 6);
    const transferredAt = now();
    await this.lab.phones.command({ do: 'refer', call: first.leg, to });
    return { caller, first, transferredAt };
  }
}

spec('reports in a lab site', { deadlineMs: 30_000 }, (it, before) => {
  const { box } = makeTestBox({ hasDemoLogin: true, calls: makeCalls(), site: RELAXED_TIMERS });
  let script: Script;
  let panel: RecordingClient;
  let days: string;
  let report: Report;
  let [loggedInSeconds, notReadySeconds] = [0, 0];

  const valueOf = (metric: Metric): number => METRICS[metric].of(report.totals) ?? NaN;
  function assertNear(name: string, reported: number, timed: number, tolerance = TOLERANCE_SECONDS): void {
    assert.ok(
      Math.abs(reported - timed) <= tolerance,
      `${name}: reported ${String(reported)}, timed ${String(timed)}`,
    );
  }

  async function playCallback(reception: Phone): Promise<void> {
    const { lab } = script;
    await lab.dialCode(reception, '*14');
    const leftAt = now();
    const caller = await script.dial(MAIN_NUMBER, 6);
    await pause(7);
    await lab.trunk.command({ do: 'press', call: caller.leg, keys: '2' });
    await lab.until(lab.trunk, 'carrier', caller.leg, isOver, 'the callback is confirmed', STEP_MS);
    script.trunkTimes.push(now() - caller.dialledAt);
    await lab.dialCode(reception, '*13');
    notReadySeconds = now() - leftAt;
    const conversation = await script.pickUp(reception);
    const { id: leg } = await lab.until(
      lab.trunk,
      'carrier',
      undefined,
      rings,
      'the patient is called',
      STEP_MS,
    );
    await pause(2);
    await lab.trunk.command({ do: 'answer', call: leg });
    const patient = { leg, dialledAt: now() };
    await script.talk(patient.dialledAt, 6);
    await script.hangUp(patient);
    await script.wrapUp(conversation, 4);
  }

  async function playTakeover(reception: Phone): Promise<void> {
    const talking = await script.dial(MAIN_NUMBER, 11);
    const conversation = await script.answer(reception, talking.dialledAt, 3);
    const waiting = await script.dial(MAIN_NUMBER, 12);
    await pause(4);
    await box.kill('a');
    await script.finish(talking, conversation, 12, 1);
    await script.finish(waiting, await script.answer(reception, waiting.dialledAt, 36), 6, 1);
  }

  before({ deadlineMs: 600_000 }, async (t) => {
    const site = new StorySite(box, await CallLab.start(t, box));
    const { lab } = site;
    script = new Script(lab);
    await lab.openCarrier({ rtcpIntervalMs: 1000 });
    const firstDay = today();
    const logIn = async (extension: string): Promise<Phone> => {
      const phone = await site.logInAgent(extension, 'a', { rtcpIntervalMs: 1000 });
      loggedInSeconds -= now();
      return phone;
    };
    const [reception, appointments, emergency] = [
      await logIn('8005'),
      await logIn('8007'),
      await logIn('8001'),
    ];

    await script.serve(MAIN_NUMBER, 1, reception, 3, 8);
    await script.serve(MAIN_NUMBER, 2, reception, 24, 6);
    await script.abandon(MAIN_NUMBER, 3, 2);
    await script.abandon(MAIN_NUMBER, 4, 13);

    const toQueue = await script.transfer(1, reception, APPOINTMENT_NUMBER);
    await script.wrapUp(toQueue.first, 3);
    await script.finish(toQueue.caller, await script.answer(appointments, toQueue.transferredAt, 14), 8, 2);

    const toSeat = await script.transfer(5, reception, appointments.extension);
    const second = await script.pickUp(appointments, toSeat.transferredAt + 3);
    await Promise.all([script.wrapUp(toSeat.first, 3), script.finish(toSeat.caller, second, 7, 2)]);

    await playCallback(reception);
    await script.serve(EMERGENCY_NUMBER, 7, emergency, 3, 6);
    await script.serve(EMERGENCY_NUMBER, 8, emergency, 13, 6);

    await script.abandon(IVR_NUMBER, 9, 4);
    const inMenu = await script.dial(IVR_NUMBER, 10);
    await pause(6);
    await lab.trunk.command({ do: 'press', call: inMenu.leg, keys: '0' });
    await script.untilRinging(reception);
    await script.finish(inMenu, await script.answer(reception, now(), 3), 6, 1);

    await playTakeover(reception);
    for (const phone of site.phones) {
      await lab.dialCode(phone, '*12');
      loggedInSeconds += now();
    }

    days = `first=${firstDay}&last=${today()}`;
    const pending = 'SELECT COUNT(*) FROM report_periods WHERE changes > rolled_up';
    // Call control gathers its writes for half a second.
    await pause(2);
    await waitFor(
      'the surviving node has rolled everything up',
      async () => (await lab.query(pending, 'b'))[0]?.[0] === 0 || notYet('pending'),
      { deadlineMs: 90_000, intervalMs: 2000 },
    );
    panel = await waitFor(
      'the panel accepts a login',
      () => RecordingClient.logIn(box, SERVICE_ADDRESSES.b),
      {
        deadlineMs: 60_000,
        intervalMs: 2000,
      },
    );
    report = await panel.call<Report>('dutyManager', `reports?${days}`);
  });

  it('counts the contacts and their outcomes', () => {
    const { offered, answered, abandoned, shortAbandoned, callbacks, handled, transferred } = report.totals;
    assert.equal(
      { offered, answered, abandoned, shortAbandoned, callbacks, handled, transferred },
      {
        offered: 13,
        answered: 10,
        abandoned: 1,
        shortAbandoned: 1,
        callbacks: 1,
        handled: 12,
        transferred: 2,
      },
    );
  });

  it('gives each call one outcome', () => {
    const { incoming, callsAnswered, callsLeftQueue, callsLeftIvr, callsCallback } = report.totals;
    assert.equal([incoming, callsAnswered, callsLeftQueue, callsLeftIvr, callsCallback], [13, 9, 2, 1, 1]);
  });

  it('reports the rates', () => {
    const expected = {
      // Patients 2 and 12 waited more than 20 s, and patient 8 more than the emergency department's 10 s.
      serviceLevel: 7 / 12,
      abandonment: 1 / 12,
      emergencyInTime: 1 / 2,
      transferRate: 2 / 12,
      callbackSuccess: 1,
      // Patient 9 hung up in the menu.
      selfService: 0,
      servedRate: 9 / 13,
      repeatRate: 1 / 13,
    };
    for (const [metric, share] of Object.entries(expected))
      assertNear(metric, valueOf(metric as Metric), 100 * share, 1e-9);
  });

  it('reports the distributions and breakdowns', () => {
    const countsOf = (rows: Report['agents'], name: 'offered' | 'handled') =>
      Object.fromEntries(rows.map(({ id, figures }) => [id, figures[name]]));
    assert.equal(
      report.waits.map(({ contacts }) => contacts),
      [8, 3, 1, 1, 0, 0, 0],
    );
    assert.equal(countsOf(report.departments, 'offered'), {
      appointments: 1,
      emergency: 2,
      reception: 10,
    });
    assert.equal(countsOf(report.agents, 'handled'), { 1001: 2, 1005: 8, 1007: 2 });
    assert.equal(countsOf(report.channels, 'offered'), { voice: 13 });
    assert.equal(
      report.dispositions.map(({ id, contacts }) => [id, contacts]),
      [
        ['1', 7],
        ['2', 2],
        ['4', 1],
      ],
    );
    assert.equal(report.enquiries, [{ id: '', contacts: 13 }]);
    assert.is(sum(report.heatMap.flat()), 13);
  });

  it('reports the waits and handle times', () => {
    assertNear('ASA', valueOf('asa'), sum(script.answeredWaits) / 10);
    assertNear('longest wait', valueOf('longestWait'), Math.max(...script.answeredWaits));
    assertNear('talk', report.totals.talkMs / 12_000, sum(script.talks) / 12);
    assertNear('AHT', valueOf('handleTime'), sum([...script.talks, ...script.wrapUps]) / 12);
  });

  it('reports the occupancy', () => {
    assertNear('not ready', report.totals.notReadyMs / 1000, notReadySeconds);
    assertNear(
      'occupancy',
      valueOf('occupancy'),
      (100 * sum(script.busyTimes)) / (loggedInSeconds - notReadySeconds),
      0.7,
    );
  });

  it('reports the use of the trunk and the call quality', () => {
    assert.equal(
      report.trunks.map(({ id, calls, peak }) => [id, calls, peak]),
      [['main', 14, 2]],
    );
    assertNear('trunk time', report.trunks[0]!.busyMs / 14_000, sum(script.trunkTimes) / 14);
    // The lab's network loses no packets.
    assertNear('MOS', valueOf('mos'), 4.3, 0.3);
  });

  it('lists the callers behind a figure', async () => {
    const callersOf = async (count: string): Promise<string[]> => {
      const { contacts } = await panel.call<{ contacts: Contact[] }>(
        'dutyManager',
        `reports/contacts?${days}&count=${count}`,
      );
      return contacts.map(({ number }) => number.slice(-3));
    };
    assert.equal(await Promise.all(['abandoned', 'transferred', 'callbacksReached'].map(callersOf)), [
      ['704'],
      ['705', '701'],
      ['706'],
    ]);
  });
});
