import { FakeClock } from '#cluster/base/clock.js';
import { digestRange } from '#cluster/store/row-ranges.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { toFailure } from '#ops/runner/execution.js';
import { AGREED_KINDS, agreementStep } from '#web-admin/features/site/dr-status/agreement-step.js';
import { compareReplicas } from '#web-admin/features/site/dr-status/compare-replicas.js';
import { MemberWatch } from '#web-admin/features/site/dr-status/member-watch.js';
import { decideRepair, findDisagreement } from '#web-admin/features/site/dr-status/model/decide-agreement.js';
import { commandsOver } from '#web-admin/site-state/local-commands.js';
import { panelWith, sendAsPeer } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';
import { exampleMembers, type ExampleMember } from '#test/support/store/example-members.js';

type Nodes = Readonly<Record<string, ExampleMember>>;

const LEADERLESS = { leaderId: '' };
const PROMOTED = { leaderId: 'd', voters: 'd', report: { epoch: 1 } };
const HEALTHY = { a: {}, b: {}, d: {} };
const SPLIT = { a: { voters: 'a', index: 500 }, b: LEADERLESS };
const FIVE = { ...HEALTHY, e: {}, w: {} };

const SCENES: readonly (readonly [string, Nodes, string?])[] = [
  ['an election', { a: LEADERLESS, b: LEADERLESS, d: { down: 'node' } }],
  ['a member that is cut off', { ...HEALTHY, d: { leaderId: '', index: 5 } }],
  ['a member that lacks the last change of voters', { ...HEALTHY, d: { voters: 'ab', index: 99 } }],
  ['a fenced site with its own leader', { ...HEALTHY, d: PROMOTED }],
  ['a learner', { a: { voters: 'a' }, b: { voters: 'b', report: { isLearner: true } } }],
  ['a witness that is a learner', { a: { voters: 'a' }, w: { voters: 'a' } }],
  ['a pair whose other node is off', { a: LEADERLESS, b: { down: 'node' } }],
  ['one stopped store of three', { a: LEADERLESS, b: LEADERLESS, d: { down: 'rqlited' } }],
  ['a sole voter that has overtaken its partner', SPLIT, 'storeSplit'],
  ['two leaders', { ...HEALTHY, b: { leaderId: 'b' } }, 'storeSplit'],
  ['other voters at the same index', { ...HEALTHY, b: { voters: 'ab', nonVoters: 'd' } }, 'storeSplit'],
  ['a voter that has left the site', { a: { ...LEADERLESS, voters: 'ab' } }, 'storeCopyLost'],
  ['a pair with a stopped store', { a: LEADERLESS, b: { down: 'rqlited' } }, 'storeCopyLost'],
];

/** Runs the step on members that change after 10 s. */
async function runStep(first: Nodes, later = first): Promise<string> {
  const clock = new FakeClock();
  const changeMs = clock.monotonicMs() + 10_000;
  const commands = commandsOver(async () => exampleMembers(clock.monotonicMs() < changeMs ? first : later));
  const check = {
    startedWallMs: 0,
    endedWallMs: 0,
    tables: [],
    differences: [],
    skippedNodeIds: [],
    problem: null,
  };
  const result = agreementStep({ commands, clock }, { runQuick: async () => check })
    .run({ operationId: '', params: {}, findings: {}, signal: new AbortController().signal })
    .then(
      () => 'passed',
      (error: unknown) => toFailure(error).code,
    );
  await clock.advance(60_000);
  return result;
}

spec('agreement between the members of the store', (it) => {
  for (const [scene, nodes, code] of SCENES)
    it(`finds ${code ?? 'no disagreement'} for ${scene}`, () => {
      assert.is(findDisagreement(exampleMembers(nodes))?.code, code);
    });

  it('raises the alarm only for a disagreement that lasts', () => {
    const watch = new MemberWatch();
    const raised = [SPLIT, SPLIT, HEALTHY, SPLIT, SPLIT, SPLIT, SPLIT, HEALTHY].map((nodes, index) => {
      watch.observe(exampleMembers(nodes), index * 10_000);
      return watch.alarms.length;
    });
    assert.equal(raised, [0, 0, 0, 0, 0, 0, 1, 0]);
  });

  it('fails an operation on a split, waits out an election, and passes a promotion', async () => {
    assert.is(await runStep(SPLIT), 'REPLICAS_SPLIT');
    assert.is(await runStep({ a: LEADERLESS, b: LEADERLESS }), 'REPLICAS_WITHOUT_LEADER');
    assert.is(await runStep({ a: LEADERLESS, b: LEADERLESS }, HEALTHY), 'passed');
    assert.is(await runStep({ a: {}, b: { down: 'node' }, d: PROMOTED }), 'passed');
  });

  it('ends the plan of each listed operation with the check', async () => {
    const { server, operations } = await panelWith('dr-status')();
    await server.ready();
    for (const kind of AGREED_KINDS)
      assert.is(
        operations.preview(kind, kind === 'nodeFailover' ? { node: 'a' } : {}).at(-1),
        'checkAgreement',
        kind,
      );
  });

  it('gives another panel the digest that it would compute for the same range', async () => {
    const replica: StorePort = {
      execute: async () => undefined,
      query: async (statement) => [{ key_: '', row_: JSON.stringify(statement) }],
    };
    const panel = await panelWith('peer')({ replicaOf: () => replica });
    const range = { table: 'steps', key: ['call', 'step'], columns: ['note'], from: ['007', 7] };
    assert.is(await sendAsPeer(panel, 'digestRange', range), await digestRange(replica, range));
  });

  it('finds the majority for each table, and leaves out a replica that lags', async () => {
    const damaged: Record<string, string> = { a: 'calls', d: 'tickets' };
    const { differences, comparedIds } = await compareReplicas(['a', 'b', 'd', 'e'], async (...pair) =>
      pair[1] === 'e'
        ? { outcome: 'lagging' }
        : { outcome: 'differs', tables: [pair[0], pair[1]].flatMap((id) => damaged[id] ?? []) },
    );
    assert.equal(
      differences.map(({ nodeId, table }) => `${nodeId} ${table}`),
      ['a calls', 'd tickets'],
    );
    assert.equal(comparedIds, ['a', 'b', 'd']);
  });

  it('takes over only if a rebuild would lose the quorum or the records of a split', () => {
    const decide = (nodes: Nodes, keptId: string, ...differingIds: string[]): string =>
      Object.values(
        decideRepair({ members: exampleMembers(nodes), differingIds, configChanges: new Map() }, keptId),
      ).join(' ');
    const single = { voters: 'a', nonVoters: 'd' };
    assert.is(decide({ ...HEALTHY, d: { down: 'rqlited' } }, 'a'), 'rebuild d');
    assert.is(decide({ a: single, d: single }, 'a', 'a', 'd'), 'rebuild d');
    assert.is(decide({ a: single, d: single }, 'd', 'a', 'd'), 'takeOver a');
    assert.is(decide({ a: {}, b: {} }, 'a', 'a', 'b'), 'takeOver b');
    assert.is(decide({ ...HEALTHY, d: { leaderId: 'd', voters: 'd' } }, 'a'), 'takeOver b,d');
    assert.is(decide(FIVE, 'b', 'e', 'a'), 'rebuild a,e');
    assert.is(decide(FIVE, 'a', 'w'), 'witness w');
  });
});
