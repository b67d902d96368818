/** When a DR node gives up the leadership of the store (docs/adr/0160). */
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { EpochReport } from '#cluster/contracts/node-service.js';
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';
import { findSuccessor, LeaderReturn } from '#cluster/dr/leader-return.js';
import type { StoreCopy } from '#cluster/dr/raft-members.js';
import type { RaftStatus } from '#cluster/store/rqlite-client.js';
import { cases } from '#test/support/cases.js';
import { raftStatusOf } from '#test/support/fakes/raft-status.js';
import { assert, spec } from '#test/support/spec.js';

interface Differences {
  readonly report?: Partial<EpochReport> | 'silent';
  readonly status?: Partial<RaftStatus> | 'silent';
}
type Site = Partial<Record<'a' | 'b' | 'd' | 'e' | 'w', Differences>> & { readonly members?: string };

const LOCATIONS: Readonly<Record<string, string>> = { a: 'site', b: 'site', d: 'dr', e: 'dr', w: 'witness' };
const DOWN = { report: 'silent', status: 'silent' } as const;
const FIVE = 'a b d e w';

/** Node d leads at index 100, unless the site says otherwise. */
function copiesOf({ members = 'a b d', ...site }: Site): StoreCopy[] {
  return members.split(' ').map((member) => {
    const nodeId = member.replace(/[()]/g, '');
    const { report, status } = site[nodeId as 'a'] ?? {};
    const hasReport = report !== 'silent' && nodeId !== 'w';
    return {
      nodeId,
      location: LOCATIONS[nodeId] ?? '',
      hasVote: true,
      report: hasReport ? { ...FIRST_EPOCH, wallMs: 0, isStoreReady: true, ...report } : undefined,
      status: status === 'silent' ? undefined : { ...raftStatusOf(member, members, 'd'), ...status },
    };
  });
}

cases('the successor of a DR node', (site: Site) => findSuccessor(copiesOf(site), 'd', 90)?.raftId, [
  ['is a primary node', {}, 'a'],
  ['is one even if the DR site comes first', { members: 'w e d b a' }, 'b'],
  ['may lag a moment', { a: { status: { lastLogIndex: 90 } } }, 'a'],
  ['is not needed by a follower', { d: { status: { state: 'Follower' } } }, undefined],
  ['is not sought by a stopped store', { d: { status: 'silent' } }, undefined],
  ['is not sought by a node outside the site', { members: 'a b e' }, undefined],
  ['not while a primary node is off', { b: DOWN }, undefined],
  ['not while its node service is silent', { b: { report: 'silent' } }, undefined],
  ['not while its store is silent', { a: { status: 'silent' } }, undefined],
  ['not while it lags longer', { b: { status: { lastLogIndex: 89 } } }, undefined],
  ['not while it knows no leader', { b: { status: { leaderId: '' } } }, undefined],
  ['not while it is in another term', { b: { status: { term: 3 } } }, undefined],
  ['not while it has no vote', { members: 'a (b) d e w' }, undefined],
  ['not while it runs as another member', { b: { status: { raftId: 'b.0.new' } } }, undefined],
  ['not with one primary node, which has no quorum alone', { members: 'a d' }, undefined],
  ['not during a promotion', { d: { report: { phase: 'promoting' } } }, undefined],
  ['not during a drill', { d: { report: { phase: 'serving', isDrill: true } } }, undefined],
  ['not during a failback', { d: { report: { phase: 'handingBack' } } }, undefined],
  ['not while the other DR node serves', { members: FIVE, e: { report: { phase: 'serving' } } }, undefined],
  ['not while a node is fenced', { a: { report: { isFenced: true } } }, undefined],
  ['not while a node is in another epoch', { a: { report: { epoch: 1 } } }, undefined],
  ['not as the sole voter of a takeover', { d: { report: { storeMode: 'sole' } } }, undefined],
  ['not while a takeover is proposed', { a: { report: { proposal: FIRST_EPOCH } } }, undefined],
  ['not while one is asked for', { a: { report: { takeOver: { nodeId: 'b', epoch: 0 } } } }, undefined],
  ['not while a replica is rebuilt', { members: FIVE, e: { report: { isLearner: true } } }, undefined],
  ['of five voters needs three others', { members: FIVE, e: DOWN }, 'a'],
  ['of five voters is not found with two others', { members: FIVE, e: DOWN, w: DOWN }, undefined],
  ['of four voters is not found with two others', { members: 'a b d e', e: DOWN }, undefined],
  ['is not kept waiting by a member without a vote', { members: 'a b d (e)', e: DOWN }, 'a'],
]);

spec('a primary node that leads', (it) => {
  it('has no successor', () => {
    const copies = copiesOf({ members: FIVE }).map((copy) => ({ ...copy, location: 'site' }));
    const withoutWitness = copies.filter(({ nodeId }) => nodeId !== 'w');
    assert.is(findSuccessor(withoutWitness, 'd', 90), undefined);
  });
});

interface Scene {
  readonly minutes: number;
  readonly canStepDown?: true;
  /** Each is asked with the seconds since the start. */
  readonly isOperating?: (seconds: number) => boolean;
  readonly isFollower?: (seconds: number) => boolean;
  readonly site?: (seconds: number) => Site;
  readonly failing?: 'query' | 'stepDown';
}

/** Returns what node d has done in which minute. It stays the leader, as if it won each election. */
async function play({
  minutes,
  canStepDown,
  isOperating,
  isFollower,
  site,
  failing,
}: Scene): Promise<string> {
  const clock = new FakeClock();
  const startMs = clock.monotonicMs();
  const seconds = (): number => (clock.monotonicMs() - startMs) / 1000;
  const acts: string[] = [];
  const note = (act: string): boolean => acts.push(`${act} ${String(Math.floor(seconds() / 60))}`) > 0;
  const fail = (what: string): Promise<never> => Promise.reject(new Error(what));
  new LeaderReturn({
    nodeId: 'd',
    store: {
      query: async ([sql], level) => {
        if (failing === 'query') return fail('busy');
        const isCurrent = sql.includes('FROM operations') && level === 'weak';
        return isCurrent && isOperating?.(seconds()) === true ? [{}] : [];
      },
      stepDown: async (raftId) =>
        failing === 'stepDown' && note('try')
          ? fail('timeout')
          : canStepDown === true && note(`to ${raftId}`),
    },
    findRecentStatus: () => raftStatusOf('d', 'a b d', isFollower?.(seconds()) === true ? 'a' : 'd'),
    survey: async () => copiesOf(site?.(seconds()) ?? {}),
    restartStore: async () => note('restart'),
    clock,
    log: openLog({ name: 'test', level: 'silent' }),
  }).start();
  await clock.advance(minutes * 60_000);
  return acts.join(', ');
}

cases('a DR node that leads', play, [
  ['waits for a minute', { minutes: 1 }, ''],
  ['then steps down', { minutes: 1.2, canStepDown: true }, 'to a 1'],
  ['restarts an rqlited that cannot', { minutes: 1.2 }, 'restart 1'],
  ['does not restart after a step-down has failed', { minutes: 4, failing: 'stepDown' }, 'try 1, try 3'],
  [
    'waits twice as long each time, and at most an hour',
    { minutes: 185 },
    'restart 1, restart 3, restart 7, restart 15, restart 31, restart 63, restart 123, restart 183',
  ],
  [
    'still backs off if it wins again within the hour',
    { minutes: 64, isFollower: (seconds) => seconds > 70 && seconds < 3600 },
    'restart 1, restart 62',
  ],
  [
    'starts afresh after an hour as a follower',
    { minutes: 64, isFollower: (seconds) => seconds > 70 && seconds < 3720 },
    'restart 1, restart 63',
  ],
  ['does nothing as a follower', { minutes: 5, isFollower: () => true }, ''],
  ['does nothing during an operation', { minutes: 30, isOperating: () => true }, ''],
  [
    'counts the minute from the end of an operation',
    { minutes: 7, isOperating: (seconds) => seconds > 55 && seconds < 300 },
    'restart 6',
  ],
  ['does nothing if it cannot read the operations', { minutes: 5, failing: 'query' }, ''],
  [
    'counts the minute again after a primary node was away',
    { minutes: 3, site: (seconds) => (seconds > 58 && seconds < 64 ? { b: DOWN } : {}) },
    'restart 2',
  ],
  [
    'does not count on a follower that has stalled',
    { minutes: 5, site: () => ({ a: { status: { lastLogIndex: 99 } } }) },
    '',
  ],
]);
