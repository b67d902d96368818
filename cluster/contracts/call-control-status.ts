/**
 * Results of call control's status methods. A panel also receives them from the other nodes, which may run another
 * release: it ignores unknown fields, and fields that older releases lack are optional.
 */
import type { ControlConference } from './call-control-conference.js';
import type { EmergencyReport } from '../schema/emergencies.js';
import type { ServiceAlarm } from './recorder.js';
import type { SpeechStatus } from './speech.js';

export interface LiveRecordsStatus {
  readonly isReachable: boolean;
  /** Number of records whose latest value has not been written to Redis. */
  readonly unsent: number;
}

export interface ControlParty {
  readonly kind: 'trunk' | 'seat';
  readonly trunkId?: string;
  readonly number?: string;
  readonly seatId?: string;
  /** Set if the trunk leads to another node, at which an agent has answered. */
  readonly nodeId?: string;
}

/**
 * - `never`: the policy forbids recording. `off`: an agent may start it.
 * - `notice`: the notice is playing or due. `declined`: a party has refused.
 * - `failed`: the call should be recorded, but the notice could not be played or nothing is being stored.
 */
export type RecordingStatus = 'never' | 'off' | 'notice' | 'declined' | 'recording' | 'paused' | 'failed';

export interface ControlCall {
  readonly callId: string;
  readonly name: string;
  readonly direction: string;
  readonly dialled: string;
  /** The number from which the carrier diverted the call; empty if withheld. */
  readonly divertedFrom?: string;
  /** The call application that is talking to the caller, such as `ivr`. */
  readonly application?: string;
  /** The step that the caller has reached in it. */
  readonly applicationStep?: string;
  readonly queuePosition?: {
    readonly departmentId: string;
    readonly priority: number;
    readonly arrivedWallMs: number;
    readonly trigger?: string;
    /** The queue entry before a DTMF digit or keyword moved the call. */
    readonly movedFrom?: object;
  };
  readonly openedWallMs: number;
  /** The department whose queue the call came through; still set after it is answered. */
  readonly departmentId?: string;
  /** Still set after the call is answered, and during a callback to the patient. */
  readonly isEmergency?: boolean;
  /** The call or conversation that this callback returns. */
  readonly ofCallId?: string;
  /** The dialer has placed the call. */
  readonly isAutomated?: boolean;
  /** An outside caller made it an emergency before it was first answered. This widens break-glass access. */
  readonly hasArrivedAsEmergency?: boolean;
  /** An emergency caller has been on hold, or without a person, for too long. */
  readonly emergencyAlert?: {
    readonly kind: 'held' | 'unanswered' | 'noAudio';
    readonly sinceWallMs: number;
  };
  /** A connected emergency that does not count as a conversation yet, so a hang-up would leave it open. */
  readonly isUnconfirmed?: boolean;
  readonly ringingSeatIds?: readonly string[];
  /** The home node of the service address that received the call. */
  readonly homeNodeId: string;
  /** The number of lines in the live transcript on this node. */
  readonly transcriptLines?: number;
  readonly caller: ControlParty;
  readonly other?: ControlParty;
  readonly holdingSeatIds?: readonly string[];
  /** The call in which the agent of `other` is consulting while this one waits. */
  readonly consultationCallId?: string;
  readonly recording?: RecordingStatus;
  /** The caller has said this configured emergency phrase, and the call has been neither escalated nor cleared. */
  readonly keywordAlert?: {
    readonly ruleId: string;
    readonly phrase: string;
    readonly sinceWallMs: number;
    readonly isUnsure?: boolean;
  };
  /** The keyword rule that best describes what the caller wants. */
  readonly intent?: {
    readonly ruleId: string;
    /** The configured phrase that matched; empty if the caller's words resemble an example. */
    readonly phrase?: string;
    readonly departmentId?: string;
    readonly disposition?: string;
  };
  /** The codes of the specialties that the caller's words point to, best first. */
  readonly specialties?: readonly string[];
  /** Present once the call has had a guest. */
  readonly conference?: ControlConference;
}

export interface ControlSeat {
  readonly seatId: string;
  readonly extension: string;
  readonly agentId?: string;
  readonly state: string;
  readonly stateSinceWallMs: number;
  readonly reason?: string;
  readonly departmentIds: readonly string[];
  /** Those of `departmentIds` for which the agent lacks a licence or course. Absent if there are none. */
  readonly barredDepartmentIds?: readonly string[];
  readonly takesEmergencies: boolean;
  readonly isReachable: boolean;
  /** The agent is logged out when the current call ends. */
  readonly isLeaving: boolean;
  /** The last queue call has no disposition yet. */
  readonly hasCallToNote: boolean;
  /** The current call, or the call in wrap-up. */
  readonly callId?: string;
  /** The node whose state of this seat is authoritative. */
  readonly dispatchNode?: string;
}

export interface ControlEntry {
  readonly callId: string;
  readonly departmentId: string;
  readonly priority: number;
  readonly arrivedWallMs: number;
  readonly emergency?: {
    readonly sinceWallMs: number;
    readonly trigger: string;
    readonly isExternalRinging: boolean;
  };
  readonly offer?: { readonly seatIds: readonly string[]; readonly sinceWallMs: number };
  readonly mediaNode?: string;
  /** Present if the entry is a callback request and the caller is not on the line. */
  readonly callback?: {
    readonly number: string;
    readonly trunkId: string;
    readonly reason: 'requested' | 'lost' | 'abandoned';
    /** The emergency caller could not be reached or must not be dialled, and no more attempts are made. */
    readonly isGivenUp?: true;
    /** The emergency has had a conversation that may have been cut, and is dialled once. */
    readonly isLast?: true;
    readonly ofCallId?: string;
  };
}

/** Registration of a locally held service address with a carrier that requires it. */
export interface ControlRegistration {
  readonly homeNodeId: string;
  readonly isRegistered: boolean;
  /** Whether the carrier's last 200 has listed more than one binding of the account. */
  readonly listsOthers?: boolean;
  /** SIP status of the last REGISTER; 0 if not attempted yet, 408 if there was no response. */
  readonly lastStatus: number;
  readonly sinceWallMs: number;
}

export interface ControlTrunk {
  readonly trunkId: string;
  readonly registrations?: readonly ControlRegistration[];
  readonly isUp?: boolean;
  readonly lastStatus?: number;
  /** The trunk's certificate is not trusted, so nothing is sent to it. */
  readonly isUntrusted?: boolean;
  readonly sinceWallMs: number;
  /** Since when ordinary calls have found no free line. */
  readonly fullSinceWallMs?: number;
}

/** A test call over a trunk to one of the hospital's emergency numbers. */
export interface ControlTest {
  readonly number: string;
  readonly trunkId: string;
  readonly outcome?: string;
  /** The SIP status that ended the call. */
  readonly status?: number;
  readonly returnedMs?: number;
  readonly atWallMs?: number;
  readonly failuresInARow: number;
  /** The caller ID with which the call last came back without its mark. */
  readonly returnsAs?: string;
  readonly isOverdue?: boolean;
}

/** Result of the last reconciler check for inconsistencies left by crashes and lost messages. */
export interface ControlFinding {
  readonly what: string;
  readonly wrong: number;
  /** Repairs since call control started. */
  readonly repaired: number;
  /** When the check last ran; undefined if it has not run yet. */
  readonly atWallMs?: number;
}

/** Outcome for the calls of an address that this node took over. */
export interface TakeoverReport {
  /** Home node ID of the address. */
  readonly homeNodeId: string;
  /** The previous holder. */
  readonly from: string;
  readonly to: string;
  readonly generation: number;
  readonly atWallMs: number;
  /** False if the holder crashed or stalled rather than being moved by command. */
  readonly isPlanned: boolean;
  /** Number of calls that resumed. */
  readonly kept: number;
  readonly lost: number;
  /** Time from when call control learned of the takeover until the calls resumed. */
  readonly tookMs: number;
}

/** A source whose audio was rejected, in a call in which no other source was accepted for that party. */
export interface ControlRejectedMedia {
  /**
   * `firewall`: the source is outside the media networks. `sdpMismatch`: it is not the address and port in the party's
   * SDP. `sourceChanged`: it is not the source that rtpengine has learned.
   */
  readonly reason: 'firewall' | 'sdpMismatch' | 'sourceChanged';
  /** The rejected source and the one that rtpengine expects, as `address:port`. */
  readonly source: string;
  readonly expected: string;
  /** The seat or trunk ID. */
  readonly partyId: string;
  readonly isTrunk: boolean;
  readonly sinceWallMs: number;
}

/** What the promotion and failback plans need to know about call control on a DR node. */
export interface ControlDrStatus {
  /** Whether ordinary calls are accepted. Follows the site role file at once. */
  readonly isServing: boolean;
  /** The trunks to which this node is registered. On standby it becomes empty once the carriers have been told. */
  readonly registeredTrunkIds: readonly string[];
  /** The trunks with `drWay: registers` that have not accepted a registration yet. Empty on standby. */
  readonly unregisteredTrunkIds: readonly string[];
  /** Connected, ringing and queued calls. A failback waits for 0. */
  readonly calls: number;
  /** The calls with a CDR that this process has opened. */
  readonly opened: number;
  /** Ready agents whose phones are registered here. */
  readonly seatsReady: number;
  /** What was taken over from the store since the promotion; null until the store has been read. */
  readonly recovered: {
    readonly logins: number;
    readonly callbacks: number;
    readonly closedCdrs: number;
  } | null;
}

/** The result of a test call to the hospital's ordinary number. */
export interface ControlSiteTest {
  readonly number: string;
  readonly trunkId: string;
  /** `ok`, or how far the call got: `notSent`, `notAnswered`, `notReturned`, `silentIn` or `silentOut`. */
  readonly outcome: string;
  /** The SIP status that ended the call. */
  readonly status?: number;
  readonly returnedMs?: number;
}

export interface ControlStatus {
  readonly calls: number;
  readonly opened: number;
  readonly waiting: number;
  readonly seatsReady: number;
  readonly isMediaReachable: boolean;
  /** Whether the SIP engine is connected. */
  readonly isEngineConnected: boolean;
  /** Whether the partner has a replica of the SIP engine's dialog state; null if unknown. */
  readonly replicas?: { readonly isHeld: boolean; readonly sinceWallMs: number } | null;
  readonly isDraining?: boolean;
  /** This is a DR node that has been promoted and serves the hospital. */
  readonly isDrServing?: boolean;
  /** More ordinary calls are arriving than the node can serve. */
  readonly isOverloaded?: boolean;
  readonly rejectedMedia?: readonly ControlRejectedMedia[];
  readonly reconciled?: readonly ControlFinding[];
  /** This node's last takeover of each address. */
  readonly takeovers?: readonly TakeoverReport[];
  /** Null if the node has no partner. */
  readonly partner?: { readonly isLinked: boolean; readonly sinceWallMs: number } | null;
  readonly tests?: readonly ControlTest[];
  readonly routing?: { readonly version: number; readonly refused: number | null };
  readonly records?: {
    readonly backlog?: {
      readonly entries: number;
      readonly oldestAgeMs: number;
      readonly isStoreReachable: boolean;
    };
  };
  readonly liveState?: LiveRecordsStatus;
  /** Absent if speech is not enabled on the node. It has only `problem` if the speech process does not answer. */
  readonly speech?: { readonly status?: SpeechStatus; readonly problem?: string };
  /** The panel shows each with the texts `alarm.calls.<code>` and `alarm.calls.<code>.next`. */
  readonly alarms?: readonly ServiceAlarm[];
  /** The reports to the list of emergencies that a panel's replica may lack. */
  readonly emergencies?: readonly EmergencyReport[];
}

export interface ControlSnapshot {
  readonly status: ControlStatus;
  readonly calls: readonly ControlCall[];
  readonly seats: readonly ControlSeat[];
  /** A hash of the seats (known-seats.ts). */
  readonly seatsRevision: string;
  readonly trunks: readonly ControlTrunk[];
  readonly queue: readonly ControlEntry[];
}
//use
