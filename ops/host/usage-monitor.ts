/** Samples the machine's usage, and keeps its history across restarts. */
import { readFile, statfs } from 'node:fs/promises';
import { cpus, freemem, totalmem } from 'node:os';
import { replaceFile } from '#cluster/base/durable-file.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import { socketClient } from '#cluster/base/contract.js';
import { every } from '#cluster/base/every.js';
import type { UsageSample } from '#cluster/contracts/host.js';
import { hostFiles } from '#firmware-config/paths/host-files.js';
import type { HostContext, HostHandlers } from './host-context.js';
import { addSample, NO_HISTORY, SAMPLE_INTERVAL_MS, type UsageHistory } from './usage-history.js';

const SAMPLES_PER_SAVE = 30;

interface Counters {
  readonly atMs: number;
  readonly cpuMs: number;
  readonly idleMs: number;
  readonly receivedBytes: number;
  readonly sentBytes: number;
}

const percentOf = (part: number, whole: number): number =>
  whole > 0 ? Math.round((10_000 * part) / whole) / 100 : 0;

/** As df(1) reports it: blocks that are reserved for root are not available. */
async function readUsedPercent(folder: string): Promise<number> {
  const { blocks, bfree, bavail } = await statfs(folder);
  return percentOf(blocks - bfree, blocks - bfree + bavail);
}

async function readCounters({ node, clock }: HostContext): Promise<Counters> {
  const times = cpus().map((cpu) => cpu.times);
  const lines = (await readFile('/proc/self/net/dev', 'utf8'))
    .split('\n')
    .map((line) => line.trim().split(/[:\s]+/));
  const fields = lines.find(([name]) => name === node.interface) ?? [];
  return {
    atMs: clock.monotonicMs(),
    cpuMs: times.reduce((sum, { user, nice, sys, irq, idle }) => sum + user + nice + sys + irq + idle, 0),
    idleMs: times.reduce((sum, { idle }) => sum + idle, 0),
    receivedBytes: Number(fields[1] ?? 0),
    sentBytes: Number(fields[9] ?? 0),
  };
}

async function takeSample(
  { node, clock }: HostContext,
  before: Counters,
  now: Counters,
): Promise<UsageSample> {
  const grown = (field: keyof Counters): number => Math.max(0, now[field] - before[field]);
  const path = `${node.paths.run}/calls/admin.sock`;
  const status = socketClient<CallControlContract>({ path, deadlineMs: 2000, clock })('status');
  return {
    calls: await status.then(({ calls }) => calls).catch(() => 0),
    wallMs: Math.floor(clock.wallMs()),
    cpuPercent: percentOf(grown('cpuMs') - grown('idleMs'), grown('cpuMs')),
    memoryPercent: percentOf(totalmem() - freemem(), totalmem()),
    dataDiskPercent: await readUsedPercent(node.paths.data),
    systemDiskPercent: await readUsedPercent('/var/log'),
    liveStatePercent: await readUsedPercent(node.paths.run),
    receivedKbps: Math.round((8 * grown('receivedBytes')) / grown('atMs')),
    sentKbps: Math.round((8 * grown('sentBytes')) / grown('atMs')),
  };
}

export function usageMonitor(context: HostContext): HostHandlers<'usageHistory'> {
  const { node, clock, log } = context;
  const file = `${hostFiles(node).folder}/usage.json`;
  let history = NO_HISTORY;
  const start = async (): Promise<void> => {
    history = await readFile(file, 'utf8')
      .then((text) => JSON.parse(text) as UsageHistory)
      .catch(() => NO_HISTORY);
    let before: Counters | undefined;
    let count = 0;
    every(SAMPLE_INTERVAL_MS, { clock, startsNow: true }, async () => {
      count += 1;
      try {
        const now = await readCounters(context);
        if (before !== undefined) history = addSample(history, await takeSample(context, before, now));
        before = now;
        if (count % SAMPLES_PER_SAVE === 0) await replaceFile(file, JSON.stringify(history));
      } catch (error) {
        log.warn({ err: error }, "cannot record the machine's usage");
      }
    });
  };
  // Only a node with a panel can show its history.
  if (context.services.includes('admin')) void start();
  return { usageHistory: ({ range }) => history[range] };
}
