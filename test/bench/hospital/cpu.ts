/** Divides the machine's CPU time among the site's processes, the load generator, the browser and the lab. */
import { cpus } from 'node:os';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { readProcessUsage } from '#test/support/box/node-usage.js';
import { clock } from '#test/support/box/test-box.js';
import type { Metrics } from '../figures.js';

/** As `readProcessUsage` names them. */
const PROGRAMS = [
  'admin',
  'business',
  'public',
  'calls',
  'sip-engine',
  'rtpengine',
  'mixer',
  'recorder',
  'vault',
  'node',
  'host',
  'redis',
  'rqlited',
  'raft-guard',
  'keepalived',
];
const PARTS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(PROGRAMS.map((program) => [program, program])),
  site: 'all processes of the node',
  sipp: 'the two SIPp processes that carry the audio; part of the load generator',
  'load-generator': 'the callers, phones, workspace sessions, chats, HIS and this program',
  browser: 'Chromium',
  rest: "the lab's supervisors, and other work on the machine",
  unused: 'no process; near 0, the times above are mostly waiting for a core',
};

const metricOf = (part: string): string =>
  `${part.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase())}CorePercent`;

export const CPU_METRICS: Metrics = {
  ...Object.fromEntries(
    Object.entries(PARTS).map(([part, user]) => [
      metricOf(part),
      { unit: '% of a core', help: `used by ${user}` },
    ]),
  ),
  endedProcesses: {
    unit: 'processes',
    help: "of the node's services; above 0, one has crashed or been restarted",
  },
};

/** What a process uses between the last reading and its end counts as `rest`. */
const READ_INTERVAL_MS = 15_000;

/** CPU time so far and the parts that it counts towards, by process. */
type Reading = ReadonlyMap<string, { readonly parts: readonly string[]; readonly cpuMs: number }>;

function readCpu(box: Box, sippPids: readonly string[]): Reading {
  const nodeIds = box.site.nodes.map(({ id }) => id);
  const read = (ids: readonly string[], partsOf: (name: string, pid: string) => readonly string[]) =>
    ids
      .flatMap((id) => readProcessUsage(getSpace(box.plan, id).namespace))
      .filter(({ name }) => name !== 'supervisor')
      .map(({ pid, name, cpuMs }) => [pid, { parts: partsOf(name, pid), cpuMs }] as const);
  const { user, system } = process.cpuUsage();
  return new Map([
    ...read(nodeIds, (name) => [name, 'site']),
    ...read(['his', 'phones', 'trunk'], (name, pid) => [
      name === 'chromium' ? 'browser' : 'load-generator',
      ...(sippPids.includes(pid) ? ['sipp'] : []),
    ]),
    ['self', { parts: ['load-generator'], cpuMs: (user + system) / 1000 }],
    ['idle', { parts: ['unused'], cpuMs: cpus().reduce((sum, { times }) => sum + times.idle, 0) }],
  ]);
}

/** Returns the value of each of `CPU_METRICS`. Pure. */
export function divideCpu(
  readings: readonly Reading[],
  elapsedMs: number,
  cores: number,
): ReadonlyMap<string, number> {
  const [first, last] = [readings[0]!, readings.at(-1)!];
  const used = new Map([['rest', cores * elapsedMs]]);
  const add = (part: string, ms: number): void => void used.set(part, (used.get(part) ?? 0) + ms);
  for (const [pid, { parts, cpuMs }] of new Map(readings.flatMap((reading) => [...reading]))) {
    const ms = cpuMs - (first.get(pid)?.cpuMs ?? 0);
    for (const part of parts) add(part, ms);
    add('rest', -ms);
  }
  const ended = [...first].filter(
    ([pid, { parts }]) => !last.has(pid) && parts.some((part) => PROGRAMS.includes(part)),
  );
  return new Map([
    ...Object.keys(PARTS).map((part) => [metricOf(part), ((used.get(part) ?? 0) * 100) / elapsedMs] as const),
    ['endedProcesses', ended.length],
  ]);
}

/** Returns a part's CPU time as a multiple of SIPp's. Unlike the time itself, that hardly drifts with the machine's speed. */
export function cpuRatioOf(cpu: ReadonlyMap<string, number>, part: 'site' | 'recorder'): number {
  return (cpu.get(metricOf(part)) ?? NaN) / (cpu.get(metricOf('sipp')) ?? NaN);
}

export async function measureCpu(
  box: Box,
  sippPids: readonly string[],
  measuredMs: number,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, number>> {
  const [readings, startMs] = [[readCpu(box, sippPids)], clock.monotonicMs()];
  const elapsedMs = (): number => clock.monotonicMs() - startMs;
  while (elapsedMs() < measuredMs) {
    await clock.sleep(Math.min(READ_INTERVAL_MS, measuredMs - elapsedMs()), signal);
    readings.push(readCpu(box, sippPids));
  }
  return divideCpu(readings, elapsedMs(), cpus().length);
}
