/** Plans the writes to the list of emergencies, for call control and for the business services. Pure. */
import {
  isAgentOutcome,
  type EmergencyClosing,
  type EmergencyReport,
  type EncryptedEmergency,
  type NewEmergency,
} from '../schema/emergencies.js';
import type { DataKeyPort } from './data-key-port.js';
import type { Statement } from './store-port.js';

const TEXT_MAX = 4000;
/**
 * The most open entries of one reason that have neither a call nor a conversation. Further ones are counted in one row,
 * which keeps the latest text. Other entries need no limit, because each belongs to a larger record.
 */
const LOOSE_ENTRIES_MAX = 2000;

/** Without the key, the entry has no number and no text. It must be listed all the same. */
export function encryptEmergency(
  dataKey: DataKeyPort,
  { phone = '', text = '', ...entry }: NewEmergency,
): EncryptedEmergency {
  if (!dataKey.isLoaded) return entry;
  return {
    ...entry,
    phone: phone === '' ? undefined : dataKey.encrypt('emergencies.phone', phone),
    phoneHash: phone === '' ? undefined : dataKey.hashes(phone)[0],
    text: text === '' ? undefined : dataKey.encrypt('emergencies.text', text.slice(0, TEXT_MAX)),
  };
}

const REOPEN = `UPDATE emergencies SET outcome = NULL, closed_wall_ms = NULL, owner = NULL, taken_wall_ms = NULL, note = NULL,
  has_talked = 0, count = iif(id GLOB 'excess-*', 0, 1), changed_wall_ms = changed_wall_ms + 1, created_wall_ms = ?`;
const COLUMNS = `(id, channel, reason, department, contact_id, created_wall_ms, changed_wall_ms, invite_hash, phone_hash, phone, text)`;
const FILL_IN = `ON CONFLICT (id) DO UPDATE SET department = excluded.department, count = count + (id GLOB 'excess-*'),
  reason = iif(reason IN ('emergency', 'rejected') AND excluded.reason <> 'rejected', reason, excluded.reason),
  invite_hash = IFNULL(excluded.invite_hash, invite_hash), phone_hash = IFNULL(excluded.phone_hash, phone_hash),
  phone = IFNULL(excluded.phone, phone), text = IFNULL(excluded.text, text),
  changed_wall_ms = MAX(changed_wall_ms, excluded.changed_wall_ms) WHERE outcome IS NULL`;
const ID_OR_EXCESS = `iif(EXISTS (SELECT 1 FROM emergencies WHERE id = ?) OR (SELECT COUNT(*) FROM emergencies
  WHERE outcome IS NULL AND contact_id IS NULL AND reason = ?) < ${String(LOOSE_ENTRIES_MAX)}, ?, ?)`;

function planOpenEncrypted(
  entry: EncryptedEmergency,
  [condition, ...values]: Statement = ['1'],
): readonly Statement[] {
  const { id, channel, reason, department } = entry;
  const { contactId = null, inviteHash = null, phoneHash = null, phone = null, text = null } = entry;
  const wallMs = Math.floor(entry.wallMs);
  const [rowId, ...ids]: Statement =
    contactId === null && phone === null ? [ID_OR_EXCESS, id, reason, id, `excess-${reason}`] : ['?', id];
  const columns = [
    channel,
    reason,
    department,
    contactId,
    wallMs,
    wallMs,
    inviteHash,
    phoneHash,
    phone,
    text,
  ];
  return [
    [
      `${REOPEN} WHERE id = ${rowId} AND closed_wall_ms < ? AND (${condition})`,
      wallMs,
      ...ids,
      wallMs,
      ...values,
    ],
    [
      `INSERT INTO emergencies ${COLUMNS} SELECT ${rowId}, ?, ?, ?, ?, ?, ?, ?, ?, ?, ? WHERE (${condition}) ${FILL_IN}`,
      ...ids,
      ...columns,
      ...values,
    ],
  ];
}

/**
 * Opens an entry, or adds to an open one what has become known. A closed entry reopens only if `wallMs` is later than its
 * closing, so the statements may arrive twice or late.
 * @param condition An SQL condition, with bare question marks for its parameters.
 */
export function planOpenEmergency(
  dataKey: DataKeyPort,
  entry: NewEmergency,
  condition?: Statement,
): readonly Statement[] {
  return planOpenEncrypted(encryptEmergency(dataKey, entry), condition);
}

/**
 * Closes the open entries that meet an SQL condition. The note must be encrypted. A copy of a conversation's text is erased,
 * because the conversation may have a shorter retention period.
 */
export function planCloseWhere(
  { outcome, by, note, wallMs }: EmergencyClosing,
  [condition, ...values]: Statement,
): Statement {
  return [
    `UPDATE emergencies SET outcome = ?, owner = IFNULL(?, owner), note = ?, closed_wall_ms = MAX(created_wall_ms, ?),
      text = iif(contact_id IS NULL, text, NULL), changed_wall_ms = MAX(changed_wall_ms + 1, ?) WHERE outcome IS NULL AND (${condition})`,
    outcome,
    by ?? null,
    note ?? null,
    Math.floor(wallMs),
    Math.floor(wallMs),
    ...values,
  ];
}

/** Closes an entry. Of two outcomes, the first stays. */
export function planCloseEmergency(
  dataKey: DataKeyPort,
  id: string,
  { note = '', ...closing }: EmergencyClosing,
  [condition, ...values]: Statement = ['1'],
): Statement {
  return planCloseWhere(
    { ...closing, note: note === '' ? undefined : dataKey.encrypt('emergencies.note', note) },
    [`id = ? AND (${condition})`, id, ...values],
  );
}

/** An INVITE that has reached both nodes has two entries. The time limit is for a gateway that reuses Call-IDs. */
const HAS_FINISHED_TWIN = `invite_hash = ? AND EXISTS (SELECT 1 FROM emergencies twin
  WHERE twin.invite_hash = emergencies.invite_hash AND twin.phone_hash IS emergencies.phone_hash
    AND twin.outcome IN ('conversation', 'endedByAgent', 'helped', 'notEmergency', 'nuisance')
    AND twin.closed_wall_ms > emergencies.created_wall_ms
    AND ABS(twin.created_wall_ms - emergencies.created_wall_ms) < 60000)`;
/** The earlier calls from a number. One that overlaps the later call was another person's, on another line. */
const IS_EARLIER = `phone_hash = ? AND channel = 'call' AND created_wall_ms < ? AND NOT EXISTS (SELECT 1 FROM calls
  WHERE call_id = emergencies.id AND (ended_wall_ms IS NULL OR ended_wall_ms > ?))`;
const NOTE_TALK = `UPDATE emergencies SET has_talked = 1, changed_wall_ms = changed_wall_ms + 1
  WHERE outcome IS NULL AND has_talked = 0 AND (id = ? AND created_wall_ms < ? OR ${IS_EARLIER})`;
const GIVE_WAY = `UPDATE emergencies SET outcome = NULL WHERE id = ? AND created_wall_ms <= ? AND outcome = 'conversation'`;
const ERASE_NUMBER = `UPDATE emergencies SET phone = NULL, phone_hash = NULL WHERE id = ? AND outcome = 'withdrawn'`;

/** Plans a report of call control. Reports may arrive twice, and those of two nodes in any order. */
export function planEmergencyReport({ entry, closing, talkWallMs }: EmergencyReport): readonly Statement[] {
  const { id, phoneHash = null, inviteHash } = entry;
  const statements = [...planOpenEncrypted(entry)];
  if (talkWallMs !== undefined) {
    const earlier = [phoneHash, Math.floor(talkWallMs), Math.ceil(talkWallMs)];
    statements.push([NOTE_TALK, id, Math.floor(talkWallMs), ...earlier]);
    // An entry that a user has taken is that user's to close. That is also how an agent says that it is another patient's.
    if (closing !== undefined && isAgentOutcome(closing.outcome))
      statements.push(planCloseWhere(closing, [`owner IS NULL AND ${IS_EARLIER}`, ...earlier]));
  }
  if (closing !== undefined) {
    const latestWallMs = Math.max(closing.wallMs, entry.wallMs);
    // The outcome that the agent enters during wrap-up replaces what Wardline has concluded from the hang-up.
    if (isAgentOutcome(closing.outcome)) statements.push([GIVE_WAY, id, latestWallMs]);
    statements.push(planCloseWhere(closing, ['id = ? AND created_wall_ms <= ?', id, latestWallMs]));
    // The number may be withheld, which only an emergency overrides (ADR 38).
    if (closing.outcome === 'withdrawn') statements.push([ERASE_NUMBER, id]);
  }
  if (inviteHash !== undefined)
    statements.push(
      planCloseWhere({ outcome: 'moved', wallMs: (closing ?? entry).wallMs }, [
        HAS_FINISHED_TWIN,
        inviteHash,
      ]),
    );
  return statements;
}
