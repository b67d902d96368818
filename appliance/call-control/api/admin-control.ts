/** The parts of call control that the admin socket reads and commands. */
import type { AcdBridge } from '../acd/acd-bridge.js';
import type { Acd } from '../acd/acd.js';
import type { AgentEligibility } from '../agents/agent-eligibility.js';
import type { BlfNotifier } from '../agents/blf-notifier.js';
import type { PhoneRequests } from '../agents/phone-requests.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallbackService } from '../callbacks/callback-service.js';
import type { CallEvents } from '../calls/call-events.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { ConferenceCommands } from '../conference/conference-commands.js';
import type { Conferences } from '../conference/conferences.js';
import type { KeyTest } from '../diagnostics/key-test.js';
import type { PhoneCheck } from '../diagnostics/phone-check.js';
import type { TestCalls } from '../diagnostics/test-calls.js';
import type { Admission } from '../inbound/admission.js';
import type { OverloadControl } from '../inbound/overload-control.js';
import type { CallRecording } from '../recording/call-recording.js';
import type { Partner } from '../replication/partner-sync.js';
import type { DialPlan } from '../routing/dial-plan.js';
import type { Triggers } from '../routing/triggers.js';
import type { DutyMobileTest } from '../emergency/duty-mobile-test.js';
import type { EmergencyClosing } from '../emergency/emergency-closing.js';
import type { EmergencySupervisor } from '../emergency/emergency-supervisor.js';
import type { OwnCalls } from '../emergency/own-calls.js';
import type { TieTrunks } from '../emergency/tie-trunks.js';
import type { EngineStatus } from '../signalling/engine-status.js';
import type { CallSpeech } from '../speech/call-speech.js';
import type { DemoPhone } from '../speech/demo-phone.js';
import type { Transcripts } from '../transcripts/transcripts.js';
import type { TrunkCapacity } from '../trunks/trunk-capacity.js';
import type { TrunkMonitor } from '../trunks/trunk-monitor.js';
import type { TrunkRegistrar } from '../trunks/trunk-registration.js';

export interface AdminControl {
  readonly acd: Pick<Acd, 'state'>;
  readonly admission: Pick<Admission, 'drain' | 'isDraining' | 'isDrServing'>;
  readonly blf: Pick<BlfNotifier, 'setVoicemails'>;
  readonly callbacks: Pick<CallbackService, 'alarms' | 'giveUp' | 'hold' | 'requestForConversation'>;
  readonly calls: Pick<CallRegistry, 'opened' | 'states'>;
  readonly conferenceCommands: ConferenceCommands;
  readonly conferences: Pick<Conferences, 'alarms' | 'describe'>;
  readonly demoPhone: Pick<DemoPhone, 'caption' | 'say'> | undefined;
  readonly dialPlan: Pick<DialPlan, 'reachOf' | 'routing' | 'tryNumber'>;
  readonly dutyMobileTest: Pick<DutyMobileTest, 'run'>;
  readonly emergencyClosing: Pick<EmergencyClosing, 'close'>;
  readonly eligibility: Pick<AgentEligibility, 'barredFrom'>;
  readonly emergencies: Pick<EmergencySupervisor, 'alarms'>;
  readonly engine: Pick<EngineStatus, 'isConnected'>;
  readonly events: CallEvents;
  readonly hasPartner: boolean;
  readonly keyTest: Pick<KeyTest, 'run' | 'say'>;
  readonly lines: Pick<TrunkCapacity, 'fullSinceWallMs' | 'inUse'>;
  readonly load: Pick<OverloadControl, 'isOverloaded'>;
  readonly ownCalls: Pick<OwnCalls, 'loops'>;
  readonly partner: Pick<Partner, 'status'>;
  readonly phoneCheck: Pick<PhoneCheck, 'follow'>;
  readonly phones: Pick<PhoneRequests, 'command' | 'refused'>;
  readonly queue: Pick<AcdBridge, 'waiting'>;
  readonly ties: Pick<TieTrunks, 'alarms'>;
  readonly recording: Pick<CallRecording, 'alarms' | 'statusOf'>;
  readonly registrar: Pick<TrunkRegistrar, 'findServiceRoute' | 'list'>;
  readonly seats: Pick<
    SeatRegistry,
    | 'areAllOurs'
    | 'registrar'
    | 'findSeat'
    | 'isHolder'
    | 'list'
    | 'nodes'
    | 'ownBindingsOf'
    | 'ownDevicesOf'
    | 'countReady'
  >;
  readonly speech: Pick<CallSpeech, 'report'>;
  readonly tests: Pick<TestCalls, 'list' | 'run' | 'runToSite'>;
  readonly triggers: Pick<Triggers, 'dismissAlert' | 'submitText' | 'triage' | 'trigger' | 'undo'>;
  readonly transcripts: Pick<Transcripts, 'countLines' | 'read'>;
  readonly trunks: Pick<TrunkMonitor, 'list' | 'listReported'>;
}
