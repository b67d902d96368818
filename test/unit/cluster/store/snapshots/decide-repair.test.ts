/** Which repair of a snapshot loses no acknowledged write and no member (docs/adr/0161). */
import { decideSnapshotRepair, type Snapshot } from '#cluster/store/snapshots/decide-repair.js';
import type { RaftServer } from '#cluster/store/snapshots/raft-log.js';
import { cases } from '#test/support/cases.js';

const serversOf = (ids: string): RaftServer[] => Array.from(ids, (ID) => ({ ID, Suffrage: 0, Address: ID }));

/** An intact snapshot in term 2, with node a as the member since index 3. */
function intact(index: number, data: Snapshot['data'] = 'whole', size = 500): Snapshot {
  const id = `2-${String(index)}-7`;
  const members = { Configuration: { Servers: serversOf('a') }, ConfigurationIndex: 3 };
  const metadata = { ...members, Version: 1, ID: id, Index: index, Term: 2, Size: size };
  return { id, term: 2, index, metadata, data, bytes: 800 };
}

const damaged = (index: number, data?: Snapshot['data']): Snapshot => ({
  ...intact(index, data),
  metadata: undefined,
});

interface Given {
  readonly snapshots?: readonly Snapshot[];
  /** The ranges of entries, or null if the log cannot be read. */
  readonly log?: readonly (readonly [number, number])[] | null;
  /** The members that an entry names, by index. */
  readonly changes?: Readonly<Record<number, string>>;
  readonly logTerm?: number;
  readonly isConfirmed?: true;
}

/** By default, rqlited was stopped as it finished an incremental snapshot. */
function decide(given: Given): string {
  const { snapshots = [intact(10, 'none'), damaged(20)], log = [[8, 25]], changes = {}, logTerm = 2 } = given;
  const entries = log
    ?.flatMap(([first, last]) => Array.from({ length: last - first + 1 }, (_, place) => first + place))
    .map((index) => {
      const ids = changes[index];
      return [index, { term: logTerm, ...(ids !== undefined && { servers: serversOf(ids) }) }] as const;
    });
  const soleVoter = given.isConfirmed && serversOf('s')[0];
  const plan = decideSnapshotRepair({ snapshots, log: entries && new Map(entries), soleVoter });
  if ('refusal' in plan) return plan.refusal;
  const acts = plan.setAsideIds.map((id) => `set aside ${id}`);
  if (plan.metadata === undefined) return acts.join(', ');
  const { Version, ID, Term, Index, Size, Configuration, ConfigurationIndex } = plan.metadata;
  const members = Configuration.Servers.map((server) => server.ID).join('');
  return [
    ...acts,
    `v${Version} ${ID} ${Term}/${Index} ${Size} B, ${members} since ${ConfigurationIndex}`,
  ].join(', ');
}

const rebuilt = (members: string): string => `v1 2-20-7 2/20 800 B, ${members}`;
const ROLLED_BACK = 'set aside 2-20-7';
const FULL = [intact(10), damaged(20)];

cases('metadata that is damaged after its data has replaced the previous', decide, [
  ['gets the members of the snapshot before', {}, rebuilt('a since 3')],
  ['needs only the entries between the two', { log: [[11, 20]] }, rebuilt('a since 3')],
  ['gets a member that has joined in between', { changes: { 11: 'ab' } }, rebuilt('ab since 11')],
  ['gets the last of several changes', { changes: { 12: 'ab', 20: 'abd' } }, rebuilt('abd since 20')],
  ['leaves a later change to the log', { changes: { 21: 'ab' } }, rebuilt('a since 3')],
  ['ignores a change that a recovery has overridden', { changes: { 10: 'abd' } }, rebuilt('a since 3')],
  [
    'needs no older snapshot if the log has the members',
    { snapshots: [damaged(20)], changes: { 9: 'ab' } },
    rebuilt('ab since 9'),
  ],
  [
    'passes over another damaged snapshot',
    { snapshots: [intact(10, 'none'), damaged(15, 'none'), damaged(20)] },
    `set aside 2-15-7, ${rebuilt('a since 3')}`,
  ],
  ['is not guessed if an entry in between is gone', { log: [[12, 25]] }, 'membersUnknown'],
  ['is not guessed without any record of the members', { snapshots: [damaged(20)] }, 'membersUnknown'],
  ['is not taken from the log of another term', { logTerm: 1 }, 'membersUnknown'],
  ['is not taken from a log that ends before it', { log: [[8, 19]] }, 'membersUnknown'],
  ['is not guessed if the log cannot be read', { log: null }, 'membersUnknown'],
  ["gets the sole voter on an operator's word", { log: [[21, 25]], isConfirmed: true }, rebuilt('s since 1')],
  ['gets it also if the log cannot be read', { log: null, isConfirmed: true }, rebuilt('s since 1')],
  ['prefers the log to that word', { changes: { 11: 'ab' }, isConfirmed: true }, rebuilt('ab since 11')],
  ['is not rebuilt if later writes are gone', { log: [[22, 25]], isConfirmed: true }, 'unrepairable'],
  ['is not rebuilt without data', { snapshots: [intact(10, 'none'), damaged(20, 'none')] }, 'unrepairable'],
  [
    'is not rebuilt over broken data',
    { snapshots: [intact(10, 'none'), intact(20, 'broken')] },
    'unrepairable',
  ],
]);

cases('a damaged snapshot that has replaced nothing', decide, [
  ['is set aside', { snapshots: FULL }, ROLLED_BACK],
  ['also for broken data', { snapshots: [intact(10), intact(20, 'broken')] }, ROLLED_BACK],
  ['also if it is the first', { snapshots: [damaged(20)], log: [[1, 20]] }, ROLLED_BACK],
  ['also if the leader was sending it', { snapshots: FULL, log: [[11, 14]] }, ROLLED_BACK],
  ['also with an empty log after the one before', { snapshots: FULL, log: [] }, ROLLED_BACK],
  [
    'with other damaged ones',
    { snapshots: [intact(10), damaged(15), damaged(20)] },
    `set aside 2-15-7, ${ROLLED_BACK}`,
  ],
  [
    'not if the log lacks the first write after the one before',
    { snapshots: FULL, log: [[12, 25]] },
    'membersUnknown',
  ],
  [
    'not if the log has a gap',
    {
      snapshots: FULL,
      log: [
        [8, 14],
        [21, 25],
      ],
    },
    'membersUnknown',
  ],
  [
    'not if one entry of a long log is missing',
    {
      snapshots: FULL,
      log: [
        [1, 10],
        [12, 20],
      ],
    },
    'membersUnknown',
  ],
  ['not if the log cannot be read', { snapshots: FULL, log: null }, 'membersUnknown'],
  ['not if it is all that the node has', { snapshots: [damaged(20)], log: [] }, 'membersUnknown'],
  [
    'not if it is the first and the log begins later',
    { snapshots: [damaged(20)], log: [[2, 20]] },
    'membersUnknown',
  ],
  [
    'not for a broken one',
    { snapshots: [intact(10, 'broken'), damaged(20)] },
    `set aside 2-10-7, ${rebuilt('a since 3')}`,
  ],
]);

const SIZED = rebuilt('a since 3');

cases('an intact newest snapshot', (snapshots: readonly Snapshot[]) => decide({ snapshots }), [
  ['may be absent', [], ''],
  ['needs nothing', [intact(20)], ''],
  ['leaves an intact older one to rqlited', [intact(10), intact(20)], ''],
  ['is freed of a half-deleted one', [intact(5), damaged(10, 'none'), intact(20)], 'set aside 2-10-7'],
  ['gets its size', [intact(20, 'whole', 0)], SIZED],
  ['is freed of a broken one', [intact(10, 'broken'), intact(20)], 'set aside 2-10-7'],
  ['is completed by rqlited from the data before', [intact(10), intact(20, 'none', 0)], ''],
  ['is not from older data', [intact(5), damaged(10, 'none'), intact(20, 'none')], 'unrepairable'],
  ['is lost without any data', [intact(10, 'none'), intact(20, 'none')], 'unrepairable'],
  ['is lost alone without data', [intact(20, 'none')], 'unrepairable'],
]);
