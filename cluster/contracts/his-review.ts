/** The review list of the business process: messages from hospital systems that were put on no patient's card. */
import { method } from '../base/contract.js';
import { oneOf, optional, string, text } from '../base/params.js';
import type { Patient } from './patient.js';

/** The value in which a message contradicts the patient that it names. */
export type Contradiction = 'authority' | 'name' | 'sex' | 'birthDate' | 'idNumber';
/**
 * `unapplied`: the message was acknowledged, and could not be indexed for a reason other than its patient.
 * `fileChange`: release 1.3.0 has held it, because it came from a file. A replay passes it on to a second person.
 */
export type ReviewReason =
  | Contradiction
  | 'ambiguous'
  | 'fileChange'
  | 'unapplied'
  | 'invalid'
  | 'unsupported';

/** Contains no patient data. */
export interface ReviewEntry {
  readonly id: string;
  readonly interfaceId: string;
  readonly wallMs: number;
  readonly type: string;
  readonly reason: ReviewReason;
  /** Names the segment and the field. */
  readonly problem: string;
  /** False if the message was not kept whole, so that only the sender can repeat it. */
  readonly canReplay: boolean;
}

export type Identity = Pick<Patient, 'id' | 'name' | 'sex' | 'birthDate' | 'idNumber'> & {
  /** The namespace and the universal ID of the authority that assigned `id`, joined by `&`. */
  readonly authority?: string;
};

/** Contains patient data. */
export interface ReviewContent {
  readonly text: string;
  /** The patient according to the message and according to the index, if they contradict each other. */
  readonly stated?: Identity;
  readonly stored?: Identity;
}

export type UnusableValue =
  | 'phone'
  | 'idNumber'
  | 'birthDate'
  | 'sex'
  | 'death'
  | 'attachment'
  | 'longText'
  | 'noOrder'
  | 'doctor'
  | 'entry'
  | 'field'
  | 'reference'
  /** A request that was not sent, because its key did not identify the patient. */
  | 'key'
  /** A record that did not repeat the key of the request. */
  | 'owner';

/** How often an interface has sent an authority, or a value that could not be used. */
export interface InputCount {
  readonly interfaceId: string;
  readonly kind: 'authority' | UnusableValue;
  /**
   * For an authority: PID-3.4 and PID-3.5 joined by `^`, or a FHIR identifier system. For an entry of a list: the field
   * that made it unusable. For a mapped field: its name. For a FHIR reference: the type of its target. For a key or an
   * owner: the operation.
   */
  readonly name: string;
  readonly count: number;
  readonly lastWallMs: number;
}

const id = text(64);

/** A method with an `id` throws HIS_NOT_FOUND unless that entry is open. */
export const HIS_REVIEW_CONTRACT = {
  /** Lists up to 200 open entries: first those about a patient's identity, and the oldest first. */
  reviews: method({}).returns<{
    readonly entries: readonly ReviewEntry[];
    readonly count: number;
  }>(),
  reviewContent: method({ id }).returns<ReviewContent>(),
  /**
   * Reads a message again with the current settings, and stores it.
   * - `replay`: with all checks.
   * - `confirm`: it is about the patient that it names, despite the contradiction.
   * - `assign`: it is about the patient `patientId`, whom it must not contradict.
   * - `replace`: the index has another person under this ID, whose details and items are removed.
   * @throws HIS_STILL_REFUSED, CONFIG_WEAKENS_CHECK
   */
  resolveReview: method({
    id,
    action: oneOf('replay', 'confirm', 'assign', 'replace'),
    patientId: optional(text(200)),
    /** See `assertApproved`. */
    approved: optional(string),
  }).returns<{ readonly patientRefs: readonly string[] }>(),
  discardReview: method({ id }).returns<{ readonly done: true }>(),
  /** Returns the counts of all nodes for the last 30 days. */
  inputCounts: method({}).returns<{ readonly counts: readonly InputCount[] }>(),
};

export type HisReviewContract = typeof HIS_REVIEW_CONTRACT;
