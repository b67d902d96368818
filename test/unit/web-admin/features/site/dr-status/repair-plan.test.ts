import { FakeClock } from '#cluster/base/clock.js';
import type { Params } from '#ops/runner/plan.js';
import { prepareRepair, repairPlan } from '#web-admin/features/site/dr-status/repair-plan.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';

const REBUILD = { method: 'rebuild', replacedIds: ['b', 'd'] };
const TAKE_OVER = { ...REBUILD, method: 'takeOver' };

cases(
  'a repair of the store',
  async ({
    repair,
    silent,
    kept = 'a',
    state,
  }: {
    repair: object;
    silent?: string;
    kept?: string;
    state?: string;
  }) => {
    const copies = [
      { nodeId: 'b', state },
      { nodeId: 'a', epoch: 4, repair },
      { nodeId: 'd', state },
    ];
    const command = async (nodeId: string) => nodeId === silent && Promise.reject(new Error('down'));
    const prepare = () => prepareRepair({ command } as never, copies as never, kept);
    return (await findErrorCode(prepare)) ?? prepare();
  },
  [
    ['rebuilds the other copies', { repair: REBUILD, silent: 'a' }, { node: 'a', replacedNodes: 'b d' }],
    [
      'takes over from an epoch',
      { repair: TAKE_OVER, silent: 'b', state: 'stopped' },
      { node: 'a', replacedNodes: 'b d', stoppedNodes: 'b d', endedEpoch: '4' },
    ],
    ['needs the panel of each rebuilt node', { repair: REBUILD, silent: 'd' }, 'REPAIR_PANEL_UNREACHABLE'],
    [
      'needs the panel of the node that takes over',
      { repair: TAKE_OVER, silent: 'a' },
      'REPAIR_PANEL_UNREACHABLE',
    ],
    ['needs a known node', { repair: REBUILD, kept: 'x' }, 'STORE_COPY_INCOMPLETE'],
    ['follows a refusal', { repair: { refusal: 'onlyCopy', nodeId: 'b' } }, 'REPAIR_DISCARDS_ONLY'],
  ],
);

const TAKEN_OVER = { node: 'a', replacedNodes: 'b', endedEpoch: '4' };
const LEADING = { state: 'member', epoch: 5, leaderId: 'a' };
const FAILING = { state: 'fenced', isMergeFailing: true };

/** @param given.member What the step's node reports at each second. */
async function runStep(given: {
  params: Params;
  id: string;
  member: (second: number) => object;
}): Promise<string> {
  const clock = new FakeClock();
  const events: string[] = [];
  const note = (text: string): number => events.push(`${text} at ${clock.monotonicMs() / 1000}`);
  const command = async (
    nodeId: string,
    _service: string,
    method: string,
    values: Record<string, number> = {},
  ) =>
    method === 'storeMembers'
      ? [
          { nodeId: 'x', state: 'learner' },
          { nodeId: given.id.at(-1), ...given.member(clock.monotonicMs() / 1000) },
        ]
      : note([nodeId, method, ...Object.values(values)].join(' '));
  const plan = repairPlan({ clock, command, snapshot: () => ({ node: 'a' }) } as never);
  const step = plan.steps(given.params).find(({ id }) => id === given.id)!;
  const ended = step
    .run({ signal: new AbortController().signal } as never)
    .then((findings) => note(['done', ...Object.values(findings)].join(' ')));
  await clock.advance(700_000);
  await Promise.race([ended, Promise.resolve()]);
  return events.join(', ');
}

const rebuilding = (member: (second: number) => object) => ({
  params: { node: 'a', replacedNodes: 'd b' },
  id: 'setCopyAside:b',
  member,
});
const merging = (member: (second: number) => object, stoppedNodes = '') => ({
  params: { ...TAKEN_OVER, stoppedNodes },
  id: 'mergeCopy:b',
  member,
});
const keeping = (first: object) => ({
  params: TAKEN_OVER,
  id: 'keepCopy:a',
  member: (second: number) => ({ ...LEADING, ...(second < 2 && first) }),
});

cases('a step of the repair', runStep, [
  [
    'sets a copy aside once',
    rebuilding((second) => ({ state: 'member', raftId: ['old', 'old', ''][second] ?? 'new' })),
    'b rebuildReplica at 0, done at 3',
  ],
  ['leaves a copy that is being rebuilt', rebuilding(() => ({ state: 'learner' })), 'done at 0'],
  ['waits for the new epoch', keeping({ epoch: 4 }), 'a takeOverStore 4 at 0, done at 2'],
  ['waits for its leader', keeping({ leaderId: '' }), 'a takeOverStore 4 at 0, done at 2'],
  ['waits for its store', keeping({ state: 'stopped' }), 'a takeOverStore 4 at 0, done at 2'],
  [
    'never sets aside a copy that is merging',
    merging((second) => ({ state: second < 650 ? 'fenced' : 'member' })),
    'done at 650',
  ],
  ['ends once the merged node rejoins', merging(() => ({ state: 'learner' })), 'done at 0'],
  [
    'gives a running copy ten minutes to become readable',
    merging(() => FAILING, 'd'),
    'b rebuildReplica at 600, done B at 600',
  ],
  ['gives a stopped copy 15 s', merging(() => FAILING, 'd b'), 'b rebuildReplica at 15, done B at 15'],
  [
    'counts again after a sign of progress',
    merging((second) => ({ ...FAILING, isMergeFailing: second !== 10 }), 'b'),
    'b rebuildReplica at 26, done B at 26',
  ],
]);
