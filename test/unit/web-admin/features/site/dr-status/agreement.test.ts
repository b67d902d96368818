import { FakeClock } from '#cluster/base/clock.js';
import { digestRange } from '#cluster/store/row-ranges.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { toFailure } from '#ops/runner/execution.js';
import { AGREED_KINDS, agreementStep } from '#web-admin/features/site/dr-status/agreement-step.js';
import { compareReplicas } from '#web-admin/features/site/dr-status/compare-replicas.js';
import { MemberWatch } from '#web-admin/features/site/dr-status/member-watch.js';
import { commandsOver } from '#web-admin/site-state/local-commands.js';
import { panelWith, sendAsPeer } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';
import { exampleMembers, type ExampleMember } from '#test/support/store/example-members.js';

type Nodes = Readonly<Record<string, ExampleMember>>;

const LEADERLESS = { leaderId: '' };
const PROMOTED = { leaderId: 'd', voters: 'd', report: { epoch: 1 } };
const HEALTHY = { a: {}, b: {}, d: {} };
const SPLIT = { a: { voters: 'a', index: 500 }, b: LEADERLESS };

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
});
