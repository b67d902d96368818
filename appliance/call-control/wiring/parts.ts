/** What call control is given, the parts that are made from it, and the builder that collects them. */
import type { Clock } from '#cluster/base/clock.js';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { Log } from '#cluster/base/log.js';
import type { EmergencyReport, NewEmergency } from '#cluster/schema/emergencies.js';
import type { SipEndpoint } from '#firmware-config/derive/site-nodes.js';
import type { Rng } from '#cluster/base/rng.js';
import type { AssistantContract } from '#cluster/contracts/assistant.js';
import type { SelfServiceContract } from '#cluster/contracts/business.js';
import type { Client } from '#cluster/base/contract.js';
import type { DialerContract } from '#cluster/contracts/dialer.js';
import type { ProgrammeCallContract } from '#cluster/contracts/programmes.js';
import type { LoadContract } from '#cluster/contracts/surge.js';
import type { CallSurveyContract } from '#cluster/contracts/surveys.js';
import type { SortRequestContract } from '#cluster/contracts/specialties.js';
import type { TriageCasesContract } from '#cluster/contracts/triage-cases.js';
import type { TriageModelContract } from '#cluster/contracts/triage-model.js';
import type { ApprovedExamples } from '#cluster/store/approved-examples.js';
import type { LiveRecordsPort } from '#cluster/live-state/live-records-port.js';
import type { AgentStateRecord } from '#cluster/store/cdr/cdr-port.js';
import type { LoginRecord } from '../ports/site-recovery-port.js';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import type { AcdBridge } from '../acd/acd-bridge.js';
import type { Acd } from '../acd/acd.js';
import type { AfterHours } from '../acd/after-hours.js';
import type { DispatchSettings } from '../acd/model/dispatch-settings.js';
import type { AgentEligibility } from '../agents/agent-eligibility.js';
import type { BlfNotifier } from '../agents/blf-notifier.js';
import type { ConnectedIdentity } from '../agents/connected-identity.js';
import type { PhoneRequests } from '../agents/phone-requests.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallbackCalls } from '../callbacks/callback-calls.js';
import type { CallbackService } from '../callbacks/callback-service.js';
import type { CallApplications } from '../calls/call-applications.js';
import type { CallEventEmitter } from '../calls/call-events.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { LegRouter } from '../calls/leg-router.js';
import type { CallObserver } from '../cdr/call-observer.js';
import type { CallReports } from '../cdr/call-reports.js';
import type { ConferenceCommands } from '../conference/conference-commands.js';
import type { Conferences, MixerAccess } from '../conference/conferences.js';
import type { FlowSource } from '../config/flow-config.js';
import type { KeyTest } from '../diagnostics/key-test.js';
import type { PhoneCheck } from '../diagnostics/phone-check.js';
import type { TestCalls } from '../diagnostics/test-calls.js';
import type { TonePartyPort } from '../ports/tone-party-port.js';
import type { AutomatedCall } from '../dialer/automated-call.js';
import type { Dialer } from '../dialer/dialer.js';
import type { OutboundRings } from '../dialer/outbound-rings.js';
import type { CallbackHandOver } from '../emergency/callback-hand-over.js';
import type { ExternalLines } from '../emergency/external-lines.js';
import type { OwnCalls } from '../emergency/own-calls.js';
import type { OwnLegList } from '../emergency/own-leg-list.js';
import type { DutyMobileTest } from '../emergency/duty-mobile-test.js';
import type { EmergencyClosing } from '../emergency/emergency-closing.js';
import type { EmergencyFeed } from '../emergency/emergency-feed.js';
import type { EmergencySupervisor } from '../emergency/emergency-supervisor.js';
import type { PhoneWatch } from '../emergency/phone-watch.js';
import type { TieTrunks } from '../emergency/tie-trunks.js';
import type { CallRecovery } from '../failover/call-recovery.js';
import type { Admission } from '../inbound/admission.js';
import type { Peers } from '../inbound/caller-identification.js';
import type { InboundHandler } from '../inbound/inbound-handler.js';
import type { OverloadControl } from '../inbound/overload-control.js';
import type { FlowDestinations } from '../ivr/flow-destinations.js';
import type { IvrApplication } from '../ivr/ivr-application.js';
import type { PhoneControl } from '../phone-control/phone-control.js';
import type { MediaPort } from '../ports/media-port.js';
import type { Credentials, SignallingPort } from '../ports/signalling-port.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';
import type { RejectedEmergencies } from '../inbound/rejected-emergencies.js';
import type { CallRecording, RecorderAccess } from '../recording/call-recording.js';
import type { Partner, PartnerLink, PartnerOptions } from '../replication/partner-sync.js';
import type { CallScreening, CallScreeningOptions } from '../risk/call-screening.js';
import type { DestinationResolver, ServiceAddresses } from '../routing/destination-resolver.js';
import type { DialPlan } from '../routing/dial-plan.js';
import type { RoutingConfig } from '../routing/model/routing-types.js';
import type { QueueQuestion } from '../routing/queue-question.js';
import type { SpokenTriggers } from '../routing/spoken-triggers.js';
import type { TriageCases } from '../routing/triage-cases.js';
import type { Triggers } from '../routing/triggers.js';
import type { EngineStatus } from '../signalling/engine-status.js';
import type { CallSpeech, SpeechAccess } from '../speech/call-speech.js';
import type { DemoPhone } from '../speech/demo-phone.js';
import type { SurgeMeasures } from '../surge/surge-measures.js';
import type { Transcripts } from '../transcripts/transcripts.js';
import type { AttendedTransfers } from '../transfers/attended-transfer.js';
import type { CallPickup } from '../transfers/call-pickup.js';
import type { CarrierRedirects } from '../transfers/carrier-redirects.js';
import type { ReferHandler } from '../transfers/refer-handler.js';
import type { TrunkCapacity } from '../trunks/trunk-capacity.js';
import type { TrunkMonitor } from '../trunks/trunk-monitor.js';
import type { TrunkRegistrar, TrunkRegistrarOptions } from '../trunks/trunk-registration.js';
import type { TrunkSelector } from '../trunks/trunk-selector.js';

export interface CallControlOptions {
  readonly node: string;
  readonly isDrSite: boolean;
  /** Whether this is a DR site that is not promoted and therefore serves only emergencies (continuity rule 19e). */
  readonly isStandby: () => boolean;
  /** Undefined if this node has no partner. */
  readonly partner?: { readonly id: string; readonly link: PartnerLink };
  /** Service addresses of both nodes, keyed by home node ID. */
  readonly serviceAddresses: ServiceAddresses;
  /** The `host:port` of every service address at both sites, keyed by home node ID. */
  readonly nodeEndpoints: ReadonlyMap<string, SipEndpoint>;
  readonly telephony: Telephony;
  readonly routing: RoutingConfig;
  readonly dispatch: DispatchSettings;
  readonly media: MediaPort;
  readonly signalling: SignallingPort;
  readonly prompts: PromptResolver;
  /** The readings by which phrases match their homophones. */
  readonly readings: Readings;
  readonly triageExamples: Pick<ApprovedExamples, 'current'>;
  readonly mixer: MixerAccess;
  readonly recorder: RecorderAccess;
  /** Undefined if this process cannot have speech recognition. */
  readonly speech?: SpeechAccess;
  /** Whether the demo page may send sentences as text. */
  readonly hasDemoPhone?: boolean;
  readonly flows: FlowSource;
  /** The client of this node's business process. */
  readonly selfService: Client<SelfServiceContract & AssistantContract>;
  /** The same process, for the requests for which no caller waits. */
  readonly business: Client<
    DialerContract &
      ProgrammeCallContract &
      LoadContract &
      CallSurveyContract &
      SortRequestContract &
      TriageModelContract &
      TriageCasesContract
  >;
  readonly riskLists: CallScreeningOptions['lists'];
  readonly observer: CallObserver;
  /** Writes an agent's login to the store, without waiting. */
  readonly onLogin: (login: LoginRecord) => void;
  /** Writes the time that an agent spent in a state to the store, without waiting. */
  readonly onAgentState: (record: AgentStateRecord) => void;
  /** Writes to the audit log, without waiting. */
  readonly onAudit: (entry: AuditEntry) => void;
  /** Writes to the list of emergencies, without waiting. */
  readonly onEmergency: (report: EmergencyReport<NewEmergency>) => void;
  readonly liveRecords: Pick<LiveRecordsPort, 'put' | 'remove'>;
  readonly nextCallId: () => string;
  readonly ports: TrunkRegistrarOptions['ports'];
  /** Returns the credentials of a trunk that requires authentication. */
  readonly credentialsOf: (trunkId: string) => Credentials | undefined;
  /** Whether this node is isolated: it has started but is not yet cleared for full service (cluster/site-role). */
  readonly isIsolated: () => Promise<boolean>;
  /**
   * Whether the DR site is serving the hospital, so that carriers should send their calls there (continuity rule 7).
   */
  readonly isFenced: () => boolean;
  /** Handles messages about the media sessions that the two nodes' rtpengine instances replicate for each other. */
  readonly onReplicas: PartnerOptions['onReplicas'];
  /** The SIP engine needs each trunk's Service-Route for its emergency fallback. */
  readonly onServiceRouteChanged?: () => void;
  /** Whether the firewall is about to block media from this address. Absent where there is no firewall. */
  readonly isMediaRetired?: (address: string) => boolean;
  /** Opens the RTP endpoint of a test call. */
  readonly openToneParty: (hz: number) => Promise<TonePartyPort>;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
}

/** The parts of call control. A feature folder declares the few that it needs instead of importing this type. */
export interface Parts {
  readonly events: CallEventEmitter;
  readonly acd: Acd;
  readonly admission: Admission;
  readonly afterHours: AfterHours;
  readonly applications: CallApplications;
  readonly automatedCalls: readonly Pick<AutomatedCall<object>, 'askUrgency'>[];
  readonly blf: BlfNotifier;
  readonly callbackCalls: CallbackCalls;
  readonly callbackHandOver: CallbackHandOver;
  readonly callbacks: CallbackService;
  readonly calls: CallRegistry;
  readonly conferenceCommands: ConferenceCommands;
  readonly conferences: Conferences;
  readonly destinations: DestinationResolver;
  readonly dialer: Dialer;
  readonly dialPlan: DialPlan;
  readonly eligibility: AgentEligibility;
  readonly dutyMobileTest: DutyMobileTest;
  readonly emergencyClosing: EmergencyClosing;
  readonly emergencies: EmergencySupervisor;
  readonly engine: EngineStatus;
  readonly demoPhone: DemoPhone | undefined;
  readonly externalLines: ExternalLines;
  readonly flowDestinations: FlowDestinations;
  readonly hasPartner: boolean;
  readonly identity: ConnectedIdentity;
  readonly inbound: InboundHandler;
  readonly ivr: IvrApplication;
  readonly keyTest: KeyTest;
  readonly legs: LegRouter;
  readonly lines: TrunkCapacity;
  readonly load: OverloadControl;
  readonly outboundRings: OutboundRings;
  readonly ownCalls: OwnCalls;
  readonly ownLegs: OwnLegList;
  readonly partner: Partner;
  readonly peers: Peers;
  readonly phoneControl: PhoneControl;
  readonly phoneCheck: PhoneCheck;
  readonly phones: PhoneRequests;
  readonly phoneWatch: PhoneWatch;
  readonly pickup: CallPickup;
  readonly queue: AcdBridge;
  readonly queueQuestion: QueueQuestion;
  readonly recording: CallRecording;
  readonly recovery: CallRecovery;
  readonly redirects: CarrierRedirects;
  readonly refer: ReferHandler;
  readonly registrar: TrunkRegistrar;
  readonly reports: CallReports;
  readonly emergencyFeed: EmergencyFeed;
  readonly rejectedEmergencies: RejectedEmergencies;
  readonly screening: CallScreening;
  readonly seats: SeatRegistry;
  readonly speech: CallSpeech;
  readonly surge: SurgeMeasures;
  readonly tests: TestCalls;
  readonly ties: TieTrunks;
  readonly transcripts: Transcripts;
  readonly transfers: AttendedTransfers;
  readonly spokenTriggers: SpokenTriggers;
  readonly triageCases: TriageCases;
  readonly triggers: Triggers;
  readonly trunks: TrunkMonitor;
  readonly trunkSelector: TrunkSelector;
}

/** Returns all parts, including those that are created later. No constructor may call it. */
export type Later = () => Parts;

/** Collects the parts. The compiler checks that each step takes only parts that an earlier step has created. */
export class Wiring<Created> {
  readonly parts: Created;
  readonly #options: CallControlOptions;
  readonly #later: Later;

  constructor(options: CallControlOptions, parts: Created, later: Later) {
    this.parts = parts;
    this.#options = options;
    this.#later = later;
  }

  add<Added>(
    wire: (options: CallControlOptions, parts: Created, later: Later) => Added,
  ): Wiring<Created & Added> {
    const added = wire(this.#options, this.parts, this.#later);
    return new Wiring(this.#options, { ...this.parts, ...added }, this.#later);
  }
}
