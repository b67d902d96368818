/** Reads the patient index. Every lookup uses an index of the store, and nothing is held in memory. */
import type { Appointment, Encounter, Medication, Patient, Report } from '#cluster/contracts/patient.js';
import type { VisitTime } from '#cluster/rules/appointments/model/visit-time.js';
import { openGenuine, type DataKeyPort } from '#cluster/store/data-key-port.js';
import type { ReadRows, ResultRow } from '#cluster/store/result-rows.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import { present } from '../connectors/records.js';
import { decryptFields, readPatientRecord, readReportHistory, type IndexRow } from './index-rows.js';
import type { ItemKind } from './index-writer.js';
import { fullIdOf, type Booking } from './match-appointment.js';
import { findItemPhones, type ItemNumbers } from './patient-numbers.js';
import { joinHistories, reportOf } from './report-history.js';
import { allPhonesOf, inheritedPhonesOf, patientOf, type PatientRecord } from './update-patient.js';
import { settleStatus, type StoredStatus } from './stored-status.js';
import { settleTime } from './stored-time.js';

export interface IndexedPatient {
  readonly ref: string;
  readonly mergedRefs: readonly string[];
  readonly patient: Patient;
  /** A number that finds this patient, and is not in `patient.phones`, may have come from a file or another record (patient-numbers.ts). */
  readonly hasLoadedNumbers: boolean;
  /** See `inheritedPhonesOf`. They get the messages about the items of that release, and no others. */
  readonly inheritedPhones?: readonly string[];
  /** For display only, because it includes the numbers that are not confirmed. */
  readonly allPhones: readonly string[];
  /** When the HIS last stated the patient's numbers. A booking or a report does not count. */
  readonly phonesWallMs: number;
  readonly changedWallMs: number;
  /** When each list was last fetched from the HIS. The names without `Owned` are those of release 1.3 (assumed-items.ts). */
  readonly syncedWallMs: Readonly<Partial<Record<ItemKind | `${ItemKind}Owned`, number>>>;
}

export interface PatientPage {
  readonly patients: readonly Patient[];
  /** Where the next page starts. */
  readonly afterRef: string;
  readonly isLast: boolean;
}

interface Items {
  readonly appointment: Appointment;
  readonly report: Report;
  readonly medication: Medication;
  readonly encounter: Encounter;
}

export interface IndexedItem<Kind extends keyof Items> {
  readonly ref: string;
  readonly item: Items[Kind];
  /** The time that the patient was given when the appointment was booked through Wardline. */
  readonly bookedTime?: VisitTime;
  /** The patients under whose IDs the HIS has had this appointment before, the first one first. */
  readonly formerPatientIds?: readonly string[];
  readonly eventWallMs: number;
  readonly changedWallMs: number;
}

/** A number that more patients share is that of an institution, or a placeholder. */
const PATIENTS_MAX = 50;
const ITEMS_MAX = 200;

const PATIENT_COLUMNS = `ref, fields, event_wall_ms, changed_wall_ms, synced,
    (SELECT json_group_array(json_object('fields', m.fields, 'event_wall_ms', m.event_wall_ms, 'merged_wall_ms', m.merged_wall_ms, 'synced', m.synced))
      FROM his_patients m WHERE m.merged_into = p.ref) AS merged_rows /* string */`;

/** `refs` is a subquery. A merged record is replaced by its survivor. */
const survivorsOf = (refs: string) =>
  `SELECT ${PATIENT_COLUMNS},
    (SELECT json_group_array(m.ref) FROM his_patients m WHERE m.merged_into = p.ref) AS merged_refs /* string */
  FROM his_patients p WHERE ref IN (SELECT COALESCE(merged_into, ref) FROM his_patients WHERE ref IN (${refs}))
  ORDER BY changed_wall_ms DESC LIMIT ${String(PATIENTS_MAX)}` as const;
const BY_KEY = survivorsOf('SELECT ref FROM his_lookup WHERE key = ?');
const BY_REF = survivorsOf('?');
const BY_REFS = `SELECT asked /* string */, ${PATIENT_COLUMNS}, '[]' AS merged_refs FROM his_patients p
  JOIN (SELECT ref AS asked, COALESCE(merged_into, ref) AS root FROM his_patients
    WHERE ref IN (SELECT value FROM json_each(?))) ON p.ref = root`;
const REFS_PER_QUERY = 500;
/** The filter is a column, so that the time of a query does not depend on how few patients match. */
const SCAN = `SELECT ${PATIENT_COLUMNS}, '[]' AS merged_refs,
    merged_into IS NULL AND (? IS NULL OR EXISTS (SELECT 1 FROM his_items WHERE day >= ?
      AND patient_ref IN (SELECT p.ref UNION ALL SELECT m.ref FROM his_patients m WHERE m.merged_into = p.ref))) AS is_match
  FROM his_patients p WHERE ref > ? ORDER BY ref LIMIT ?`;
const ITEMS =
  `SELECT ref, iif(? OR ref = ?, fields, json_remove(fields, '$.text', '$.state')) AS fields /* string */, event_wall_ms, changed_wall_ms
  FROM his_items WHERE patient_ref IN (SELECT value FROM json_each(?)) AND kind = ?
  ORDER BY day DESC NULLS FIRST LIMIT ${String(ITEMS_MAX)}` as const;

type StoredBooking = StoredStatus & ItemNumbers & { readonly bookedTime?: VisitTime };
type ItemRow = ResultRow<typeof ITEMS>;
type MergedRow = IndexRow & Pick<TableRow<'his_patients'>, 'merged_wall_ms' | 'synced'>;

/** A death in a duplicate record counts until the HIS denies it for the survivor after the merge. */
function findMergedDeath(
  survivor: PatientRecord,
  merged: readonly (PatientRecord & { readonly mergedWallMs: number })[],
): Pick<Patient, 'isDeceased' | 'deathDate'> | undefined {
  for (const { values, statedWallMs, mergedWallMs } of merged) {
    const sinceWallMs = Math.max(mergedWallMs, statedWallMs.isDeceased ?? 0);
    if (values.isDeceased === true && sinceWallMs >= (survivor.statedWallMs.isDeceased ?? 0))
      return present({ isDeceased: true, deathDate: values.deathDate });
  }
  return undefined;
}

export class IndexReader {
  readonly #read: ReadRows;
  readonly #dataKey: DataKeyPort;

  constructor(read: ReadRows, dataKey: DataKeyPort) {
    this.#read = read;
    this.#dataKey = dataKey;
  }

  /** Returns the patients who have a phone number or an ID number, most recently changed first. */
  async findByKey(key: string): Promise<readonly IndexedPatient[]> {
    return (await this.#read([BY_KEY, key])).map((row) => this.#patientOf(row));
  }

  async find(ref: string): Promise<IndexedPatient | undefined> {
    const [row] = await this.#read([BY_REF, ref]);
    return row && this.#patientOf(row);
  }

  /** Returns the known patients, keyed by the ref that was asked for. Follows merges, and leaves out damaged records. */
  async findEach(refs: readonly string[]): Promise<ReadonlyMap<string, Patient>> {
    const patients = new Map<string, Patient>();
    for (let start = 0; start < refs.length; start += REFS_PER_QUERY) {
      const rows = await this.#read([BY_REFS, JSON.stringify(refs.slice(start, start + REFS_PER_QUERY))]);
      const opened = openGenuine(rows, (row) => [row.asked, this.#patientOf(row).patient] as const);
      for (const [ref, patient] of opened) patients.set(ref, patient);
    }
    return patients;
  }

  /**
   * Examines `count` records in the order of their refs, and returns those that are neither merged nor damaged.
   * @param sinceDay Selects the patients who have an item on this UTC day or later.
   */
  async scan(afterRef: string, count: number, sinceDay: number | null): Promise<PatientPage> {
    const rows = await this.#read([SCAN, sinceDay, sinceDay, afterRef, count]);
    return {
      patients: openGenuine(
        rows.filter((row) => row.is_match === 1),
        (row) => this.#patientOf(row).patient,
      ),
      afterRef: rows.at(-1)?.ref ?? afterRef,
      isLast: rows.length < count,
    };
  }

  /**
   * Returns the latest items of a patient and of the records merged into it, in no particular order.
   * @param textRef The one report whose text is returned.
   */
  async listItems<Kind extends keyof Items>(
    { ref, mergedRefs, patient, inheritedPhones = [] }: IndexedPatient,
    kind: Kind,
    textRef = '',
  ): Promise<readonly IndexedItem<Kind>[]> {
    const refs = JSON.stringify([ref, ...mergedRefs]);
    const rows = await this.#read([ITEMS, mergedRefs.length > 0, textRef, refs, kind]);
    // After a merge the HIS continues an item under the survivor's ID, which gives it a second row.
    const byId = new Map<
      string,
      { readonly fields: object; readonly rows: readonly [ItemRow, ...ItemRow[]] }
    >();
    const opened = rows
      .toSorted((a, b) => a.event_wall_ms - b.event_wall_ms)
      .map((row) => ({
        row,
        own: decryptFields(this.#dataKey, 'his_items.fields', row) as Booking,
      }))
      .filter(({ own }) => own.status !== 'moved');
    const all = opened.map(({ own }) => own);
    const onlyInFile = new Set(
      all.filter((one) => one.isOnlyInFile === true).map((one) => fullIdOf(one, all)),
    );
    for (const { row, own } of opened) {
      const id = fullIdOf(own, all);
      const fields = { ...own, id, placerId: undefined, isOnlyInFile: onlyInFile.has(id) || undefined };
      const earlier = byId.get(fields.id);
      byId.set(fields.id, {
        fields: { ...earlier?.fields, ...fields },
        rows: [row, ...(earlier?.rows ?? [])],
      });
    }
    const items = [...byId.values()].map(({ fields, rows: own }) => {
      const [latest] = own;
      const { bookedTime, messagePhones, ...stated }: StoredBooking = fields;
      const joined =
        kind === 'report' && own.length > 1
          ? reportOf(own.map((row) => readReportHistory(this.#dataKey, row)).reduce(joinHistories))
          : stated;
      const item: object = present({
        ...(kind === 'appointment' ? settleStatus(settleTime(stated as object)) : joined),
        ...((kind === 'appointment' || kind === 'encounter') && {
          phones: findItemPhones(fields as ItemNumbers, patient.phones, inheritedPhones),
        }),
        ...(latest.ref === textRef ? {} : { text: '' }),
      });
      return {
        ref: latest.ref,
        item: item as Items[Kind],
        ...present({ bookedTime, formerPatientIds: stated.formerPatientIds }),
        eventWallMs: latest.event_wall_ms,
        changedWallMs: latest.changed_wall_ms,
      };
    });
    // A cancellation may arrive before the appointment that it refers to.
    return items.filter(({ item }) => kind !== 'appointment' || 'startWallMs' in item);
  }

  /** Returns the ID of the patient to whom the HIS has moved the appointment with this ref. */
  async findMove(itemRef: string): Promise<string | undefined> {
    const [row] = await this.#read(['SELECT fields FROM his_items WHERE ref = ?', itemRef]);
    const stored: StoredStatus = row ? decryptFields(this.#dataKey, 'his_items.fields', row) : {};
    return stored.status === 'moved' ? stored.movedTo : undefined;
  }

  #patientOf(row: ResultRow<typeof BY_REF>): IndexedPatient {
    const record = readPatientRecord(this.#dataKey, row);
    const mergedRows = JSON.parse(row.merged_rows) as MergedRow[];
    const syncs = [row, ...mergedRows].flatMap(({ synced }) =>
      Object.entries(JSON.parse(synced) as Record<string, number>),
    );
    const merged = mergedRows.map((one) => ({
      ...readPatientRecord(this.#dataKey, one),
      mergedWallMs: one.merged_wall_ms,
    }));
    const inheritedPhones = inheritedPhonesOf(record);
    return {
      ref: row.ref,
      mergedRefs: JSON.parse(row.merged_refs) as string[],
      patient: { ...patientOf(record), ...findMergedDeath(record, merged) },
      allPhones: allPhonesOf(record),
      ...(inheritedPhones.length > 0 && { inheritedPhones }),
      hasLoadedNumbers: [record, ...merged].some(
        (one) => one.unconfirmedPhones !== undefined || inheritedPhonesOf(one).length > 0,
      ),
      phonesWallMs: Math.max(
        ...[record, ...merged].flatMap(({ statedWallMs }) => [
          statedWallMs.homePhones ?? 0,
          statedWallMs.workPhones ?? 0,
        ]),
      ),
      changedWallMs: row.changed_wall_ms,
      syncedWallMs: Object.fromEntries(syncs.toSorted(([, a], [, b]) => a - b)),
    };
  }
}
