/** Divides the machine's CPU time among the site's processes, the load generator, the browser and the lab. */
import { cpus } from 'node:os';
import { getSpace } from '#ops/lab/box-plan.js';
import type { Box } from '#ops/lab/box.js';
import { readNodeUsage } from '#test/support/box/node-usage.js';
import { clock, SITE_NODES } from '#test/support/box/test-box.js';
import type { Metrics } from '../figures.js';

/** As `readNodeUsage` names them. */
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
  ...Object.fromEntries(PROGRAMS.map((program) => [program, `${program} on both nodes`])),
  pair: 'all processes of both nodes',
  dr: 'all processes of the DR node',
  'load-generator': 'the callers, phones, workspace sessions, chats, HIS and this program',
  browser: 'Chromium',
  rest: "the lab's supervisors and WAN, and other work on the machine",
  unused: 'no process; near 0, the times above are mostly waiting for a core',
};

const metricOf = (part: string): string =>
  `${part.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase())}CorePercent`;

export const CPU_METRICS: Metrics = Object.fromEntries(
  Object.entries(PARTS).map(([part, user]) => [
    metricOf(part),
    { unit: '% of a core', help: `used by ${user}` },
  ]),
);

function readCpuMs(box: Box): ReadonlyMap<string, number> {
  const used = new Map<string, number>();
  const add = (part: string, ms: number): void => void used.set(part, (used.get(part) ?? 0) + ms);
  const programsIn = (...ids: readonly string[]) =>
    ids
      .flatMap((id) => Object.entries(readNodeUsage(getSpace(box.plan, id).namespace)))
      .filter(([program]) => program !== 'supervisor');
  for (const [program, ms] of programsIn(...SITE_NODES)) {
    add(program, ms);
    add('pair', ms);
  }
  for (const [, ms] of programsIn('d')) add('dr', ms);
  for (const [program, ms] of programsIn('his', 'phones', 'trunk'))
    add(program === 'chromium' ? 'browser' : 'load-generator', ms);
  const { user, system } = process.cpuUsage();
  add('load-generator', (user + system) / 1000);
  for (const { times } of cpus()) {
    add('unused', times.idle);
    add('rest', clock.monotonicMs());
  }
  for (const part of ['pair', 'dr', 'load-generator', 'browser', 'unused'])
    add('rest', -(used.get(part) ?? 0));
  return used;
}

/** Returns the value of each of `CPU_METRICS` for the next `measuredMs`, or none if a restart has reset a counter. */
export async function measureCpu(
  box: Box,
  measuredMs: number,
  signal: AbortSignal,
): Promise<readonly (readonly [metric: string, percent: number])[]> {
  const [before, startMs] = [readCpuMs(box), clock.monotonicMs()];
  await clock.sleep(measuredMs, signal);
  const [after, elapsedMs] = [readCpuMs(box), clock.monotonicMs() - startMs];
  if ([...PROGRAMS, 'dr'].some((part) => (after.get(part) ?? 0) < (before.get(part) ?? 0))) return [];
  return Object.keys(PARTS).map((part) => [
    metricOf(part),
    (((after.get(part) ?? 0) - (before.get(part) ?? 0)) * 100) / elapsedMs,
  ]);
}
