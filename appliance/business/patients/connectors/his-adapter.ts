/**
 * The interface between the business process and the protocol adapters. An adapter translates and transports. It has no
 * retries, deadlines, cache or storage of its own.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Identity, InputCount, ReviewReason } from '#cluster/contracts/his-review.js';
import type {
  Appointment,
  CallNote,
  ConsentRecord,
  Encounter,
  Mark,
  Medication,
  NewPatient,
  Patient,
  QuestionnaireRecord,
  Report,
  Slot,
} from '#cluster/contracts/patient.js';
import type { Attempts } from '#cluster/jobs/attempts.js';
import type { Connector } from '#cluster/outbound/connector.js';
import type { Assignment, VisitTime } from '#cluster/rules/appointments/model/visit-time.js';
import type { PollName } from '#cluster/schema/his-catalogue.js';
import type { Owner } from '../patient-index/decide-owner.js';
import type { StoredStatus } from '../patient-index/stored-status.js';

/**
 * - `refused`: the HIS understood the request and declined it. It had no effect, and the interface is healthy.
 * - `notSent`: the request certainly had no effect: no connection, a failed login, or "try again later".
 * - `unknown`: the request may have reached the HIS, and no valid response arrived.
 */
export type HisFailure = 'refused' | 'notSent' | 'unknown';

/** Any other error from an adapter counts as `unknown`. */
export class HisError extends Error {
  override readonly name = 'HisError';
  readonly failure: HisFailure;

  /** @param message Is logged and shown in alarms, so it must not quote the HIS's response or any patient data. */
  constructor(failure: HisFailure, message: string) {
    super(message);
    this.failure = failure;
  }
}

/** The response exceeds a limit. One for a shorter period may not. */
export class TooLargeError extends HisError {}

/** The HIS has answered with records, of which none can be read. */
export class UnreadableListError extends HisError {}

/** One record of a response cannot be used. In a list, `readEach` counts it and keeps the others. */
export class EntryError extends HisError {
  /** Such as `Appointment.status`. It is shown on the interface page. */
  readonly location: string;

  constructor(location: string, problem: string, subject = `${location} in the response`) {
    super('unknown', `${subject} ${problem}`);
    this.location = location;
  }
}

/** It is not certain which patient a message or a response is about. The interface itself is healthy. */
export class IdentityError extends HisError {
  readonly reason: ReviewReason;
  /** Private, so that a logged error has no patient data. */
  readonly #patients: { readonly stated: Identity; readonly stored: Identity } | undefined;

  constructor(reason: ReviewReason, message: string, patients?: IdentityError['patients']) {
    super('refused', message);
    this.reason = reason;
    this.#patients = patients;
  }

  get patients(): { readonly stated: Identity; readonly stored: Identity } | undefined {
    return this.#patients;
  }
}

/** It is not certain which of a patient's appointments or values an HL7 message is about. */
export class UnmatchedError extends IdentityError {
  readonly location: string;

  constructor(location: string, message: string) {
    super('invalid', message);
    this.location = location;
  }
}

/** What a message says about a patient. An absent field keeps its stored value. An empty string or list clears it. */
export interface StatedPatient extends Patient, Pick<Identity, 'authority'> {
  /** PID-3.5. One authority may number outpatients and inpatients separately. */
  readonly idType?: string;
  /** The kinds of number that the message states. Without it, `phones` replaces the home and mobile numbers. */
  readonly phonesByKind?: Readonly<Partial<Record<'home' | 'work', readonly string[]>>>;
  readonly clearsSex?: true;
}

/** One version of a report or of one of its observations. patients/report-history.ts orders them. */
export interface ResultVersion {
  readonly status: Report['status'];
  /** Orders the version as if it had this status, as for a final value in a corrected report. */
  readonly ranksAs?: Report['status'];
  readonly issuedWallMs?: number;
  readonly observedWallMs?: number;
  /** Absent if only the status has changed. */
  readonly text?: string;
}

export interface Observation extends ResultVersion {
  readonly id: string;
  readonly label: string;
  /** Absent in older rows. */
  readonly critical?: Mark;
  /** Only for values without OBX-4: how many the message has, and how many of them are not void. */
  readonly unnumbered?: { readonly count: number; readonly validCount: number };
}

/** With `observations`, `text` has only the comments on the whole report. */
export interface StatedReport extends Report, ResultVersion {
  readonly observations?: readonly Observation[];
}

/** Counts an authority, or a value that cannot be used, for the interface page. `name` is stored in clear. */
export type Tally = (kind: InputCount['kind'], name?: string) => void;

/** One outbound operation. */
export interface Exchange {
  /** Aborted at the deadline. The adapter then closes its connection and rejects at once, as `notSent` if it can. */
  readonly signal: AbortSignal;
  /** No caller waits for it. */
  readonly isPoll?: true;
  /**
   * Adds to the encrypted message log. Call it before sending, and call the returned function with the response. Leave
   * out credentials.
   * @param type Such as `QBP^Q22` or `GET Patient`. Stored in clear.
   */
  trace(type: string, request: string): (response: string) => void;
}

export interface WriteExchange extends Exchange {
  /** 20 hexadecimal digits that are the same in every attempt of this write. Use it as MSH-10 or as an identifier. */
  readonly writeId: string;
  /** The account of the agent who has entered the change. Absent in self-service. */
  readonly author?: { readonly name: string; readonly displayName: string } | undefined;
}

export interface SlotQuery {
  readonly departmentCode?: string;
  readonly fromWallMs: number;
  readonly toWallMs: number;
  /** Asks for larger pages, and also for the sessions that are `closed` if the protocol has them. */
  readonly isTimetable?: true;
}

/** What is polled for follow-up. Patients come first, so that a death in an encounter has the last word. */
export const CHANGE_FEEDS = ['Patient', 'Encounter', 'Condition'] as const;

export interface ChangeQuery {
  readonly feed: (typeof CHANGE_FEEDS)[number];
  /** Inclusive, by the clock of the HIS. */
  readonly sinceWallMs: number;
  /** Continues a search whose pages cannot be told apart by their times. */
  readonly link?: string;
  /** An earlier page of that search was not in the order of time. */
  readonly isUnsorted?: boolean;
  /** The `versions` of earlier pages, which are not read again. */
  readonly known: ReadonlySet<string>;
}

/** The current state of a patient, and perhaps of one of their encounters. */
export interface PolledChange {
  /** Identifies the change, and is the same on both nodes. */
  readonly version: string;
  readonly patient: StatedPatient;
  readonly encounter?: Encounter;
}

export interface ChangePage {
  readonly changes: readonly PolledChange[];
  /** The versions of the new entries, including the unusable ones. */
  readonly versions: readonly string[];
  /** The time of the latest entry, or 0. */
  readonly latestWallMs: number;
  /** Undefined on the last page. Everything before its `sinceWallMs` has been returned. */
  readonly next: Pick<ChangeQuery, 'sinceWallMs' | 'link' | 'isUnsorted'> | undefined;
}

/** Most rows of a poll are as they were in the last one, so a row is read only on demand. */
export interface PolledRow {
  /** Returns the mapped values as the HIS has written them. */
  describe(): string;
  /**
   * Returns the event of the patient, and then that of the appointment, encounter or report. An ignored row has none.
   * @returns Undefined for an unusable row, which is counted.
   */
  read(): readonly HisEvent[] | undefined;
  /** Returns what is usable of an unusable row. An appointment that names its patient is unconfirmed. */
  readDoubt(): {
    readonly id: string | undefined;
    readonly events: readonly HisEvent[];
    /** The row's values as JSON, if it is a visit without a patient ID. */
    readonly withoutPatient?: string;
  };
}

/** The end is exclusive. */
export type Period = Pick<SlotQuery, 'fromWallMs' | 'toWallMs'>;

export interface PollQuery extends Period {
  /** Asks only for the records that have changed since, if the request can say so. */
  readonly sinceWallMs?: number;
}

/** Lists the records of all patients in a period. The HIS may round the period to whole days. */
export type Poll = (query: PollQuery, exchange: Exchange) => Promise<Listed<PolledRow>>;

/** `isPartial`: an entry was unusable or the answer was cut off, so the HIS may still have a record that the list lacks. */
export type Listed<Item> = readonly Item[] & { readonly isPartial?: true };

/** An operation that the protocol or the configuration does not support is absent. Each rejects with `HisError`. */
export interface HisAdapter {
  /**
   * Checks the outbound connection without changing anything in the HIS. Absent if the interface only receives.
   * @returns What answered, such as the server's name and version.
   */
  test?(exchange: Exchange): Promise<string>;

  /** @param number In national format as a HIS stores it, such as `13800138000` or `01065123456`. */
  findPatients?(number: string, exchange: Exchange): Promise<readonly StatedPatient[]>;
  findPatientsByIdNumber?(idNumber: string, exchange: Exchange): Promise<readonly StatedPatient[]>;
  findPatientsById?(patientId: string, exchange: Exchange): Promise<readonly StatedPatient[]>;
  /** Returns all appointments from today on. A future one that the index has and the list lacks is unconfirmed. */
  listAppointments?(patient: Patient, exchange: Exchange): Promise<Listed<Appointment>>;
  listReports?(patient: Patient, exchange: Exchange): Promise<Listed<Report>>;
  /** For a HIS whose list lacks the single results. They are shown to the patient, and not indexed. */
  readWholeReports?(patient: Patient, ids: readonly string[], exchange: Exchange): Promise<readonly Report[]>;
  listMedication?(patient: Patient, exchange: Exchange): Promise<Listed<Medication>>;
  listSlots?(query: SlotQuery, exchange: Exchange): Promise<readonly Slot[]>;
  listChanges?(query: ChangeQuery, exchange: Exchange): Promise<ChangePage>;
  /** Patients and reports are selected by their last change, appointments by their start, and encounters by their end. */
  readonly pollPatients?: Poll;
  readonly pollAppointments?: Poll;
  readonly pollEncounters?: Poll;
  readonly pollReports?: Poll;
  /** Turns what `describe` has returned in a worker thread back into rows. */
  restoreRows?(name: PollName, descriptions: Listed<string>): Listed<PolledRow>;

  /** A write resolves only when the HIS has confirmed that it took effect. An accept acknowledgement is not enough. */
  book?(patient: Patient, slot: Slot, exchange: WriteExchange): Promise<Appointment>;
  confirm?(patient: Patient, appointment: Appointment, exchange: WriteExchange): Promise<void>;
  cancel?(patient: Patient, appointment: Appointment, exchange: WriteExchange): Promise<void>;
  /** Afterwards `findPatients` returns the patient, with the ID that the HIS has assigned. */
  register?(patient: NewPatient, exchange: WriteExchange): Promise<void>;
  sendCallNote?(patient: Patient, note: CallNote, exchange: WriteExchange): Promise<void>;
  /** @param pdf In base64. */
  sendConsent?(patient: Patient, record: ConsentRecord, pdf: string, exchange: WriteExchange): Promise<void>;
  sendQuestionnaire?(patient: Patient, record: QuestionnaireRecord, exchange: WriteExchange): Promise<void>;

  /** Sends a request of an `http` interface. */
  request?(
    requestId: string,
    values: Readonly<Record<string, string>>,
    exchange: Exchange | WriteExchange,
  ): Promise<Readonly<Record<string, string>>>;

  /**
   * Starts to accept inbound messages on all local addresses, which include the service addresses. Not called for a
   * config that is only being tested.
   * @throws If the port is in use. The call is repeated later.
   */
  listen?(sink: InboundSink): Promise<void>;
  /** Closes the listener and all connections. */
  close?(): Promise<void>;
}

/** A record in the answer about one patient, with every patient that the record itself names. */
export interface Claimed<Item> {
  /** Undefined for a valid record that does not count. */
  readonly item: Item | undefined;
  readonly owners: readonly Owner[];
}

type PatientList = 'listAppointments' | 'listReports' | 'readWholeReports' | 'listMedication';

/** What a protocol implements, as a plain object. Only `tieAnswers` makes a `HisAdapter` of it. */
export type ProtocolAdapter = {
  readonly [Name in keyof HisAdapter]?: Name extends PatientList
    ? (
        ...query: Parameters<Required<HisAdapter>[Name]>
      ) => Promise<Listed<Claimed<Awaited<ReturnType<Required<HisAdapter>[Name]>>[number]>>>
    : Required<HisAdapter>[Name];
};

/** An absent field keeps its stored value. An empty string or list clears it. */
export type HisEvent =
  | {
      readonly kind: 'patient';
      readonly patient: StatedPatient;
      /** A secondary source, such as a laboratory, may have an old copy. It only fills the fields that the index lacks. */
      readonly isSecondary?: boolean;
      /**
       * How many of name, sex, date of birth and ID number the event may change. `one` needs another of them to agree.
       * Default: `all`, or `none` for a secondary source.
       */
      readonly corrects?: 'all' | 'one' | 'none';
    }
  /** The record `mergedId` is a duplicate of `patientId`, which survives. */
  | { readonly kind: 'merge'; readonly patientId: string; readonly mergedId: string }
  | {
      readonly kind: 'appointment';
      readonly assignment?: Assignment;
      readonly patientId: string;
      /** A cancellation may lack the time. */
      readonly appointment: Pick<Appointment, 'id'> &
        Partial<Omit<Appointment, 'status'>> &
        StoredStatus & { readonly bookedTime?: VisitTime };
      /** Only from an SIU message. `placerId` is SCH-1, and equals the appointment's ID if SCH-2 is empty. */
      readonly notice?: { readonly sender: string; readonly isNew: boolean; readonly placerId?: string };
    }
  | {
      readonly kind: 'encounter';
      readonly patientId: string;
      readonly encounter: Encounter;
      /** Names a system whose encounter IDs are unique across patients, so that another patient means a correction. */
      readonly source?: string;
    }
  | { readonly kind: 'report'; readonly patientId: string; readonly report: StatedReport }
  | { readonly kind: 'medication'; readonly patientId: string; readonly medication: Medication };

export interface InboundMessage {
  /** Identifies the message within the interface, such as MSH-3, MSH-4 and MSH-10 joined. */
  readonly messageId: string;
  /** Such as `ADT^A08`. Stored in clear. */
  readonly type: string;
  /** When the HIS recorded the event. An event does not overwrite a newer one. Default: now. */
  readonly eventWallMs?: number;
  /** Applied in order, in one transaction. May be empty. */
  readonly events: readonly HisEvent[];
  /** The decoded message, for the message log. */
  readonly text: string;
  /** The HL7 message as it arrived, for the review list. */
  readonly bytes?: Buffer;
}

export interface RefusedMessage extends Pick<InboundMessage, 'type' | 'text'> {
  /** Must not quote patient data. */
  readonly problem: string;
  /** Puts the appointments in doubt that the message may have changed. */
  readonly doubt?: Pick<InboundMessage, 'events' | 'eventWallMs'> | undefined;
  /** Absent for a problem of the connection, which is only logged. */
  readonly review?: {
    readonly messageId: string;
    readonly reason: ReviewReason;
    readonly patients?: IdentityError['patients'];
    /** It answers a query of ours, and so announces no change. */
    readonly isResponse?: true;
    /** The HL7 message as it arrived, or a pushed message in UTF-8, if it is complete. */
    readonly bytes?: Buffer | undefined;
  };
}

export interface InboundSink {
  /** A sender repeats a message until it is answered, so the adapter counts each attempt to read one. */
  readonly attempts: Attempts;
  /**
   * Resolves once the message is in the store; acknowledge it only then. It is indexed later, after every message that
   * was accepted before it, and goes to the review list if it contradicts the index. A duplicate, which has the ID and
   * the text of an earlier message, has no effect.
   * @throws IdentityError if a message that could not be queued contradicts the index. Nothing of it is stored.
   * @throws If the store is unavailable or the queue is full. Tell the sender to try again.
   */
  accept(message: InboundMessage): Promise<void>;
  /**
   * Counts and logs a message that the adapter has refused, and resolves once it is in the review list.
   * @throws If it has `review` and the store is unavailable.
   */
  refuse(message: RefusedMessage): Promise<void>;
}

export interface AdapterContext {
  /** Where an inbound interface listens. Default: every address. */
  readonly listenAddress?: string | undefined;
  /** The hospital's IANA time zone, for times that have no offset. */
  readonly timeZone: string;
  readonly connector: Connector;
  readonly clock: Clock;
  readonly log: Log;
  readonly tally?: Tally;
  /** Returns the IDs of the known patients who have an ID number. Without it, no ID number counts as a key. */
  readonly listHolders?: (idNumber: string) => Promise<readonly string[]>;
  /** Whether the site has several campuses. */
  readonly hasCampuses?: () => boolean;
}
