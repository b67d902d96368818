/**
 * Turns events into statements for the patient index. No statement depends on an earlier read, so both nodes may write at
 * once: each field is encrypted on its own, and SQLite merges the fields by the time of their event.
 */
import type { DataKeyPort, EncryptedField } from '../../../../cluster/store/data-key-port.js';
import type { Statement } from '../../../../cluster/store/store-port.js';
import type { Patient } from '../../../../cluster/contracts/patient.js';
import type { FeatureContext } from '../../base/feature.js';
import type { HisEvent } from '../his-adapter.js';
import type { IndexKeys } from './index-keys.js';

export type ItemKind = 'appointment' | 'report' | 'medication';

export const DAY_MS = 86_400_000;

/** How far the HIS's clock may lag before its next event would lose against the answer to a query. */
const CLOCK_MARGIN_MS = 60_000;

/** When an event happened. `isCurrent` marks a direct answer of the HIS, which overrides whatever is stored. */
interface Stamp {
  readonly eventWallMs: number;
  readonly isCurrent: boolean;
  readonly nowWallMs: number;
}

/** A late event only fills in the fields that are missing. */
const MERGE_FIELDS = `fields = iif(? OR excluded.event_wall_ms >= event_wall_ms,
    json_patch(fields, excluded.fields), json_patch(excluded.fields, fields)),
  event_wall_ms = MAX(event_wall_ms, excluded.event_wall_ms), changed_wall_ms = excluded.changed_wall_ms`;
const PUT_PATIENT = `INSERT INTO his_patients (ref, fields, event_wall_ms, changed_wall_ms) VALUES (?, ?, ?, ?)
  ON CONFLICT (ref) DO UPDATE SET ${MERGE_FIELDS}`;
const ADD_PATIENT = `INSERT INTO his_patients (ref, fields, event_wall_ms, changed_wall_ms) VALUES (?, ?, 0, ?)
  ON CONFLICT (ref) DO NOTHING`;
const PUT_ITEM = `INSERT INTO his_items (ref, patient_ref, kind, day, fields, event_wall_ms, changed_wall_ms)
  VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (ref) DO UPDATE SET ${MERGE_FIELDS},
  day = iif(? OR excluded.event_wall_ms >= event_wall_ms, COALESCE(excluded.day, day), COALESCE(day, excluded.day))`;
/** A merge in the opposite direction replaces the earlier one. */
const UNDO_OPPOSITE_MERGE = `UPDATE his_patients SET merged_into = NULL, changed_wall_ms = ?
  WHERE ref = ? AND merged_into = ? AND merged_wall_ms <= ?`;
/** `merged_into` always names the final survivor, so chains and cycles cannot arise. */
const MERGE = `UPDATE his_patients SET merged_into = survivor.root, merged_wall_ms = MAX(merged_wall_ms, ?),
    changed_wall_ms = ?
  FROM (SELECT COALESCE(merged_into, ref) AS root, ? AS merged FROM his_patients WHERE ref = ?) AS survivor
  WHERE survivor.root <> survivor.merged AND ((ref = ? AND merged_wall_ms <= ?) OR merged_into = ?)`;
const REMOVE_MISSING = `DELETE FROM his_items WHERE kind = ? AND day >= ? AND changed_wall_ms < ?
  AND patient_ref IN (SELECT ref FROM his_patients WHERE ref = ? OR merged_into = ?)
  AND ref NOT IN (SELECT value FROM json_each(?))`;
const NOTE_SYNCED = 'UPDATE his_patients SET synced = json_set(synced, ?, ?) WHERE ref = ?';

type ItemEvent = Extract<HisEvent, { kind: ItemKind }>;

function itemOf(event: ItemEvent): {
  readonly item: { readonly id: string };
  readonly wallMs: number | undefined;
} {
  if (event.kind === 'appointment') return { item: event.appointment, wallMs: event.appointment.startWallMs };
  const item = event.kind === 'report' ? event.report : event.medication;
  return { item, wallMs: item.wallMs };
}

function encryptFields(dataKey: DataKeyPort, field: EncryptedField, record: object): Record<string, string> {
  return Object.fromEntries(
    Object.entries(record).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, dataKey.encrypt(field, JSON.stringify(value))]],
    ),
  );
}

export class IndexWriter {
  readonly #context: Pick<FeatureContext, 'dataKey' | 'clock'>;
  readonly #keys: IndexKeys;

  constructor(context: Pick<FeatureContext, 'dataKey' | 'clock'>, keys: IndexKeys) {
    this.#context = context;
    this.#keys = keys;
  }

  /** Plans the events of a feed. A time in the future counts as now, or the record could never be updated again. */
  planEvents(events: readonly HisEvent[], eventWallMs: number | undefined): readonly Statement[] {
    const nowWallMs = Math.floor(this.#context.clock.wallMs());
    const isPast = eventWallMs !== undefined && eventWallMs < nowWallMs;
    const stamp = { eventWallMs: isPast ? Math.floor(eventWallMs) : nowWallMs, isCurrent: false, nowWallMs };
    return events.flatMap((event) => this.#plan(event, stamp));
  }

  /** Plans what the HIS has just returned or confirmed. */
  planAnswer(events: readonly HisEvent[]): readonly Statement[] {
    const nowWallMs = Math.floor(this.#context.clock.wallMs());
    const stamp = { eventWallMs: nowWallMs - CLOCK_MARGIN_MS, isCurrent: true, nowWallMs };
    return events.flatMap((event) => this.#plan(event, stamp));
  }

  /**
   * Plans a complete list of one kind. Future appointments and medication that it lacks are removed, unless they were
   * written after the HIS was asked.
   */
  planList(
    kind: ItemKind,
    patientRef: string,
    events: readonly ItemEvent[],
    askedWallMs: number,
  ): readonly Statement[] {
    const refs = JSON.stringify(events.map((event) => this.#itemRef(event)));
    const fromDay = kind === 'appointment' ? Math.floor(askedWallMs / DAY_MS) : 0;
    const remove: Statement = [REMOVE_MISSING, kind, fromDay, askedWallMs, patientRef, patientRef, refs];
    return [
      ...this.planAnswer(events),
      ...(kind === 'report' ? [] : [remove]),
      [NOTE_SYNCED, `$.${kind}`, askedWallMs, patientRef],
    ];
  }

  /** Includes the patient, because two systems may use the same ID for different reports. */
  #itemRef(event: ItemEvent): string {
    return this.#keys.hash(event.kind, event.patientId, itemOf(event).item.id);
  }

  #plan(event: HisEvent, stamp: Stamp): readonly Statement[] {
    const { eventWallMs, isCurrent, nowWallMs } = stamp;
    if (event.kind === 'patient') {
      const ref = this.#keys.patientRef(event.patient.id);
      const fields = this.#patientFields(event.patient);
      // A secondary source counts as older than every event of the HIS.
      return [[PUT_PATIENT, ref, fields, event.isSecondary === true ? 0 : eventWallMs, nowWallMs, isCurrent]];
    }
    const ref = this.#keys.patientRef(event.patientId);
    const add = (id: string): Statement => [
      ADD_PATIENT,
      this.#keys.patientRef(id),
      this.#patientFields({ id }),
      nowWallMs,
    ];
    if (event.kind === 'merge') {
      const merged = this.#keys.patientRef(event.mergedId);
      return [
        add(event.patientId),
        add(event.mergedId),
        [UNDO_OPPOSITE_MERGE, nowWallMs, ref, merged, eventWallMs],
        [MERGE, eventWallMs, nowWallMs, merged, ref, merged, eventWallMs, merged],
      ];
    }
    const { item, wallMs } = itemOf(event);
    const day = wallMs === undefined ? null : Math.floor(wallMs / DAY_MS);
    const fields = JSON.stringify(encryptFields(this.#context.dataKey, 'his_items.fields', item));
    return [
      add(event.patientId),
      [
        PUT_ITEM,
        this.#itemRef(event),
        ref,
        event.kind,
        day,
        fields,
        eventWallMs,
        nowWallMs,
        isCurrent,
        isCurrent,
      ],
    ];
  }

  /** Triggers copy `phoneKeys` and `idKeys` to the table his_lookup. */
  #patientFields(patient: Patient): string {
    const { phones, idNumber } = patient;
    const idNumbers = idNumber === undefined ? undefined : [idNumber].filter((one) => one !== '');
    return JSON.stringify({
      ...encryptFields(this.#context.dataKey, 'his_patients.fields', patient),
      phoneKeys: phones?.flatMap((phone) => this.#keys.findPhoneKey(phone) ?? []),
      idKeys: idNumbers?.map((one) => this.#keys.idNumberKey(one)),
    });
  }
}
