/**
 * Runs call sessions (call-session.ts) with phones that send real RTP through a real rtpengine; only SIP is omitted.
 * Each phone sends its own tone, so tests can check which party hears which.
 */
import { writeFileSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CallState, Party, Target } from '#appliance/call-control/calls/model/call-types.js';
import type { SignallingPort } from '#appliance/call-control/ports/signalling-port.js';
import { openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import { RtpengineMedia } from '#appliance/call-control/media/rtpengine-media.js';
import { PromptResolver } from '#appliance/call-control/prompts/prompt-resolver.js';
import type { CallServices } from '#appliance/call-control/calls/call-services.js';
import { CallSession } from '#appliance/call-control/calls/call-session.js';
import { signallingErrors } from '#appliance/call-control/signalling/errors.js';
import { RealClock, type Timer } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import { decodeALaw, toneFrame } from '#cluster/base/tone.js';
import { MediaTicker } from '#ops/softphone/media-ticker.js';
import { noopServices, noopSignalling } from '../fakes/fake-call-services.js';
import { findFreePort } from '../free-port.js';
import { writePcmWav } from '../pcm-wav.js';
import type { TestContext } from '../spec.js';
import { removeAtEnd } from '../store/make-folder.js';
import { notYet, waitFor } from '../wait.js';
import { BEHIND_NAT, Line, type Telephone } from './line.js';
import { LocalRtpengine } from './local-rtpengine.js';

export const MUSIC_HZ = 3000;
const GREETING_HZ = 3200;
const NET_DELAY_MS = 10;
/** Most phones answer a re-INVITE immediately, but some are slow. */
const ANSWER_MS = [5, 10, 20, 40, 300] as const;
export const RECONNECT_MS = 2000;
/** Long enough for one DTMF digit and two audio samples. */
const WAIT_MS = 500;

/** Prompt lengths in frames. A caller hears music on hold about a second after the greeting starts. */
const FRAMES = { music: 250, greeting: 30 } as const;

export function writeTone(path: string, hz: number, frames: number): string {
  const frame = [...toneFrame(hz, 'PCMA')].map(decodeALaw);
  const samples = Int16Array.from(
    { length: frame.length * frames },
    (_, at) => frame[at % frame.length] ?? 0,
  );
  writeFileSync(path, writePcmWav(samples));
  return path;
}

/** A clock whose timers can all be cancelled, because calls set timers that would outlive the test by minutes. */
export class LabClock extends RealClock {
  readonly #timers = new Set<Timer>();
  #isOver = false;

  override schedule(delayMs: number, action: () => void): Timer {
    if (this.#isOver) return { cancel: () => undefined };
    const timer = super.schedule(delayMs, () => {
      this.#timers.delete(timer);
      action();
    });
    this.#timers.add(timer);
    return timer;
  }

  stop(): void {
    this.#isOver = true;
    for (const timer of this.#timers) timer.cancel();
  }
}

export class MediaLab {
  readonly clock = new LabClock();
  readonly relay: LocalRtpengine;
  readonly media: RtpengineMedia;
  readonly #rng: Rng;
  readonly #ticker = new MediaTicker(this.clock);
  readonly #prompts: PromptResolver;
  readonly #log = openLog({ name: 'talks', level: 'silent' });
  readonly #telephones = new Map<string, Telephone>();
  readonly #lines = new Map<string, Line>();
  readonly #calls = new Set<CallSession>();
  /** The last DTMF digit reported by rtpengine, by leg ID. */
  readonly #keys = new Map<string, string>();
  /** The current re-INVITE of each leg, so that they run one at a time. */
  readonly #negotiations = new Map<string, Promise<unknown>>();
  #count = 0;

  private constructor(relay: LocalRtpengine, keysPort: number, directory: string, rng: Rng) {
    this.relay = relay;
    this.#rng = rng;
    const greeting = writeTone(join(directory, 'greeting.wav'), GREETING_HZ, FRAMES.greeting);
    const music = writeTone(join(directory, 'music.wav'), MUSIC_HZ, FRAMES.music);
    const findRecording = (prompt: string): string => (prompt === 'music/hold' ? music : greeting);
    this.#prompts = new PromptResolver(directory, () => ['zh'], findRecording);
    this.media = new RtpengineMedia({
      url: relay.url,
      loopback: 'lo',
      loopbackOf: () => 'lo',
      interfaceOf: () => 'lo',
      dtmfPort: keysPort,
      isPinned: (address) => address !== BEHIND_NAT,
      readReplica: () => Promise.resolve(false),
      clock: this.clock,
      log: this.#log,
      onEvent: (event) => {
        if (event.kind === 'lost') this.#find(event.mediaCallId)?.apply({ kind: 'mediaLost' });
        if (event.kind === 'dtmf') this.#keys.set(event.leg.legTag, event.key);
        if (event.kind !== 'returned') return;
        for (const call of event.mediaCallIds.flatMap((id) => this.#find(id) ?? [])) {
          call.restorePlayback();
          void call.rekey(this.#newMediaCallId(call.state.callId));
        }
      },
    });
  }

  static async open(t: TestContext): Promise<MediaLab> {
    const directory = await mkdtemp(join(tmpdir(), 'wardline-talks-'));
    removeAtEnd(t, directory);
    const keysPort = await findFreePort();
    const lab = new MediaLab(await LocalRtpengine.start(t, keysPort), keysPort, directory, t.rng);
    await lab.media.start();
    t.defer(() => lab.#close());
    await lab.untilReachable();
    return lab;
  }

  async untilReachable(): Promise<void> {
    await waitFor('rtpengine responds', () => this.media.isReachable || notYet(this.relay.outputTail));
  }

  add(telephone: Telephone): Telephone {
    this.#telephones.set(telephone.name, telephone);
    return telephone;
  }

  /**
   * Starts an incoming call.
   * @param ringFirstMs Passed to the call session.
   */
  async invite(telephone: Telephone, by: Party, ringFirstMs: number): Promise<Line> {
    const line = this.#newLine(telephone, `${this.#newCallId()}-0`);
    await line.open();
    return this.#begin(line, line.offer(), by, { ringFirstMs, mediaCallId: undefined });
  }

  /** Starts a call in which Wardline makes the SDP offer: a callback, or an INVITE without an offer. */
  async inviteWithoutOffer(telephone: Telephone, by: Party): Promise<Line> {
    const callId = this.#newCallId();
    const line = this.#newLine(telephone, `${callId}-0`);
    const mediaCallId = this.#newMediaCallId(callId);
    const leg = { mediaCallId, legTag: line.legId };
    const sdp = await line.acceptOffer(await this.media.offerAlone(leg, telephone.isSecure ? 'srtp' : 'rtp'));
    await this.media.answerAlone(leg, sdp);
    return this.#begin(line, sdp, by, { ringFirstMs: 0, mediaCallId });
  }

  findLine(legId: string): Line | undefined {
    return this.#lines.get(legId);
  }

  /** Waits until the queued caller hears music on hold and rtpengine reports the DTMF digit that the caller presses. */
  async untilDtmfReported(line: Line, key: string, story: string): Promise<void> {
    await waitFor(`${story}: music on hold is heard and the DTMF digit is reported`, async () => {
      line.heard();
      line.press(key);
      await this.clock.sleep(WAIT_MS);
      const [heard, reported] = [line.heard(), this.#keys.get(line.legId)];
      return (heard === `${String(MUSIC_HZ)} Hz` && reported === key) || notYet([heard, reported]);
    });
  }

  /** Waits until the named phone rings and returns its newest ringing line. */
  async ringsAt(name: string): Promise<Line> {
    const findRinging = (): Line | undefined =>
      [...this.#lines.values()].findLast(({ telephone, isRinging }) => isRinging && telephone?.name === name);
    return waitFor(`${name} rings`, () => findRinging() ?? notYet('silence'));
  }

  #begin(
    line: Line,
    sdp: string,
    party: Party,
    { ringFirstMs, mediaCallId }: { readonly ringFirstMs: number; readonly mediaCallId: string | undefined },
  ): Line {
    const callId = line.legId.replace(/-0$/, '');
    const attributes = {
      callId,
      sipCallId: callId,
      homeNodeId: 'a',
      direction: 'inbound',
      dialled: '1',
    } as const;
    const media = { mediaCallId: mediaCallId ?? this.#newMediaCallId(callId), party, sdp };
    const opened = openCall({ ...attributes, ...media }, this.clock.wallMs());
    const state: CallState =
      mediaCallId === undefined ? opened : { ...opened, caller: { ...opened.caller, isAnswered: true } };
    const call: CallSession = new CallSession(state, {
      media: this.media,
      signalling: this.#signalling,
      prompts: this.#prompts,
      ringFirstMs,
      clock: this.clock,
      log: this.#log,
      services: this.#services((offerId, seatId) => {
        call.apply({ kind: 'offerGranted', offerId, seatId });
      }),
    });
    line.call = call;
    this.#calls.add(call);
    return line;
  }

  #services(grant: (offerId: string, seatId: string) => void): CallServices {
    return {
      ...noopServices,
      findRoute: (target: Target) => {
        const telephone = this.#telephones.get(nameOf(target));
        if (telephone === undefined) return undefined;
        return {
          devices: [[telephone.name]],
          from: { number: '1', name: undefined },
          headers: {},
          credentials: undefined,
          localAddress: undefined,
          ringMs: 30_000,
          media: telephone.isSecure ? 'srtp' : 'rtp',
        };
      },
      ownLeg: (legId, call) => {
        this.#newLine(undefined, legId).call = call;
      },
      claimOffer: (offerId, seatId) => {
        this.clock.schedule(1, () => {
          grant(offerId, seatId);
        });
      },
      newMediaCallId: (callId) => this.#newMediaCallId(callId),
      greeting: () => this.#prompts.spoken('greeting'),
    };
  }

  readonly #signalling: SignallingPort = {
    ...noopSignalling,
    lastSentSdp: (legId) => this.#lines.get(legId)?.remoteSdp,
    ringBack: (legId, early) => {
      if (early !== undefined) this.#lines.get(legId)?.acceptAnswer(early.sdp);
    },
    answer: (legId, sdp) => Promise.resolve(this.#lines.get(legId)?.acceptAnswer(sdp) === true),
    call: ({ legId, sdp, devices }) => {
      const telephone = this.#telephones.get(devices[0]?.[0] ?? '');
      if (telephone === undefined) return;
      this.#lines.get(legId)?.ring(telephone, sdp);
      this.clock.schedule(NET_DELAY_MS, () => {
        this.#lines.get(legId)?.call?.apply({ kind: 'legRinging', legId });
      });
    },
    end: (legId) => {
      this.#lines.get(legId)?.close();
    },
    renegotiate: (legId, sdp) => {
      const asked = (this.#negotiations.get(legId) ?? Promise.resolve()).then(() =>
        this.#sendOffer(legId, sdp),
      );
      this.#negotiations.set(
        legId,
        asked.catch(() => undefined),
      );
      return asked;
    },
  };

  async #sendOffer(legId: string, sdp: string | undefined): Promise<string> {
    await this.clock.sleep(this.#rng.pick(ANSWER_MS));
    const line = this.#lines.get(legId);
    if (line === undefined || line.isClosed) throw signallingErrors.SIGNALLING_GONE({ leg: legId });
    // RFC 3261 14.2
    if (line.isChanging) throw signallingErrors.SIGNALLING_REFUSED({ leg: legId, status: 491 });
    return line.acceptOffer(sdp ?? line.remoteSdp ?? '');
  }

  #newLine(telephone: Telephone | undefined, legId: string): Line {
    const line = new Line({ legId, clock: this.clock, rng: this.#rng, ticker: this.#ticker });
    if (telephone !== undefined) line.telephone = telephone;
    this.#lines.set(legId, line);
    return line;
  }

  #newCallId(): string {
    this.#count += 1;
    return `call${String(this.#count)}`;
  }

  #newMediaCallId(callId: string): string {
    return `${callId}-${Buffer.from(this.#rng.bytes(8)).toString('hex')}`;
  }

  #find(mediaCallId: string): CallSession | undefined {
    return [...this.#calls].find(({ state }) => state.mediaCallId === mediaCallId && state.name !== 'ended');
  }

  async #close(): Promise<void> {
    for (const line of this.#lines.values()) line.close();
    this.media.stop();
    this.clock.stop();
    // rtpengine-client 0.4.12 starts its own timer whenever a connection closes; wait for it to expire.
    await sleep(RECONNECT_MS);
  }
}

function nameOf(target: Target): string {
  return target.kind === 'seat' ? target.seatId : (target.trunkIds[0] ?? '');
}
