import { mkdirSync, readdirSync } from 'node:fs';
import type { SnapshotReport } from '#cluster/contracts/node-service.js';
import { listStoreMenu } from '#ops/console/store-menu.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { NAME, openDialog } from './example-dialog.js';

interface Given {
  readonly answer?: string;
  /** Node a is this one, and d is at the DR site. */
  readonly nodes?: string;
  readonly hasLeader?: true;
  readonly leaderAfterMs?: number;
  /** `withThis`: the others have a leader only while this node's store runs. */
  readonly others?: 'work' | 'withThis';
  readonly epochLine?: string;
  readonly snapshot?: SnapshotReport;
  readonly folders?: readonly string[];
}

async function choose(title: string, given: Given, t: TestContext) {
  const { answer = NAME, nodes = 'abd', hasLeader = false, others, epochLine = '', folders = [] } = given;
  const { dialog, steps, finish } = openDialog([answer]);
  const parent = makeFolder(t);
  for (const name of folders) mkdirSync(`${parent}/${name}`);
  const store = {
    site: { nodes: Array.from(nodes, (id) => ({ id, location: id === 'd' ? 'dr' : 'site' })) },
    own: { id: 'a' },
    folder: `${parent}/rqlite`,
    units: [],
    hasLeader: async () => hasLeader || dialog.clock.monotonicMs() >= (given.leaderAfterMs ?? Infinity),
    hasLeaderElsewhere: async () => others === 'work' || (others === 'withThis' && !steps.includes('stop')),
    async inEpochFolder(script: string) {
      if (!script.includes('head')) steps.push(script);
      return epochLine;
    },
    findSnapshotReport: async () => given.snapshot,
    setAside: async () => steps.push('set aside'),
  };
  const entry = listStoreMenu(dialog, async () => store as never).find((one) => one.title === title)!;
  const result = await finish('run' in entry && entry.run());
  return [result, ...readdirSync(parent)].filter(Boolean).join(', ');
}

const WRONG_NAME = 'That is not its name';

cases('copying the store again', (given: Given, t) => choose('Copy it from the other nodes', given, t), [
  ['sets it aside if the others work without it', { others: 'work' }, 'stop, set aside, restart'],
  ["needs the machine's name", { others: 'work', answer: 'yes' }, WRONG_NAME],
  [
    'keeps the only working store',
    {},
    'stop, restart, The other nodes have no working store without this one',
  ],
  [
    'keeps a store that the quorum needs',
    { others: 'withThis' },
    'stop, restart, The other nodes have no working store without this one',
  ],
]);

const KIT = 'WITHOUT THE RECOVERY KIT AND ITS PASSPHRASE, NO BACKUP CAN BE READ AFTERWARDS';
const EMPTIED = 'stop, set aside, rm -f epoch founded; sync .';

cases('emptying the store', (given: Given, t) => choose('Empty the store', given, t), [
  ['leaves it stopped until all nodes are empty', {}, `${KIT}, ${EMPTIED}`],
  ["needs the machine's name", { answer: '' }, `${KIT}, ${WRONG_NAME}`],
  [
    'warns of a working store, and starts a single node',
    { nodes: 'a', hasLeader: true },
    `THE STORE IS WORKING, ${KIT}, ${EMPTIED}, start`,
  ],
  [
    'reports a store that does not start',
    { nodes: 'a' },
    `${KIT}, ${EMPTIED}, start, The store has no leader yet`,
  ],
]);

cases('starting the store', (given: Given, t) => choose('Start the store', given, t), [
  ['does not wait for the other nodes', {}, 'start'],
  ['waits two minutes for a single node', { nodes: 'a', leaderAfterMs: 120_000 }, 'start'],
  ['waits no longer', { nodes: 'a', leaderAfterMs: 125_000 }, 'start, The store has no leader yet'],
]);

const FOLDERS = ['old-rqlite-before', 'rqlite', 'rqlite-before', 'rqlite-before-2027', 'rqlite-before-mine'];

cases(
  'deleting old stores',
  (given: Given, t) => choose('Delete old stores', { folders: FOLDERS, ...given }, t),
  [
    ['deletes only those that were set aside', {}, 'old-rqlite-before, rqlite, rqlite-before-mine'],
    ["needs the machine's name", { answer: 'yes' }, [WRONG_NAME, ...FOLDERS].join(', ')],
    ['says if there is none', { folders: ['rqlite'] }, 'No store was set aside on this machine, rqlite'],
  ],
);

cases(
  "a sole voter's snapshot is examined",
  async (given: Given, t) =>
    !/not the sole voter|needs no repair/.test(await choose("Repair a sole voter's snapshot", given, t)),
  [
    ['on the only primary node', { nodes: 'ad' }, true],
    ['on a node that has made itself the sole voter', { epochLine: '1 a\n' }, true],
    ['not on one of a pair', {}, false],
    ['not on one of a pair that has followed an epoch', { epochLine: '1 -\n' }, false],
    ['not while another node has a leader', { nodes: 'ad', others: 'work' }, false],
    ['not while the store works', { nodes: 'ad', hasLeader: true }, false],
  ],
);

const UNKNOWN = { state: 'membersUnknown', snapshotId: '2-9-1' } as const;

cases(
  "repairing a sole voter's snapshot",
  (given: Given, t) =>
    choose("Repair a sole voter's snapshot", { nodes: 'a', leaderAfterMs: 3000, ...given }, t),
  [
    [
      'confirms the voter for that snapshot',
      { snapshot: UNKNOWN },
      'echo 2-9-1 >sole-voter; chmod 644 sole-voter, restart',
    ],
    ["needs the machine's name", { snapshot: UNKNOWN, answer: 'yes' }, WRONG_NAME],
    [
      'needs the data',
      { snapshot: { ...UNKNOWN, state: 'unrepairable' } },
      'Snapshot 2-9-1 cannot be repaired',
    ],
    ['needs a damage', {}, 'No snapshot is damaged'],
    ['needs one that is left', { snapshot: { state: 'repaired', wallMs: 1 } }, 'No snapshot is damaged'],
  ],
);
