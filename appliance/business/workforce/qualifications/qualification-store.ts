/** Reads and writes the tables of licences and training. */
import type { DataContext } from '../../base/context.js';
import { storeAttachment, type Files } from '../../patients/tickets/attachments.js';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { QualificationPolicy, Qualifications } from '#cluster/rules/qualifications/eligibility.js';
import { readQualifications } from '#cluster/store/read-qualifications.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { LicenceScope, LicenceState, RegistryResult } from '#cluster/schema/qualifications.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import type { CertificateType } from './certificate-file.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'licences.scope': LicenceScope;
    'licences.state': LicenceState;
    'licences.registry_result': RegistryResult;
  }
}

/** `decided_by` is an account ID, or empty for the registry. */
export type LicenceRow = TableRow<'licences'>;

/** The encrypted part of a licence. */
interface LicenceDetails {
  readonly number: string;
  readonly fileType: string;
  /** Receives the expiry notices. */
  readonly mobile?: string | undefined;
}

interface NewLicence extends LicenceDetails {
  readonly licenceId: string;
  readonly agentId: string;
  readonly scope: LicenceScope;
  readonly expiresOn: string;
  readonly expiresWallMs: number;
  readonly uploadedBy: string;
  readonly fileType: CertificateType;
  readonly file: Buffer;
}

/** Raises the change time of a row to at least the parameter ?1, even if the clock has gone back. */
export const TOUCH = 'changed_wall_ms = MAX(changed_wall_ms + 1, ?1)';
/** Re-verification falls due this long before its deadline. */
const RECHECK_LEAD_MS = 7 * DAY_MS;

const lastRead = new WeakMap<DataContext['store']['port'], Qualifications>();

export async function readFacts(context: DataContext): Promise<Qualifications> {
  const facts = await readQualifications(
    (statement) => context.store.readLatest(statement),
    lastRead.get(context.store.port),
  );
  lastRead.set(context.store.port, facts);
  return facts;
}

/** Returns the matching licences, newest first. */
export function readLicences(
  context: DataContext,
  [condition, ...values]: Statement,
): Promise<readonly LicenceRow[]> {
  const sql = `SELECT * FROM licences WHERE ${condition} ORDER BY uploaded_wall_ms DESC, rowid DESC` as const;
  return context.store.readLatest([sql, ...values]);
}

/** @throws DATA_KEY_WRONG, DATA_KEY_DAMAGED_VALUE */
export function detailsOf({ dataKey }: DataContext, { sealed }: LicenceRow): LicenceDetails {
  return JSON.parse(dataKey.decrypt('licences.sealed', sealed)) as LicenceDetails;
}

/** A number that cannot be decrypted is shown as the error code, so that it hides no other licence. */
export function showDetails(context: DataContext, row: LicenceRow): LicenceDetails {
  try {
    return detailsOf(context, row);
  } catch (error) {
    if (!isOperatingError(error)) throw error;
    return { number: `(${error.code})`, fileType: '' };
  }
}

/** Returns the deadline of the next verification, and when it falls due. Undefined unless the licence is in force. */
export function findRecheck(
  row: LicenceRow,
  { recheckDays }: QualificationPolicy,
  nowWallMs: number,
): { readonly deadlineWallMs: number; readonly dueWallMs: number } | undefined {
  if (row.state !== 'verified' || row.expires_wall_ms <= nowWallMs) return undefined;
  const deadlineWallMs = (row.verified_wall_ms ?? 0) + recheckDays * DAY_MS;
  return { deadlineWallMs, dueWallMs: deadlineWallMs - RECHECK_LEAD_MS };
}

export function planSetting(context: DataContext, name: string, json: string): Statement {
  const sql = `INSERT INTO qualification_settings VALUES (?2, ?3, ?1) ON CONFLICT (name) DO UPDATE SET json = ?3, ${TOUCH}`;
  return [sql, nowOf(context.clock), name, json];
}

/** The owner under which a certificate is kept with the other encrypted attachments. */
export const fileOwnerOf = (licenceId: string): string => `licence-${licenceId}`;

/**
 * Erases the numbers and certificates of licences.
 * @param condition Selects them. Its parameters start at ?2.
 */
function planErasure(context: DataContext, [condition, ...values]: Statement): readonly Statement[] {
  const files = `UPDATE ticket_attachments SET removed_wall_ms = ?1, sealed = '' WHERE removed_wall_ms IS NULL
    AND ticket_id IN (SELECT '${fileOwnerOf('')}' || licence_id FROM licences WHERE ${condition})`;
  const licences = `UPDATE licences SET state = 'replaced', sealed = '', comment = '', ${TOUCH} WHERE ${condition}`;
  return [files, licences].map((sql) => [sql, nowOf(context.clock), ...values]);
}

/** Stores the certificate, and returns the transaction that adds the licence in place of an unverified one of its scope. */
export async function prepareLicence(
  context: DataContext,
  files: Files,
  licence: NewLicence,
): Promise<readonly Statement[]> {
  const { licenceId, agentId, scope, expiresOn, expiresWallMs, uploadedBy, number, mobile, fileType } =
    licence;
  const encrypted = context.dataKey.encrypt('licences.sealed', JSON.stringify({ number, mobile, fileType }));
  const name = `licence-${agentId}.${fileType.replace(/.*\//, '')}`;
  const { add } = await storeAttachment(context, files, fileOwnerOf(licenceId), uploadedBy, {
    name,
    content: licence.file,
  });
  const unverified = "agent_id = ?2 AND scope = ?3 AND licence_id <> ?4 AND state IN ('pending', 'rejected')";
  const insert = `INSERT INTO licences (uploaded_wall_ms, changed_wall_ms, state, licence_id, agent_id, scope, expires_on,
    expires_wall_ms, uploaded_by, sealed) VALUES (?1, ?1, 'pending', ?2, ?3, ?4, ?5, ?6, ?7, ?8) ON CONFLICT DO NOTHING`;
  return [
    ...planErasure(context, [unverified, agentId, scope, licenceId]),
    [
      insert,
      nowOf(context.clock),
      licenceId,
      agentId,
      scope,
      expiresOn,
      expiresWallMs,
      uploadedBy,
      encrypted,
    ],
    add,
  ];
}

/** Voids the records of a deleted agent, so that the next agent with that ID does not inherit them. */
export function retireQualifications(context: DataContext, agentId: string): Promise<void> {
  const values = [nowOf(context.clock), agentId] as const;
  return context.store.write([
    ...planErasure(context, ['agent_id = ?2', agentId]),
    [`UPDATE course_attempts SET agent_id = 'former-' || agent_id, ${TOUCH} WHERE agent_id = ?2`, ...values],
    [`UPDATE qualification_overrides SET until_wall_ms = 0, ${TOUCH} WHERE agent_id = ?2`, ...values],
  ]);
}
