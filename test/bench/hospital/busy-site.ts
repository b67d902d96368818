/** Runs a lab site with the users and the traffic of its busiest hour, for the benchmark and the overload tests. */
import { once } from 'node:events';
import { labSite } from '#ops/tooling/lab/example-site.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { linkDemoAgent } from '#ops/tooling/lab/demo-login.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { openCarriers, staffSeat, withBenchBox } from '#test/support/box/bench-box.js';
import { largeHospital, largeSeats } from '#test/support/box/large-hospital.js';
import { clock, RELAXED_TIMERS } from '#test/support/box/test-box.js';
import { PanelBrowser } from '#test/support/browser/panel-browser.js';
import { chooseRecordingCodec } from '#test/support/recording/choose-codec.js';
import { BrowserUsers, POPPED_PATIENTS } from './browser.js';
import { Calls, FIRST_CALLER } from './calls.js';
import { measureCpu } from './cpu.js';
import { accountOf, AGENTS, planCalls, RAMP_MS } from './plan.js';
import type { Sample } from './samples.js';
import { startUsers, type Users, type UsersOptions } from './users.js';

export interface BusySiteOptions extends Pick<UsersOptions, 'listMs'> {
  /** Only a single node gets the browser, because two cores are not enough for Chromium and a pair. */
  readonly layout: 'single' | 'pair';
  /** Whether calls are recorded as on a new site, instead of in G.711. */
  readonly usesDefaults: boolean;
  /** The longest measurement that may be asked for. */
  readonly measuredMsMax: number;
  readonly log: (line: string) => void;
  readonly signal: AbortSignal;
}

/** The parts of a measurement, which end at different times. */
export interface Measurement {
  readonly placedCalls: number;
  /** Resolves at the end of the measurement, to the values of `CPU_METRICS`. */
  readonly cpu: Promise<ReadonlyMap<string, number>>;
  /** The number of calls that were being recorded, every 5 s. */
  readonly recordedCalls: Promise<readonly number[]>;
  /** Resolves once the operations that were in progress at the end have ended or timed out. */
  readonly samples: Promise<readonly Sample[]>;
  /** Resolves after the last call. */
  readonly failedCalls: Promise<number>;
}

export interface BusySite extends Pick<Users, 'assignmentsMs'> {
  readonly box: Box;
  readonly his: LabHis;
  /** Starts the traffic, and measures after `RAMP_MS`. Call it once. */
  readonly measure: (measuredMs: number) => Measurement;
}

const COUNT_INTERVAL_MS = 5000;

const browserSeatOf = ({ layout }: BusySiteOptions) => largeSeats(AGENTS + 1, layout).at(-1)!;

/** The 65 agents serve reception, which is recorded. The agent in the browser is the only one for appointments. */
function configureHospital(options: BusySiteOptions): CallConfigs {
  const { routing, telephony } = largeHospital(AGENTS + 1, 1, {}, options.layout);
  const browserSeat = browserSeatOf(options);
  const recording = { mode: 'always', retentionClass: 'outpatient' } as const;
  const departments = routing.departments.map((one) =>
    one.id === 'reception' ? { ...one, recording } : one,
  );
  const seats = telephony.seats.map((seat) =>
    seat.extension === browserSeat.extension ? { ...seat, departments: ['appointments'] } : seat,
  );
  const agents = telephony.agents.map((agent) => ({ ...agent, account: accountOf(agent.id) }));
  return {
    routing: { ...routing, departments },
    telephony: linkDemoAgent({ ...telephony, seats, agents }, browserSeat.agent),
  };
}

/** A node that does not respond counts as recording nothing. */
async function countRecorded(box: Box, measuredMs: number, signal: AbortSignal): Promise<readonly number[]> {
  const counts: number[] = [];
  for (let atMs = 0; atMs < measuredMs; atMs += COUNT_INTERVAL_MS) {
    if (atMs > 0) await clock.sleep(COUNT_INTERVAL_MS, signal);
    const calls = await Promise.all(
      box.site.nodes.map(({ id }) => box.requestCallControl(id, 'calls').catch(() => [])),
    );
    counts.push(calls.flat().filter(({ recording }) => recording === 'recording').length);
  }
  return counts;
}

interface Load {
  readonly box: Box;
  readonly calls: Calls;
  readonly users: Users;
  readonly browserUsers: BrowserUsers | undefined;
  readonly log: BusySiteOptions['log'];
  readonly signal: AbortSignal;
}

function measure({ box, calls, users, browserUsers, log, signal }: Load, measuredMs: number): Measurement {
  const plan = planCalls(measuredMs);
  const ramp = clock.sleep(RAMP_MS, signal);
  const browse = async (): Promise<readonly Sample[]> => {
    await Promise.all([ramp, browserUsers?.warmUp()]);
    return browserUsers?.measure(measuredMs, signal) ?? [];
  };
  const parts = {
    failedCalls: calls.place(plan).then(({ failed, errors }) => {
      if (failed > 0 && !signal.aborted) log(errors);
      return failed;
    }),
    cpu: ramp.then(() => measureCpu(box, calls.mediaPids, measuredMs, signal)),
    recordedCalls: ramp.then(() => countRecorded(box, measuredMs, signal)),
    samples: Promise.all([users.measure(measuredMs), browse()]).then((lists) => lists.flat()),
  };
  // A part that is not waited for rejects when the site stops.
  void Promise.allSettled(Object.values(parts));
  return { placedCalls: plan.length, ...parts };
}

async function withUsers<T>(
  options: BusySiteOptions,
  [box, phones, trunk]: readonly [Box, UaFarm, UaFarm],
  use: (site: BusySite) => Promise<T>,
): Promise<T> {
  const { layout, measuredMsMax, log, signal } = options;
  log('the site is up');
  const browser = layout === 'single' ? await PanelBrowser.open(box) : undefined;
  const [his, calls, stop] = [new LabHis(box, clock), new Calls(box), new AbortController()];
  const aborted = once(signal, 'abort');
  /** Gives up at the time limit, so that the site is still stopped and the error names what has hung. */
  const step = async <Result>(title: string, work: Promise<Result>): Promise<Result> => {
    const result = await Promise.race([
      work,
      aborted.then(() => Promise.reject(new Error(`unfinished: ${title}`))),
    ]);
    log(`finished: ${title}`);
    return result;
  };
  try {
    const seat = staffSeat(phones, browserSeatOf(options), { policy: { kind: 'ring' } });
    await step(
      'the phones and the HIS',
      Promise.all([his.start(), calls.logInAgents(), openCarriers(trunk), seat]),
    );
    const callers = { from: FIRST_CALLER, count: planCalls(measuredMsMax).length, connections: 10 };
    const [users, browserUsers] = await Promise.all([
      step('the workspaces and chats', startUsers(box, stop.signal, options.listMs)),
      browser && step("the browser's logins", BrowserUsers.open(browser, phones, trunk)),
      step(
        'the patient index',
        Promise.all([his.ask('feed', { patients: POPPED_PATIENTS }), his.ask('register', callers)]),
      ),
      options.usesDefaults || step('the choice of G.711', chooseRecordingCodec(box, 'g711')),
    ]);
    const load = { box, calls, users, browserUsers, log, signal: stop.signal };
    const site = { box, his, assignmentsMs: users.assignmentsMs, measure: (ms: number) => measure(load, ms) };
    return await step('the measurement', use(site));
  } finally {
    stop.abort();
    await Promise.all([browser?.close(), calls.stop(), his.stop()]);
  }
}

/** Calls `use` once the agents are logged in and every chat has an agent, and then stops the site. */
export function withBusySite<T>(options: BusySiteOptions, use: (site: BusySite) => Promise<T>): Promise<T> {
  return withBenchBox(configureHospital(options), (...parts) => withUsers(options, parts, use), {
    hasDemoLogin: true,
    hasPublicListener: true,
    // The site shares the machine with its users, and a stall must not cause a failover. No user waits for a DR node,
    // but with its WAN it would take a third of a core.
    site: { ...labSite(options.layout), ...RELAXED_TIMERS },
  });
}
