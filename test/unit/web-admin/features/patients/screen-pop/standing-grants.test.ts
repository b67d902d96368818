import { callPatientsOf } from '#appliance/business/patients/access/index.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { FakeClock } from '#cluster/base/clock.js';
import { CONFIRMED } from '#cluster/store/identity/account-trust.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import {
  findNoteGrant,
  findRecordGrant,
  giveGrant,
  grantRoutes,
  readCoverage,
} from '#web-admin/features/patients/screen-pop/standing-grants.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';

interface Given {
  /** The subjects of the approved requests, in turn. Their grants are g1, g2 and so on. */
  readonly given?: readonly string[];
  readonly revoked?: string;
  readonly afterMs?: number;
  readonly account?: Partial<AccountRecord>;
}

const [BY_CODE, BY_CHECK] = ['agent/recordByCode/2', 'agent/recordByCheck/2'];
const BOTH_ROLES = { roles: ['agent', 'supervisor'] };

async function open({ given = [BY_CODE], revoked, afterMs = 0, account: changes }: Given) {
  const account = {
    accountId: 'li',
    name: 'li',
    roles: ['agent'],
    departments: ['eye'],
    trust: CONFIRMED,
    ...changes,
  } as AccountRecord;
  const accounts = [
    account,
    { accountId: 'colleague', departments: ['eye'] },
    { accountId: 'stranger', departments: ['icu'] },
  ];
  const rows: Record<string, unknown>[] = [];
  const audited: string[] = [];
  const clock = new FakeClock();
  // The caller has entered the code of patient p.
  const context = { store: { readLatest: async () => [] } } as never;
  callPatientsOf(context).find = async () =>
    ({ selected: { ref: 'p', mergedRefs: [], isVerified: true } }) as never;
  const parts = {
    context,
    clock,
    live: { directory: { agents: [{ id: '1', account: 'li' }] } },
    seals: {
      read: async () => rows,
      listKnown: () => rows,
      add: async (_table: string, row: Record<string, unknown>) => rows.push(row),
      setOnce: async (_table: string, key: Record<string, unknown>, values: object) =>
        Object.assign(
          rows.find((row) => row['grant_id'] === key['grant_id'])!,
          values,
        ),
    },
    identity: {
      audit: (...entry: string[]) => audited.push(entry.slice(0, 4).join(' ')),
      options: {
        nextId: () => `g${rows.length + 1}`,
        cache: {
          nameOf: String,
          findAccount: (id: string) => accounts.find(({ accountId }) => accountId === id),
        },
      },
    },
  } as never;
  for (const subject of given) await giveGrant(parts, subject, 'requester', 'approver');
  if (revoked !== undefined)
    await grantRoutes['DELETE /api/standing-grants/:id'].handle({
      parts,
      account,
      params: { id: revoked },
    } as never);
  clock.jumpWall(afterMs);
  return { parts, account, audited };
}

cases(
  'the grant for records',
  async (given: Given) => findRecordGrant((await open(given)).parts, 'li')?.grantId,
  [
    ['lasts for its days', { afterMs: 2 * DAY_MS - 1 }, 'g1'],
    ['ends then', { afterMs: 2 * DAY_MS }, undefined],
    ['ends when it is revoked', { revoked: 'g1' }, undefined],
    ['survives the revocation of another', { given: [BY_CODE, 'supervisor/notes/2'], revoked: 'g2' }, 'g1'],
    ['is replaced by a stricter one', { given: [BY_CHECK, BY_CODE] }, 'g2'],
    [
      "is the widest of the user's roles",
      { given: [BY_CODE, 'supervisor/recordByCheck/2'], account: BOTH_ROLES },
      'g2',
    ],
    ['is not one for notes', { given: ['supervisor/notes/2'], account: BOTH_ROLES }, undefined],
    ["is not another role's", { account: { roles: ['supervisor'] } }, undefined],
    [
      'is withheld from a restricted account',
      { account: { trust: { ...CONFIRMED, isRestricted: true } } },
      undefined,
    ],
    ['is withheld from an unknown account', { account: { accountId: 'other' } }, undefined],
  ],
);

cases(
  'the audit log of grants',
  async (given: Given) => (await findErrorCode(() => open(given))) ?? (await open(given)).audited.join(', '),
  [
    [
      'has a replacement',
      { given: [BY_CODE, BY_CHECK] },
      'approver standingGrantGiven g1 done, approver standingGrantGiven g2 done, approver standingGrantEnded g1 done',
    ],
    [
      'has a revocation',
      { revoked: 'g1' },
      'approver standingGrantGiven g1 done, li standingGrantEnded g1 done',
    ],
    ['has no grant with impossible terms', { given: ['agent/recordByCode/999'] }, 'PANEL_NOT_FOUND'],
    ['has no revocation of an unknown grant', { revoked: 'g9' }, 'PANEL_NOT_FOUND'],
  ],
);

cases(
  "a verified caller's record",
  async ({ ref = 'p', ...given }: Given & { ref?: string }) => {
    const { parts, account } = await open(given);
    return readCoverage(parts, account, { call: { account, isCallerOnLine: true }, card: { ref } } as never);
  },
  [
    ['opens with the grant', {}, { coverage: 'covered', grantId: 'g1' }],
    ['opens no other card', { ref: 'q' }, { coverage: 'needsCode', grantId: 'g1' }],
    ['stays closed without a grant', { given: [] }, { coverage: 'noGrant', grantId: '' }],
    [
      "stays closed for an account that may be in its creator's hands",
      { account: { trust: { ...CONFIRMED, state: 'unconfirmed', sponsorIds: ['creator'] } } },
      { coverage: 'unconfirmed', grantId: 'g1' },
    ],
  ],
);

cases(
  'the authors whose notes a supervisor may read',
  async ({ call, ...given }: Given & { call?: object }) => {
    const { parts, account } = await open({ given: ['supervisor/notes/2'], account: BOTH_ROLES, ...given });
    const grant = findNoteGrant(parts, account, {
      direction: 'inbound',
      department: 'eye',
      agent: '1',
      ...call,
    } as never);
    return grant && ['colleague', 'stranger', 'unknown'].filter(grant.covers);
  },
  [
    ['are those of the department', {}, ['colleague']],
    [
      "are those also on a colleague's outgoing call",
      { call: { direction: 'outbound', agent: '2' } },
      ['colleague'],
    ],
    ['are none on a call that the supervisor has dialled', { call: { direction: 'outbound' } }, []],
    ['are none with a grant for records', { given: ['supervisor/recordByCheck/2'] }, undefined],
  ],
);
