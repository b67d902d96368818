/**
 * Measures how fast the archiver clears a backlog, as after an upgrade from 1.0, and how fast a panel verifies the archived
 * audit log. The archives of three nodes run in this process on one real rqlited, so it needs no lab site.
 */
import { AuditStore } from '#cluster/audit/audit-store.js';
import { Auditor } from '#cluster/audit/auditor.js';
import { RealClock } from '#cluster/base/clock.js';
import { sum } from '#cluster/base/lists.js';
import { WORKING_DAYS } from '#cluster/store/archive/series.js';
import { Store } from '#cluster/store/store.js';
import { cpuMsOf } from '#test/support/box/node-usage.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { ArchiveNodes } from '#test/support/store/archive-nodes.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import type { Rqlited } from '#test/support/store/rqlited-group.js';
import { Past } from './aged/past.js';
import { CALLS_PER_DAY, createSecrets, loadStore } from './aged/seed.js';
import type { Metrics } from './figures.js';
import { withCleanUp, type BenchContext } from './frame.js';

export const name = 'archiver';
export const metrics: Metrics = {
  callsPerSecond: {
    unit: 'calls/s',
    help: 'calls that leave the store, each with its report details and three audit entries',
  },
  cpuMsPerCall: { unit: 'ms', help: 'CPU time for that, of the three archives and rqlited together' },
  archivedBytesPerCall: { unit: 'bytes', help: 'size of the files that the archiver has written' },
  verifyCpuMicrosPerEntry: {
    unit: 'µs',
    help: 'CPU time with which a panel verifies an archived audit entry',
  },
};
/** The days in the backlog. */
export const trials = { full: 5, quick: 1 };

const clock = new RealClock();
/** The last entry of an audit log stays in the store. */
const LEFT = `SELECT (SELECT COUNT(*) FROM calls) + (SELECT COUNT(*) FROM report_segments)
  + (SELECT COUNT(*) FROM audit_entries) - 1 AS count`;

async function measure(
  rqlited: Rqlited,
  work: () => Promise<unknown>,
): Promise<Record<'ms' | 'cpuMs', number>> {
  const readCpuMs = (): number => cpuMsOf('self') + cpuMsOf(String(rqlited.pid));
  const [startMs, startCpuMs] = [clock.monotonicMs(), readCpuMs()];
  await work();
  return { ms: clock.monotonicMs() - startMs, cpuMs: readCpuMs() - startCpuMs };
}

export function run({ trials: days, add }: BenchContext): Promise<void> {
  return withCleanUp(async (defer) => {
    const secrets = createSecrets();
    const past = await Past.create(makeFolder({ defer }), secrets, CALLS_PER_DAY);
    await past.addToStore({ oldest: WORKING_DAYS + days, newest: WORKING_DAYS + 1 });
    const rqlited = await loadStore({ defer }, past.storePath);
    const { client } = rqlited;
    const nodes = new ArchiveNodes({ defer }, client, ['a', 'b', 'd'], { clock });
    const moving = await measure(rqlited, () => nodes.settle());
    const [left] = await new Store(client, clock).read([LEFT]);
    if (left?.['count'] !== 0) throw new Error(`${String(left?.['count'])} records are left in the store`);
    const calls = days * CALLS_PER_DAY;
    const { current } = await nodes.node('a').register.read();
    add('callsPerSecond', (1000 * calls) / moving.ms);
    add('cpuMsPerCall', moving.cpuMs / calls);
    add('archivedBytesPerCall', sum(current.map(({ bytes }) => bytes)) / calls);

    const credentials = createTestCa(secrets.ca)('admin.a');
    const auditor = new Auditor({
      panels: [],
      vaults: [],
      store: new AuditStore(nodes.node('a').store),
      getCredentials: async () => credentials,
      clock,
    });
    const verifying = await measure(rqlited, () => auditor.verify('all'));
    const [log] = auditor.state.report!.logs;
    if (log?.problem !== null) throw new Error(`the audit log does not verify: ${JSON.stringify(log)}`);
    add('verifyCpuMicrosPerEntry', (1000 * verifying.cpuMs) / log.size);
  });
}
