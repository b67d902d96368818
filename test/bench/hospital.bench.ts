/**
 * Measures the busiest hour of a 65-agent site (docs/developer/benchmarks.md). Two nodes and their users do not fit on two
 * cores, so a pair gives only its CPU time, and a single node with the whole load gives what the users wait for. The soak
 * test of the same name checks for lost data instead.
 */
import { parseBenchArguments } from './bench-arguments.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';
import { withBusySite, type BusySite } from './hospital/busy-site.js';
import { CPU_METRICS, cpuRatioOf } from './hospital/cpu.js';
import { RAMP_MS } from './hospital/plan.js';
import { describeSamples, REFUSAL_METRIC } from './hospital/samples.js';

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
  latenciesAreValid: {
    unit: 'flag',
    help: '1 if at least 30 % of a core was unused; otherwise the times above describe the machine, and are no result',
  },
  failedSamples: {
    unit: 'samples',
    help: 'errors and timeouts among the above, where each counts as 10,000 ms',
  },
  refusedRequests: {
    unit: 'requests',
    help: 'refused by the overloaded node and sent again; the pauses are in the times above',
  },
  failedCalls: { unit: 'calls', help: 'calls that were rejected, dropped or not answered by an agent' },
  placedCalls: { unit: 'calls', help: 'including those in progress when the measurement began' },
  recordedCalls: { unit: 'calls', help: 'calls being recorded, every 5 s; about 55 if the load was reached' },
  measuredSeconds: { unit: 's', help: 'on the single node; less than planned if time has run short' },
  nodeCpuRatio: { unit: 'ratio', help: "CPU time of the single node's processes, divided by SIPp's" },
  pairCpuRatio: { unit: 'ratio', help: "CPU time of both nodes of the pair, divided by SIPp's" },
  recorderCpuRatio: { unit: 'ratio', help: "CPU time of the pair's two recorders, divided by SIPp's" },
  pairRecordedCalls: { unit: 'calls', help: 'as recordedCalls, on the pair' },
  ...CPU_METRICS,
};
/** Seconds of measurement on the single node. */
export const trials = { full: 900, quick: 60 };

const PAIR_MS = { full: 120_000, quick: 20_000 };
const MEASURED_MS_MIN = 15_000;
/** For the last calls and the timeouts of the last samples. */
const TAIL_MS = 12_000;
const UNUSED_PERCENT_MIN = 30;

async function measurePair({ add, log }: BenchContext, site: BusySite, measuredMs: number): Promise<void> {
  const measurement = site.measure(measuredMs);
  const cpu = await measurement.cpu;
  const used = [...cpu].map(([metric, value]) => `${metric.replace('CorePercent', '')} ${value.toFixed(0)}`);
  log(`the pair, in % of a core: ${used.join(', ')}`);
  add('pairCpuRatio', cpuRatioOf(cpu, 'site'));
  add('recorderCpuRatio', cpuRatioOf(cpu, 'recorder'));
  for (const count of await measurement.recordedCalls) add('pairRecordedCalls', count);
}

async function measureNode(context: BenchContext, site: BusySite): Promise<void> {
  const { add, log } = context;
  const measuredMs = Math.min(context.trials * 1000, Math.floor(context.remainingMs()) - RAMP_MS - TAIL_MS);
  if (measuredMs < MEASURED_MS_MIN)
    throw new Error('less than 15 s are left to measure; run without --quick');
  const measurement = site.measure(measuredMs);
  add('measuredSeconds', measuredMs / 1000);
  add('placedCalls', measurement.placedCalls);
  const cpu = await measurement.cpu;
  for (const [metric, value] of cpu) add(metric, value);
  add('nodeCpuRatio', cpuRatioOf(cpu, 'site'));
  for (const count of await measurement.recordedCalls) add('recordedCalls', count);
  const all = await measurement.samples;
  add('refusedRequests', all.filter(({ metric }) => metric === REFUSAL_METRIC).length);
  const samples = all.filter(({ metric }) => metric in metrics);
  for (const { metric, ms } of samples) add(metric, ms);
  add('failedSamples', samples.filter(({ problem }) => problem !== undefined).length);
  for (const line of describeSamples(samples)) log(line);
  const isValid = (cpu.get('unusedCorePercent') ?? 0) >= UNUSED_PERCENT_MIN;
  add('latenciesAreValid', Number(isValid));
  if (!isValid) log('THE LATENCIES ARE NO RESULT: less than 30 % of a core was unused');
  add('failedCalls', await measurement.failedCalls);
}

export async function run(context: BenchContext): Promise<void> {
  const { quick, signal } = context;
  const { usesDefaults = false } = parseBenchArguments(process.argv.slice(2));
  const runOn = (
    layout: 'single' | 'pair',
    measuredMsMax: number,
    use: (site: BusySite) => Promise<void>,
  ) => {
    const log = (line: string): void =>
      context.log(`${(performance.now() / 1000).toFixed(0)} s, ${layout}: ${line}`);
    return withBusySite({ layout, usesDefaults, measuredMsMax, log, signal }, (site) => {
      log(`the last chat reached its agent after ${Math.max(...site.assignmentsMs).toFixed(0)} ms`);
      return use(site);
    });
  };
  const pairMs = PAIR_MS[quick ? 'quick' : 'full'];
  // The pair needs a fixed time, so it goes first and the single node gets what is left.
  await runOn('pair', pairMs, (site) => measurePair(context, site, pairMs));
  await runOn('single', context.trials * 1000, (site) => measureNode(context, site));
}
