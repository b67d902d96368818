import type { Row } from '#cluster/store/store-port.js';
import {
  checkCopies,
  findOnlyCopies,
  findUncopiedFiles,
  listRemainingVaults,
} from '#web-admin/features/site/membership/only-copies.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';
import type { TestContext } from '#test/support/spec.js';
import { putRows } from '#test/support/store/test-tables.js';

/** The panel runs on node a, node b is to be replaced, and node d is at the DR site. No vault has an export. */
interface Given {
  readonly hostId?: string;
  /** The holders of each recording. */
  readonly recordings?: readonly (readonly string[])[];
  /** The status of recorder d, or null if it does not respond. */
  readonly recorder?: object | null;
  /** The manifests that recorder d has, although the index lacks them. */
  readonly unindexed?: readonly object[];
  /** The keys of each recording, as `vault fingerprint`. */
  readonly keys?: readonly (readonly string[])[];
  readonly tallies?: readonly object[];
  /** The nodes that have the one file. */
  readonly fileHolders?: string;
  readonly isFileRemoved?: true;
  readonly isPanelDown?: true;
  readonly merge?: Row;
}

const key = (fingerprint: string, destroyedWallMs: number | null = null) => ({
  fingerprint,
  destroyedWallMs,
});
const OWN_VAULT = { id: 'B', hostId: 'b', location: 'site', status: { keys: [key('own')], alarms: [] } };
const DR_VAULT = {
  id: 'D',
  hostId: 'd',
  location: 'dr',
  status: { keys: [key('dr'), key('dr2'), key('old', 1)], alarms: [] },
};
const FILE = 'f0';
const FILE_REQUEST = ['admin', 'listLocalFiles', { kind: 'consents', firstDigit: 'f' }];

async function open(t: TestContext, given: Given) {
  const { recordings = [], keys = [], unindexed = [], tallies, fileHolders, recorder, merge } = given;
  const context = await openTableContext(t, [
    'recording_parts',
    'recording_copies',
    'recording_keys',
    'site_merges',
  ]);
  const { port } = context.store;
  for (const [index, holders] of recordings.entries()) {
    await putRows(port, 'recording_parts', { part_id: `p${index}`, call_id: `c${index}` });
    await putRows(port, 'recording_copies', ...holders.map((holder) => ({ part_id: `p${index}`, holder })));
  }
  for (const [index, packets] of keys.entries())
    for (const [vault_id = '', fingerprint = ''] of packets.map((one) => one.split(' ')))
      await putRows(port, 'recording_keys', { part_id: `p${index}`, vault_id, fingerprint });
  if (merge !== undefined) await putRows(port, 'site_merges', { node_id: 'b', state: 'pending', ...merge });
  if (tallies !== undefined) {
    const list = async ({ series }: { series: string }) =>
      series === 'calls' ? tallies.map((one) => ({ tallies: one })) : [];
    Object.assign(port, { archive: { list } });
  }
  const recorders = Array.from('abd', (id) => ({
    id,
    status:
      id === 'd' && recorder === null ? undefined : { disk: { usedBytes: 1 }, ...(id === 'd' && recorder) },
    ask: async (method: string, { callId }: { callId: string }) => ({
      parts: (method === 'parts' && id === 'd' && callId === 'c0' ? unindexed : []).map((manifest) => ({
        manifest,
      })),
    }),
  }));
  const filesOf = (nodeId: string): string[] => (fileHolders?.includes(nodeId) === true ? [FILE] : []);
  const collection = {
    kind: 'consents',
    listLocal: async () => new Set(filesOf('a')),
    list: async (digit: string) =>
      fileHolders !== undefined && FILE.startsWith(digit)
        ? [{ sha256: FILE, removedWallMs: given.isFileRemoved ? 1 : null }]
        : [],
  };
  return {
    ...context,
    settings: { node: 'a' },
    archives: { all: recorders, refresh: async () => undefined },
    vaults: { all: [OWN_VAULT, DR_VAULT], refresh: async () => undefined },
    hooks: [{}, { backedUpFiles: () => [collection] }],
    peers: {
      command: async (id: string, ...request: unknown[]) =>
        given.isPanelDown || JSON.stringify(request) !== JSON.stringify(FILE_REQUEST)
          ? Promise.reject(new Error('down'))
          : filesOf(id),
    },
  };
}

const CLOSED = { partId: 'p0', endReason: 'ended' };

cases(
  'what only a machine has',
  async (given: Given, t) => {
    const copies = await findOnlyCopies((await open(t, given)) as never, given.hostId ?? 'b', false);
    return copies.map(({ kind, count }) => `${count} ${kind}`).join(', ');
  },
  [
    ['is nothing at an empty site', {}, ''],
    [
      'is each recording without another copy',
      { recordings: [['b'], ['b', 'a'], ['b'], ['a'], ['gone']] },
      '2 recordings',
    ],
    [
      'is no recording that the DR site or S3 has',
      {
        recordings: [
          ['b', 'd'],
          ['b', 's3'],
        ],
      },
      '',
    ],
    [
      'is a recording whose other holder does not respond',
      { recordings: [['b', 'd']], recorder: null },
      '1 recordings',
    ],
    [
      'is a recording whose other holder has a new disk',
      { recordings: [['b', 'd']], recorder: { disk: { usedBytes: 0 } } },
      '1 recordings',
    ],
    ['is a recording whose other holder has left the site', { recordings: [['b', 'gone']] }, '1 recordings'],
    [
      'is no recording that a recorder has not indexed yet',
      { recordings: [['b'], ['b']], unindexed: [{ partId: 'other' }, CLOSED] },
      '1 recordings',
    ],
    [
      'is a recording whose copy was interrupted',
      { recordings: [['b']], unindexed: [{ ...CLOSED, endReason: 'interrupted' }] },
      '1 recordings',
    ],
    [
      'is a recording whose copy is still open',
      { recordings: [['b']], unindexed: [{ partId: 'p0' }] },
      '1 recordings',
    ],
    [
      'is a recording of which only another part was copied',
      { recordings: [['b']], unindexed: [{ ...CLOSED, partId: 'p9' }] },
      '1 recordings',
    ],
    [
      'counts more recordings than it asks about',
      { recordings: Array.from({ length: 101 }, () => ['b']) },
      '101 recordings',
    ],
    [
      'is the key of each recording that no other vault decrypts',
      { keys: [['B own'], ['B own', 'D dr'], ['D unknown']] },
      '1 keys',
    ],
    ["is a key if the other vault's was destroyed", { keys: [['B own', 'D old']] }, '1 keys'],
    ['is no key on a machine without a vault', { keys: [['B own']], hostId: 'a' }, ''],
    [
      'includes archived recordings',
      { tallies: [{ parts: 9, own: 9, dr: 2, dr2: 3, old: 4 }, { parts: 1, dr: 5 }, { parts: 2 }, {}] },
      '6 keys',
    ],
    ['is a file that no other node has', { fileHolders: 'b' }, '1 consents'],
    ['is no file that this node has', { fileHolders: 'ab' }, ''],
    ['is no file that the DR node has', { fileHolders: 'bd' }, ''],
    ['is a file whose other panel does not respond', { fileHolders: 'bd', isPanelDown: true }, '1 consents'],
    ['is no file that was erased', { fileHolders: 'b', isFileRemoved: true }, ''],
    ["is this node's own file before a reset", { fileHolders: 'a', hostId: 'a' }, '1 consents'],
    ['is no own file that the partner has', { fileHolders: 'ab', hostId: 'a' }, ''],
    ['is no file that this node lacks anyway', { fileHolders: '', hostId: 'a' }, ''],
    ['is no file on a machine without a recorder', { fileHolders: '', hostId: 'witness' }, ''],
    ['is its unmerged records', { merge: {} }, '1 unmerged'],
    ['is no merged record', { merge: { state: 'merged' } }, ''],
    ["is no other node's record", { merge: { node_id: 'a' } }, ''],
  ],
);

const DR = { id: 'D', keys: ['dr', 'dr2'] };
const EXPORTS_ONLY = [{ id: 'D', keys: undefined }, { id: 'B' }];
const alarmed = (...codes: string[]) => ({
  status: { ...DR_VAULT.status, alarms: codes.map((code) => ({ code })) },
});

cases(
  'the keys that outlast a machine',
  ({
    other,
    hasPartner = true,
    isRemoval = true,
  }: {
    other?: object;
    hasPartner?: boolean;
    isRemoval?: boolean;
  }) => {
    const recorders = [
      { id: 'b', location: 'site' },
      { id: 'd', location: 'dr' },
      ...(hasPartner ? [{ id: 'a', location: 'site' }] : []),
    ];
    return listRemainingVaults(
      [OWN_VAULT, { ...DR_VAULT, ...other }] as never,
      recorders,
      OWN_VAULT as never,
      isRemoval,
    );
  },
  [
    ["are the other vault's, and the exports of its own", {}, [DR, { id: 'B' }]],
    ["include no export if the location's last node is removed", { hasPartner: false }, [DR]],
    [
      'include the exports if that node is replaced',
      { hasPartner: false, isRemoval: false },
      [DR, { id: 'B' }],
    ],
    ['are only the exports of a vault that does not respond', { other: { status: undefined } }, EXPORTS_ONLY],
    ['are only the exports of an empty vault', { other: { status: { keys: [], alarms: [] } } }, EXPORTS_ONLY],
    [
      'are only the exports of a vault without its token',
      { other: alarmed('vaultLocked', 'vaultTokenMissing') },
      EXPORTS_ONLY,
    ],
    ['are only the exports of a vault that lacks a key', { other: alarmed('vaultKeyMissing') }, EXPORTS_ONLY],
    ['include those of a locked vault', { other: alarmed('vaultLocked') }, [DR, { id: 'B' }]],
  ],
);

const LOSS = { recordings: [['b']] };

cases(
  'the replacement of a machine',
  async (given: Given & { acceptsLoss?: true; isCheckFailing?: true }, t) => {
    const parts = await open(t, given);
    if (given.isCheckFailing) parts.archives.refresh = () => Promise.reject(new Error('down'));
    const check = () => checkCopies(parts as never, 'b', false, given.acceptsLoss);
    return (
      (await findErrorCode(check)) ??
      Object.entries(await check()).map(([name, list]) => [name, /recording/.test(list)])
    );
  },
  [
    ['goes ahead if nothing is lost', {}, []],
    ['is refused if it has an only copy', LOSS, 'HOST_HAS_ONLY_COPY'],
    ['is refused if that cannot be checked', { isCheckFailing: true }, 'HOST_HAS_ONLY_COPY'],
    ['audits a loss that is accepted', { ...LOSS, acceptsLoss: true }, [['acceptedLoss', true]]],
  ],
);

cases(
  'the files that keep a node from being reset',
  async (given: Given, t) => findUncopiedFiles((await open(t, given)) as never, given.hostId ?? 'a'),
  [
    ['are those that only it has', { fileHolders: 'a' }, [{ kind: 'consents', count: 1 }]],
    ['are none once they are copied', { fileHolders: 'ad' }, []],
    ['are none without a recorder', { fileHolders: 'a', hostId: 'witness' }, []],
  ],
);
