/** The tables whose rows grant authority, and how two versions of a row are merged. Pure. */
import { DAY_MS } from '../../base/durations.js';
import { fieldsOf, findJson } from '../../base/json.js';
import type { EncryptedField } from '../data-key-port.js';
import { OVERRIDE_ID_PREFIX, type AccountRecord } from '../identity/identity-port.js';
import { trustOf } from '../identity/account-trust.js';
import type { Row } from '../store-port.js';

export interface SealRule {
  /** The columns of the primary key. */
  readonly key: readonly string[];
  /** Combines versions that two sites wrote independently. By default, the later one wins. */
  readonly merge?: (later: Row, earlier: Row) => Row;
  /** The part of a row whose last change decides which version is the later one. Default: all of it. */
  readonly decisivePart?: (row: Row) => string;
  /** `merge` also applies to a change that arrives only after a promotion, because the DR site relies on the row as it was. */
  readonly mergesLateChanges?: true;
  /** Older rows are history: they grant nothing and lose their seal. `sql` selects the rows since a time. */
  readonly window?: { readonly ms: number; readonly sql: string; readonly timeOf: (row: Row) => number };
  /** The field of the row's ciphertexts. */
  readonly encrypted?: EncryptedField;
}

/** A migration indexes this expression. */
export const OPERATION_START = "iif(json_valid(record), record ->> 'startedWallMs', NULL)";

export const accountOf = (row: Row): AccountRecord => JSON.parse(String(row['json'])) as AccountRecord;

export function accountRowOf(account: AccountRecord): Row {
  const { accountId, name, revision } = account;
  return { account_id: accountId, name, revision, json: JSON.stringify(account) };
}

/** Returns the next revision of an account that gives up its name to another. */
export function renameAccount(account: AccountRecord): AccountRecord {
  const { name, accountId, revision } = account;
  return {
    ...account,
    name: `${name.slice(0, 24)}-${accountId.slice(-4).toLowerCase()}`,
    revision: revision + 1,
  };
}

function credentialsOf(row: Row): string {
  const { passwordHash, keyHash, passkeys, totpKey } = accountOf(row);
  return JSON.stringify([passwordHash, keyHash, passkeys, totpKey === undefined]);
}

/** The revision exceeds both, because the identity cache keeps the highest that it has seen. */
function mergeAccounts(later: Row, earlier: Row): Row {
  const [first, second] = [accountOf(later), accountOf(earlier)];
  // Credentials that were set at one site must not survive a reset at the other.
  const [one, other] =
    (second.reset?.wallMs ?? 0) > (first.reset?.wallMs ?? 0) ? [second, first] : [first, second];
  const [trust, otherTrust] = [trustOf(one), trustOf(other)];
  const assigned = [...one.roles, ...trust.pendingRoles].filter((role) =>
    [...other.roles, ...otherTrust.pendingRoles].includes(role),
  );
  const roles = one.roles.filter((role) => other.roles.includes(role));
  return accountRowOf({
    ...one,
    trust: {
      state: otherTrust.state === 'unconfirmed' ? 'unconfirmed' : trust.state,
      wasConfirmed: trust.wasConfirmed || otherTrust.wasConfirmed,
      pendingRoles: assigned.filter((role) => !roles.includes(role)),
      sponsorIds: [...new Set([...trust.sponsorIds, ...otherTrust.sponsorIds])],
      votes: [],
    },
    isDisabled: one.isDisabled || other.isDisabled,
    roles,
    departments: one.departments.filter((department) => other.departments.includes(department)),
    revision: Math.max(one.revision, other.revision) + 1,
  });
}

/** Returns a merge that picks the version with the greater list of values. */
function greatest(rankOf: (row: Row) => readonly unknown[]): NonNullable<SealRule['merge']> {
  return (later, earlier) => {
    const [one, other] = [rankOf(later), rankOf(earlier)] as [(number | string)[], (number | string)[]];
    const index = one.findIndex((value, at) => value !== other[at]);
    return (other[index] ?? 0) > (one[index] ?? 0) ? earlier : later;
  };
}

const endedBy = (column: string) => greatest((row) => [Number(row[column] !== null)]);

function findJsonField(json: unknown, name: string): unknown {
  return fieldsOf(findJson(String(json)))[name];
}

const RULES = {
  accounts: {
    key: ['account_id'],
    merge: mergeAccounts,
    decisivePart: credentialsOf,
    encrypted: 'accounts.totpKey',
  },
  panel_nodes: { key: ['node_id'] },
  session_revocations: {
    key: ['subject'],
    merge: greatest((row) => [row['before_wall_ms']]),
    window: { ms: DAY_MS, sql: 'before_wall_ms >= ?', timeOf: (row) => Number(row['before_wall_ms']) },
  },
  approvals: {
    key: ['approval_id'],
    // The order of plan-panel-statements.ts.
    merge: greatest(({ revision, json }) => [revision, findJsonField(json, 'state'), json]),
    window: {
      ms: 10 * DAY_MS,
      sql: `requested_wall_ms >= ? OR approval_id GLOB '${OVERRIDE_ID_PREFIX}*'`,
      timeOf: (row) =>
        String(row['approval_id']).startsWith(OVERRIDE_ID_PREFIX)
          ? Infinity
          : Number(row['requested_wall_ms']),
    },
  },
  approval_keys: { key: ['credential_id'], merge: endedBy('revoked_wall_ms') },
  legal_holds: {
    key: ['hold_id'],
    merge: greatest((row) => [Number(row['released_wall_ms'] === null)]),
    mergesLateChanges: true,
  },
  raised_classes: { key: ['call_id', 'retention_class'] },
  sharing_partners: { key: ['partner_id'], merge: endedBy('removed_wall_ms') },
  sharing_agreements: { key: ['agreement_id'], merge: endedBy('revoked_wall_ms') },
  sharing_consents: {
    key: ['consent_id'],
    merge: endedBy('withdrawn_wall_ms'),
    encrypted: 'sharing_consents.sealed',
  },
  voicemail_grants: { key: ['grant_id'], merge: endedBy('revoked_wall_ms') },
  phone_approvals: { key: ['mac'] },
  operations: {
    key: ['operation_id'],
    merge: greatest(({ term, revision }) => [term, revision]),
    window: {
      ms: 30 * DAY_MS,
      sql: `${OPERATION_START} >= ?`,
      timeOf: ({ record }) => Number(findJsonField(record, 'startedWallMs')),
    },
  },
  drill_schedules: { key: ['kind'] },
  // Otherwise a writer could keep the alarm about its own changes from being sent.
  alert_channels: { key: ['channel_id'], encrypted: 'alert_channels.sealed' },
} satisfies Record<string, SealRule>;

export type SealedTable = keyof typeof RULES;
export const SEAL_RULES: Readonly<Record<SealedTable, SealRule>> = RULES;
export const SEALED_TABLES = Object.keys(RULES) as readonly SealedTable[];

export function isSealedTable(name: string): name is SealedTable {
  return Object.hasOwn(RULES, name);
}

/** Returns the primary key as a JSON array. */
export function rowIdOf(table: SealedTable, row: Row): string {
  return JSON.stringify(SEAL_RULES[table].key.map((column) => row[column]));
}

export function isHistory(table: SealedTable, row: Row | null, nowWallMs: number): boolean {
  const { window } = SEAL_RULES[table];
  return window !== undefined && row !== null && window.timeOf(row) < Math.floor(nowWallMs) - window.ms;
}
