/**
 * Runs real call control with fake SIP, rtpengine and live state. SIP commands are recorded, and no leg answers until
 * the test makes it. Two instances can be connected as partners.
 */
import { basename } from 'node:path';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { CallReport } from '#cluster/schema/call-report.js';
import type { TonePartyPort } from '#appliance/call-control/ports/tone-party-port.js';
import type { SpeechAccess } from '#appliance/call-control/speech/call-speech.js';
import { composeCallControl, type CallControlParts } from '#appliance/call-control/compose.js';
import type { MediaPort } from '#appliance/call-control/ports/media-port.js';
import type {
  Diversion,
  Notice,
  ReplacedDialog,
  SignallingPort,
} from '#appliance/call-control/ports/signalling-port.js';
import { mediaErrors } from '#appliance/call-control/media/errors.js';
import type { PartnerMessage } from '#appliance/call-control/replication/partner-messages.js';
import { PromptResolver } from '#appliance/call-control/prompts/prompt-resolver.js';
import type { Clock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { seededRng } from '#cluster/base/rng.js';
import type { LoginRecord } from '#appliance/call-control/ports/site-recovery-port.js';
import type { EmergencyReport, NewEmergency } from '#cluster/schema/emergencies.js';
import type { CallbackUpdate, CallObserver } from '#appliance/call-control/cdr/call-observer.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { dispatchSettingsOf } from '#firmware-config/derive/dispatch-settings.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseExampleCalls } from '../example-calls.js';
import { readings } from '../readings.js';
import { noIvr, noopRecorder, noopMixing, noopTaps } from './fake-call-services.js';
import { FakeLiveRecords } from './fake-live-records.js';

const log = openLog({ name: 'test', level: 'silent' });

const configs = parseExampleCalls(parseSite(exampleSite()), true);
const SERVICE_ADDRESSES = new Map([
  ['a', '10.77.0.11'],
  ['b', '10.77.0.12'],
]);
const DR_ADDRESSES = new Map([['d', '10.78.0.11']]);
const CARRIER = { address: '10.77.0.20', port: 5060, protocol: 'udp' };

export interface FakeNetwork {
  readonly onServiceRouteChanged?: () => void;
  readonly speech?: SpeechAccess;
  readonly nodeEndpoints?: ReadonlyMap<string, Record<'udp' | 'tls', string>>;
  readonly signalling?: Partial<SignallingPort>;
  readonly media?: Partial<MediaPort>;
  /** Replaces the lists in which the node collects its records. */
  readonly observer?: CallObserver;
  readonly callIdPrefix?: string;
}

export class FakeCallNode {
  readonly reports = new Map<string, CallReport | undefined>();
  readonly control: CallControlParts;
  readonly liveRecords: FakeLiveRecords;
  /** Call `control.onTelephonyChanged()` after changing it. */
  readonly telephony = { ...configs.telephony };
  /** The SIP commands issued, such as `INVITE <leg>`, `200 <leg>` and `end <leg>`. */
  readonly recorded: string[] = [];
  /** The NOTIFYs about REFERs, as `<leg> <status>`. */
  readonly referralNotices: string[] = [];
  /** Legs that were ended because the call was answered elsewhere. */
  readonly answeredElsewhere: string[] = [];
  /** Legs that the SIP engine would send to the fallback if this process hung. */
  readonly promised: string[] = [];
  /** Legs that were sent a re-INVITE, in order. */
  readonly renegotiated: string[] = [];
  /** The connected identities sent, as `<leg> <number>`. */
  readonly identities: string[] = [];
  /** The phones' response to them. */
  updateStatus = 200;
  /** The diversions of incoming INVITEs. */
  diversions: readonly Diversion[] = [];
  /** The CDR steps, as `<call> <kind> <detail values>`. */
  readonly steps: string[] = [];
  /** The address at which each leg was called, by leg ID. */
  readonly addresses = new Map<string, string>();
  /** The last notification of each subscription, by subscription ID. */
  readonly notices = new Map<string, Notice>();
  /** The end reason of each call on this node, by call ID. */
  readonly records = new Map<string, string>();
  /** The dialled number in each CDR, by call ID. */
  readonly dialled = new Map<string, string>();
  /** The key or the kind of each recorded trigger. */
  readonly triggers: string[] = [];
  /** IDs of the triggers that were recorded as undone. */
  readonly undone: string[] = [];
  /** Media sessions that rtpengine demoted to replicas of the partner's. */
  readonly givenBack: string[] = [];
  /** The response time that the fake rtpengine reports. */
  relayMs = 0;
  recorderClient = noopRecorder.client;
  hashFiles = noopRecorder.hashFiles;
  mixerClient = noIvr.mixer.client;
  flows = noIvr.flows;
  selfService = noIvr.selfService;
  business = noIvr.business;
  riskLists = noIvr.riskLists;
  readonly triageExamples = { ...noIvr.triageExamples };
  /** The names of the prompts played, and `stop` for each stopped playback. */
  readonly played: string[] = [];
  canPlay = true;
  isRelayUnhealthy = false;
  /** Makes a caller that sent no SDP offer hang up before rtpengine has processed its answer. */
  hangsUpBeforeAnswer = false;
  /** The dialog that incoming INVITEs ask to replace. */
  replaced: ReplacedDialog | undefined;
  /** The logins and callback records written to the store, in order. */
  readonly logins: LoginRecord[] = [];
  readonly callbackRecords: CallbackUpdate[] = [];
  readonly emergencyReports: EmergencyReport<NewEmergency>[] = [];
  readonly audited: AuditEntry[] = [];
  /** By default a test call fails at once. */
  openToneParty = (): Promise<TonePartyPort> => Promise.reject(new Error('no tone party'));
  /** True for the DR node d until a test promotes it. */
  isStandby: boolean;
  isFenced = false;
  readonly #id: string;
  readonly #clock: Clock;
  /** Messages on their way to the partner. */
  #inFlight = 0;
  #partner: FakeCallNode | undefined;
  #calls = 0;

  /**
   * @param liveRecords Live state left by the previous process.
   * @param network Replaces parts of the fake SIP and rtpengine, for a test that models the parties.
   */
  constructor(
    id: 'a' | 'b' | 'd',
    clock: Clock,
    liveRecords = new FakeLiveRecords(),
    network: FakeNetwork = {},
  ) {
    this.#id = id;
    this.#clock = clock;
    this.isStandby = id === 'd';
    this.liveRecords = liveRecords;
    const { telephony } = this;
    const { routing } = configs;
    const partner = id === 'a' ? 'b' : 'a';
    const isLinked = (): boolean => this.#partner !== undefined;
    const link = {
      get isUp() {
        return isLinked();
      },
      send: (message: PartnerMessage) => this.#send(message),
    };
    this.control = composeCallControl({
      ...(network.speech && { speech: network.speech }),
      onServiceRouteChanged: () => network.onServiceRouteChanged?.(),
      flows: {
        findActive: (id) => this.flows.findActive(id),
        findRevision: (id) => this.flows.findRevision(id),
      },
      selfService: (name, ...params) => this.selfService(name, ...params),
      business: (name, ...params) => this.business(name, ...params),
      riskLists: {
        findCallerAction: (...params) => this.riskLists.findCallerAction(...params),
        findBlockedDestinations: (...params) => this.riskLists.findBlockedDestinations(...params),
      },
      readings,
      triageExamples: this.triageExamples,
      mixer: { ...noIvr.mixer, client: (name, ...params) => this.mixerClient(name, ...params) },
      node: id,
      isDrSite: id === 'd',
      isStandby: () => this.isStandby,
      onLogin: (login) => void this.logins.push(login),
      onEmergency: (report) => void this.emergencyReports.push(report),
      onAudit: (entry) => void this.audited.push(entry),
      onAgentState: () => undefined,
      serviceAddresses: id === 'd' ? DR_ADDRESSES : SERVICE_ADDRESSES,
      telephony,
      routing,
      liveRecords,
      clock,
      ...(id === 'd' ? {} : { partner: { id: partner, link } }),
      dispatch: dispatchSettingsOf(telephony, routing),
      nodeEndpoints: network.nodeEndpoints ?? new Map(),
      media: { ...this.#media(), ...network.media },
      ports: { sip: 5060, sipTls: 5061 },
      signalling: { ...this.#signalling(), ...network.signalling },
      prompts: new PromptResolver(
        '/prompts',
        () => ['zh'],
        undefined,
        (values) =>
          Buffer.from(values.flatMap((value) => Object.values(value).slice(1).map(String)).join(' ')),
      ),
      recorder: {
        ...noopRecorder,
        client: (name, ...params) => this.recorderClient(name, ...params),
        hashFiles: (files) => this.hashFiles(files),
      },
      observer: network.observer ?? {
        onState: ({ callId, dialled }) => void this.dialled.set(callId, dialled),
        onStep: ({ callId }, { kind, detail }) =>
          void this.steps.push([callId, kind, ...Object.values(detail)].join(' ')),
        onClosed: ({ callId }, reason, report) => {
          this.records.set(callId, reason);
          this.reports.set(callId, report);
        },
        onRefused: () => undefined,
        onHandedOff: () => undefined,
        onTrigger: (callId, input) => {
          this.triggers.push(input.kind === 'key' ? input.key : input.kind);
          return `trigger of ${callId}`;
        },
        onUndone: (triggerId) => void this.undone.push(triggerId),
        onDisposition: () => undefined,
        onCallback: (record) => void this.callbackRecords.push(record),
      },
      nextCallId: () => `${network.callIdPrefix ?? ''}${id}${String((this.#calls += 1))}`,
      credentialsOf: (trunkId) => ({ username: trunkId, password: 'secret' }),
      isIsolated: () => Promise.resolve(false),
      isFenced: () => this.isFenced,
      onReplicas: () => undefined,
      openToneParty: () => this.openToneParty(),
      rng: seededRng(id),
      log,
    });
    this.control.start();
  }

  /** Brings up the link to the partner. */
  connect(partner: FakeCallNode): void {
    this.#partner = partner;
    partner.#partner = this;
    for (const { control } of [this, partner]) control.partner.onUp();
  }

  disconnect(): void {
    const partner = this.#partner;
    if (partner === undefined) return;
    this.#partner = undefined;
    partner.#partner = undefined;
    for (const { control } of [this, partner]) control.partner.onDown();
  }

  /**
   * Registers a phone.
   * @param sipCallId A new value simulates a phone restart.
   * @param aor The address of record that the phone claims.
   * @returns The SIP status code.
   */
  register(extension: string, sipCallId = extension, aor = extension): number {
    const contact = { uri: `sip:${extension}@10.77.0.100`, expiresSeconds: 3600 };
    const answer = this.control.sip.onRegister({
      user: extension,
      aor,
      isRemoveAll: false,
      sipCallId,
      cseq: 1,
      source: CARRIER,
      contacts: [{ ...contact, instance: undefined, regId: undefined }],
    });
    return answer.status;
  }

  /**
   * Simulates a new incoming call.
   * @param from An external number or a phone's extension.
   * @param homeNodeId The home node of the service address that is called.
   * @param sdp The SDP offer, or an empty string for none.
   * @returns The call ID.
   */
  calls(from: string, dialled: string, homeNodeId = this.#id, sdp = 'offer'): string {
    const sipCallId = `${from} ${String(this.#clock.monotonicMs())}`;
    const callId = this.control.sip.callIdFor(sipCallId, false);
    this.receiveInvite(callId, sipCallId, from, dialled, homeNodeId, sdp);
    return callId;
  }

  /** Delivers an INVITE with the given IDs, which may belong to a known call. */
  receiveInvite(
    callId: string,
    sipCallId: string,
    from: string,
    dialled: string,
    homeNodeId = this.#id,
    sdp = 'offer',
  ): void {
    const user = this.telephony.seats.some((seat) => seat.user === from) ? from : undefined;
    this.control.sip.onIncoming({
      callId,
      sipCallId,
      legId: `${callId}-0`,
      user,
      dialled,
      to: dialled,
      claimedNumber: from,
      source: CARRIER,
      localAddress: SERVICE_ADDRESSES.get(homeNodeId) ?? DR_ADDRESSES.get(homeNodeId) ?? '',
      sdp,
      waitedMs: 0,
      listeningPort: 5060,
      isPrivate: false,
      replaced: this.replaced,
      diversions: this.diversions,
    });
  }

  answers(legId: string): void {
    this.control.sip.onLeg({ kind: 'answered', legId, sdp: 'answer' });
  }

  #send(message: PartnerMessage): boolean {
    const partner = this.#partner;
    if (partner === undefined) return false;
    const text = JSON.stringify(message);
    this.#inFlight += 1;
    this.#clock.schedule(1, () => {
      this.#inFlight -= 1;
      const received = JSON.parse(text) as Readonly<Record<string, unknown>>;
      if (this.#partner === partner) partner.control.partner.onMessage(received, this.#inFlight > 0);
    });
    return true;
  }

  #signalling(): SignallingPort {
    const report = (what: string, legId: string): void => void this.recorded.push(`${what} ${legId}`);
    return {
      answer: (legId) => {
        report('200', legId);
        return Promise.resolve(true);
      },
      refuse: (legId, status) => {
        report(String(status), legId);
      },
      sendElsewhere: (legId) => {
        report('elsewhere', legId);
      },
      call: ({ legId, devices }) => {
        this.addresses.set(legId, devices[0]?.[0] ?? '');
        report('INVITE', legId);
      },
      end: (legId, isTaken) => {
        report('end', legId);
        if (isTaken === true) this.answeredElsewhere.push(legId);
      },
      ringBack: (legId) => {
        report('180', legId);
      },
      notify: (subscriptionId, notice) => void this.notices.set(subscriptionId, notice),
      renegotiate: (legId) => {
        this.renegotiated.push(legId);
        return Promise.resolve('answer');
      },
      sendIdentity: (legId, { number }) => {
        this.identities.push(`${legId} ${number}`);
        return Promise.resolve(this.updateStatus);
      },
      answerRemotely: (legId) => {
        report('talk', legId);
        return true;
      },
      resumeRemotely: () => false,
      probeDialog: (legId) => {
        report('UPDATE', legId);
      },
      confirmDialog: () => Promise.resolve(),
      keepDialog: () => undefined,
      pingDialog: () => Promise.resolve('responded'),
      answerWithOffer: (legId) => {
        report('200', legId);
        return Promise.resolve('answer');
      },
      keepServing: (legId) => void this.promised.push(legId),
      addressOf: () => undefined,
      lastSentSdp: () => undefined,
      forget: () => undefined,
      forgetSubscriptions: () => undefined,
      adoptLegs: () => Promise.resolve(new Set()),
      // An early dialog is not found. The Call-ID of a leg that we have called is its leg ID.
      findReplaced: ({ sipCallId }) =>
        this.control.calls.states.find((call) => call.sipCallId === sipCallId && call.caller.isAnswered)
          ?.caller.legId ?? (this.addresses.has(sipCallId) ? sipCallId : undefined),
      readLeg: () => Promise.resolve({}),
      takeLeg: () => Promise.resolve(),
      giveLeg: () => undefined,
      sendDtmf: () => undefined,
      notifyReferral: (legId, status) => void this.referralNotices.push(`${legId} ${String(status)}`),
      register: () => Promise.resolve({ status: 200, expiresSeconds: 60 }),
      probe: () => Promise.resolve({ status: 200, isUntrusted: false }),
      checkSync: () => Promise.resolve({ status: 200, isUntrusted: false }),
      usesTls: () => false,
    };
  }

  #media(): MediaPort {
    const sdp = (): Promise<string> =>
      this.isRelayUnhealthy
        ? Promise.reject(mediaErrors.MEDIA_TIMEOUT({ command: 'offer', deadlineMs: 1500 }))
        : Promise.resolve('relay');
    const done = (): Promise<void> => Promise.resolve();
    return {
      taps: noopTaps,
      ...noopMixing,
      isHung: false,
      readSlownessMs: () => this.relayMs,
      adopt: () => undefined,
      openAlone: (_leg, offer) =>
        offer === '' ? Promise.reject(mediaErrors.MEDIA_NO_CODEC({ offered: 'nothing' })) : sdp(),
      offerAlone: sdp,
      offerFrom: sdp,
      joinTo: sdp,
      renew: sdp,
      answerAlone: ({ legTag: legId }) => {
        if (this.hangsUpBeforeAnswer)
          this.control.sip.onLeg({ kind: 'ended', legId, by: 'party', cause: 'hung up' });
        return sdp().then(() => undefined);
      },
      unblock: done,
      findLost: done,
      receivesAt: () => Promise.resolve(true),
      playDtmf: done,
      stopPlaying: () => {
        this.played.push('stop');
        return done();
      },
      persistCall: done,
      takeOver: done,
      play: (_leg, _others, { file }) => {
        this.played.push(typeof file === 'string' ? basename(file, '.wav') : Buffer.from(file).toString());
        return this.canPlay ? Promise.resolve({ lengthMs: 1000 }) : Promise.reject(new Error('cannot play'));
      },
      giveBack: (mediaCallId) => {
        this.givenBack.push(mediaCallId);
        return Promise.resolve(true);
      },
      close: () => Promise.resolve({}),
    };
  }
}
