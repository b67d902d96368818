/**
 * Runs call control with a real SIP engine and a real rtpengine on loopback, without a lab site. The phones and the
 * carrier are scripted by the test, so they can behave in ways that the lab's softphone does not.
 */
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CallReport } from '#cluster/schema/call-report.js';
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import { composeCallControl, type CallControlParts } from '#appliance/call-control/compose.js';
import type { MixerAccess } from '#appliance/call-control/conference/conferences.js';
import { recoverAfterRestart } from '#appliance/call-control/failover/restart-recovery.js';
import { RtpengineMedia } from '#appliance/call-control/media/rtpengine-media.js';
import { ToneParty } from '#appliance/call-control/media/tone-party.js';
import { PromptResolver } from '#appliance/call-control/prompts/prompt-resolver.js';
import { DrachtioSignalling } from '#appliance/call-control/signalling/drachtio-signalling.js';
import type { SpeechAccess } from '#appliance/call-control/speech/call-speech.js';
import { TrunkSecrets } from '#appliance/call-control/trunks/trunk-secrets.js';
import type { Telephony, TelephonyTrunk } from '#cluster/schema/telephony.js';
import { openLog } from '#cluster/base/log.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { dispatchSettingsOf } from '#firmware-config/derive/dispatch-settings.js';
import type { Flow } from '#cluster/rules/flows/model/flow-types.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { MediaTicker } from '#ops/softphone/media-ticker.js';
import { parseExampleCalls } from '../example-calls.js';
import { noIvr, noopRecorder } from '../fakes/fake-call-services.js';
import { FakeLiveRecords } from '../fakes/fake-live-records.js';
import { findFreePort } from '../free-port.js';
import { EngineProcess } from '../sip/engine-process.js';
import { RawDialog } from '../sip/raw-dialog.js';
import { RawSipPeer } from '../sip/raw-sip-peer.js';
import { headerOf, type HeaderList, type SipText } from '../sip/sip-text.js';
import { assert, type TestContext } from '../spec.js';
import { removeAtEnd } from '../store/make-folder.js';
import { notYet, waitFor } from '../wait.js';
import { LocalRtpengine } from './local-rtpengine.js';
import { LabClock, MUSIC_HZ, RECONNECT_MS, writeTone } from './media-lab.js';
import { RtpParty, type RtpPartyOptions } from './rtp-party.js';
import { SipParty } from './sip-party.js';
import { TapReceiver } from './tap-receiver.js';

export const MAIN_NUMBER = '+861065129000';
export const IVR_NUMBER = '+861065129500';
export const EMERGENCY_NUMBER = '+861065129120';
/** The seats from this extension on are called with SRTP. */
const FIRST_SRTP_EXTENSION = 8010;
const LOOPBACK = '127.0.0.1';

interface Daemons {
  readonly engine: EngineProcess;
  readonly relay: LocalRtpengine;
  readonly dtmfPort: number;
  readonly carrier: RawSipPeer;
  readonly phones: RawSipPeer;
  readonly recorder: TapReceiver;
  readonly music: string;
}

interface Process {
  readonly control: CallControlParts;
  readonly media: RtpengineMedia;
  readonly signalling: DrachtioSignalling;
  readonly telephony: Telephony;
  readonly setTrunk: (changes: Partial<TelephonyTrunk>) => void;
  readonly stop: () => void;
}

export interface SipLabOptions {
  /** The profile of calls to the carrier; RTP by default. */
  readonly trunkMedia?: 'rtp' | 'srtp';
  /** The port of another program that plays the carrier. */
  readonly carrierPort?: number;
  /** The external emergency number; 120 by default. */
  readonly externalNumber?: string;
  /** The flow that answers `IVR_NUMBER`. */
  readonly flow?: Flow;
  readonly credentials?: { readonly username: string; readonly password: string };
  readonly mixer?: MixerAccess;
  readonly business?: typeof noIvr.business;
  /** The files of prompts such as `zh-CN/greeting`. Any other prompt is the music. */
  readonly recordings?: ReadonlyMap<string, string>;
  readonly speech?: SpeechAccess;
}

/** Runs a check for each named case at the same time, and reports all that fail. */
export async function forAll<T>(
  cases: Iterable<readonly [string, T]>,
  check: (one: T) => Promise<void>,
): Promise<void> {
  const failures: string[] = [];
  await Promise.all(
    [...cases].map(([name, one]) =>
      check(one).catch((error: unknown) => failures.push(`${name}: ${String(error)}`)),
    ),
  );
  assert.ok(failures.length === 0, failures.join('\n'));
}

export class SipLab {
  /** The reason of each report to the list of emergencies. */
  readonly emergencyReasons: string[] = [];
  readonly daemons: Daemons;
  /** The digits that call control has detected, such as `seat 5` or `trunk 1`, keyed by the call's first Call-ID. */
  readonly #digits = new Map<string, string[]>();
  readonly #freeExtensions = Array.from({ length: 12 }, (_, index) => 8001 + index);
  readonly #reports = new Map<string, CallReport | undefined>();
  readonly #t: TestContext;
  readonly #options: SipLabOptions;
  readonly #clock = new LabClock();
  readonly #ticker = new MediaTicker(this.#clock);
  readonly #liveRecords = new FakeLiveRecords();
  readonly #parties: SipParty[] = [];
  #process: Process | undefined;
  #count = 0;

  private constructor(t: TestContext, daemons: Daemons, options: SipLabOptions) {
    this.#t = t;
    this.daemons = daemons;
    this.#options = options;
  }

  static async open(t: TestContext, options: SipLabOptions = {}): Promise<SipLab> {
    const directory = await mkdtemp(join(tmpdir(), 'wardline-sip-lab-'));
    removeAtEnd(t, directory);
    const dtmfPort = await findFreePort();
    const engine = await EngineProcess.start({ config: { mtu: 0 } });
    t.defer(() => engine.kill());
    const relay = await LocalRtpengine.start(t, dtmfPort);
    const [carrier, phones] = [await RawSipPeer.open(), await RawSipPeer.open()];
    const music = writeTone(join(directory, 'music.wav'), MUSIC_HZ, 50);
    const recorder = await TapReceiver.open(t);
    const lab = new SipLab(t, { engine, relay, dtmfPort, carrier, phones, recorder, music }, options);
    const responding = setInterval(() => lab.#parties.forEach((party) => party.respond()), 50);
    t.defer(async () => {
      clearInterval(responding);
      for (const one of [carrier, phones]) one.close();
      lab.#process?.stop();
      lab.#clock.stop();
      // rtpengine-client 0.4.12 starts its own timer whenever a connection closes; wait for it to expire.
      await sleep(RECONNECT_MS);
    });
    await lab.#start();
    return lab;
  }

  get process(): Process {
    return this.#process as Process;
  }

  get control(): CallControlParts {
    return (this.#process as Process).control;
  }

  get media(): RtpengineMedia {
    return (this.#process as Process).media;
  }

  /** Loses what a takeover loses: the next call control has only live state, and rtpengine only its saved sessions. */
  async takeOver(): Promise<void> {
    this.#process?.stop();
    await this.daemons.relay.restart();
    await this.#start();
  }

  /** Replaces the trunks with one: the first, with these settings and its own ID. */
  setTrunk(changes: Partial<TelephonyTrunk>): void {
    this.#process?.setTrunk(changes);
  }

  async openRtp(options: RtpPartyOptions): Promise<RtpParty> {
    const rtp = await RtpParty.open(options);
    this.#ticker.add(rtp);
    this.#t.defer(() => rtp.close());
    return rtp;
  }

  /** Gives the party new media on another port. It takes effect with the party's next offer. */
  async move(party: SipParty, changes: Partial<RtpPartyOptions> = {}): Promise<void> {
    this.#ticker.remove(party.rtp);
    party.rtp = await this.openRtp({ ...party.rtp.options, ...changes });
  }

  /** Sends an INVITE from the carrier, by default with a number that no other call has. */
  callIn(rtp: RtpParty, number = MAIN_NUMBER, body = rtp.sdp(), headers: HeaderList = []): SipParty {
    const identity = `<sip:+86138000${String(10_000 + this.#parties.length)}@${LOOPBACK}>`;
    return this.#invite(this.daemons.carrier, rtp, number, body, [
      ...(headers.some(([name]) => name === 'P-Asserted-Identity')
        ? []
        : [['P-Asserted-Identity', identity] as const]),
      ...headers,
    ]);
  }

  /** Sends an INVITE from a seat's phone. */
  callOut(rtp: RtpParty, extension: string, number: string): SipParty {
    // An engine without credentials passes the header on unchecked.
    const user = ['Authorization', `Digest username="${extension}"`] as const;
    return this.#invite(this.daemons.phones, rtp, number, rtp.sdp(), [user]);
  }

  /** Waits for a new INVITE to a phone or, for any other number, to the carrier. */
  async ringsAt(number: string, rtp: RtpParty): Promise<SipParty> {
    const { engine, phones, carrier } = this.daemons;
    const peer = /^80\d\d$/.test(number) ? phones : carrier;
    const isNew = (one: SipText): boolean =>
      one.method === 'INVITE' &&
      one.uri.includes(`${number}@`) &&
      !this.#parties.some(({ dialog }) => dialog.callId === headerOf(one, 'Call-ID'));
    const invite = await peer.expect(`${number} rings`, isNew);
    const party = new SipParty(RawDialog.called({ peer, engine: engine.at() }, invite), rtp);
    party.invite = invite;
    this.#parties.push(party);
    party.reply(100, [], '');
    return party;
  }

  register(extension: string): void {
    const { phones } = this.daemons;
    this.control.sip.onRegister({
      user: extension,
      aor: extension,
      isRemoveAll: false,
      sipCallId: extension,
      cseq: (this.#count += 1),
      source: { address: phones.address, port: phones.port, protocol: 'udp' },
      contacts: [{ uri: phones.uri(extension), expiresSeconds: 3600, instance: undefined, regId: undefined }],
    });
  }

  /** Returns a seat that no test has used yet. */
  takeExtension({ isSecure = false }: RtpPartyOptions): string {
    const index = this.#freeExtensions.findIndex((one) => one >= FIRST_SRTP_EXTENSION === isSecure);
    if (index < 0) throw new Error('no seat is left');
    return String(this.#freeExtensions.splice(index, 1)[0]);
  }

  /** The digits detected in the call that this party placed. The test may clear the list. */
  digitsOf({ dialog }: SipParty): string[] {
    const digits = this.#digits.get(dialog.callId) ?? [];
    this.#digits.set(dialog.callId, digits);
    return digits;
  }

  /** Logs an agent in at a new seat, which the only queued caller then rings. */
  async offerTo(rtp: RtpParty): Promise<SipParty> {
    const extension = this.takeExtension(rtp.options);
    const agentId = extension.replace(/^8/, '1');
    const seatId = `seat-${extension}`;
    this.register(extension);
    await this.control.phones.command(seatId, { kind: 'login', agentId, pin: examplePin(agentId) });
    return this.ringsAt(extension, rtp);
  }

  /** Connects a caller to an agent through the reception queue. */
  async connect(caller: RtpPartyOptions, agent: RtpPartyOptions): Promise<readonly [SipParty, SipParty]> {
    const patient = this.callIn(await this.openRtp(caller));
    await patient.until(200);
    const phone = await this.offerTo(await this.openRtp(agent));
    phone.reply(200);
    await this.untilTalking(patient, phone);
    return [patient, phone];
  }

  async untilTalking(one: SipParty, other: SipParty): Promise<void> {
    await Promise.all([one.hears(other.rtp.options.hz), other.hears(one.rtp.options.hz)]);
  }

  /** Has a seat call the carrier, which is ringing when this returns. */
  async dialOut(seat: RtpPartyOptions, callee: RtpPartyOptions): Promise<readonly [SipParty, SipParty]> {
    const number = `139000${String(10_000 + (this.#count += 1))}`;
    const phone = this.callOut(await this.openRtp(seat), this.takeExtension(seat), number);
    return [phone, await this.ringsAt(number, await this.openRtp(callee))];
  }

  /** Returns the call that this party placed. */
  callOf({ dialog }: SipParty): CallState | undefined {
    return this.control.calls.states.find(({ sipCallId }) => sipCallId === dialog.callId);
  }

  /** Waits for the end of the call that this party placed. */
  reportOf({ dialog }: SipParty): Promise<CallReport> {
    return waitFor('the call has its report', () => this.#reports.get(dialog.callId) ?? notYet('no report'));
  }

  /** Stops the party's audio. The test may then send packets itself. */
  mute(rtp: RtpParty): void {
    this.#ticker.remove(rtp);
  }

  #invite(peer: RawSipPeer, rtp: RtpParty, user: string, body: string, headers: HeaderList): SipParty {
    const party = new SipParty(RawDialog.calling({ peer, engine: this.daemons.engine.at(), user }), rtp);
    party.invite = party.dialog.invite({ body, headers });
    this.#parties.push(party);
    return party;
  }

  async #start(): Promise<void> {
    const { engine, relay, dtmfPort, carrier, recorder, music } = this.daemons;
    const { trunkMedia = 'rtp', carrierPort = carrier.port, flow, recordings, speech } = this.#options;
    const clock = new LabClock();
    const log = openLog({ name: 'calls', level: 'silent' });
    const { routing: rules, telephony: example } = parseExampleCalls(parseSite(exampleSite()), true);
    const ivrRule = { id: 'ivr', number: IVR_NUMBER, departmentId: 'reception', priority: 0, skills: [] };
    const routing = {
      ...rules,
      numbers: [...rules.numbers, { ...ivrRule, isEmergency: false, flowId: 'test' }],
    };
    const address = { host: LOOPBACK, port: carrierPort, allowedSources: [LOOPBACK], media: trunkMedia };
    const trunks = example.trunks.map((trunk) => ({ ...trunk, ...address }));
    const seats = example.seats.map((seat) => ({
      ...seat,
      departments: ['reception'],
      takesEmergencies: false,
      dispatchNode: 'a',
      media: Number(seat.extension) >= FIRST_SRTP_EXTENSION ? ('srtp' as const) : ('rtp' as const),
    }));
    const agents = example.agents.map((agent) => ({ ...agent, departments: ['reception'] }));
    const emergencyExternal = { ...example.emergencyExternal, number: this.#options.externalNumber ?? '120' };
    const telephony = { ...example, trunks, seats, agents, emergencyExternal, ringFirstMs: 0 };
    const media = new RtpengineMedia({
      url: relay.url,
      loopback: 'lo',
      loopbackOf: () => 'lo',
      interfaceOf: () => 'lo',
      dtmfPort,
      isPinned: () => true,
      readReplica: () => Promise.resolve(false),
      clock,
      log,
      onEvent: (event) => control.legs.onMedia(event),
    });
    const { port } = engine.control;
    const signalling = new DrachtioSignalling({ host: LOOPBACK, port, secret: engine.secret, clock, log });
    const secrets = new TrunkSecrets();
    const ignore = (): void => undefined;
    const control: CallControlParts = composeCallControl({
      ...noIvr,
      mixer: this.#options.mixer ?? noIvr.mixer,
      business: this.#options.business ?? noIvr.business,
      flows: { findActive: () => flow && { flow, revision: '1' }, findRevision: () => flow },
      node: 'a',
      isDrSite: false,
      isStandby: () => false,
      isFenced: () => false,
      isIsolated: () => Promise.resolve(false),
      serviceAddresses: new Map([['a', LOOPBACK]]),
      ports: { sip: engine.at().port, sipTls: 5061 },
      telephony,
      routing,
      dispatch: dispatchSettingsOf(telephony, routing),
      media,
      signalling,
      prompts: new PromptResolver(
        '',
        () => ['zh'],
        (name) => recordings?.get(name) ?? music,
      ),
      recorder: { ...noopRecorder, destinationOf: () => recorder.destination },
      ...(speech === undefined ? {} : { speech }),
      observer: {
        onState: ignore,
        onStep: ignore,
        onClosed: ({ sipCallId }, _reason, report) => void this.#reports.set(sipCallId, report),
        onHandedOff: ignore,
        onTrigger: () => 'trigger',
        onUndone: ignore,
        onRefused: ignore,
        onDisposition: ignore,
        onCallback: ignore,
      },
      onLogin: ignore,
      onAudit: () => undefined,
      onEmergency: ({ entry }) => void this.emergencyReasons.push(entry.reason),
      onAgentState: ignore,
      onReplicas: ignore,
      liveRecords: this.#liveRecords,
      nextCallId: () => `a${String((this.#count += 1))}`,
      credentialsOf: (id) => this.#options.credentials ?? secrets.find(id),
      openToneParty: (hz) => ToneParty.open(LOOPBACK, hz, clock, this.#t.rng),
      clock,
      rng: this.#t.rng,
      log,
    });
    control.events.on('dtmf', ({ call, legId, digit }) => {
      const leg = call.caller.legId === legId ? call.caller : call.other;
      this.#digits.get(call.sipCallId)?.push(`${leg?.party.kind ?? ''} ${digit}`);
    });
    const stop = (): void => {
      for (const part of [control, signalling, media, clock]) part.stop();
    };
    const setTrunk = (changes: Partial<TelephonyTrunk>): void => {
      telephony.trunks = trunks.slice(0, 1).map((trunk) => ({ ...trunk, ...changes, id: trunk.id }));
      secrets.setTrunks(telephony.trunks);
      control.onTelephonyChanged();
      control.registrar.setHeld('a', true);
    };
    this.#process = { control, media, signalling, telephony, setTrunk, stop };
    await media.start();
    await waitFor('rtpengine responds', () => media.isReachable || notYet(relay.outputTail), {
      deadlineMs: 15_000,
    });
    control.start();
    const { adopted } = await recoverAfterRestart({
      node: 'a',
      liveRecords: { all: (kind) => this.#liveRecords.all(kind), holdUntil: ignore },
      control,
      signalling,
      partner: undefined,
      holdings: () => Promise.resolve([]),
      clock,
      log,
    });
    await adopted;
    await waitFor('the SIP engine is connected', () => control.engine.isConnected);
  }
}
