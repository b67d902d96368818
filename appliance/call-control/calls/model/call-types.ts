/**
 * The types of a call: its parties, the events that it handles and the effects that it requests. All are plain JSON
 * data.
 */
import type { GuestRole } from '#cluster/contracts/call-control-conference.js';
import type { RetentionClass } from '#cluster/contracts/recorder.js';
import type { KeypadSurvey } from '#cluster/contracts/surveys.js';
import type { AgentOutcome } from '#cluster/schema/emergencies.js';
import type { EarlyMedia, EndedBy } from '../../ports/signalling-port.js';
import type { RtpEndpoint } from '../../ports/tap-port.js';

export type Party =
  /**
   * An external party on a trunk.
   * @property number The normalised number; empty if withheld.
   * @property withheldNumber The number that the carrier asserted for a caller who requested privacy. Used only by
   *   `shownNumber`.
   */
  | {
      readonly kind: 'trunk';
      readonly trunkId: string;
      readonly number: string;
      readonly withheldNumber?: string;
      /** See `Target`. A callback to this party dials the number in the same way. */
      readonly written?: string;
    }
  | { readonly kind: 'seat'; readonly seatId: string };

/** A dialog with one party, and its media. */
export interface Leg {
  /** `<call id>-<count>`; also the leg's tag in rtpengine. */
  readonly legId: string;
  readonly party: Party;
  /** The party's most recent SDP offer or answer. */
  readonly sdp: string;
  /** False for a caller whose INVITE has no final response yet. */
  readonly isAnswered: boolean;
  readonly isHolding: boolean;
  /** The hold was commanded from the workspace, and the phone does not know about it. */
  readonly isHeldByCommand?: boolean;
  /** When a transfer that this party asked for last failed. The party may not have noticed. */
  readonly transferFailedWallMs?: number | undefined;
  /** Who is at the far end of a trunk now, if the carrier has reported a change. Empty if withheld. */
  readonly connectedNumber?: string;
  /** The phone has not been told yet who is at the other end. */
  readonly isIdentityDue?: boolean;
  /** The leg's audio bypasses a failed rtpengine, so it cannot be counted and is assumed to flow. */
  readonly isUnmetered?: true;
}

/** The destination to ring. */
export type Target =
  | { readonly kind: 'seat'; readonly seatId: string }
  /** @property trunkIds The trunks to try, in order. */
  | {
      readonly kind: 'trunk';
      readonly trunkIds: readonly string[];
      readonly number: string;
      /** The number as it was dialled or presented, which decides on the 0 before a mobile. */
      readonly written?: string | undefined;
      readonly redirect?: TrunkRedirect;
    };

/** Where the carrier of a target's first trunk has redirected the call. */
export interface TrunkRedirect {
  readonly number: string;
  readonly host: string;
  readonly port: number;
  /** The number of redirects so far, including this one. */
  readonly count: number;
}

export interface RingingLeg {
  readonly legId: string;
  readonly target: Target;
  /** The queue offer that this leg serves; undefined for a directly dialled leg. */
  readonly offerId: string | undefined;
  readonly hasRung: boolean;
}

/** A call's position in a queue. */
export interface QueuePosition {
  readonly departmentId: string;
  readonly priority: number;
  readonly skills: readonly string[];
  /** When the caller started waiting. Never reset. */
  readonly arrivedWallMs: number;
  /** What made the call an emergency; undefined for an ordinary call. */
  readonly trigger: string | undefined;
  /**
   * When the call became an emergency, which determines the escalation stage. Older releases omit it, and escalation
   * then restarts.
   */
  readonly urgentSinceWallMs?: number | undefined;
  /** The position before a DTMF or keyword trigger moved the call. */
  readonly movedFrom?: Pick<QueuePosition, 'departmentId' | 'priority' | 'skills'> | undefined;
  /**
   * The caller requested a callback and called again before it was made. The callback is reinstated unless this call is
   * answered.
   */
  readonly isPromised?: true;
}

export type CallDirection = 'inbound' | 'internal' | 'outbound';

export type CallStateName = 'waiting' | 'connecting' | 'talking' | 'ended';

/** Why a call ended. These values are stable because CDRs and statistics use them. */
export type EndReason =
  /** Either party hung up after being connected. */
  | 'completed'
  /** The caller hung up before the call was answered. */
  | 'abandoned'
  | 'refused'
  | 'busy'
  | 'noAnswer'
  /** The call exceeded the department's maximum waiting time. */
  | 'maxWait'
  /** The department was closed and no other department covers for it. */
  | 'closed'
  /** The caller requested a callback and keeps the queue position. */
  | 'callback'
  /** The call ended in a call application such as the IVR, without being queued. */
  | 'selfService'
  /** The other party moved to another call. */
  | 'transferred'
  | 'mediaFailed'
  | 'closedByOperator'
  /** A software fault; see the log. */
  | 'internalError';

/** A callback request: the queue position of a caller who is no longer on the line. */
export interface CallbackRequest {
  readonly entryId: string;
  readonly queuePosition: QueuePosition;
  /** The caller's number in the trunk's format. */
  readonly number: string;
  readonly trunkId: string;
  /** `lost` means that the call was dropped, and `abandoned` that an emergency caller hung up unanswered. */
  readonly reason: 'requested' | 'lost' | 'abandoned';
  /** The call that originally held the queue position. */
  readonly ofCallId: string;
  /** Number of attempts, including this one. */
  readonly attempts: number;
  /** The SIP status of the last failed attempt. */
  readonly status?: number;
  /** See `Callback`. */
  readonly isLast?: true;
}

/** The emergency callback that a later call from its number has cancelled. It returns if that call is a nuisance. */
export interface DisplacedCallback {
  readonly queuePosition: QueuePosition;
  /** The `Callback` of its queue entry. */
  readonly callback: Omit<CallbackRequest, 'entryId' | 'queuePosition' | 'status'> & {
    readonly homeNodeId: string;
    readonly dueWallMs: number;
  };
}

/** The copy of one party's audio that rtpengine sends for a media tap. */
export interface TapStream {
  /** The name of the tap. */
  readonly name: string;
  readonly legId: string;
  readonly mediaCallId: string;
  /** The copy's tag in rtpengine. Never reused. */
  readonly tapId: string;
  /** The address from which the packets are sent. */
  readonly source: RtpEndpoint;
}

/** What a call keeps about its recording (recording/model/recording-state.ts). */
export interface CallRecordingState {
  /** Undefined until the recording starts. */
  readonly state?: 'recording' | 'paused' | 'stopped';
  /** The highest class under which the call has been recorded; undefined until the recording starts. */
  readonly retentionClass?: RetentionClass;
  /** An agent has started the recording, and the notice has not been answered yet. */
  readonly isRequested?: boolean;
  readonly consent?:
    | {
        readonly answer: 'accepted' | 'declined';
        /** The hash of the notice. */
        readonly notice: string;
        /** The external party that heard it; undefined in an internal call. */
        readonly legId: string | undefined;
      }
    | undefined;
  /** How often another process has adopted the recorded call. */
  readonly generation?: number;
}

/** An emergency that the caller has described during a conversation, or a possible one anywhere. */
export interface KeywordAlert {
  readonly ruleId: string;
  /** The phrase as it is configured, or the category of triage. */
  readonly phrase: string;
  readonly isUnsure?: boolean;
  /** The entry in the trigger log. */
  readonly triggerId: string;
  readonly sinceWallMs: number;
}

/** What the keyword rules have found in a call (routing/spoken-triggers.ts). */
export interface CallKeywords {
  /** Set until the call is escalated or a person dismisses it. */
  readonly alert?: KeywordAlert | undefined;
  /** Triage has led to an escalation, so undoing it reports a false alarm. */
  readonly isByTriage?: true;
  /** See routing/queue-question.ts. */
  readonly isAskedInQueue?: true;
  /** The ID of the rule with the highest precedence that has matched. */
  readonly intentId?: string;
  /** The configured phrase by which it matched; empty for an example. */
  readonly intentPhrase?: string;
  /** The codes of the specialties that the caller's words have last pointed to, best first. */
  readonly specialties?: readonly string[];
  /** The configured phrases that have already alerted or moved the call. */
  readonly handled?: readonly string[];
}

/** A party beyond the call's two: an added clinician or external number, or a supervisor (conference/). */
export interface Guest {
  /** Not answered, and without an SDP, while it rings. */
  readonly leg: Leg;
  readonly role: GuestRole;
  /** A guest has an rtpengine session of its own, whose other party is the mixer. */
  readonly mediaCallId: string;
  /** The leg of the agent who added the guest, or who is being monitored. */
  readonly agentLegId: string;
  /** The account of a monitoring supervisor. */
  readonly accountId?: string;
  readonly isOnCall?: boolean;
}

export interface ConferenceState {
  readonly guests: readonly Guest[];
  /** The number of guests so far. */
  readonly count: number;
  /** The last participant that did not answer, until another guest is added. */
  readonly failure?: { readonly guest: Guest; readonly status: number } | undefined;
  /** From where the mixer sends the guests' audio to the recorder. */
  readonly recordingSource?: RtpEndpoint | undefined;
}

/** Set before the two parties are connected to the mixer, and cleared after they are bridged directly again. */
export interface MixingState {
  readonly mediaCallId: string;
  readonly legIds: readonly string[];
  readonly sinceWallMs: number;
}

/** The call application that talks to the caller (calls/call-applications.ts). */
export interface CallApplicationState {
  readonly name: string;
  /** The application's own JSON data. */
  readonly state: object;
  /** The CDR event to write when the application ends. Unless it has the detail `exit`, the cause is added as that. */
  readonly exitStep: CallStep;
  /** The call's end reason if the caller hangs up in the application. Default: `selfService`. */
  readonly endReason?: EndReason;
}

/** The survey that the caller gets when this agent hangs up (call-survey.ts). */
export interface PlannedSurvey extends KeypadSurvey {
  readonly departmentId: string;
  readonly agentLegId: string;
  /** Keeps the agent in the CDR if another process adopts the call during the survey. */
  readonly seatId: string;
  readonly startedWallMs?: number;
}

/** The state of the survey's call application. */
export interface SurveyProgress {
  readonly answers: readonly number[];
  /** How often the current question has gone unanswered. */
  readonly misses: number;
  readonly isOver: boolean;
}

/** `held`: an agent has put the caller on hold or is consulting. `alone`: no person is with the caller. */
export type Attendance = 'talking' | 'held' | 'alone';

/** The state of an emergency call's supervisor (emergency/model/supervision.ts). */
export interface Supervision {
  readonly attendance: Attendance;
  readonly sinceWallMs: number;
  /** The queue for a call that has not come from one. */
  readonly departmentId: string;
  /** Set until the attendance changes or, for `noAudio`, until the helper is heard. */
  readonly alert?: 'held' | 'unanswered' | 'noAudio' | undefined;
  /** When the caller is next told how to get other help; undefined before the first time. */
  readonly adviceDueWallMs?: number;
}

/**
 * Why an emergency call needs nothing more (call-outcome.ts). `closed` is an act in the panel. `moved` means that another
 * call or node is now in charge of the caller.
 */
export interface EmergencyOutcome {
  readonly kind: AgentOutcome | 'conversation' | 'closed' | 'moved';
  /** Who talked with the caller or pressed the keys; undefined for a user of the panel. */
  readonly by?: Party | undefined;
}

export interface CallState {
  readonly callId: string;
  /** Call-ID of the initial INVITE. */
  readonly sipCallId: string;
  /** The home node of the service address on which the call arrived. The call moves with that address. */
  readonly homeNodeId: string;
  readonly name: CallStateName;
  readonly direction: CallDirection;
  /** User part of the Request-URI of the first INVITE. */
  readonly dialled: string;
  /** The number from which the carrier diverted the call; empty if withheld. */
  readonly divertedFrom?: string;
  readonly mediaCallId: string;
  /** The originating party or, after that party has transferred the call, the transferee. */
  readonly caller: Leg;
  /** The connected party or, during a transfer, the transferor while still on the line. */
  readonly other: Leg | undefined;
  /** Ringing legs, keyed by leg ID. */
  readonly ringing: Readonly<Record<string, RingingLeg>>;
  /** Undefined if the call is not queued. */
  readonly queuePosition: QueuePosition | undefined;
  /** The leg being bridged; set in the `connecting` state. */
  readonly joining: Joining | undefined;
  /** The pending transfer: the leg that requested it and the seat to recall if the target fails. */
  readonly transfer: Transfer | undefined;
  readonly legsMade: number;
  /** Number of consecutive answered legs that rtpengine could not bridge. */
  readonly joinsFailed: number;
  readonly openedWallMs: number;
  /** When the call was first connected; undefined if it has not been yet. */
  readonly answeredWallMs: number | undefined;
  /** Whether the call was an emergency when it was answered. */
  readonly isEmergency: boolean;
  /** An outside caller made it an emergency before it was first answered. This widens break-glass access. */
  readonly hasArrivedAsEmergency?: boolean;
  /**
   * Whether one party's media was ever blocked while the other heard music on hold. An rtpengine replica may still have
   * that block.
   */
  readonly wasSilenced: boolean;
  /**
   * The rtpengine session whose SRTP counters may be out of sync. While it equals `mediaCallId`, an SRTP rekey is due
   * on any node that holds the call.
   */
  readonly rekeyDueMediaCallId?: string;
  /** Set on the consultation call of an attended transfer that an agent has commanded. */
  readonly consultation?: Consultation;
  /** The trigger log entry that last escalated or moved the call. Stored so that it can be undone after a takeover. */
  readonly triggerId?: string;
  readonly keywords?: CallKeywords;
  readonly tapStreams?: readonly TapStream[];
  readonly recording?: CallRecordingState;
  /** The department for which an agent has dialled this call, such as that of a task. */
  readonly recordAs?: string;
  readonly conference?: ConferenceState;
  readonly survey?: PlannedSurvey;
  readonly mixing?: MixingState | undefined;
  /**
   * Set once the caller has started to leave a message.
   * @property queuePosition Where the callback is requested if the call ends without reaching an agent.
   */
  readonly voicemail?: { readonly queuePosition: QueuePosition; readonly isRecording: boolean };
  /** Set only while the call is `waiting` and neither queued nor ringing anywhere. */
  readonly application?: CallApplicationState | undefined;
  /** The queue that gets the caller if the application fails, or if its target or a direct number does not answer. */
  readonly fallback?: QueuePosition | undefined;
  /** Set on a call that the dialer has placed. Its `caller` leg is the callee. */
  readonly automated?: { readonly id: string; readonly claim: string };
  /** Set on a callback call: the request that it serves. */
  readonly callback?: CallbackRequest;
  readonly displaced?: DisplacedCallback | undefined;
  /** Set for a queue call, which requires wrap-up by the seat that answered it. */
  readonly departmentId: string | undefined;
  /** The priority with which the call last left a queue. It applies again if the call returns there. */
  readonly priority?: number;
  readonly supervision?: Supervision | undefined;
  /** The agent's leg in an emergency, while that phone sends no audio, and does not respond or has never been heard. */
  readonly silentLegId?: string | undefined;
  /** The leg that has exchanged audio with the emergency caller, and since when the two have been connected. */
  readonly conversation?: { readonly legId: string; readonly sinceWallMs: number } | undefined;
  /** The leg that is connected to the emergency caller, while there is doubt that a person is on it. */
  readonly unheardLegId?: string | undefined;
  /** The agent's leg in an emergency, while its phone sends no audio and is late with a response. It may be dead. */
  readonly overdueLegId?: string | undefined;
  /**
   * The outcome that a person has given during the call. It becomes `emergencyOutcome`, however the call ends. The partner node reads
   * this field during a rolling upgrade, so it keeps this name.
   */
  readonly word?: EmergencyOutcome | undefined;
  /** Set as the call ends. An emergency call that ends without one is still open. */
  readonly emergencyOutcome?: EmergencyOutcome;
  /** The node that has offered this emergency to this one. */
  readonly handedOverBy?: string;
  /** The call at that node, which is sent the outcome that the agent enters. */
  readonly origin?: CallOrigin | undefined;
  readonly endReason: EndReason | undefined;
}

export interface CallOrigin {
  readonly callId: string;
  readonly homeNodeId: string;
}

/** A leg that has answered but is not bridged yet. */
export interface Joining {
  readonly leg: Leg;
  /** The offer to claim from the ACD; undefined if no claim is needed. */
  readonly offerId: string | undefined;
}

export interface Transfer {
  readonly byLegId: string;
  /** Whether the transferor sent a REFER and expects NOTIFYs (RFC 3515). */
  readonly isReferred: boolean;
  /** The REFER was sent in the consultation, so this call's dialog has no subscription and gets no NOTIFY. */
  readonly isReversed?: true;
  /** The seat to recall if the target does not answer and the transferor has already hung up. */
  readonly recallSeatId: string | undefined;
  /** The call in which the transferor is consulting. This call waits for it, neither queued nor ringing. */
  readonly consultationCallId?: string | undefined;
}

export type TransferDestination = Target | { readonly kind: 'queue'; readonly queuePosition: QueuePosition };

export interface Consultation {
  /** The call that is on hold. */
  readonly ofCallId: string;
  /** The consulting agent's seat, and its leg, which comes from the held call. */
  readonly seatId: string;
  readonly legId: string;
  /** Whether the held call requires wrap-up. */
  readonly needsWrapUp: boolean;
  /** Set when the consultation call ends, if it leaves anything to the held call. */
  readonly handover?: Handover | undefined;
}

export type Handover =
  /** The agent returns. */
  { readonly kind: 'returned'; readonly leg: Leg } | TransferTarget;

/** What a consultation gives to the held call when the agent leaves. */
export type TransferTarget =
  /** The consulted party takes the call. */
  | ({ readonly kind: 'consulted' } & ConsultedLeg)
  /** The agent has left before the destination answered. */
  | { readonly kind: 'unanswered'; readonly to: TransferDestination };

/** The consulted party of an attended transfer, with the context of the consultation call. */
export interface ConsultedLeg {
  readonly leg: Leg;
  /** Whether the consultation was an emergency call. Older releases omit this. */
  readonly isEmergency?: boolean;
  /** Undefined if the party was dialled directly. */
  readonly departmentId?: string | undefined;
}

/** Describes a department that cannot serve the call. */
export interface Unserved {
  /** Needed only if the call is not queued there. */
  readonly departmentId?: string;
  readonly hasVoicemail?: true;
}

/** The state of the call application that takes a message for a closed or overloaded department. */
export interface MailboxState {
  readonly reason: 'maxWait' | 'closed';
  /** No message is taken. */
  readonly isAnnouncementOnly?: boolean;
  readonly queuePosition: QueuePosition;
}

export type CallEvent =
  /**
   * @property rule The ID of the routing rule that chose the queue, if any.
   * @property urgentSinceWallMs Set for an emergency that has already waited at another node.
   */
  | {
      readonly kind: 'queued';
      readonly queuePosition: QueuePosition;
      readonly rule?: string;
      readonly urgentSinceWallMs?: number;
    }
  | { readonly kind: 'dialled'; readonly target: Target; readonly fallback?: QueuePosition | undefined }
  /** The caller's INVITE, first received by the previous process, has been redelivered to this one. */
  | { readonly kind: 'callerBack'; readonly isAnswered: boolean }
  /** Our 200 OK has been sent. */
  | { readonly kind: 'callerAnswered' }
  | { readonly kind: 'callerAnswerFailed'; readonly status: number }
  /** The ACD offers the call to a seat. */
  | { readonly kind: 'seatOffered'; readonly offerId: string; readonly seatId: string }
  /** @property isTaken Whether another seat answered the call. */
  | {
      readonly kind: 'offerWithdrawn';
      readonly offerId: string;
      readonly seatId: string;
      readonly isTaken?: boolean;
    }
  | { readonly kind: 'legRinging'; readonly legId: string; readonly early?: EarlyMedia }
  | { readonly kind: 'legAnswered'; readonly legId: string; readonly sdp: string }
  /** @property status SIP status code; 408 if there was no response. */
  | {
      readonly kind: 'legFailed';
      readonly legId: string;
      readonly status: number;
      /** Wardline could not set up the audio, so no INVITE was sent. */
      readonly isUnsent?: true;
    }
  | { readonly kind: 'legRedirected'; readonly legId: string; readonly redirect: TrunkRedirect }
  /** Another seat takes the ringing call. Its leg is answered and has media in another session. */
  | { readonly kind: 'pickedUp'; readonly leg: Leg }
  | { readonly kind: 'diverted'; readonly from: string }
  /** @property number The number that the leg's carrier has asserted; empty if withheld. */
  | { readonly kind: 'identityReceived'; readonly legId: string; readonly number: string }
  | { readonly kind: 'identitySent'; readonly legId: string }
  /** The ACD's reply to a claim: the seat gets the call, or the offer is no longer valid. */
  | { readonly kind: 'offerGranted'; readonly offerId: string; readonly seatId: string }
  | { readonly kind: 'offerOver'; readonly offerId: string; readonly seatId: string }
  /**
   * The legs are bridged.
   * @property sdp The leg's new answer, if it came from another call.
   */
  | { readonly kind: 'joined'; readonly legId: string; readonly sdp?: string; readonly isUnmetered?: true }
  | { readonly kind: 'joinFailed'; readonly legId: string; readonly status: number }
  /**
   * The leg ended by BYE, CANCEL, session timer or connection failure.
   * @property isLost Whether it was dropped rather than hung up.
   */
  | {
      readonly kind: 'legEnded';
      readonly legId: string;
      readonly by: EndedBy;
      readonly isLost?: boolean;
    }
  /**
   * A re-INVITE or UPDATE that we have answered.
   * @property isHold Whether the party has put the call on hold.
   */
  | {
      readonly kind: 'legRenegotiated';
      readonly legId: string;
      readonly sdp: string;
      readonly isHold: boolean;
    }
  | {
      readonly kind: 'transferRequested';
      readonly legId: string;
      readonly isReferred: boolean;
      /** See `Transfer`. */
      readonly isReversed?: boolean;
      /** The transferor is hung up at once. */
      readonly isBlind?: boolean;
      /** Undefined for a REFER that names a consultation, which may be on the partner. `targetFound` follows. */
      readonly to: TransferDestination | undefined;
    }
  /** @property target The SIP status, if there is none. */
  | { readonly kind: 'targetFound'; readonly byLegId: string; readonly target: TransferTarget | number }
  /** This leg's REFER has been rejected. */
  | { readonly kind: 'transferRefused'; readonly legId: string }
  /** Holds or resumes the call for this leg, whose phone sends no re-INVITE. */
  | { readonly kind: 'holdRequested'; readonly legId: string; readonly isHold: boolean }
  /** The leg moves to a consultation call. */
  | { readonly kind: 'consultationStarted'; readonly legId: string; readonly consultationCallId: string }
  | { readonly kind: 'consultationEnded'; readonly handover: Handover | undefined }
  /** Attended transfer, in the consultation call: the leg has moved to another call and this call ends. */
  | { readonly kind: 'legGiven'; readonly legId: string }
  /** The ACD moved the call to its overflow department. */
  | { readonly kind: 'overflowed'; readonly departmentId: string }
  | { readonly kind: 'movedByTrigger'; readonly queuePosition: QueuePosition }
  | { readonly kind: 'emergencyRaised'; readonly trigger: string }
  | { readonly kind: 'callbackDisplaced'; readonly displaced: DisplacedCallback | undefined }
  | { readonly kind: 'triggerNoted'; readonly triggerId: string }
  /** Has no effect while another alert is open. */
  | { readonly kind: 'keywordAlerted'; readonly alert: Omit<KeywordAlert, 'sinceWallMs'> }
  | { readonly kind: 'keywordsChanged'; readonly changes: CallKeywords }
  | { readonly kind: 'emergencyUndone' }
  /** Rings the external fallback number, or another node, while seats keep ringing. */
  | { readonly kind: 'externalRequested'; readonly target: Target }
  /** The node that this leg is ringing has no agent or does not respond, or the external number has no line for it. */
  | { readonly kind: 'legWithdrawn'; readonly legId: string }
  | { readonly kind: 'supervisionChanged'; readonly supervision: Supervision | undefined }
  /** The destination to which an emergency was transferred has not answered in time. */
  | { readonly kind: 'transferOverdue' }
  /** @property leg The agent's leg, which may be in a consultation call. */
  | { readonly kind: 'phoneSilent'; readonly leg: Leg; readonly sinceWallMs: number }
  | { readonly kind: 'phoneRecovered'; readonly legId: string }
  | { readonly kind: 'responseJudged'; readonly legId: string; readonly isOverdue: boolean }
  /** What the packet counts say about the leg that has an emergency caller (emergency/model/audio-evidence.ts). */
  | {
      readonly kind: 'audioJudged';
      readonly legId: string;
      readonly isTwoWay: boolean;
      readonly isUnheard: boolean;
    }
  /** A person says how the emergency has ended. The call continues. */
  | { readonly kind: 'outcomeGiven'; readonly outcome: EmergencyOutcome }
  /** A person ends the emergency and its call deliberately. */
  | { readonly kind: 'emergencyClosed'; readonly outcome: EmergencyOutcome }
  /** Nobody has answered the emergency. */
  | { readonly kind: 'adviceDue' }
  | ({ readonly kind: 'waitedTooLong' } & Unserved)
  | ({ readonly kind: 'departmentClosed' } & Unserved)
  /** The caller requested a callback instead of waiting. A call application gives the queue position. */
  | { readonly kind: 'callbackRequested'; readonly queuePosition?: QueuePosition }
  | {
      readonly kind: 'applicationStarted';
      readonly application: CallApplicationState;
      readonly fallback: QueuePosition | undefined;
    }
  | ({ readonly kind: 'applicationChanged'; readonly steps: readonly CallStep[] } & Omit<
      CallApplicationState,
      'name'
    >)
  | { readonly kind: 'applicationFailed' }
  /** The call has a new rtpengine session, and this leg has answered a re-INVITE for it. */
  | {
      readonly kind: 'mediaRenewed';
      readonly mediaCallId: string;
      readonly legId: string;
      readonly sdp: string;
    }
  /** rtpengine's SRTP packet counters may be out of sync with an endpoint's. */
  | { readonly kind: 'countLost' }
  /** rtpengine no longer has the call. */
  | { readonly kind: 'mediaLost' }
  /** Both parties are about to be blocked while they hear a notice. */
  | { readonly kind: 'silenced' }
  | { readonly kind: 'tapAdded'; readonly stream: TapStream }
  | { readonly kind: 'tapsRemoved'; readonly tapIds: readonly string[] }
  | { readonly kind: 'recordingChanged'; readonly recording: CallRecordingState; readonly step?: CallStep }
  | { readonly kind: 'guestAdded'; readonly guest: Guest }
  /** A guest has answered or sent a new offer. */
  | {
      readonly kind: 'guestNegotiated';
      readonly legId: string;
      readonly sdp: string;
      readonly isHold: boolean;
    }
  | { readonly kind: 'guestRoleChanged'; readonly legId: string; readonly role: GuestRole }
  /** @property status The SIP status, if the guest did not answer. */
  | { readonly kind: 'guestLeft'; readonly legId: string; readonly status?: number }
  | { readonly kind: 'guestsRecorded'; readonly source: RtpEndpoint | undefined }
  | { readonly kind: 'mixingChanged'; readonly mixing: MixingState | undefined }
  | { readonly kind: 'voicemailStarted'; readonly queuePosition: QueuePosition }
  | { readonly kind: 'voicemailEnded' }
  | { readonly kind: 'surveyPlanned'; readonly survey: PlannedSurvey }
  | { readonly kind: 'closeAsked'; readonly reason: EndReason };

export type CallEffect =
  /** Sends 180 Ringing to the caller. */
  | { readonly kind: 'ringBack' }
  /** Passes the callee's early media to the party that has dialled. */
  | { readonly kind: 'playEarlyMedia'; readonly legId: string; readonly early: EarlyMedia }
  /**
   * Starts the initial queue treatment. If a seat is free, the caller hears ringback and is answered with the greeting
   * and music on hold only if no agent picks up soon. Otherwise that happens immediately. Results in the same events as
   * `answerCaller`.
   */
  | { readonly kind: 'greetCaller' }
  /**
   * Sets up the caller's media in rtpengine, then sends 200 OK. Results in `callerAnswered` or `callerAnswerFailed`.
   */
  | { readonly kind: 'answerCaller' }
  /** Like `answerCaller`, without the greeting. If rtpengine fails, the caller keeps hearing ringback. */
  | { readonly kind: 'answerIfPossible' }
  /** Interrupts the caller's music on hold with a prompt. */
  | { readonly kind: 'announce'; readonly prompt: 'reconnecting' | 'emergencyUnanswered' }
  /** Starts or resumes the call's application. The caller has been answered. */
  | { readonly kind: 'runApplication' }
  | { readonly kind: 'refuseCaller'; readonly status: number }
  /** Plays a closing announcement with the reason, then hangs up the leg. */
  | {
      readonly kind: 'closingAnnouncement';
      readonly legId: string;
      readonly reason: 'maxWait' | 'closed' | 'callback';
    }
  | { readonly kind: 'ring'; readonly legId: string; readonly target: Target }
  /** Bridges the caller with an answered leg, answering the caller if necessary. */
  | { readonly kind: 'join'; readonly legId: string; readonly sdp: string }
  /** Like `join`, for a leg from another call, which is sent a re-INVITE first. */
  | { readonly kind: 'rejoin'; readonly legId: string }
  /** Ends a leg with CANCEL, BYE or a rejection, as appropriate. */
  /** @property isTaken Whether the call was answered elsewhere, so that the phone shows no missed call. */
  | { readonly kind: 'endLeg'; readonly legId: string; readonly isTaken?: true }
  /** @property legId The leg that hears the music. */
  | { readonly kind: 'startMusic'; readonly legId: string }
  | { readonly kind: 'stopMusic'; readonly legId: string }
  | { readonly kind: 'enqueue'; readonly queuePosition: QueuePosition }
  /** Results in `queued`, for a call that has no department to return to. */
  | { readonly kind: 'sendToMainQueue' }
  | { readonly kind: 'leaveQueue'; readonly why: 'abandoned' | 'elsewhere' }
  /** Keeps the caller's queue position as a callback request. */
  | { readonly kind: 'requestCallback'; readonly queuePosition: QueuePosition }
  /** Claims an offer for a seat that has answered. Results in `offerGranted` or `offerOver`. */
  | { readonly kind: 'claimOffer'; readonly offerId: string; readonly seatId: string }
  /**
   * Returns an offer to the ACD.
   * @property status The SIP status with which the seat failed; 0 if the call no longer needs the seat.
   * @property isUnrung Whether the phone rejected the call without ringing.
   */
  | {
      readonly kind: 'refuseOffer';
      readonly offerId: string;
      readonly seatId: string;
      readonly status: number;
      readonly isUnrung?: true;
    }
  /** The external fallback number did not answer the emergency and must be tried again. */
  | { readonly kind: 'externalFailed' }
  | { readonly kind: 'moveInQueue'; readonly queuePosition: QueuePosition }
  | { readonly kind: 'raiseEmergency'; readonly trigger: string; readonly sinceWallMs?: number }
  | { readonly kind: 'undoEmergency' }
  | { readonly kind: 'seatBusy'; readonly seatId: string }
  | { readonly kind: 'seatFree'; readonly seatId: string; readonly needsWrapUp: boolean }
  /** NOTIFY with a sipfrag (RFC 3515 2.4.5). */
  | { readonly kind: 'notifyTransfer'; readonly legId: string; readonly status: number }
  /** Removes any media block from the legs of the call. */
  | { readonly kind: 'unblockMedia' }
  /** Reconnects the two original parties after a transfer or escalation was not answered. */
  | {
      readonly kind: 'restoreBridge';
      /** The other party, if it has been given another session's port and needs a re-INVITE. */
      readonly returnedLegId?: string;
    }
  /** Recreates the call's media session in rtpengine. */
  | { readonly kind: 'rebuildMedia' }
  | { readonly kind: 'note'; readonly step: CallStep }
  /** Always the last effect: closes the media session, the CDR and the live-state record. */
  | { readonly kind: 'close'; readonly reason: EndReason }
  | { readonly kind: 'ignored'; readonly event: CallEvent['kind']; readonly why: string };

/** One event in the call's CDR. */
export interface CallStep {
  readonly kind:
    | 'adopted'
    | 'queued'
    | 'offered'
    | 'notTaken'
    | 'answered'
    | 'held'
    | 'resumed'
    | 'transferRequested'
    | 'transferFailed'
    | 'consultationStarted'
    | 'consultationEnded'
    | 'dialled'
    | 'diverted'
    | 'redirected'
    | 'pickedUp'
    | 'overflowed'
    | 'callbackRequested'
    | 'emergencyRaised'
    | 'emergencyUndone'
    | 'emergencyClosed'
    | 'handedOver'
    | 'phoneSilent'
    | 'phoneRecovered'
    | 'moved'
    | 'mediaLost'
    | 'ivrStep'
    | 'ivrExit'
    | 'recordingRequested'
    | 'recordingConsent'
    | 'recordingStarted'
    | 'recordingPaused'
    | 'recordingResumed'
    | 'recordingStopped'
    | 'recordingFailed'
    | 'voicemailStarted'
    | 'guestDialled'
    | 'guestJoined'
    | 'guestFailed'
    | 'guestLeft'
    | 'guestTookOver'
    | 'voicemailExit'
    | 'announcementExit'
    | 'announcementEnded'
    | 'screened'
    | 'surveyStarted'
    | 'surveyExit'
    | 'ended';
  readonly detail: Readonly<Record<string, string>>;
}

export interface CallTransition {
  readonly state: CallState;
  readonly effects: readonly CallEffect[];
}
