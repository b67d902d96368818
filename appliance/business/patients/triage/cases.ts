/** The misses and false alarms that await a clinician's review. */
import { nowOf } from '#cluster/base/clock.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { CASE_SENTENCES_MAX } from '#cluster/contracts/triage-cases.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { DataContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import type { TriageCase } from './schemas.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'triage_cases.kind': TriageCase['kind'];
    'triage_cases.channel': TriageCase['channel'];
  }
}

interface NewCase extends Pick<TriageCase, 'contactId' | 'kind' | 'channel' | 'department'> {
  readonly sentences: readonly string[];
}

/** Phone, ID card and record numbers say nothing about urgency. */
const LONG_NUMBER = /\p{Nd}(?:[ -]?\p{Nd}){5,}/gu;
const SENTENCE_CHARACTERS_MAX = 500;

/** The statement does nothing if the contact already has a case of this kind. */
export function planAddCase({ dataKey, clock }: DataContext, added: NewCase): Statement {
  const { contactId, kind, channel, department, sentences } = added;
  const text = sentences
    .slice(-CASE_SENTENCES_MAX)
    .map((sentence) => sentence.slice(0, SENTENCE_CHARACTERS_MAX).replaceAll(LONG_NUMBER, '***'))
    .join('\n');
  const sql = `INSERT INTO triage_cases (id, contact_id, kind, channel, department, wall_ms, text)
    VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`;
  const encrypted = dataKey.encrypt('triage_cases.text', text);
  return [sql, `${kind}-${contactId}`, contactId, kind, channel, department, nowOf(clock), encrypted];
}

/** Lists up to 200 open cases of the clinician's departments: misses first, then the oldest. */
export async function listCases({ store, dataKey }: DataContext, actor: Actor): Promise<TriageCase[]> {
  const rows = await store.readLatest([
    `SELECT id, contact_id AS contactId, kind, channel, department, wall_ms AS wallMs, text /* string */ FROM triage_cases
      WHERE reviewed_wall_ms = 0 AND department IN ${LISTED} ORDER BY kind <> 'miss', wall_ms LIMIT 200`,
    JSON.stringify(actor.departments),
  ]);
  return rows.map((row) => ({ ...row, text: dataKey.decrypt('triage_cases.text', row.text) }));
}

/**
 * Erases the patient's words.
 * @throws PANEL_NOT_FOUND, also for a case of another department.
 */
export async function closeCase({ store, clock }: DataContext, actor: Actor, id: string): Promise<void> {
  const sql = `SELECT 1 FROM triage_cases WHERE id = ? AND department IN ${LISTED}`;
  if ((await store.read([sql, id, JSON.stringify(actor.departments)])).length === 0)
    throw requestErrors.PANEL_NOT_FOUND({ what: 'triage case', id });
  await store.write([
    ['UPDATE triage_cases SET reviewed_wall_ms = ?, text = NULL WHERE id = ?', nowOf(clock), id],
  ]);
}
