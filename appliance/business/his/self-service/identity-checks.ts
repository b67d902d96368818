/**
 * Checks a caller's identity. Each attempt is a row in the store, so the limits hold across calls and nodes, and a
 * successful check survives a takeover. Without a writable store no check succeeds.
 */
import type { IdentityResult } from '../../../../cluster/contracts/business.js';
import type { Patient } from '../../../../cluster/contracts/patient.js';
import type { Deadline } from '../../base/deadline.js';
import type { FeatureContext } from '../../base/feature.js';
import type { IndexKeys } from '../patients/index-keys.js';
import type { IndexedPatient } from '../patients/index-reader.js';
import type { FoundPatients, PatientDirectory } from '../patients/patient-directory.js';

export interface IdentityClaim {
  readonly callId: string;
  readonly requestKey: string;
  readonly number: string;
  readonly proof: 'birthDate' | 'idDigits';
  readonly digits: string;
}

const FAILURES_PER_CALL = 3;
const FAILURES_PER_NUMBER = 6;
const NUMBER_WINDOW_MS = 24 * 3_600_000;
const ID_DIGITS = 6;

/** The parameters are the call ID, the number's key and the start of the window. */
const ATTEMPTS_LEFT = `MIN(
  ${String(FAILURES_PER_CALL)} - (SELECT COUNT(*) FROM his_identity_checks WHERE call_id = ? AND is_failure),
  ${String(FAILURES_PER_NUMBER)} - (SELECT COUNT(*) FROM his_identity_checks
    WHERE number_key = ? AND wall_ms > ? AND is_failure))`;
/** One statement checks the limits and counts the attempt, so parallel calls gain no attempts. */
const RECORD = `INSERT INTO his_identity_checks (id, call_id, number_key, wall_ms, outcome, is_failure, patient_ref)
  SELECT ?, ?, ?, ?, ?, ?, ? WHERE ${ATTEMPTS_LEFT} > 0 ON CONFLICT (id) DO NOTHING`;
const RESULT = `SELECT outcome, patient_ref, ${ATTEMPTS_LEFT} AS attempts_left FROM his_identity_checks WHERE id = ?`;
/** A later failed check, such as one for a relative, ends the earlier verification. */
const LAST_OF_CALL =
  'SELECT patient_ref FROM his_identity_checks WHERE call_id = ? ORDER BY rowid DESC LIMIT 1';

function isProven({ birthDate = '', idNumber = '' }: Patient, { proof, digits }: IdentityClaim): boolean {
  if (proof === 'birthDate') return /^\d{8}$/.test(digits) && birthDate.replaceAll('-', '') === digits;
  return digits.length === ID_DIGITS && idNumber.replace(/x$/i, '').slice(-ID_DIGITS) === digits;
}

export class IdentityChecks {
  readonly #context: FeatureContext;
  readonly #keys: IndexKeys;
  readonly #directory: PatientDirectory;

  constructor(context: FeatureContext, keys: IndexKeys, directory: PatientDirectory) {
    this.#context = context;
    this.#keys = keys;
    this.#directory = directory;
  }

  /** @param deadline For asking the HIS. */
  async verify(claim: IdentityClaim, deadline: Deadline): Promise<IdentityResult> {
    const { store, clock } = this.#context;
    const { callId, requestKey, number, proof, digits } = claim;
    const { patients, isStale } = await this.#findMatches(claim, deadline);
    const withoutMatch = isStale ? 'unavailable' : 'mismatch';
    const outcome = patients.length > 1 ? 'ambiguous' : patients.length === 1 ? 'verified' : withoutMatch;
    // The digits are part of the ID, so that a repeated key cannot be used for a free guess.
    const id = this.#keys.hash('identityCheck', callId, requestKey, number, proof, digits);
    const numberKey = this.#keys.findPhoneKey(number) ?? id;
    const nowWallMs = Math.floor(clock.wallMs());
    const limits = [callId, numberKey, nowWallMs - NUMBER_WINDOW_MS];
    const ref = outcome === 'verified' ? (patients[0]?.ref ?? null) : null;
    // A miss counts even while the HIS is down, because the index would have confirmed a correct guess.
    await store.write([
      [RECORD, id, callId, numberKey, nowWallMs, outcome, patients.length === 0, ref, ...limits],
    ]);
    const [row] = await store.read([RESULT, ...limits, id]);
    if (row === undefined) return { outcome: 'locked' };
    const stored = row['outcome'] as typeof outcome;
    if (stored === 'verified') return { outcome: stored, patientRef: String(row['patient_ref']) };
    if (stored !== 'mismatch') return { outcome: stored };
    const attemptsLeft = Number(row['attempts_left']);
    return attemptsLeft > 0 ? { outcome: stored, attemptsLeft } : { outcome: 'locked' };
  }

  /** Returns the patient for whom self-service may act in this call. */
  async findVerified(callId: string): Promise<IndexedPatient | undefined> {
    const [row] = await this.#context.store.read([LAST_OF_CALL, callId]);
    return typeof row?.['patient_ref'] === 'string'
      ? this.#directory.latest.find(row['patient_ref'])
      : undefined;
  }

  /** Like `findVerified`, from this node's replica. */
  async findForDisplay(callId: string): Promise<IndexedPatient | undefined> {
    const [row] = await this.#context.store.readReplica([LAST_OF_CALL, callId]);
    return typeof row?.['patient_ref'] === 'string'
      ? this.#directory.replica.find(row['patient_ref'])
      : undefined;
  }

  /** With a feed the index is current, so the HIS is asked only if the index has no match. */
  async #findMatches(claim: IdentityClaim, deadline: Deadline): Promise<FoundPatients> {
    const find = async (until?: Deadline): Promise<FoundPatients> => {
      const { patients, isStale } = await this.#directory.findByNumber(claim.number, until);
      return { patients: patients.filter(({ patient }) => isProven(patient, claim)), isStale };
    };
    const indexed = this.#directory.hasFeed ? await find() : undefined;
    return indexed !== undefined && indexed.patients.length > 0 ? indexed : find(deadline);
  }
}
