/** The contract of call control's admin socket. An invalid parameter is rejected with CALLS_BAD_COMMAND. */
import type { SpeechSegment } from '../rules/speech/model/speech-segment.js';
import type { Flows } from '../rules/flows/model/flow-types.js';
import type { Routing } from '../schema/routing.js';
import type { Settings } from '../schema/settings.js';
import type { OneStaffChange } from '../schema/telephony.js';
import type {
  ConfigVersion,
  ControlConfig,
  ControlDirectory,
  ControlDryRun,
  RuleReason,
} from './call-control-config.js';
import type {
  ControlCall,
  ControlDrStatus,
  ControlEntry,
  ControlSeat,
  ControlSiteTest,
  ControlSnapshot,
  ControlStatus,
  ControlTest,
  ControlTrunk,
} from './call-control-status.js';
import { CONFERENCE_METHODS } from './call-control-conference.js';
import { CONVERSATION_METHODS } from './call-control-conversations.js';
import { DEVICE_METHODS } from './call-control-devices.js';
import type { Diagnosis } from '../schema/diagnosis.js';
import { method } from '../base/contract.js';
import {
  anyValue,
  array,
  boolean,
  integer,
  number,
  object,
  oneOf,
  optional,
  string,
  text,
  type Schema,
} from '../base/params.js';
import { phoneCommand } from './phone-control.js';
import type { LiveTranscript } from './transcript.js';

/** A staff change as a user enters it, with the PIN instead of its hash. */
export type OneStaffRequest = OneStaffChange & { readonly pin?: string };
export type StaffChangeRequest =
  | OneStaffRequest
  | { readonly kind: 'batch'; readonly changes: readonly OneStaffRequest[] };

export interface TriggerResult {
  readonly action: { readonly kind: string; readonly departmentId?: string };
  readonly reason: RuleReason;
  readonly outcome: string;
  /** The department that has the call now. */
  readonly departmentId?: string;
}

export interface ScheduledTest extends ControlTest {
  /** The earliest time for the next test. */
  readonly dueWallMs: number;
}

/** What the node's triage finds in a sentence. */
export interface SpeechMeaning {
  /** The configured phrases in it that are not denied, each once. */
  readonly keywords: readonly string[];
  readonly verdict: 'emergency' | 'unsure' | 'routine';
}

export interface SpeechTestResult {
  readonly heard: string;
  /** Whether the call was queued as an emergency, without a question. */
  readonly isEmergency: boolean;
  /** The time that the recognition took. */
  readonly ms: number;
}

export interface KeyTestResult {
  /** A call to an emergency number needs no key, and must stay an emergency if the caller presses it. */
  readonly place: 'menu' | 'queue' | 'afterHours' | 'emergencyNumber';
  /** `unannounced`: no prompt has named the key. */
  readonly outcome: 'ok' | 'ignored' | 'unannounced';
}

const shortText = text(2000);
/** The name of the account that makes a change. */
const by = shortText;
const version = integer(1);
/** The version that the client last saw as active, or 0 for none. Without it, the command applies unconditionally. */
const insteadOf = optional(integer(0));
/** See `assertApproved`. */
const approved = optional(string);

/** The agent or seat in a change is validated later, with the whole configuration (CONFIG_INVALID). */
const staffChange = object({
  kind: oneOf('putAgent', 'removeAgent', 'putSeat', 'batch'),
  pin: optional(string),
  seen: optional(string),
}) as Schema<StaffChangeRequest>;

/** Validates a config and stores it as a new version. A missing or invalid one is rejected with CONFIG_INVALID. */
const propose = method({ config: optional(anyValue), by }).returns<ConfigVersion>();
const activate = method({ version, by, insteadOf, approved }).returns<ConfigVersion>();
/** Reactivates the previously active version. */
const rollBack = method({ by, insteadOf, approved }).returns<ConfigVersion>();
const listVersions = method({}).returns<readonly ConfigVersion[]>();

/** A steady stream of packets to a media port, as the firewall saw it. Both ends are `address:port`. */
export interface MediaFlow {
  readonly source: string;
  readonly target: string;
  readonly isAdmitted: boolean;
}

const mediaFlow: Schema<MediaFlow> = object({ source: string, target: string, isAdmitted: boolean });

export interface WaitingVoicemail {
  readonly callId: string;
  readonly departmentId: string;
}

export const CALL_CONTROL_CONTRACT = {
  status: method({}).returns<ControlStatus>(),
  calls: method({}).returns<readonly ControlCall[]>(),
  seats: method({}).returns<readonly ControlSeat[]>(),
  trunks: method({}).returns<readonly ControlTrunk[]>(),
  /** The queue entries in the order in which they are served. */
  queue: method({}).returns<readonly ControlEntry[]>(),
  /** The five results above in one response, because panels poll several times per second. */
  snapshot: method({ knownSeats: optional(string) }).returns<ControlSnapshot>(),
  /** Returns a counter as soon as it differs from `rings`, or else after 8 s. It changes when a call rings a seat. */
  waitForRing: method({ rings: integer(0) }).returns<{ readonly rings: number }>(),
  directory: method({}).returns<ControlDirectory>(),

  /** Runs a feature code as the seat's agent would dial it, e.g. `{command: 'login', numbers: ['1001', '4001']}`. */
  commandSeat: method({
    seat: shortText,
    command: shortText,
    numbers: optional(array(string)),
    /** For `login`: the caller has authenticated the agent, and `numbers` has no PIN. */
    isAuthenticated: optional(boolean),
  }).returns<{ readonly outcome: string }>(),
  /** Operates the seat's phone, on whichever node has the call. The outcome is a `PhoneOutcome`. */
  controlPhone: method({ seat: shortText, command: phoneCommand }).returns<{ readonly outcome: string }>(),
  /**
   * Applies the trigger rules to a call. Requires either `key`, a DTMF digit, or `text` and its `source`, a person or a
   * recogniser. `confidence` defaults to 1.
   */
  trigger: method({
    call: shortText,
    key: optional(shortText),
    text: optional(text(1000)),
    source: optional(shortText),
    confidence: optional(number(0, 1)),
  }).returns<TriggerResult>(),
  /** Takes a text as if the demo's patient had said it. Outside the demo nothing is heard (demo-phone.ts). */
  demoSay: method({ call: shortText, text: text(200) }).returns<{ readonly isHeard: boolean }>(),
  /** Returns what the IVR has last said to the demo's patient. Empty outside the demo. */
  demoCaption: method({}).returns<readonly SpeechSegment[]>(),
  /** Escalates a call as the agent's hot key does. The outcome is `done`, `already` or `tooLate`. */
  escalate: method({ call: shortText }).returns<{ readonly outcome: string }>(),
  /** Closes a keyword alert. Without an open alert, a false alarm undoes what a spoken phrase has done to the call. */
  dismissKeywordAlert: method({ call: shortText, isFalseAlarm: boolean }).returns<{
    readonly isDismissed: boolean;
  }>(),
  undoEmergency: method({ call: shortText }).returns<{ readonly isUndone: boolean }>(),
  /** Cancels an emergency's callbacks on this node. With `endsCall`, a caller who is on the line is hung up too. */
  closeEmergency: method({ call: shortText, endsCall: boolean }).returns<{ readonly isClosed: boolean }>(),
  /** Calls the external emergency number as an emergency from `caller` would. Takes up to 100 s. */
  testDutyMobile: method({ caller: optional(shortText) }).returns<DutyMobileResult>(),
  endCallback: method({ call: shortText }).returns<{ readonly isEnded: boolean }>(),
  /** Postpones a callback while an agent has its task. It fails for an emergency, and once a seat rings for it. */
  holdCallback: method({ call: shortText, forMs: integer(0) }).returns<{ readonly isHeld: boolean }>(),
  /** Lists the unhandled messages, which light the phones' message lamps. The panel repeats it after a restart. */
  setVoicemails: method({
    voicemails: array(object({ callId: shortText, departmentId: shortText })),
  }).returns<{
    readonly done: true;
  }>(),
  /**
   * Returns the lines of a call's transcript that follow the one with the ID `after`. There are none unless the seat is
   * connected to the call, or was last.
   */
  transcript: method({
    call: shortText,
    seat: shortText,
    after: optional(shortText),
  }).returns<LiveTranscript>(),
  /** Reads the shared secret from the telephony config again. Calls and the link to the partner are not affected. */
  reloadKeys: method({}).returns<{ readonly done: true }>(),
  /** Starts or stops draining. Returns the number of calls that remain. */
  drain: method({ isDraining: boolean }).returns<{ readonly isDraining: boolean; readonly calls: number }>(),

  /** Called every few seconds by the node service, which alone may read the firewall's counters. */
  reportMediaFlows: method({ flows: array(mediaFlow) }).returns<{ readonly done: true }>(),

  /** Places a call through this node's media relay only. `fault` is absent if there was audio both ways. */
  selfTest: method({}).returns<{ readonly fault?: string }>(),
  /** Presses the emergency key in calls to a routing rule's number, which never leave the process. */
  testEmergencyKey: method({ number: shortText }).returns<readonly KeyTestResult[]>(),
  /** Says A-law audio, in base64, in such a call to the main number. This node's recogniser hears it. */
  testSpeech: method({ audio: text() }).returns<SpeechTestResult>(),
  /** Applies the phrases and the triage that are in force to a text. It affects no call. */
  testMeaning: method({ text: string }).returns<SpeechMeaning>(),
  testCalls: method({}).returns<{ readonly isOn: boolean; readonly tests: readonly ScheduledTest[] }>(),
  /** Places a test call and returns when it has ended. */
  runTestCall: method({ number: shortText, trunk: shortText }).returns<ScheduledTest>(),

  /** For a DR node. The role itself is set by the node service (cluster/site-role). */
  drStatus: method({}).returns<ControlDrStatus>(),
  /**
   * Calls the hospital's ordinary number over a trunk, by default the first that is up, and checks that the carrier
   * delivers it to this site with audio both ways. Returns within 8 s. No seat rings here, and a fenced site rejects it.
   */
  runSiteTestCall: method({ trunk: optional(shortText) }).returns<ControlSiteTest>(),

  routing: method({}).returns<ControlConfig<Routing>>(),
  routingVersions: listVersions,
  proposeRouting: propose,
  /** Starts replaying recent calls against a version. */
  dryRunRouting: method({ version, by }).returns<ControlDryRun>(),
  /** The latest dry run; null if none has run since call control started. */
  routingDryRun: method({}).returns<ControlDryRun | null>(),
  activateRouting: activate,
  rollBackRouting: rollBack,

  settings: method({}).returns<ControlConfig<Settings>>(),
  settingsVersions: listVersions,
  proposeSettings: propose,
  activateSettings: activate,
  rollBackSettings: rollBack,

  flows: method({}).returns<ControlConfig<Flows>>(),
  flowsVersions: listVersions,
  /** Returns the content of any stored version. */
  flowsVersion: method({ version }).returns<Flows>(),
  proposeFlows: propose,
  /** Also rejects a changed flow whose prompts or departments do not exist. */
  activateFlows: activate,
  rollBackFlows: rollBack,

  changeStaff: method({ change: staffChange, by }).returns<{ readonly done: true }>(),

  ...DEVICE_METHODS,
  ...CONFERENCE_METHODS,
  ...CONVERSATION_METHODS,
};

export type CallControlContract = typeof CALL_CONTROL_CONTRACT;

export interface DutyMobileRefusal {
  readonly trunkId: string;
  readonly status: number;
  readonly diagnosis: Diagnosis;
  readonly traceId: string;
}

export interface DutyMobileResult {
  /** The trunks that refused the call, even if a later one took it. */
  readonly refusals?: readonly DutyMobileRefusal[];
  /**
   * `notAccepted`: something answered and pressed no key. `loops`: the call came back to the hospital. `publicService`, `inUse`:
   * the number was not dialled.
   */
  readonly outcome:
    | 'accepted'
    | 'loops'
    | 'inUse'
    | 'notAccepted'
    | 'noAnswer'
    | 'failed'
    | 'publicService'
    | 'notConfigured';
  /** The last trunk that was tried, and the SIP status with which the call failed there. */
  readonly trunkId?: string;
  readonly status?: number;
}
