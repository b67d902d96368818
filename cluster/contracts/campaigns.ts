/** The campaign methods of the business process (docs/developer/campaigns.md). Nothing is masked. */
import {
  CAMPAIGN_CHANNELS,
  CAMPAIGN_KINDS,
  RECIPIENT_RESULTS,
  RECIPIENT_STATES,
  type CampaignChannel,
  type RecipientResult,
  type RecipientState,
  type SESSION_PARTS,
  type WithholdingReason,
} from '../schema/campaign-states.js';
import { method, type Done } from '../base/contract.js';
import {
  array,
  boolean,
  integer,
  object,
  oneOf,
  optional,
  string,
  text,
  type ObjectOf,
} from '../base/params.js';

const SETTINGS = {
  name: text(60),
  kind: oneOf(...CAMPAIGN_KINDS),
  channels: array(oneOf(...CAMPAIGN_CHANNELS)),
  /** The SMS template. Its variable `text` is `smsText`, and the others are those of the recipient. */
  templateId: optional(text(32)),
  smsText: optional(text(500)),
  /** What an automated call says, and the script of an agent. */
  callText: optional(text(200)),
  /** Whether the patient is asked to confirm or cancel the appointment, with a key or by a reply to the SMS. */
  asksAnswer: optional(boolean),
  /** Local times as `HH:MM`. The period may cross midnight. */
  quietFrom: optional(text(5)),
  quietUntil: optional(text(5)),
  /** The holidays of the hospital calendar count as quiet hours. Not for a reminder from the HIS or an urgent broadcast. */
  pausesOnHolidays: optional(boolean),
  /** For calls. An SMS is sent once, because the carrier retries it. */
  attemptsMax: integer(1),
  retryMinutes: integer(1),
  /** The time from a reminder to its appointment, or from a visit to its follow-up. */
  offsetHours: optional(integer(0)),
  /** How long a contact that is not bound to a future appointment remains useful. */
  validHours: optional(integer(1)),
  /** The department that runs the campaign, and whose agents get the call list. */
  departmentId: optional(text(64)),
  /** Set by the panel. A department's campaign reaches only its clinics. */
  owner: optional(oneOf('hospital', 'department')),
  /** Codes or names of the HIS's departments. Empty for all. */
  hisDepartments: optional(array(text(64))),
  /** The IDs of campuses. Empty for all. */
  campuses: optional(array(text(64))),
  /** Prefixes of GB/T 2260 codes, such as `11`, `1101` or `110105`. */
  regions: optional(array(text(12))),
  sex: optional(oneOf('female', 'male')),
  ageMin: optional(integer(0)),
  ageMax: optional(integer(0)),
  /** Selects patients with an appointment, report or prescription since this many days ago. */
  seenWithinDays: optional(integer(1)),
  /** Exempts a broadcast from the contact limit. By default, a broadcast without quiet hours is urgent. */
  isUrgent: optional(boolean),
};

/** The appointments of one doctor in a period. The department and the doctor are empty if the HIS names none. */
export interface CancelledSession {
  readonly departmentCode: string;
  readonly doctor: string;
  /** Empty if the HIS gives none. Without it, only the names are compared. */
  readonly doctorId?: string;
  readonly fromWallMs: number;
  /** Exclusive. */
  readonly toWallMs: number;
}

/** A session whose bookings the HIS has cancelled together, so that it has probably been stopped. */
export interface StoppedSession {
  readonly day: string;
  readonly part: (typeof SESSION_PARTS)[number];
  readonly departmentCode: string;
  readonly doctor: string;
  readonly doctorId: string;
}

/**
 * Only the kind `clinic` has a session. It is created by `cancelClinic`, and cannot be edited. A draft of that kind has
 * `stopped` instead, and no recipients: it asks the staff whether to cancel that session.
 */
export type CampaignSettings = ObjectOf<typeof SETTINGS> & {
  readonly session?: CancelledSession;
  readonly stopped?: StoppedSession;
};

export interface RecipientEntry {
  /** Increases in the order in which recipients are added. */
  readonly position: number;
  readonly number: string;
  readonly name: string;
  readonly appointmentWallMs: number | null;
  /** With `withCells`: the values of its row, other than the name, that a message or a script can contain. */
  readonly cells?: string;
  /** For a correction or a cancellation. `before` and `after` have the values that differ, and `after` is null for a cancellation. */
  readonly notice: {
    readonly before: string;
    readonly after: string | null;
    readonly withheldFor: WithholdingReason | null;
  } | null;
  readonly channel: CampaignChannel;
  readonly state: RecipientState;
  readonly result: RecipientResult | null;
  /** The code of the gateway or the carrier. */
  readonly problem: string | null;
  readonly attempts: number;
  readonly agent: string | null;
  /** The state of the answer in the HIS outbox, which keeps finished writes for 30 days. */
  readonly writeState: string | null;
  readonly dueWallMs: number;
  readonly changedWallMs: number;
}

const id = text(64);
const settings = object(SETTINGS);
/** If it is given, nothing happens to a campaign that has changed since. It binds a decision to what was read for it. */
const changedWallMs = optional(integer(0));

/** A method that takes an ID throws CAMPAIGN_NOT_FOUND. */
export const CAMPAIGNS_CONTRACT = {
  /**
   * Creates a draft. A broadcast is `preparing` until its recipients have been selected.
   * @param rows The lines of a list. `cells` is in the order of `LIST_COLUMNS`.
   * @param problems The lines that could not be read. They are reported together with those that are invalid.
   * @param isDryRun Checks the settings and any rows, and creates nothing.
   * @throws CAMPAIGN_INVALID, CAMPAIGN_BAD_CSV, SMS_DISABLED, HIS_NO_INTERFACE
   */
  createCampaign: method({
    settings,
    id: optional(id),
    isDryRun: optional(boolean),
    rows: optional(array(object({ line: integer(1), cells: array(string) }))),
    problems: optional(array(object({ line: integer(0), column: string, problem: string, fix: string }))),
    by: text(200),
  }).returns<{ readonly id: string }>(),
  /**
   * Changes the name, the texts, the quiet hours, the retries and the agents' department. A broadcast cannot be changed.
   * @throws CAMPAIGN_INVALID, CAMPAIGN_WRONG_STATE, SMS_DISABLED
   */
  editCampaign: method({ id, settings, changedWallMs, editorId: optional(text(200)) }).returns<Done>(),
  /**
   * Safe to repeat. A pause or a stop also withdraws the messages and calls that are still queued.
   * @param approvedBy Needed to start a broadcast.
   * @param position Sends or discards only this withheld notice.
   * @param count The number of withheld notices that the user has seen. If there are more now, nothing happens.
   * @throws CAMPAIGN_WRONG_STATE, CAMPAIGN_NOT_APPROVED, CAMPAIGN_MORE_WITHHELD
   */
  controlCampaign: method({
    id,
    action: oneOf('start', 'pause', 'resume', 'stop', 'sendWithheld', 'discardWithheld'),
    position: optional(integer(0)),
    count: optional(integer(0)),
    approvedBy: optional(text(200)),
    changedWallMs,
  }).returns<Done>(),
  /** Lists recipients, latest first. */
  campaignRecipients: method({
    id,
    state: optional(oneOf(...RECIPIENT_STATES)),
    result: optional(oneOf(...RECIPIENT_RESULTS)),
    number: optional(text(40)),
    beforePosition: optional(integer(0)),
    withCells: optional(boolean),
    limit: integer(1),
  }).returns<{ readonly entries: readonly RecipientEntry[] }>(),
};

export type CampaignsContract = typeof CAMPAIGNS_CONTRACT;

declare module './business.js' {
  interface PanelMethods extends CampaignsContract {}
}
