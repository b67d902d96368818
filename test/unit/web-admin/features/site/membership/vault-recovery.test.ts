import { listVaultSteps } from '#web-admin/features/site/membership/vault-recovery.js';
import { cases } from '#test/support/cases.js';

const EMPTY = { state: 'uninitialised', keys: [] };
const NEW_KEYS = { keys: [{ fingerprint: 'new' }] };
const ROWS = [
  { vault_id: 'A', fingerprint: 'old' },
  { vault_id: 'D', fingerprint: 'dr' },
];

cases(
  "the custodians' next step at a vault",
  async ({
    status,
    other,
    rows = ROWS,
  }: {
    status: object | undefined;
    other?: object;
    rows?: readonly object[];
  }) => {
    const all = [
      {
        id: 'A',
        hostId: 'a',
        status: status && {
          state: 'unsealed',
          keys: [{ fingerprint: 'new' }, { fingerprint: 'old' }],
          ...status,
        },
      },
      { id: 'D', hostId: 'd', status: { state: 'unsealed', keys: [{ fingerprint: 'dr' }], ...other } },
    ];
    const steps = await listVaultSteps({
      vaults: { all },
      store: { readReplica: async () => rows },
    } as never);
    return steps
      .filter(({ hostId }) => hostId === 'a')
      .map(({ step, otherHostId }) => `${step} ${otherHostId}`)
      .join();
  },
  [
    ['is none if it has its keys', { status: {} }, ''],
    ['is unknown while it does not respond', { status: undefined }, ''],
    ['is to unlock it', { status: { state: 'sealed' } }, 'unlock d'],
    ['is to unlock it after a wrong PIN', { status: { state: 'wrongPin' }, other: EMPTY }, 'unlock null'],
    [
      'is to restore an export that it was offered',
      { status: { ...EMPTY, hasOfferedExport: true } },
      'restore d',
    ],
    ['is to find the backup if recordings need its keys', { status: EMPTY }, 'findBackup d'],
    ['is none at a new site', { status: EMPTY, rows: [] }, ''],
    ['is to re-encrypt after new keys', { status: NEW_KEYS }, 'reencrypt d'],
    ['is none if no vault could do that', { status: NEW_KEYS, other: EMPTY }, ''],
  ],
);
