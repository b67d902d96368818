/** Reads consent forms from the store and the archive. The caller decides who may see them. */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { Consent, ConsentSummary } from '#cluster/contracts/consents.js';
import { addArchived } from '#cluster/store/archive/history.js';
import { WORKING_DAYS } from '#cluster/store/archive/series.js';
import type { SqlValue } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { ConsentState } from '#cluster/schema/consent-types.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import type { DataContext } from '../../base/context.js';
import { consentErrors } from './errors.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'consents.state': ConsentState;
  }
}

type ConsentRow = TableRow<'consents'>;

interface ConsentFilter {
  /** Selects the forms that this account has sent or is to countersign. */
  readonly accountId?: string | undefined;
  /** A patient's ref, with those of the records that were merged into it. */
  readonly patientRefs?: readonly string[] | undefined;
  readonly state?: ConsentState | undefined;
  readonly beforeWallMs?: number | undefined;
}

const LIST_MAX = 100;
const SUMMARY_COLUMNS = 'id, created_wall_ms, state, expires_wall_ms, summary';
export const SELECT_ONE = 'SELECT * FROM consents WHERE id = ?';

function isLater(row: ConsentRow, other: ConsentRow): boolean {
  const differenceIn = (column: 'stage' | 'changed_wall_ms'): number => row[column] - other[column];
  return (differenceIn('stage') || differenceIn('changed_wall_ms')) > 0;
}

/** @throws CONSENT_NOT_FOUND, ARCHIVE_UNAVAILABLE */
export async function readConsent(context: DataContext, id: string): Promise<Consent> {
  const [stored] = await context.store.readLatest([SELECT_ONE, id]);
  return openConsent(context, (await findArchived(context, id, stored)) ?? stored);
}

/** Lists up to 100 forms, newest first. */
export async function listConsents(
  context: DataContext,
  { accountId, patientRefs, state, beforeWallMs }: ConsentFilter = {},
): Promise<readonly ConsentSummary[]> {
  const { store, dataKey } = context;
  const isUnanswered = state === 'sent' || state === 'expired';
  const candidates: readonly (readonly [string, SqlValue | undefined])[] = [
    ['? IN (sender, clinician)', accountId],
    ['patient_ref IN (SELECT value FROM json_each(?))', patientRefs && JSON.stringify(patientRefs)],
    ['state = ?', isUnanswered ? 'sent' : state],
    [`expires_wall_ms ${state === 'sent' ? '>' : '<='} ?`, isUnanswered ? nowOf(context.clock) : undefined],
    ['created_wall_ms < ?', beforeWallMs ?? Number.MAX_SAFE_INTEGER],
  ];
  const conditions = candidates.filter(([, value]) => value !== undefined);
  const select = (excludedIds: readonly unknown[]) =>
    [
      `SELECT ${SUMMARY_COLUMNS} FROM consents WHERE ${conditions.map(([sql]) => sql).join(' AND ')}
        AND id NOT IN ${LISTED} ORDER BY created_wall_ms DESC LIMIT ?`,
      ...conditions.map(([, value]) => value ?? null),
      JSON.stringify(excludedIds),
      LIST_MAX,
    ] as const;
  const stored = await store.readLatest(select([]));
  // Until its day has been written again, the archive has the earlier version of a form that was withdrawn later.
  const withdrawn = await store.readLatest([
    "SELECT id FROM consents WHERE state = 'withdrawn' AND kind <> 'dataSharing'",
  ]);
  // No file has an unfinished form, so that state rules them all out.
  const lookup = isUnanswered || state === 'signed' || state === 'pending' ? state : (accountId ?? state);
  const rows = await addArchived(store.port, stored, select(withdrawn.map(({ id }) => id)), {
    series: 'consents',
    toWallMs: beforeWallMs,
    lookups: patientRefs ?? (lookup === undefined ? undefined : [lookup]),
    idOf: ({ id }) => id,
    newest: { limit: LIST_MAX, timeOf: (row) => row.created_wall_ms },
  });
  return rows.map((row) => ({
    ...(JSON.parse(dataKey.decrypt('consents.summary', row.summary)) as ConsentSummary),
    ...currentOf(context, row),
  }));
}

/** Returns the archive's row if it is later than the store's, which a failback may have brought back. */
export async function findArchived(
  context: DataContext,
  id: string,
  stored: ConsentRow | undefined,
): Promise<ConsentRow | undefined> {
  if (Number(stored?.created_wall_ms) > nowOf(context.clock) - WORKING_DAYS * DAY_MS) return undefined;
  const query = { series: 'consents', lookups: [id], idOf: () => id } as const;
  const [archived] = await addArchived(context.store.port, [], [SELECT_ONE, id], query);
  return archived !== undefined && (stored === undefined || isLater(archived, stored)) ? archived : undefined;
}

export function openConsent(context: DataContext, row: ConsentRow | undefined): Consent {
  if (row === undefined) throw consentErrors.CONSENT_NOT_FOUND();
  const json = context.dataKey.decrypt('consents.sealed', row.sealed);
  return { ...(JSON.parse(json) as Consent), ...currentOf(context, row) };
}

function currentOf(
  context: DataContext,
  row: Pick<ConsentRow, 'state' | 'expires_wall_ms'>,
): Pick<Consent, 'state' | 'expiresWallMs'> {
  const { state, expires_wall_ms: expiresWallMs } = row;
  return {
    state: state === 'sent' && expiresWallMs <= nowOf(context.clock) ? 'expired' : state,
    expiresWallMs,
  };
}
