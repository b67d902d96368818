/**
 * Measures what the users of a 65-agent site wait for in its busiest hour (docs/developer/testing.md). The soak test of
 * the same name checks for lost data instead.
 */
import { once } from 'node:events';
import { labSite } from '#firmware-config/defaults/example-site.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import type { Box } from '#ops/lab/box.js';
import { linkDemoAgent } from '#ops/lab/demo-login.js';
import { LabHis } from '#ops/lab/his/lab-his.js';
import type { UaFarm } from '#ops/lab/ua-farm.js';
import { openCarriers, staffSeat, withBenchBox } from '#test/support/box/bench-box.js';
import { largeHospital, largeSeats } from '#test/support/box/large-hospital.js';
import { clock, RELAXED_TIMERS, SITE_NODES } from '#test/support/box/test-box.js';
import { PanelBrowser } from '#test/support/browser/panel-browser.js';
import { figureOf, type Metrics } from './figures.js';
import type { BenchContext } from './frame.js';
import { BrowserUsers, POPPED_PATIENTS } from './hospital/browser.js';
import { Calls, FIRST_CALLER } from './hospital/calls.js';
import { CPU_METRICS, measureCpu } from './hospital/cpu.js';
import { accountOf, AGENTS, planCalls, RAMP_MS } from './hospital/plan.js';
import type { Sample } from './hospital/samples.js';
import { startUsers } from './hospital/users.js';

export const name = 'hospital';
export const metrics: Metrics = {
  apiMs: { unit: 'ms', help: "response time of the 65 workspaces' requests, without the long polls" },
  pageMs: {
    unit: 'ms',
    help: "time from a supervisor's click on a menu entry or tab until the page has its content",
  },
  screenPopMs: { unit: 'ms', help: 'time from the INVITE at a seat until the browser shows the patient' },
  chatDeliveryMs: { unit: 'ms', help: 'time from sending a chat message until the other side has its text' },
  hl7AckMs: { unit: 'ms', help: 'time from when an HL7 message is due until it is stored and acknowledged' },
  failedSamples: {
    unit: 'samples',
    help: 'errors and timeouts among the above, where each counts as 10,000 ms',
  },
  failedCalls: { unit: 'calls', help: 'calls that were rejected, dropped or not answered by an agent' },
  placedCalls: { unit: 'calls', help: 'including those in progress when the measurement began' },
  recordedCalls: { unit: 'calls', help: 'calls being recorded, every 5 s; about 55 if the load was reached' },
  measuredSeconds: { unit: 's', help: 'less than planned if the start was slow' },
  ...CPU_METRICS,
};
/** Seconds of measurement. */
export const trials = { full: 900, quick: 90 };

const BROWSER_SEAT = largeSeats(AGENTS + 1).at(-1)!;
const MEASURED_MS_MIN = 15_000;
/** For the last calls and the timeouts of the last samples. */
const TAIL_MS = 32_000;
const COUNT_INTERVAL_MS = 5000;

/** The 65 agents serve reception, which is recorded. The agent in the browser is the only one for appointments. */
function configureHospital(): CallConfigs {
  const { routing, telephony } = largeHospital(AGENTS + 1, 1);
  const recording = { mode: 'always', retentionClass: 'outpatient' } as const;
  const departments = routing.departments.map((one) =>
    one.id === 'reception' ? { ...one, recording } : one,
  );
  const seats = telephony.seats.map((seat) =>
    seat.extension === BROWSER_SEAT.extension ? { ...seat, departments: ['appointments'] } : seat,
  );
  const agents = telephony.agents.map((agent) => ({ ...agent, account: accountOf(agent.id) }));
  return {
    routing: { ...routing, departments },
    telephony: linkDemoAgent({ ...telephony, seats, agents }, BROWSER_SEAT.agent),
  };
}

/** A node that does not respond counts as recording nothing. */
async function countRecorded({ add, signal }: BenchContext, box: Box, measuredMs: number): Promise<void> {
  for (const endMs = clock.monotonicMs() + measuredMs; clock.monotonicMs() < endMs;) {
    const calls = await Promise.all(
      SITE_NODES.map((id) => box.requestCallControl(id, 'calls').catch(() => [])),
    );
    add('recordedCalls', calls.flat().filter(({ recording }) => recording === 'recording').length);
    await clock.sleep(COUNT_INTERVAL_MS, signal);
  }
}

function report({ add, log }: BenchContext, samples: readonly Sample[]): void {
  for (const { metric, ms } of samples) add(metric, ms);
  add('failedSamples', samples.filter(({ problem }) => problem !== undefined).length);
  const titleOf = ({ metric, subject }: Sample): string => `${metric} ${subject}`;
  for (const title of new Set(samples.map(titleOf).sort())) {
    const own = samples.filter((sample) => titleOf(sample) === title);
    const { n, median, max } = figureOf(
      'ms',
      own.map(({ ms }) => Math.round(ms)),
    );
    const problems = own.flatMap(({ problem }) => problem ?? []);
    const failures =
      problems.length === 0 ? '' : `; ${problems.length} FAILED, first: ${problems[0]?.split('\n')[0] ?? ''}`;
    log(`${title}: n ${n}, median ${median}, max ${max}${failures}`);
  }
}

async function measure(context: BenchContext, box: Box, phones: UaFarm, trunk: UaFarm): Promise<void> {
  const { add, signal } = context;
  const log = (line: string): void => context.log(`${(performance.now() / 1000).toFixed(0)} s: ${line}`);
  const plannedMs = context.trials * 1000;
  log('the site is up');
  const browser = await PanelBrowser.open(box);
  const [his, calls, stop] = [new LabHis(box, clock), new Calls(box), new AbortController()];
  const aborted = once(signal, 'abort');
  /** Gives up at the time limit, so that the site is still stopped and the error names what has hung. */
  const step = async <T>(title: string, work: Promise<T>): Promise<T> => {
    const result = await Promise.race([
      work,
      aborted.then(() => Promise.reject(new Error(`unfinished: ${title}`))),
    ]);
    log(`finished: ${title}`);
    return result;
  };
  try {
    const seat = staffSeat(phones, BROWSER_SEAT, { policy: { kind: 'ring' } });
    await step(
      'the phones and the HIS',
      Promise.all([his.start(), calls.logInAgents(), openCarriers(trunk), seat]),
    );
    const callers = { from: FIRST_CALLER, count: planCalls(plannedMs).length, connections: 10 };
    const [measureUsers, browserUsers] = await Promise.all([
      step('the workspaces and chats', startUsers(box, stop.signal)),
      step("the browser's logins", BrowserUsers.open(browser, phones, trunk)),
      step(
        'the patient index',
        Promise.all([his.ask('feed', { patients: POPPED_PATIENTS }), his.ask('register', callers)]),
      ),
    ]);

    const measuredMs = Math.min(plannedMs, Math.floor(context.remainingMs()) - RAMP_MS - TAIL_MS);
    if (measuredMs < MEASURED_MS_MIN)
      throw new Error('less than 15 s are left to measure; run without --quick');
    const plan = planCalls(measuredMs);
    add('measuredSeconds', measuredMs / 1000);
    add('placedCalls', plan.length);
    log('placing calls');
    const placeCalls = async (): Promise<void> => {
      const { failed, errors } = await calls.place(plan);
      if (failed > 0) log(errors);
      add('failedCalls', failed);
    };
    const observe = async (): Promise<readonly Sample[]> => {
      await Promise.all([clock.sleep(RAMP_MS, signal), browserUsers.warmUp()]);
      const [samples, cpu] = await Promise.all([
        browserUsers.measure(measuredMs, signal),
        measureCpu(box, measuredMs, signal),
        countRecorded(context, box, measuredMs),
      ]);
      for (const [metric, value] of cpu) add(metric, value);
      return samples;
    };
    const sampled = Promise.all([measureUsers(measuredMs), observe()]).then((lists) =>
      report(context, lists.flat()),
    );
    await Promise.all([step('the measurement', sampled), step('the calls', placeCalls())]);
  } finally {
    stop.abort();
    await Promise.all([browser.close(), calls.stop(), his.stop()]);
  }
}

export async function run(context: BenchContext): Promise<void> {
  // The site, its users and the browser share the machine, and a stall must not cause a failover.
  await withBenchBox(configureHospital(), (...site) => measure(context, ...site), {
    hasDemoLogin: true,
    hasPublicListener: true,
    // No user waits for a DR node, but with its WAN it would take a third of a core from the panels.
    site: { ...labSite('pair'), ...RELAXED_TIMERS },
  });
}
