/**
 * Decides a caller's identity level. Each attempt is a row in the store, so the limits hold across calls and nodes, and a
 * successful check survives a takeover. Without a writable store no check succeeds.
 */
import type { IdentityLevel, IdentityResult, Unproven } from '#cluster/contracts/business.js';
import type { Patient } from '#cluster/contracts/patient.js';
import { auditStatement } from '#cluster/store/identity/plan-panel-statements.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import * as proofs from '#cluster/store/proofs.js';
import type { Deadline } from '../../../base/deadline.js';
import type { FeatureContext } from '../../../base/feature.js';
import { sendCodeInBackground } from '../../../base/send-code-in-background.js';
import { CODE_VALID_MS, type PatientMessagesPort } from '../../../base/sms-port.js';
import type { IndexKeys } from '../patients/index-keys.js';
import type { IndexedPatient, IndexReader } from '../patients/index-reader.js';
import type { FoundPatients, PatientDirectory } from '../patients/patient-directory.js';
import type { MessageQueue } from '../queue/message-queue.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'his_identity_checks.level': IdentityLevel;
    'his_identity_checks.outcome':
      | 'matched'
      | 'verified'
      | 'needsCode'
      | 'unavailable'
      | 'mismatch'
      | 'ambiguous';
  }
}

export interface IdentityClaim {
  readonly callId: string;
  readonly requestKey: string;
  readonly number: string;
  readonly proof: 'birthDate' | 'idDigits';
  readonly digits: string;
  readonly callerNumber?: string;
}

export interface IdentifiedPatient extends IndexedPatient {
  readonly level: IdentityLevel;
}

interface Parts {
  readonly keys: IndexKeys;
  readonly directory: PatientDirectory;
  readonly queue: MessageQueue;
  readonly patientMessages: PatientMessagesPort;
}

type CheckRow = TableRow<'his_identity_checks'>;

const FAILURES_PER_CALL = 3;
const FAILURES_PER_NUMBER = 6;
const NUMBER_WINDOW_MS = 24 * 3_600_000;
const ID_DIGITS = 6;
const CODE_GUESSES = 3;
const NEEDS_CODE = { outcome: 'needsCode' } as const;

/** The parameters are the call ID, the number's key and the start of the window. */
const ATTEMPTS_LEFT = `MIN(
  ${String(FAILURES_PER_CALL)} - (SELECT COUNT(*) FROM his_identity_checks WHERE call_id = ? AND is_failure),
  ${String(FAILURES_PER_NUMBER)} - (SELECT COUNT(*) FROM his_identity_checks
    WHERE number_key = ? AND wall_ms > ? AND is_failure))` as const;
/** One statement checks the limits and counts the attempt, so parallel calls gain no attempts. */
const RECORD = `INSERT INTO his_identity_checks
  (id, call_id, number_key, wall_ms, outcome, is_failure, patient_ref, level, claimed_ref, code_wall_ms, proof)
  SELECT ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ? WHERE ${ATTEMPTS_LEFT} > 0 ON CONFLICT (id) DO NOTHING`;
const RESULT =
  `SELECT *, ${ATTEMPTS_LEFT} AS attempts_left /* number */ FROM his_identity_checks WHERE id = ?` as const;
/** A later failed check, such as one for a relative, ends the earlier verification. */
const LAST_OF_CALL = 'SELECT * FROM his_identity_checks WHERE call_id = ? ORDER BY rowid DESC LIMIT 1';
const START_CODE = 'UPDATE his_identity_checks SET code_wall_ms = COALESCE(code_wall_ms, ?) WHERE id = ?';
const USE_CODE = `UPDATE his_identity_checks SET level = 'verified', patient_ref = claimed_ref, is_failure = 0, code_request = ?, proof = ?
  WHERE id = ? AND ? AND code_request IS NULL AND code_guesses < ${String(CODE_GUESSES)}`;
const COUNT_GUESS = 'UPDATE his_identity_checks SET code_guesses = code_guesses + 1 WHERE id = ?';

const smsKeyOf = (checkId: string): string => `ivr code ${checkId}`;

function isProven({ birthDate = '', idNumber = '' }: Patient, { proof, digits }: IdentityClaim): boolean {
  if (proof === 'birthDate') return /^\d{8}$/.test(digits) && birthDate.replaceAll('-', '') === digits;
  return digits.length === ID_DIGITS && idNumber.replace(/x$/i, '').slice(-ID_DIGITS) === digits;
}

async function findIdentified(
  check: CheckRow | undefined,
  index: IndexReader,
): Promise<IdentifiedPatient | undefined> {
  const { level = null, claimed_ref: ref = null } = check ?? {};
  if (level === null || ref === null) return undefined;
  const patient = await index.find(ref);
  return patient && { ...patient, level };
}

export class IdentityChecks {
  readonly #context: FeatureContext;
  readonly #parts: Parts;

  constructor(context: FeatureContext, parts: Parts) {
    this.#context = context;
    this.#parts = parts;
  }

  /**
   * @param holdsNumber The patient has already entered a code that was sent to `claim.number`.
   * @param deadline For asking the HIS.
   */
  async verify(claim: IdentityClaim, holdsNumber: boolean, deadline: Deadline): Promise<IdentityResult> {
    const { store, clock, log } = this.#context;
    const { keys, patientMessages } = this.#parts;
    const { callId, requestKey, number, proof, digits } = claim;
    const found = await this.#findMatches(claim, deadline);
    const claimed = found.patients.length === 1 ? found.patients[0] : undefined;
    const outcome = this.#decide(claim, holdsNumber, found);
    const level = outcome === 'matched' || outcome === 'verified' ? outcome : null;
    // The digits are part of the ID, so that a repeated key cannot be used for a free guess.
    const id = keys.hash('identityCheck', callId, requestKey, number, proof, digits);
    const numberKey = keys.findPhoneKey(number) ?? id;
    const nowWallMs = Math.floor(clock.wallMs());
    const limits = [callId, numberKey, nowWallMs - NUMBER_WINDOW_MS];
    const ref = claimed?.ref ?? null;
    // A miss counts even while the HIS is down, because the index would have confirmed a correct guess. Right details
    // count until their code is entered, or the lockout would show which details are right.
    const isFailure = level === null && outcome !== 'ambiguous';
    const codeWallMs = outcome === 'needsCode' ? nowWallMs : null;
    await store.write([
      [
        RECORD,
        id,
        callId,
        numberKey,
        nowWallMs,
        outcome,
        isFailure,
        level && ref,
        level,
        ref,
        codeWallMs,
        this.#prove({ id, call_id: callId, claimed_ref: ref, level }),
        ...limits,
      ],
    ]);
    const [row] = await store.read([RESULT, ...limits, id]);
    if (row === undefined) return { outcome: 'locked' };
    const stored = row.outcome;
    if (stored === 'matched' || stored === 'verified')
      return row.level !== null && row.claimed_ref !== null && this.#isUsable(row)
        ? { outcome: row.level, patientRef: row.claimed_ref }
        : { outcome: 'locked' };
    if (stored === 'needsCode') {
      if (!patientMessages.canSendCodes) return this.#refuse(callId, 'callerCodeNotSent');
      if (claimed !== undefined)
        sendCodeInBackground({ clock, log: log.child({ callId }) }, () =>
          this.#sendCode(id, numberKey, claimed),
        );
    }
    if (stored !== 'mismatch') return { outcome: stored };
    const attemptsLeft = row.attempts_left;
    return attemptsLeft > 0 ? { outcome: stored, attemptsLeft } : { outcome: 'locked' };
  }

  /** Returns the patient for whom self-service may act at this level. A caller who is only matched is sent a code. */
  async require(callId: string, needed: IdentityLevel): Promise<IdentifiedPatient | Unproven> {
    const { store, clock } = this.#context;
    const { directory, queue, patientMessages } = this.#parts;
    // A code, a link or a notice must not go to a number that a waiting message replaces.
    const [check] = await Promise.all([this.#findLast(callId), queue.catchUp()]);
    const patient = await findIdentified(check, directory.latest);
    if (check === undefined || patient === undefined) return this.#refuse(callId, 'callerNotIdentified');
    if (patient.level === 'verified' || needed === 'matched') return patient;
    await store.write([[START_CODE, Math.floor(clock.wallMs()), check.id]]);
    const isSent =
      patientMessages.canSendCodes && (await this.#sendCode(check.id, check.number_key, patient));
    return isSent ? NEEDS_CODE : this.#refuse(callId, 'callerCodeNotSent');
  }

  async enterCode(
    callId: string,
    requestKey: string,
    code: string,
  ): Promise<{ readonly outcome: 'verified' | 'wrong' | 'notVerified' }> {
    const { store, clock } = this.#context;
    const check = await this.#findLast(callId);
    if (check === undefined || clock.wallMs() > (check.code_wall_ms ?? 0) + CODE_VALID_MS)
      return this.#refuse(callId, 'callerCodeFailed');
    const isRight =
      (await this.#parts.patientMessages.wasCodeSent(smsKeyOf(check.id))) && code === this.#codeOf(check.id);
    // Call control repeats its request after a takeover. The code is part of the ID, so a repeated key gains no free guess.
    const writeId = this.#parts.keys.hash(
      'codeGuess',
      check.id,
      requestKey,
      isRight ? 'right' : `wrong ${code}`,
    );
    await store.write(
      [
        [USE_CODE, requestKey, this.#prove({ ...check, level: 'verified' }), check.id, isRight],
        [COUNT_GUESS, check.id],
      ],
      writeId,
    );
    const after = await this.#findLast(callId);
    if (after?.code_request === requestKey) return { outcome: 'verified' };
    const mayRetry = after?.code_request === null && after.code_guesses < CODE_GUESSES;
    return mayRetry ? { outcome: 'wrong' } : this.#refuse(callId, 'callerCodeFailed');
  }

  /** Returns the level of the call's last check, without sending a code or auditing a refusal. */
  async findLevel(callId: string): Promise<IdentityLevel | undefined> {
    return (await this.#findLast(callId))?.level ?? undefined;
  }

  /** Returns the call's patient from this node's replica. */
  async findForDisplay(callId: string): Promise<IdentifiedPatient | undefined> {
    return findIdentified(await this.#findLast(callId, 'readReplica'), this.#parts.directory.replica);
  }

  async #findLast(callId: string, read: 'read' | 'readReplica' = 'read'): Promise<CheckRow | undefined> {
    const [row] = await this.#context.store[read]([LAST_OF_CALL, callId]);
    return row !== undefined && this.#isUsable(row) ? row : undefined;
  }

  #prove(check: Pick<CheckRow, 'id' | 'call_id' | 'claimed_ref' | 'level'>): string {
    return proofs.prove(this.#context.dataKey, 'his_identity_checks', check);
  }

  /** A check that names no patient grants nothing, and needs no proof. */
  #isUsable(check: CheckRow): boolean {
    return check.claimed_ref === null || proofs.isProven(this.#context.dataKey, 'his_identity_checks', check);
  }

  #decide(
    { number, callerNumber = '' }: IdentityClaim,
    holdsNumber: boolean,
    { patients, isStale }: FoundPatients,
  ) {
    const registered = [number, ...(patients.length === 1 ? (patients[0]?.patient.phones ?? []) : [])];
    if (!holdsNumber && !this.#parts.keys.isRegistered(callerNumber, registered)) return 'needsCode';
    if (patients.length === 0) return isStale ? 'unavailable' : 'mismatch';
    if (patients.length > 1) return 'ambiguous';
    return holdsNumber ? 'verified' : 'matched';
  }

  /**
   * A keyed hash of the check's ID, so every node knows the code and the row does not reveal it. It depends on the current
   * data key, because the index key of a stolen node is never replaced.
   */
  #codeOf(checkId: string): string {
    const [keyed = ''] = this.#context.dataKey.hashes(smsKeyOf(checkId));
    const hash = Buffer.from(this.#parts.keys.hash('identityCode', keyed), 'base64url');
    return String(hash.readUIntBE(0, 6) % 1_000_000).padStart(6, '0');
  }

  /** Prefers the number that the caller has given. */
  #sendCode(
    checkId: string,
    numberKey: string,
    { patient: { phones = [] } }: IndexedPatient,
  ): Promise<boolean> {
    const { keys, patientMessages } = this.#parts;
    const given = phones.filter((phone) => keys.findPhoneKey(phone) === numberKey);
    return patientMessages.sendCode([...given, ...phones], smsKeyOf(checkId), this.#codeOf(checkId));
  }

  async #refuse(
    callId: string,
    action: 'callerNotIdentified' | 'callerCodeNotSent' | 'callerCodeFailed',
  ): Promise<{ readonly outcome: 'notVerified' }> {
    const { nodeId, store, clock } = this.#context;
    const entry = auditStatement({
      entryId: this.#parts.keys.hash('refusal', callId, action),
      node: nodeId,
      wallMs: clock.wallMs(),
      actor: '',
      action,
      subject: callId,
      outcome: 'refused',
      detail: {},
    });
    await store.write([entry]);
    return { outcome: 'notVerified' };
  }

  /** With a feed the index is current, so the HIS is asked only if the index has no match. */
  async #findMatches(claim: IdentityClaim, deadline: Deadline): Promise<FoundPatients> {
    const { directory, queue } = this.#parts;
    // A waiting message may take the number away from the patient.
    await queue.catchUp();
    const find = async (until?: Deadline): Promise<FoundPatients> => {
      const { patients, isStale } = await directory.findByNumber(claim.number, until, directory.latest);
      const fits = (one: IndexedPatient): boolean =>
        isProven(one.patient, claim) && !directory.isUnconfirmed(claim.number, one);
      return { patients: patients.filter(fits), isStale };
    };
    const indexed = directory.hasFeed ? await find() : undefined;
    return indexed !== undefined && indexed.patients.length > 0 ? indexed : find(deadline);
  }
}
