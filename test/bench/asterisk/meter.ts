/** Measures the CPU time, time to ring and memory of one system under the loads of the comparison. */
import { readNodeUsage, readPssMiB } from '#test/support/box/node-usage.js';
import { clock } from '#test/support/box/test-box.js';
import { NUMBERS, type Contender } from './contender.js';
import { SippLoad, type Load, type LoadReport, type Parties } from './sipp-load.js';

/** A quantity by program. CPU times include the idle load, and list the elapsed time for `withoutIdle`. */
export type Usage = Readonly<Record<string, number>>;

const ELAPSED = 'elapsed';
/** Two cores carry this rate together with the DR node and SIPp. At 20 a second, they were overloaded. */
const CALLS_PER_SECOND = 10;
const PACKETS_PER_SECOND = 50;
const THREE_MINUTES_MS = 180_000;
/** Includes the work that follows a call, such as writing its CDR. */
const TAIL_MS = 1000;
/** All calls are connected this long after the last INVITE. */
const CONNECT_MS = 1500;
/** Two channels of A-law, or one of 16-bit PCM. */
const RECORDED_BYTES_PER_MS = 16;
/** Audio is on the disks of both nodes within this time, unless a recorder has a backlog. */
const STORED_AFTER_MS = 5000;
/** On average, a recording starts within this time of the conversation, even on a saturated machine. */
const TAP_START_MS = 1500;
const IDLE_WINDOWS_MAX = 6;
/** Wardline closes and replicates a recording within the longer tail. */
const LONG_CALLS = {
  plain: { calls: 100, tailMs: TAIL_MS },
  recorded: { calls: 50, tailMs: 3000 },
} as const;

/** Adds up usages, each multiplied by its factor. The lab's supervisor is not part of a node, and speech is optional. */
export function combine(...terms: readonly (readonly [usage: Usage, factor: number])[]): Usage {
  const sum: Record<string, number> = {};
  for (const [usage, factor] of terms)
    for (const [name, value] of Object.entries(usage))
      if (name !== 'supervisor' && name !== 'speech') sum[name] = (sum[name] ?? 0) + value * factor;
  return sum;
}

/** Lists the programs, largest first. */
function programsOf(usage: Usage): readonly (readonly [program: string, value: number])[] {
  return Object.entries(usage)
    .filter(([name]) => name !== ELAPSED)
    .sort(([, a], [, b]) => b - a);
}

export function totalOf(usage: Usage): number {
  return programsOf(usage).reduce((sum, [, value]) => sum + value, 0);
}

export function describeUsage(usage: Usage): string {
  const parts = programsOf(usage)
    .filter(([, value]) => Math.abs(value) >= totalOf(usage) / 100)
    .map(([program, value]) => `${program} ${value.toFixed(1)}`);
  return `${totalOf(usage).toFixed(1)} (${parts.join(', ')})`;
}

function elapsedMsOf(cpuMs: Usage): number {
  return cpuMs[ELAPSED] ?? 0;
}

/**
 * Subtracts the CPU time that the system would have used without calls. A program that used more in the idle sample than
 * under load counts as zero, so that it cannot hide the cost of the others.
 */
export function withoutIdle(cpuMs: Usage, idle: Usage): Usage {
  const rest = programsOf(combine([cpuMs, 1], [idle, -elapsedMsOf(cpuMs)]));
  return Object.fromEntries(rest.map(([program, value]) => [program, Math.max(0, value)]));
}

/** Returns undefined if the idle load explains nearly all of a side's CPU time, which no real call allows. */
export function findCpuRatio(
  cpuMs: readonly [Usage, Usage],
  idle: readonly [Usage, Usage],
): number | undefined {
  const [ours, theirs] = [totalOf(withoutIdle(cpuMs[0], idle[0])), totalOf(withoutIdle(cpuMs[1], idle[1]))];
  return ours > totalOf(cpuMs[0]) / 10 && theirs > totalOf(cpuMs[1]) / 10 ? ours / theirs : undefined;
}

/** Whether two consecutive samples, in cores, show a load that has stopped falling and recorders without a backlog. */
export function isQuiet(first: Usage, second: Usage): boolean {
  const isSteady = totalOf(first) <= 1.3 * totalOf(second) + 0.03;
  return isSteady && [first, second].every((cores) => (cores['recorder'] ?? 0) < 0.06);
}

export class Meter {
  readonly #system: Contender;
  readonly #parties: Parties;
  /** The calls that failed since the warm-up. */
  failedCalls = 0;

  constructor(system: Contender, parties: Parties) {
    this.#system = system;
    this.#parties = parties;
  }

  /** Places one-second calls, and returns the number that failed. */
  async warmUp(calls: number): Promise<number> {
    const load = await this.#start({
      dialled: NUMBERS.plain,
      calls,
      callsPerSecond: CALLS_PER_SECOND,
      talkMs: 1000,
    });
    return (await load.report()).failed;
  }

  /**
   * Waits until the system is quiet, and returns its CPU time per millisecond.
   * @throws Error if it is still working off earlier calls.
   */
  async measureIdle(durationMs: number): Promise<Usage> {
    let previous: Usage | undefined;
    for (let count = 0; count < IDLE_WINDOWS_MAX; count += 1) {
      const readCpuMs = this.#startCounting();
      await clock.sleep(durationMs / 2);
      const cpuMs = readCpuMs();
      const cores = combine([cpuMs, 1 / elapsedMsOf(cpuMs)]);
      if (previous !== undefined && isQuiet(previous, cores)) return combine([previous, 0.5], [cores, 0.5]);
      previous = cores;
    }
    throw new Error(`${this.#system.name} did not become quiet; cores: ${JSON.stringify(previous)}`);
  }

  /** Places one-second calls. Returns the CPU time per call, and each call's time to ring. */
  async measureSetup(
    seconds: number,
  ): Promise<{ readonly cpuMs: Usage; readonly ringMs: readonly number[] }> {
    const calls = seconds * CALLS_PER_SECOND;
    await this.#system.register?.();
    const readCpuMs = this.#startCounting();
    const load = await this.#start({
      dialled: NUMBERS.plain,
      calls,
      callsPerSecond: CALLS_PER_SECOND,
      talkMs: 1000,
    });
    const { ringMs } = await this.#finish(load, calls, TAIL_MS);
    return { cpuMs: combine([readCpuMs(), 1 / calls]), ringMs };
  }

  /**
   * Keeps many calls connected for `sampleMs`. The CPU time of a three-minute call is that of a measured call, from its
   * INVITE to its CDR, plus the remaining time at the rate of the sample.
   * @returns That CPU time, and the memory of the largest machine at the end of the sample.
   * @throws Error if audio is missing or was not recorded in time, because the figures would then be too low.
   */
  async measureLongCalls(
    kind: keyof typeof LONG_CALLS,
    sampleMs: number,
  ): Promise<{ readonly cpuMs: Usage; readonly pssMiB: Usage }> {
    const { name, namespaces, noticeMs, recorderWarmUpMs, rampCallsPerSecond } = this.#system;
    const { calls, tailMs } = LONG_CALLS[kind];
    const rampMs = (calls / rampCallsPerSecond) * 1000;
    const leadMs = rampMs + CONNECT_MS + (kind === 'recorded' ? noticeMs + recorderWarmUpMs : 0);
    const talkMs = leadMs + sampleMs + 500;
    await this.#system.register?.();
    const bytesBefore = await this.#system.readRecordedBytes();
    const readStoredMs = async (): Promise<number> =>
      ((await this.#system.readRecordedBytes()) - bytesBefore) / RECORDED_BYTES_PER_MS / calls;
    const readWholeCpuMs = this.#startCounting();
    const load = await this.#start({
      dialled: NUMBERS[kind],
      calls,
      callsPerSecond: rampCallsPerSecond,
      talkMs,
    });
    await clock.sleep(leadMs);

    const readSampleCpuMs = this.#startCounting();
    const packetsBefore = load.readReceivedPackets();
    await clock.sleep(sampleMs);
    const sampleCpuMs = readSampleCpuMs();
    const sampledMs = elapsedMsOf(sampleCpuMs);
    const packets = load.readReceivedPackets().map((count, index) => count - (packetsBefore[index] ?? 0));
    const sizes = namespaces.map((namespace) => combine([readPssMiB(namespace), 1]));
    const [pssMiB = {}] = sizes.toSorted((a, b) => totalOf(b) - totalOf(a));
    const storedInTimeMs = await readStoredMs();
    const { heardMs, errors } = await this.#finish(load, calls, tailMs);
    const wholeCpuMs = readWholeCpuMs();

    const callSeconds = (calls * sampledMs) / 1000;
    const relayed = Math.min(...packets) / (callSeconds * PACKETS_PER_SECOND);
    if (relayed < 0.95)
      throw new Error(`${name} relayed only ${(relayed * 100).toFixed(0)}% of the audio\n${errors}`);
    const storedMs = await readStoredMs();
    const isRecorded =
      storedMs >= heardMs - TAP_START_MS && storedInTimeMs >= heardMs - rampMs / 2 - STORED_AFTER_MS;
    if (kind === 'recorded' ? !isRecorded : storedMs > 0)
      throw new Error(
        `${name} had stored ${storedInTimeMs.toFixed(0)} ms of each ${kind} call after the sample and ${storedMs.toFixed(0)} ms at the end; the agents heard ${heardMs.toFixed(0)} ms`,
      );
    const rest = (THREE_MINUTES_MS - talkMs) / sampledMs;
    return { cpuMs: combine([wholeCpuMs, 1 / calls], [sampleCpuMs, rest / calls]), pssMiB };
  }

  #start(load: Load): Promise<SippLoad> {
    return SippLoad.start(this.#parties, this.#system.addresses, load);
  }

  async #finish(load: SippLoad, calls: number, tailMs: number): Promise<LoadReport> {
    const report = await load.report();
    this.failedCalls += report.failed;
    await clock.sleep(tailMs);
    if (report.failed > 0.05 * calls)
      throw new Error(`${String(report.failed)} calls of ${this.#system.name} failed\n${report.errors}`);
    return report;
  }

  /** Returns a function that reads the CPU time and the elapsed time since this call. */
  #startCounting(): () => Usage {
    const read = (): Usage => ({
      ...combine(...this.#system.namespaces.map((one) => [readNodeUsage(one), 1] as const)),
      [ELAPSED]: clock.monotonicMs(),
    });
    const before = read();
    return () => combine([read(), 1], [before, -1]);
  }
}
