/**
 * Decides a caller's identity level. Each attempt is a row in the store, so the limits hold across calls and nodes, and a
 * successful check survives a takeover. Without a writable store no check succeeds.
 *
 * A failure is charged to the requester. A caller ID that has used up its attempts is not locked, because it may have been
 * forged. Like any other phone, it then learns nothing until it has entered a code, and the holder of the number has
 * attempts that nobody else can use.
 */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { IdentityLevel, IdentityResult, Unproven } from '#cluster/contracts/business.js';
import { auditStatement } from '#cluster/store/identity/plan-panel-statements.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import * as proofs from '#cluster/store/proofs.js';
import type { Deadline } from '../../base/deadline.js';
import type { FeatureContext } from '../../base/feature.js';
import { sendCodeInBackground } from '../../base/send-code-in-background.js';
import { CODE_VALID_MS, type PatientMessagesPort } from '../../base/sms-port.js';
import { matchesProof } from '../access/model/identity-proof.js';
import type { IndexKeys } from './index-keys.js';
import type { IndexedPatient, IndexReader } from './index-reader.js';
import type { FoundPatients, PatientDirectory } from './patient-directory.js';
import type { MessageQueue } from './queue/message-queue.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'his_identity_checks.level': IdentityLevel;
    'his_identity_checks.outcome':
      | 'matched'
      | 'verified'
      | 'signedIn'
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
  /** The check is a token (access/sign-ins.ts). */
  readonly isSignedIn?: true;
}

interface Parts {
  readonly keys: IndexKeys;
  readonly directory: PatientDirectory;
  readonly queue: MessageQueue;
  readonly patientMessages: PatientMessagesPort;
}

interface Matches extends FoundPatients {
  /** Whether the number is any patient's, whatever the details. */
  readonly isRegistered: boolean;
}

type CheckRow = TableRow<'his_identity_checks'>;

const FAILURES_PER_CALL = 3;
const FAILURES_PER_DAY = 6;
const CODE_GUESSES = 3;
const NEEDS_CODE = { outcome: 'needsCode' } as const;
const LOCKED = { outcome: 'locked' } as const;

/** `?1` is the source's key, and `?2` the time. A check without a source is charged to its number. */
const SOURCE_LEFT = `${String(FAILURES_PER_DAY)} - (SELECT COUNT(*) FROM his_identity_checks
  WHERE (source_key = ?1 OR (number_key = ?1 AND +source_key IS NULL)) AND +wall_ms > ?2 - ${String(DAY_MS)} AND is_failure)` as const;
const CALL_LEFT =
  `${String(FAILURES_PER_CALL)} - (SELECT COUNT(*) FROM his_identity_checks WHERE call_id = ?3 AND is_failure)` as const;
/** One statement checks the limits and counts the attempt, so parallel calls gain no attempts. */
const RECORD = `INSERT INTO his_identity_checks
  (source_key, wall_ms, call_id, id, outcome, number_key, is_failure, patient_ref, level, claimed_ref, proof, code_wall_ms)
  SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, iif(?5 = 'needsCode', ?2, NULL)
  WHERE ${CALL_LEFT} > 0 AND (?5 = 'needsCode' OR ${SOURCE_LEFT} > 0) ON CONFLICT (id) DO NOTHING`;
const RESULT =
  `SELECT *, MIN(${CALL_LEFT}, ${SOURCE_LEFT}) AS attempts_left /* number */ FROM his_identity_checks WHERE id = ?4` as const;
const HAS_ATTEMPTS = `SELECT 1 WHERE ${SOURCE_LEFT} > 0`;
const UNVERIFIED = `SELECT COUNT(*) AS count FROM his_identity_checks
  WHERE number_key = ? AND +wall_ms > ? AND outcome = 'needsCode' AND is_failure`;
/** A later failed check, such as one for a relative, ends the earlier verification. */
const LAST_OF_CALL = 'SELECT * FROM his_identity_checks WHERE call_id = ? ORDER BY rowid DESC LIMIT 1';
const START_CODE = 'UPDATE his_identity_checks SET code_wall_ms = COALESCE(code_wall_ms, ?) WHERE id = ?';
/** The source is the holder, `?3` the check, and `?4` whether the code is right. Matched details are no guess. */
const TAKES_CODE = `id = ?3 AND ?4 AND code_request IS NULL AND code_guesses < ${String(CODE_GUESSES)}
  AND (level IS NOT NULL OR ${SOURCE_LEFT} > 0)`;
const USE_CODE = `UPDATE his_identity_checks SET level = 'verified', patient_ref = claimed_ref, is_failure = 0, code_request = ?5, proof = ?6
  WHERE ${TAKES_CODE}`;
const CHARGE_HOLDER = `UPDATE his_identity_checks SET source_key = ?1 WHERE ${TAKES_CODE}`;
const COUNT_GUESS = 'UPDATE his_identity_checks SET code_guesses = code_guesses + 1 WHERE id = ?';

const smsKeyOf = (checkId: string): string => `ivr code ${checkId}`;

async function findIdentified(
  check: CheckRow | undefined,
  index: IndexReader,
): Promise<IdentifiedPatient | undefined> {
  const { level = null, claimed_ref: ref = null } = check ?? {};
  if (level === null || ref === null) return undefined;
  const patient = await index.find(ref);
  return patient && { ...patient, level, ...(check?.outcome === 'signedIn' && { isSignedIn: true }) };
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
    const { store, clock } = this.#context;
    const { keys, patientMessages } = this.#parts;
    const { callId, requestKey, number, proof, digits, callerNumber = '' } = claim;
    // The digits are part of the ID, so that a repeated key cannot be used for a free guess.
    const id = keys.hash('identityCheck', callId, requestKey, number, proof, digits);
    const numberKey = keys.findPhoneKey(number) ?? id;
    const sourceKey = holdsNumber
      ? this.#holderOf(numberKey)
      : (keys.findPhoneKey(callerNumber) ?? 'withheld');
    const found = await this.#findMatches(claim, holdsNumber, sourceKey, deadline);
    const ref = found.patients.length === 1 ? (found.patients[0]?.ref ?? null) : null;
    const attempt = [sourceKey, nowOf(clock), callId, id];
    const planRecord = (outcome: CheckRow['outcome']): Statement => {
      const level = outcome === 'matched' || outcome === 'verified' ? outcome : null;
      // A miss counts even while the HIS is down, because the index would have confirmed a correct guess. Right details
      // count until their code is entered, or the lockout would show which details are right.
      const isFailure = level === null && outcome !== 'ambiguous';
      const proven = this.#prove({ id, call_id: callId, claimed_ref: ref, level });
      return [RECORD, ...attempt, outcome, numberKey, isFailure, level && ref, level, ref, proven];
    };
    // The second statement applies if the source has no attempt left. Another phone always gets it, as for wrong details.
    const mayUseCode = !holdsNumber && (patientMessages.canSendCodes || sourceKey !== numberKey);
    await store.write([
      planRecord(this.#decide(claim, holdsNumber, found)),
      ...(mayUseCode ? [planRecord('needsCode')] : []),
    ]);
    const [row] = await store.read([RESULT, ...attempt]);
    if (row === undefined) return LOCKED;
    const { outcome, attempts_left: attemptsLeft } = row;
    if (outcome === 'matched' || outcome === 'verified')
      return row.level !== null && row.claimed_ref !== null && this.#isUsable(row)
        ? { outcome: row.level, patientRef: row.claimed_ref }
        : LOCKED;
    if (outcome === 'needsCode') return this.#askForCode(row, number, found);
    if (outcome === 'unavailable' || outcome === 'ambiguous') return { outcome };
    return attemptsLeft > 0 ? { outcome: 'mismatch', attemptsLeft } : LOCKED;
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
    const [key, number] = [smsKeyOf(check.id), check.number_key];
    const digits = patientMessages.canSendCodes
      ? await patientMessages.codes.admit({ key, channel: 'matchedCaller', source: undefined, number })
      : undefined;
    const isSent =
      digits !== undefined &&
      (await patientMessages.sendCode(this.#phonesOf(number, patient), key, this.#codeOf(check.id, digits)));
    return isSent ? NEEDS_CODE : this.#refuse(callId, 'callerCodeNotSent');
  }

  async enterCode(
    callId: string,
    requestKey: string,
    code: string,
  ): Promise<{ readonly outcome: 'verified' | 'wrong' | 'incomplete' | 'notVerified' }> {
    const { store, clock } = this.#context;
    const check = await this.#findLast(callId);
    if (check === undefined || clock.wallMs() > (check.code_wall_ms ?? 0) + CODE_VALID_MS)
      return this.#refuse(callId, 'callerCodeFailed');
    const { codes } = this.#parts.patientMessages;
    const verdict = await codes.check(smsKeyOf(check.id), code, (digits) => this.#codeOf(check.id, digits));
    if (verdict === 'incomplete') return { outcome: verdict };
    if (verdict === 'ended') return this.#refuse(callId, 'callerCodeFailed');
    const isRight = verdict === 'right';
    const guess = [this.#holderOf(check.number_key), nowOf(clock), check.id, isRight];
    // Call control repeats its request after a takeover. The code is part of the ID, so a repeated key gains no free guess.
    const writeId = this.#parts.keys.hash(
      'codeGuess',
      check.id,
      requestKey,
      isRight ? 'right' : `wrong ${code}`,
    );
    await store.write(
      [
        check.claimed_ref === null
          ? [CHARGE_HOLDER, ...guess]
          : [USE_CODE, ...guess, requestKey, this.#prove({ ...check, level: 'verified' })],
        [COUNT_GUESS, check.id],
      ],
      writeId,
    );
    const after = await this.#findLast(callId);
    if (after?.code_request === requestKey) {
      await codes.markUsed(smsKeyOf(check.id));
      return { outcome: 'verified' };
    }
    const mayRetry = after?.code_request === null && after.code_guesses < CODE_GUESSES;
    return mayRetry ? { outcome: 'wrong' } : this.#refuse(callId, 'callerCodeFailed');
  }

  /** Returns the level of the call's last check, without sending a code or auditing a refusal. */
  async findLevel(callId: string): Promise<IdentityLevel | undefined> {
    return (await this.#findLast(callId))?.level ?? undefined;
  }

  async hasCheck(callId: string): Promise<boolean> {
    return (await this.#findLast(callId)) !== undefined;
  }

  /** Returns the mobile number to which a further code for the call's patient can be sent now. */
  async findCodeNumber(callId: string, patient: IndexedPatient): Promise<string | undefined> {
    const { patientMessages } = this.#parts;
    const phones = this.#phonesOf((await this.#findLast(callId))?.number_key ?? '', patient);
    return patientMessages.canSendCodes ? patientMessages.findMobile(phones) : undefined;
  }

  /** Returns the call's patient from this node's replica. */
  async findForDisplay(callId: string): Promise<IdentifiedPatient | undefined> {
    return findIdentified(await this.#findLast(callId, 'readReplica'), this.#parts.directory.replica);
  }

  /** Returns the key of the mobile that has received a verified call's code. The caller may have given a landline. */
  async getPhoneKey(callId: string, patient: IndexedPatient): Promise<string> {
    const { keys, patientMessages } = this.#parts;
    const numberKey = (await this.#findLast(callId))?.number_key ?? patient.ref;
    return (
      keys.findPhoneKey(patientMessages.findMobile(this.#phonesOf(numberKey, patient)) ?? '') ?? numberKey
    );
  }

  /** Neither the answer nor what the caller is charged depends on the details, or on whether the number is a patient's. */
  async #askForCode(
    check: CheckRow,
    number: string,
    { patients, isRegistered }: Matches,
  ): Promise<IdentityResult> {
    const { store, clock, log } = this.#context;
    const { patientMessages } = this.#parts;
    const { id, call_id: callId, number_key: numberKey, source_key: sourceKey } = check;
    if (!patientMessages.canSendCodes) return this.#refuse(callId, 'callerCodeNotSent');
    const key = smsKeyOf(id);
    const source = sourceKey === numberKey ? undefined : String(sourceKey);
    const digits = await patientMessages.codes.admit({ key, channel: 'caller', source, number: numberKey });
    if (digits === undefined) return this.#refuse(callId, 'callerCodeNotSent');
    const code = this.#codeOf(id, digits);
    const claimed = patients.length === 1 ? patients[0] : undefined;
    const [unverified] = await store.read([UNVERIFIED, numberKey, nowOf(clock) - DAY_MS]);
    sendCodeInBackground({ clock, log: log.child({ callId }) }, async () => {
      // An SMS tells the phone's holder that the details were right. After a few attempts, it is sent for wrong ones too.
      if (Number(unverified?.count) > FAILURES_PER_DAY)
        return isRegistered && patientMessages.sendCode([number], key, code, claimed === undefined);
      return claimed && patientMessages.sendCode(this.#phonesOf(numberKey, claimed), key, code);
    });
    return NEEDS_CODE;
  }

  #holderOf(numberKey: string): string {
    return this.#parts.keys.hash('holder', numberKey);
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
  #codeOf(checkId: string, digits: number): string {
    const [keyed = ''] = this.#context.dataKey.hashes(smsKeyOf(checkId));
    const hash = Buffer.from(this.#parts.keys.hash('identityCode', keyed), 'base64url');
    return String(hash.readUIntBE(0, 6) % 10 ** digits).padStart(digits, '0');
  }

  /** Prefers the number that the caller has given. */
  #phonesOf(numberKey: string, { patient: { phones = [] } }: IndexedPatient): readonly string[] {
    return [...phones.filter((phone) => this.#parts.keys.findPhoneKey(phone) === numberKey), ...phones];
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

  /**
   * With a feed the index is current, so the HIS need not be asked about a match. It is asked all the same if the caller is not
   * to learn the result, which a quick answer would give away.
   */
  async #findMatches(
    claim: IdentityClaim,
    holdsNumber: boolean,
    sourceKey: string,
    deadline: Deadline,
  ): Promise<Matches> {
    const { store, clock } = this.#context;
    const { directory, queue } = this.#parts;
    // A waiting message may take the number away from the patient.
    await queue.catchUp();
    const find = async (until?: Deadline): Promise<Matches> => {
      const { patients: owners, doubted, isStale } = await directory.findOwners(claim.number, until);
      const matches = (one: IndexedPatient): boolean => matchesProof(one.patient, claim.proof, claim.digits);
      // Wrong details get the usual answer, which does not show that the number was a patient's.
      const isDoubted = doubted.some(matches);
      return {
        patients: isDoubted ? [] : owners.filter(matches),
        isRegistered: owners.length > 0,
        isStale: isStale || isDoubted,
      };
    };
    if (!directory.hasFeed) return find(deadline);
    const [indexed, attempts] = await Promise.all([
      find(),
      store.read([HAS_ATTEMPTS, sourceKey, nowOf(clock)]),
    ]);
    const isTold = attempts.length > 0 && this.#decide(claim, holdsNumber, indexed) !== 'needsCode';
    return isTold && indexed.patients.length > 0 ? indexed : find(deadline);
  }
}
