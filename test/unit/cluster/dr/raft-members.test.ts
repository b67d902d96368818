/** When a node may become the sole voter, and which copy of the store may be given up (docs/adr/0126). */
import type { EpochReport } from '#cluster/contracts/node-service.js';
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';
import {
  assertDispensable,
  checkTakeOver,
  decideSettlement,
  type StoreCopy,
} from '#cluster/dr/raft-members.js';
import type { RaftStatus } from '#cluster/store/rqlite-client.js';
import { raftStatusOf as status } from '#test/support/fakes/raft-status.js';
import { assert, spec } from '#test/support/spec.js';

function copy(raft: RaftStatus, report: Partial<EpochReport> = {}): StoreCopy {
  return {
    nodeId: raft.nodeId,
    location: raft.nodeId === 'd' ? 'dr' : 'site',
    hasVote: true,
    status: raft,
    report: { ...FIRST_EPOCH, wallMs: 0, isStoreReady: true, ...report },
  };
}

const learner = (id: string) => copy(status(`(${id}.0.new)`, ''), { isLearner: true });
const silent = (id: string): StoreCopy => ({ ...learner(id), report: undefined, status: undefined });
const restarting = (id: string): StoreCopy => ({ ...copy(status(id, '')), status: undefined });
const group = (ids: string, members: string, leaderId = '') =>
  ids.split(' ').map((id) => copy(status(id, members, leaderId)));

spec('settling the store', (it) => {
  const cases: Record<string, readonly [readonly StoreCopy[], string]> = {
    'takes over on the survivor of a pair': [[learner('a'), ...group('b', 'a b')], 'takeOver b'],
    'waits for a silent partner': [[silent('a'), ...group('b', 'a b')], 'wait a'],
    'waits for a partner whose rqlited restarts': [[restarting('a'), ...group('b', 'a b')], 'wait a'],
    'waits for an election that can succeed': [[learner('a'), ...group('b d', 'a b d')], 'wait b'],
    'never takes over on a learner': [[learner('a'), learner('b')], 'wait a'],
    'takes over on the newer of two replicas': [
      [copy(status('(a)', 'd (a) (b)')), copy(status('(b)', 'd (a) (b)', '', 101)), learner('d')],
      'takeOver b',
    ],
    'does not take over again before rqlited has entered the new epoch': [
      [learner('a'), copy(status('b', 'a b'), { epoch: 1, storeMode: 'sole' })],
      'wait a',
    ],
    'removes a member that has left the site': [group('a b', 'a b d', 'b'), 'remove b'],
    'does not apply the report of one member to its successor': [
      [copy(status('a.0.new', 'a.0.new b', 'b'), { raftId: 'a' }), ...group('b', 'a.0.new b', 'b')],
      'wait a',
    ],
    'waits for a vote': [group('(a) b', '(a) b', 'b'), 'wait a'],
    'waits for the required node': [[silent('a'), ...group('b d', 'a b d', 'b')], 'wait a'],
    'does not wait for another absent node': [[...group('a b', 'a b d', 'b'), silent('d')], 'done'],
    'does not accept a split': [[...group('a', 'a', 'a'), ...group('b', 'a b')], 'wait b'],
  };
  for (const [name, [copies, expected]] of Object.entries(cases))
    it(name, () => {
      const step = decideSettlement(copies, 'a');
      assert.is(step.next === 'done' ? step.next : `${step.next} ${step.nodeId}`, expected);
    });
});

spec('a takeover', (it) => {
  it('is refused on an older copy, by term before index', () => {
    const copies = [copy(status('a', 'a b', '', 200)), copy({ ...status('b', 'a b'), lastLogTerm: 3 })];
    assert.throws(() => checkTakeOver(copies, 'a'), /node b has the newest copy/);
    assert.is(checkTakeOver(copies, 'b'), true);
  });

  it('may have lost writes only if a majority of the voters is gone', () => {
    assert.is(checkTakeOver([learner('a'), ...group('b', 'a b')], 'b'), true);
    assert.is(checkTakeOver([learner('a'), learner('b'), ...group('d', 'a b d')], 'd'), false);
  });
});

spec('giving up a copy', (it) => {
  it('is refused for a sole voter, and while every other copy lacks one of its writes', () => {
    for (const copies of [
      group('a (d)', 'a (d)', 'a'),
      [copy(status('a', 'a b d', '', 101)), ...group('d', 'a b d')],
    ])
      assert.throws(() => assertDispensable(copies, 'a'), /node a has the newest copy/);
    assertDispensable(group('a b', 'a b', 'a'), 'a');
    assertDispensable([restarting('a'), ...group('b', 'a b')], 'a');
  });

  it('does not count a learner or an outdated replica as another copy', () => {
    for (const other of [
      copy(status('(b.1)', 'a.1 (b.1)', 'a'), { epoch: 1, isLearner: true }),
      ...group('b', 'a b'),
    ])
      assert.throws(
        () => assertDispensable([copy(status('a.1', 'a.1'), { epoch: 1 }), other], 'a'),
        /only complete copy/,
      );
  });
});
