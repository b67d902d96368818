import {
  decideRepair,
  findDisagreement,
  findLeaderId,
} from '#web-admin/features/site/dr-status/model/decide-agreement.js';
import { cases } from '#test/support/cases.js';
import { assert, spec } from '#test/support/spec.js';
import { exampleMembers, type ExampleMember } from '#test/support/store/example-members.js';

type Nodes = Readonly<Record<string, ExampleMember>>;

const THREE = { a: {}, b: {}, d: {} };
const FIVE = { ...THREE, e: {}, w: {} };
const [STOPPED, OFF, LEADERLESS] = [{ down: 'rqlited' }, { down: 'node' }, { leaderId: '' }] as const;
const SPLIT = { ...THREE, d: { leaderId: 'd', voters: 'd' } };

cases(
  'keeping the copy of one node',
  (given: { nodes: Nodes; kept?: string; differing?: string; changes?: Record<string, number> }) => {
    const { nodes, kept = 'a', differing = '', changes = {} } = given;
    const evidence = {
      members: exampleMembers(nodes),
      differingIds: Array.from(differing),
      configChanges: new Map(Object.entries(changes)),
    };
    return Object.values(decideRepair(evidence, kept)).join(' ');
  },
  [
    ['is needless if all agree', { nodes: THREE }, 'needless a'],
    [
      'is needless for a node that is only off',
      { nodes: { ...THREE, d: OFF }, differing: 'd' },
      'needless a',
    ],
    ['rebuilds the copy that differs', { nodes: THREE, differing: 'd' }, 'rebuild d'],
    [
      'rebuilds it even if it has seen more changes',
      { nodes: THREE, differing: 'd', changes: { d: 9 } },
      'rebuild d',
    ],
    [
      'rebuilds the leader first',
      {
        nodes: {
          ...FIVE,
          a: { leaderId: 'e' },
          b: { leaderId: 'e' },
          d: { leaderId: 'e' },
          e: { leaderId: 'e' },
          w: { leaderId: 'e' },
        },
        differing: 'be',
      },
      'rebuild e,b',
    ],
    ['never discards the only copy', { nodes: { a: STOPPED, b: LEADERLESS } }, 'onlyCopy b'],
    ['is refused for a stopped store', { nodes: { ...THREE, d: STOPPED }, kept: 'd' }, 'incomplete d'],
    ['is refused if no store runs', { nodes: { a: STOPPED, b: STOPPED } }, 'incomplete a'],
    ['is refused against the majority', { nodes: THREE, differing: 'a' }, 'outvoted b, d'],
    ['is allowed against half of the copies', { nodes: { ...THREE, e: {} }, differing: 'ab' }, 'rebuild b'],
    [
      'is allowed against the majority of a split',
      { nodes: SPLIT, kept: 'd', differing: 'd' },
      'takeOver a,b',
    ],
    [
      'never discards newer settings in a dispute',
      { nodes: { a: {}, b: {} }, differing: 'ab', changes: { a: 4, b: 5 } },
      'newestCopy b',
    ],
    ['never discards newer settings in a split', { nodes: SPLIT, changes: { d: 1 } }, 'newestCopy d'],
    ['may discard equally new settings', { nodes: SPLIT, changes: { a: 5, b: 4, d: 5 } }, 'takeOver b,d'],
    ['takes over from a stopped partner', { nodes: { a: LEADERLESS, b: STOPPED } }, 'takeOver b'],
    [
      'takes over from a partner whose store is empty',
      { nodes: { a: LEADERLESS, b: { report: { isLearner: true } } } },
      'takeOver b',
    ],
    ['takes over from no node that is silent', { nodes: { a: LEADERLESS, b: STOPPED, d: OFF } }, 'silent d'],
    [
      'rebuilds the smaller half of a split with a witness',
      { nodes: { ...FIVE, e: { leaderId: 'e', voters: 'e' } } },
      'rebuild e',
    ],
    [
      'needs a majority at a site with a witness',
      { nodes: { ...FIVE, b: STOPPED, d: STOPPED, e: STOPPED } },
      'noMajority a',
    ],
  ],
);

cases('the nodes that disagree', (nodes: Nodes) => findDisagreement(exampleMembers(nodes))?.nodeIds.join(), [
  [
    'are the leader and the one that has another',
    { a: { leaderId: 'b' }, b: { leaderId: 'b' }, d: { leaderId: 'a' } },
    'b,d',
  ],
  ['include one that the leader does not list', { a: { voters: 'a' }, b: { index: 5 } }, 'a,b'],
  [
    'are those whose copies are lost',
    { a: LEADERLESS, b: STOPPED, d: { report: { isLearner: true } } },
    'b,d',
  ],
  ['are none if no store runs', { a: STOPPED, b: STOPPED }, undefined],
]);

const SCENES: readonly (readonly [string, Nodes, string?])[] = [
  ['an election', { a: LEADERLESS, b: LEADERLESS, d: { down: 'node' } }],
  ['a member that is cut off', { ...THREE, d: { leaderId: '', index: 5 } }],
  ['a member that lacks the last change of voters', { ...THREE, d: { voters: 'ab', index: 99 } }],
  [
    'a fenced site with its own leader',
    { ...THREE, d: { leaderId: 'd', voters: 'd', report: { epoch: 1 } } },
  ],
  ['a learner', { a: { voters: 'a' }, b: { voters: 'b', report: { isLearner: true } } }],
  ['a witness that is a learner', { a: { voters: 'a' }, w: { voters: 'a' } }],
  ['a pair whose other node is off', { a: LEADERLESS, b: { down: 'node' } }],
  ['one stopped store of three', { a: LEADERLESS, b: LEADERLESS, d: { down: 'rqlited' } }],
  [
    'a sole voter that has overtaken its partner',
    { a: { voters: 'a', index: 500 }, b: LEADERLESS },
    'storeSplit',
  ],
  ['two leaders', { ...THREE, b: { leaderId: 'b' } }, 'storeSplit'],
  ['other voters at the same index', { ...THREE, b: { voters: 'ab', nonVoters: 'd' } }, 'storeSplit'],
  ['a voter that has left the site', { a: { ...LEADERLESS, voters: 'ab' } }, 'storeCopyLost'],
  ['a pair with a stopped store', { a: LEADERLESS, b: { down: 'rqlited' } }, 'storeCopyLost'],
];

cases('the leader', (nodes: Nodes) => findLeaderId(exampleMembers(nodes)), [
  ['is the member that names itself', { b: {}, a: {} }, 'a'],
  ['is none that only the others name', { a: STOPPED, b: {} }, undefined],
]);

spec('the members of the store', (it) => {
  for (const [scene, nodes, code] of SCENES)
    it(`finds ${code ?? 'no disagreement'} for ${scene}`, () => {
      assert.is(findDisagreement(exampleMembers(nodes))?.code, code);
    });

  it('takes over only if a rebuild would lose the quorum or the records of a split', () => {
    const decide = (nodes: Nodes, keptId: string, ...differingIds: string[]): string =>
      Object.values(
        decideRepair({ members: exampleMembers(nodes), differingIds, configChanges: new Map() }, keptId),
      ).join(' ');
    const single = { voters: 'a', nonVoters: 'd' };
    assert.is(decide({ ...THREE, d: { down: 'rqlited' } }, 'a'), 'rebuild d');
    assert.is(decide({ a: single, d: single }, 'a', 'a', 'd'), 'rebuild d');
    assert.is(decide({ a: single, d: single }, 'd', 'a', 'd'), 'takeOver a');
    assert.is(decide({ a: {}, b: {} }, 'a', 'a', 'b'), 'takeOver b');
    assert.is(decide({ ...THREE, d: { leaderId: 'd', voters: 'd' } }, 'a'), 'takeOver b,d');
    assert.is(decide(FIVE, 'b', 'e', 'a'), 'rebuild a,e');
    assert.is(decide(FIVE, 'a', 'w'), 'witness w');
  });
});
