/**
 * Kills nodes repeatedly while they have calls in every state. Afterwards every call must have exactly one closed CDR,
 * and nothing may remain in the SIP engine, in rtpengine or in live state.
 */
import type { Box } from '#ops/tooling/lab/box.js';
import type { Metrics } from '#test/bench/figures.js';
import type { BenchContext } from '#test/bench/frame.js';
import { withBenchBox } from '#test/support/box/bench-box.js';
import { queryStore } from '#test/support/box/store-query.js';
import { runRedisCommand, SITE_NODES, until, type SiteNodeId } from '#test/support/box/test-box.js';
import { Ward } from '#test/support/box/ward.js';

export const name = 'takeover';
export const metrics: Metrics = {
  calls: { unit: 'calls', help: 'calls in all states at each node failure' },
  openRecords: {
    unit: 'records',
    help: 'CDRs still open 30 s after all calls ended; must be 0',
  },
  wrongRecords: {
    unit: 'records',
    help: 'difference between the number of CDRs and the number of calls; must be 0',
  },
  leftovers: {
    unit: 'things',
    help: 'dialogs, live-state records and rtpengine sessions that remain after a further 30 s; must be 0',
  },
};
export const trials = { full: 200, quick: 2 };
export const deadlineMs = 6 * 60 * 60_000;
export const quickMs = 8 * 60_000;

const SIZE = { talking: 12, held: 4, ringing: 2, queued: 4 };
const TRIAL_MS_MAX = 90_000;
const CLEANUP_TIMEOUT_MS = 100_000;
const RECORD_KEYS = ['records/call', 'records/queueEntry'] as const;

async function countRecords(box: Box): Promise<{ readonly all: number; readonly open: number }> {
  const sql = "SELECT count(*), count(*) - count(ended_wall_ms) FROM calls WHERE caller LIKE '%1390%'";
  const [row = []] = await queryStore(box, sql, 'b');
  return { all: Number(row[0]), open: Number(row[1]) };
}

/** Counts what a node still holds for ended calls: dialogs, live-state records and rtpengine sessions. */
async function leftAt(box: Box, node: SiteNodeId): Promise<Readonly<Record<string, number>>> {
  const { dialogs } = await box.requestEngine(node, 'status');
  const redis = (...words: readonly string[]): Promise<string> => runRedisCommand(box, node, 6379, ...words);
  const liveRecords = await Promise.all(RECORD_KEYS.map(async (key) => Number(await redis('HLEN', key))));
  // rtpengine stores its sessions in separate Redis databases.
  const keyspace = await redis('INFO', 'keyspace');
  const sessions = [...keyspace.matchAll(/^db([1-9]\d*):keys=(\d+)/gm)].map((match) => Number(match[2]));
  const sum = (some: readonly number[]): number => some.reduce((total, one) => total + one, 0);
  return {
    dialogs: sum(Object.values(dialogs)),
    liveRecords: sum(liveRecords),
    sessions: sum(sessions),
  };
}

async function judge(context: BenchContext, box: Box, ward: Ward): Promise<void> {
  const isClosed = async (): Promise<boolean> => {
    const { all, open } = await countRecords(box);
    return open === 0 && all === ward.patientCount;
  };
  await until('every call has a closed CDR', isClosed, CLEANUP_TIMEOUT_MS).catch(() => undefined);
  const { all, open } = await countRecords(box);
  context.add('openRecords', open);
  context.add('wrongRecords', Math.abs(all - ward.patientCount));
  let left: readonly Readonly<Record<string, number>>[] = [];
  const count = (): number => left.flatMap((one) => Object.values(one)).reduce((sum, one) => sum + one, 0);
  const isEmpty = async (): Promise<boolean> => {
    left = await Promise.all(SITE_NODES.map((node) => leftAt(box, node)));
    return count() === 0;
  };
  await until('no call state remains', isEmpty, CLEANUP_TIMEOUT_MS).catch(() => undefined);
  context.add('leftovers', count());
  if (open > 0 || all !== ward.patientCount || count() > 0)
    throw new Error(`${String(ward.patientCount)} calls: ${JSON.stringify({ all, open, left })}`);
}

export async function run(context: BenchContext): Promise<void> {
  await withBenchBox(Ward.hospital(SIZE), async (box, phones, trunk) => {
    const ward = new Ward(box, phones, trunk, SIZE);
    await ward.open();
    for (let count = 1; count <= context.trials; count += 1) {
      if (context.signal.aborted || context.remainingMs() < TRIAL_MS_MAX) break;
      const victim = count % 2 === 0 ? 'b' : 'a';
      const before = ward.patientCount;
      await ward.arrange();
      context.add('calls', ward.patientCount - before);
      await box.kill(victim);
      await ward.bringBack(victim);
      await ward.clear();
      context.log(`node failure ${String(count)} of ${String(context.trials)}: ${victim}`);
    }
    await judge(context, box, ward);
  });
}
