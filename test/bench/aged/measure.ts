/** Starts a lab site from a seed, and measures its size, searches, reports, a DR promotion and a backup. */
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import process from 'node:process';
import type { Report } from '#appliance/business/workforce/reports/schemas.js';
import { addDays, dayOf } from '#cluster/base/calendar.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { Operation } from '#ops/runner/plan.js';
import { DR_ADDRESS, DrSite, failuresOf } from '#test/support/box/dr-site.js';
import { readNodeUsage, readRssMiB } from '#test/support/box/node-usage.js';
import { clock, NODE_ADDRESSES, SITE_NODES } from '#test/support/box/test-box.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { waitFor } from '#test/support/wait.js';
import { untilAnswered, untilWritable } from '../dr/promotion-times.js';
import type { BenchContext } from '../frame.js';
import { getSeed, installSeed, YEAR_DAYS, type Size } from './seed.js';
import { CALLER_CYCLE_DAYS, callerNumberOf, ZONE } from './template-day.js';

/** A slow recovery must give a figure, not a timeout. */
const RECOVERY_MS = 600_000;

async function timed<T>({ add }: BenchContext, metric: string, work: () => Promise<T>): Promise<T> {
  const startMs = clock.monotonicMs();
  const result = await work();
  add(metric, clock.monotonicMs() - startMs);
  return result;
}

async function measureSize({ add }: BenchContext, site: DrSite): Promise<void> {
  const [[storeBytes, archiveBytes] = []] = await site.query(
    `SELECT page_count * page_size, (SELECT TOTAL(manifest ->> 'bytes') FROM archive_files)
      FROM pragma_page_count, pragma_page_size`,
    'a',
  );
  add('storeGiB', Number(storeBytes) / 2 ** 30);
  add('archiveGiB', Number(archiveBytes) / 2 ** 30);
}

/** Times each trial. The CPU time of node A's panel and store depends less on the machine's other load. */
async function measureTrials(
  context: BenchContext,
  { box }: DrSite,
  name: 'numberSearch' | 'report',
  work: (trial: number) => Promise<void>,
): Promise<void> {
  const readCpuMs = (): number => {
    const { admin = 0, rqlited = 0 } = readNodeUsage(getSpace(box.plan, 'a').namespace);
    return admin + rqlited;
  };
  const startCpuMs = readCpuMs();
  for (let trial = 0; trial < context.trials; trial += 1)
    await timed(context, `${name}Ms`, () => work(trial));
  context.add(`${name}CpuMs`, (readCpuMs() - startCpuMs) / context.trials);
}

/** @throws Error unless each search and report has all the calls that it should have. */
async function measureReads(context: BenchContext, site: DrSite, { days, callsPerDay }: Size): Promise<void> {
  const panel = await RecordingClient.logIn(site.box, NODE_ADDRESSES['a']!, ['dutyManager']);
  const to = Math.floor(clock.wallMs() / DAY_MS) * DAY_MS;
  const search = async (trial: number): Promise<void> => {
    const lastDaysAgo = 1 + (trial % CALLER_CYCLE_DAYS);
    const number = callerNumberOf(lastDaysAgo, (trial * 7919) % callsPerDay);
    const filter = { from: to - YEAR_DAYS * DAY_MS, to, number, limit: 50 };
    const found = await panel.call<unknown[]>('dutyManager', 'calls/search', filter);
    const expected = 1 + Math.floor((days - lastDaysAgo) / CALLER_CYCLE_DAYS);
    if (found.length !== expected)
      throw new Error(`found ${String(found.length)} of the ${String(expected)} calls from ${number}`);
  };
  // With nothing in the page cache, the first search may time out.
  await timed(context, 'firstSearchMs', () =>
    waitFor('a search succeeds', () => search(context.trials).then(() => true), { deadlineMs: 60_000 }),
  );
  await measureTrials(context, site, 'numberSearch', search);
  const today = dayOf(to, ZONE);
  const path = `reports?first=${addDays(today, -YEAR_DAYS)}&last=${addDays(today, -1)}`;
  await measureTrials(context, site, 'report', async () => {
    const { totals } = await panel.call<Report>('dutyManager', path);
    if (totals.offered !== days * callsPerDay)
      throw new Error(`the report has ${String(totals.offered)} calls`);
  });
}

async function measurePromotion({ add, log }: BenchContext, site: DrSite): Promise<void> {
  const panel = await site.openPanel();
  await site.cutPower();
  await site.untilSiteIsSilent();
  const approve = await panel.request('promote');
  const confirmedMs = clock.monotonicMs();
  await approve();
  await Promise.all([
    untilWritable(site, RECOVERY_MS).then((atMs) => {
      add('storeWritableMs', atMs - confirmedMs);
    }),
    untilAnswered(site).then(({ heardMs }) => {
      add('firstCallMs', heardMs - confirmedMs);
    }),
  ]);
  const promotion = await panel.until(
    'the promotion has ended',
    ({ endedWallMs }) => endedWallMs !== undefined,
  );
  for (const failure of failuresOf(promotion)) log(`promotion: ${failure}`);
}

/** The promoted node is alone, so the operation fails at its last step, which copies the backup to another node. */
async function measureBackup(context: BenchContext, { box }: DrSite): Promise<void> {
  const panel = await RecordingClient.logIn(box, DR_ADDRESS, ['operations']);
  const { operationId } = await panel.call<{ operationId: string }>('operations', 'backups', {});
  const { namespace } = getSpace(box.plan, 'd');
  let peakMiB = 0;
  const findEnded = async (): Promise<Operation | false> => {
    peakMiB = Math.max(peakMiB, readRssMiB(namespace, 'admin'));
    const operation = await panel.call<Operation>('operations', `operations/${operationId}`);
    return !['pending', 'running'].includes(operation.steps[0]!.state) && operation;
  };
  const { signal } = context;
  const backup = await timed(context, 'backupMs', () =>
    waitFor('the backup is made', findEnded, { deadlineMs: HOUR_MS, intervalMs: 1000, signal }),
  );
  if (backup.steps[0]!.state !== 'done') throw new Error(`backup: ${failuresOf(backup).join('; ')}`);
  context.add('backupRssMiB', peakMiB);
}

function describeUsage({ box }: DrSite, nodeId: string): string {
  const busiest = Object.entries(readNodeUsage(getSpace(box.plan, nodeId).namespace))
    .toSorted(([, a], [, b]) => b - a)
    .slice(0, 3);
  return `CPU of node ${nodeId} so far: ${busiest.map(([name, ms]) => `${name} ${(ms / 1000).toFixed(0)} s`).join(', ')}`;
}

export async function measureAgedSite(context: BenchContext, size: Size): Promise<void> {
  const log = (line: string): void => {
    context.log(`${process.uptime().toFixed(0).padStart(4)} s  ${line}`);
  };
  const calls = size.days * size.callsPerDay;
  log(`${calls.toLocaleString('en-US')} calls on ${String(size.days)} days`);
  context.add('calls', calls);
  const seed = await getSeed(size, log);
  const disks = `${seed.folder}/disks`;
  const remove = (folder: string): Promise<void> => rm(folder, { recursive: true, force: true });
  const nodeIds = Object.keys(NODE_ADDRESSES);
  const site = await DrSite.create({
    extensions: ['8005', '8006'],
    hasRelaxedTimers: true,
    box: {
      existingData: {
        secrets: seed.secrets,
        folderOf: (hostId) => (nodeIds.includes(hostId) ? `${disks}/${hostId}` : undefined),
      },
    },
  });
  const measure = async (): Promise<void> => {
    await remove(disks);
    await Promise.all(nodeIds.map((id) => installSeed(seed, size, `${disks}/${id}`)));
    log('starting the site');
    await site.start();
    log(`searching; ${describeUsage(site, 'a')}`);
    // The benchmark then fails for want of these figures, but still gives the others.
    const report = (error: unknown): void => {
      log(describeErrorChain(error));
    };
    await measureReads(context, site, size).catch(report);
    await measureSize(context, site).catch(report);
    log(`promoting; ${describeUsage(site, 'a')}`);
    await measurePromotion(context, site);
    // The backup needs their space.
    for (const id of SITE_NODES) await remove(`${disks}/${id}`);
    log(`making a backup; ${describeUsage(site, 'd')}`);
    await measureBackup(context, site);
    log(`stopping; ${describeUsage(site, 'd')}`);
  };
  try {
    await Promise.race([measure(), once(context.signal, 'abort')]);
  } finally {
    await site.stop();
    await remove(disks);
  }
}
