/**
 * The format of the column `fields`: a JSON object with one ciphertext for each value that a card shows. Its member
 * `state` has what the next update needs. That is an array, because release 1.0 shows every string.
 */
import type { Patient, Report } from '../../../../cluster/contracts/patient.js';
import type { DataKeyPort, EncryptedField } from '../../../../cluster/store/data-key-port.js';
import type { Row } from '../../../../cluster/store/store-port.js';
import { historyOf, type ReportHistory } from './report-history.js';
import { updatePatient, type PatientRecord } from './update-patient.js';

export function encryptFields(
  dataKey: DataKeyPort,
  field: EncryptedField,
  record: object,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(record).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, dataKey.encrypt(field, JSON.stringify(value))]],
    ),
  );
}

/** A value that the HIS has cleared may be an empty string. */
export function decryptFields(dataKey: DataKeyPort, field: EncryptedField, row: Row): object {
  const stored = Object.entries(JSON.parse(String(row['fields'])) as Record<string, unknown>);
  return Object.fromEntries(
    stored.flatMap(([name, sealed]) =>
      typeof sealed === 'string' ? [[name, JSON.parse(dataKey.decrypt(field, sealed))]] : [],
    ),
  );
}

export function encryptState(
  dataKey: DataKeyPort,
  field: EncryptedField,
  state: PatientRecord | ReportHistory,
  eventWallMs: number,
): readonly [number, string] {
  return [eventWallMs, dataKey.encrypt(field, JSON.stringify(state))];
}

/** Undefined if release 1.0 has written the row last, as it also does during an upgrade and after a rollback. */
function findState(dataKey: DataKeyPort, field: EncryptedField, row: Row): unknown {
  const { state } = JSON.parse(String(row['fields'])) as { readonly state?: ReturnType<typeof encryptState> };
  return state !== undefined && state[0] === row['event_wall_ms']
    ? JSON.parse(dataKey.decrypt(field, state[1]))
    : undefined;
}

export function readPatientRecord(dataKey: DataKeyPort, row: Row): PatientRecord {
  const record =
    (findState(dataKey, 'his_patients.fields', row) as PatientRecord | undefined) ??
    updatePatient(undefined, decryptFields(dataKey, 'his_patients.fields', row) as Patient, {
      eventWallMs: Number(row['event_wall_ms']),
      isCurrent: false,
      isSecondary: false,
    });
  // A DR merge may have brought a later statement about a death, which it cannot add to the encrypted state.
  const { vitalWallMs = -1 } = JSON.parse(String(row['fields'])) as { readonly vitalWallMs?: number };
  if (vitalWallMs <= (record.statedWallMs.isDeceased ?? -1)) return record;
  const {
    id,
    isDeceased = false,
    deathDate = '',
  } = decryptFields(dataKey, 'his_patients.fields', row) as Patient;
  return updatePatient(
    record,
    { id, isDeceased, deathDate },
    { eventWallMs: vitalWallMs, isCurrent: false, isSecondary: false },
  );
}

export function readReportHistory(dataKey: DataKeyPort, row: Row): ReportHistory {
  return (
    (findState(dataKey, 'his_items.fields', row) as ReportHistory | undefined) ??
    historyOf(decryptFields(dataKey, 'his_items.fields', row) as Report, Number(row['event_wall_ms']))
  );
}
