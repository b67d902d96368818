import type { SnapshotReport } from '#cluster/contracts/node-service.js';
import { decideSnapshotAlarms } from '#web-admin/features/site/dr-status/member-watch.js';
import { cases } from '#test/support/cases.js';
import { exampleMembers } from '#test/support/store/example-members.js';

const NOW_WALL_MS = 900_000_000;
const repaired = (hoursAgo: number) =>
  ({ state: 'repaired', wallMs: NOW_WALL_MS - hoursAgo * 3_600_000 }) as const;
const UNKNOWN = { state: 'membersUnknown', snapshotId: '2-9-1' } as const;

cases(
  'the alarm about a snapshot',
  ({ snapshot, isStopped }: { snapshot?: SnapshotReport; isStopped?: true }) => {
    const members = exampleMembers({ a: isStopped ? { down: 'rqlited' } : {} });
    return decideSnapshotAlarms(
      members.map((one) => ({ ...one, ...(snapshot && { snapshot }) })),
      NOW_WALL_MS,
    )
      .map(({ severity, code, params }) => `${severity} ${code} ${String(params?.['node'])}`)
      .join();
  },
  [
    ['is absent for a store that has stopped for another reason', { isStopped: true }, ''],
    ['tells of a repair for a day', { snapshot: repaired(23) }, 'warning snapshotRepaired A'],
    ['and no longer', { snapshot: repaired(24) }, ''],
    ['nor for ever after a boot with a wrong clock', { snapshot: repaired(-1000) }, ''],
    [
      'is critical if the store needs the console',
      { snapshot: UNKNOWN, isStopped: true },
      'critical snapshotDamaged A',
    ],
    [
      'or a backup',
      { snapshot: { ...UNKNOWN, state: 'unrepairable' }, isStopped: true },
      'critical snapshotDamaged A',
    ],
    ['is absent if rqlited runs all the same', { snapshot: UNKNOWN }, ''],
  ],
);
