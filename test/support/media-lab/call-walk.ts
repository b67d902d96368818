/**
 * A random walk through one long call, in which the parties hold, change media, transfer and are transferred. Each step
 * has two halves, so that rtpengine can fail while a phone is ringing.
 */
import type { Party, QueuePosition, Target } from '#appliance/call-control/calls/model/call-types.js';
import type { CallSession } from '#appliance/call-control/calls/call-session.js';
import type { Rng } from '#cluster/base/rng.js';
import type { Codec } from '#cluster/base/tone.js';
import { notYet, waitFor } from '../wait.js';
import type { Line, Telephone } from './line.js';
import { MUSIC_HZ, type MediaLab } from './media-lab.js';
import type { TapReceiver } from './tap-receiver.js';

const CODECS: readonly (readonly Codec[])[] = [['PCMA'], ['PCMU'], ['PCMA', 'PCMU'], ['PCMU', 'PCMA']];
const [HZ_MIN, HZ_STEP, TONES] = [350, 100, 25];
/** The caller either hears the greeting early or is answered before it starts. */
const RING_FIRST_MS = [100, 5000] as const;
export const PATIENT: Party = { kind: 'trunk', trunkId: 'main', number: '1' };

/** The second half of a step, which runs after any rtpengine fault has been injected. */
type Continuation = () => unknown;
type Choices = Readonly<Record<string, () => Promise<Continuation>>>;

function seat(name: string): Extract<Target, { kind: 'seat' }> {
  return { kind: 'seat', seatId: name };
}

export function queuePositionOf(trigger?: string): QueuePosition {
  return { departmentId: 'd', priority: 0, skills: [], arrivedWallMs: 0, trigger };
}

function otherCodec({ telephone }: Line): Codec {
  return telephone?.codecs[0] === 'PCMA' ? 'PCMU' : 'PCMA';
}

export class CallWalk {
  readonly #lab: MediaLab;
  readonly #name: string;
  readonly #rng: Rng;
  /** Log of the steps so far, for failure messages. */
  readonly #words: string[] = [];
  readonly #receiver: TapReceiver | undefined;
  #call: CallSession | undefined;
  #telephones = 0;
  #offers = 0;
  #rest: Continuation = () => undefined;

  /** @param receiver If given, the call has a media tap, which must deliver both parties. */
  constructor(lab: MediaLab, name: string, rng: Rng, receiver?: TapReceiver) {
    this.#receiver = receiver;
    this.#lab = lab;
    this.#name = name;
    this.#rng = rng;
  }

  async begin(): Promise<void> {
    await this.#choose(this.#beginnings);
  }

  /** Lets a random party perform a random action, up to the point where another phone has to answer. */
  async step(): Promise<void> {
    const [caller, other] = this.#talking();
    const [one, whom] = this.#rng.integer(0, 1) === 0 ? [caller, other] : [other, caller];
    this.#words.push(`- ${one.name}:`);
    await this.#choose(this.#rng.integer(0, 1) === 0 ? this.#changes(one) : this.#transfers(one, whom));
  }

  async finishStep(): Promise<void> {
    await this.#persistCall();
    await this.#wait();
    await this.#rest();
    this.#rest = () => undefined;
  }

  /**
   * Sometimes makes rtpengine save the session, as happens at any time for the partner's replica. This leaves a party
   * without media in the session.
   */
  async #persistCall(): Promise<void> {
    if (this.#rng.integer(0, 2) > 0) return;
    this.#words.push('- state is saved');
    await this.#lab.media.persistCall(this.#mustCall().state.mediaCallId);
  }

  /**
   * Checks that a caller waiting for a ringing seat hears music on hold and can send DTMF, even after a codec change.
   */
  async #wait(): Promise<void> {
    const { caller, other, queuePosition } = this.#mustCall().state;
    const line = this.#lab.findLine(caller.legId);
    if (!caller.isAnswered || other !== undefined || queuePosition === undefined || line === undefined)
      return;
    if (this.#rng.integer(0, 1) === 1) await this.#speakOther(line);
    const key = String(this.#rng.integer(0, 9));
    this.#words.push(`- ${line.name}: waits and presses ${key}`);
    await this.#lab.untilDtmfReported(line, key, this.story);
  }

  async #speakOther(line: Line): Promise<void> {
    const codec = otherCodec(line);
    this.#words.push(`- ${line.name}: speaks ${codec}`);
    await line.change({ codecs: [codec] });
  }

  /** Discards the audio received so far. */
  listen(): void {
    for (const line of this.#talking()) line.heard();
  }

  get story(): string {
    return `${this.#name} ${this.#words.join(' ')}`;
  }

  /**
   * Returns a description of any party that hears the wrong audio, with the steps that led there, or undefined if there
   * is none.
   */
  findAudioProblem(): string | undefined {
    const [caller, other] = this.#talking();
    const complaints = [
      [caller, other],
      [other, caller],
    ].flatMap(([line, counterpart]) => this.#problemsOf(line as Line, counterpart as Line));
    return complaints.length === 0 ? undefined : `${this.story}: ${complaints.join(', ')}`;
  }

  #problemsOf(line: Line, counterpart: Line): readonly string[] {
    const heard = line.heard();
    // It does not matter what the holding party hears.
    if (line.isHolding) return [];
    const expected = `${String(counterpart.isHolding ? MUSIC_HZ : counterpart.telephone?.hz)} Hz`;
    if (heard !== expected) return [`${line.name} hears ${heard} instead of ${expected}`];
    return counterpart.isHolding ? [] : this.#tapProblemsOf(line);
  }

  #tapProblemsOf({ name, legId, telephone }: Line): readonly string[] {
    const stream = this.#mustCall().state.tapStreams?.find((one) => one.legId === legId);
    const copied = this.#receiver?.heard(stream?.source);
    return copied === undefined || copied === `${String(telephone?.hz)} Hz`
      ? []
      : [`the copy of ${name} is ${copied}`];
  }

  #talking(): readonly [Line, Line] {
    const { caller, other, name } = this.#mustCall().state;
    const lines = [caller, other].map((leg) => this.#lab.findLine(leg?.legId ?? ''));
    if (name === 'talking' && lines[0] !== undefined && lines[1] !== undefined) return [lines[0], lines[1]];
    throw new Error(`${this.story}: the call is no longer connected; its state is ${name}`);
  }

  #mustCall(): CallSession {
    if (this.#call === undefined) throw new Error('no call has been placed');
    return this.#call;
  }

  async #choose(choices: Choices): Promise<void> {
    const name = this.#rng.pick(Object.keys(choices));
    this.#words.push(name);
    const rest = await choices[name]?.();
    if (rest !== undefined) this.#rest = rest;
  }

  readonly #beginnings: Choices = {
    'calls a queue': async () => {
      await this.#callIn(this.#rng.pick(RING_FIRST_MS));
      return this.#answerAt(await this.#offerSeat());
    },
    'calls a queue of two seats': async () => {
      await this.#callIn(this.#rng.pick(RING_FIRST_MS));
      await this.#offerSeat();
      return this.#answerAt(await this.#offerSeat());
    },
    'calls without an offer': async () => {
      this.#take(await this.#lab.inviteWithoutOffer(this.#newTelephone(), PATIENT));
      this.#mustCall().apply({ kind: 'queued', queuePosition: queuePositionOf() });
      this.#mustCall().apply({ kind: 'callerAnswered' });
      return this.#answerAt(await this.#offerSeat());
    },
    'dials a colleague': async () => this.#answerAt(await this.#dial(false)),
    'dials a line with early media': async () => {
      const line = await this.#dial(true);
      await line.sendEarlyMedia();
      return this.#answerAt(line);
    },
    'dials a line that announces something in another codec': async () => {
      const line = await this.#dial(true);
      await line.announce(otherCodec(line));
      return this.#answerAt(line);
    },
    'is called back': async () => {
      const telephone = this.#newTelephone();
      this.#take(await this.#lab.inviteWithoutOffer(telephone, seat(telephone.name)));
      const { name } = this.#newTelephone();
      this.#mustCall().apply({ kind: 'dialled', target: { kind: 'trunk', trunkIds: [name], number: '1' } });
      return this.#answerAt(await this.#lab.ringsAt(name));
    },
    'dials over a trunk that fails after early media': async () => {
      const [first, second] = [this.#newTelephone().name, this.#newTelephone().name];
      await this.#callOut({ kind: 'trunk', trunkIds: [first, second], number: '1' });
      const line = await this.#lab.ringsAt(first);
      await line.sendEarlyMedia();
      await this.#lab.clock.sleep(100);
      line.decline(503);
      return this.#answerAt(await this.#lab.ringsAt(second));
    },
  };

  #changes(one: Line): Choices {
    const change = (what: Parameters<Line['change']>[0]) => async (): Promise<Continuation> => {
      await one.change(what);
      return () => undefined;
    };
    const turn = { isHolding: !one.isHolding };
    return {
      [one.isHolding ? 'resumes' : 'holds']: change(turn),
      [one.isHolding ? 'resumes with a new key' : 'holds with a new key']: change({
        ...turn,
        hasNewKey: true,
      }),
      moves: change({ isMoved: true }),
      'changes address and key': change({ isMoved: true, hasNewKey: true }),
      'changes key': change({ hasNewKey: true }),
      'changes codec': change({ codecs: [otherCodec(one)] }),
      refreshes: change({}),
    };
  }

  #transfers(one: Line, whom: Line): Choices {
    const call = this.#mustCall();
    const ask = async (to: Target | undefined, isReferred: boolean): Promise<Line> => {
      const queuePosition = queuePositionOf(isReferred ? undefined : 'key');
      const where = to ?? ({ kind: 'queue', queuePosition } as const);
      call.apply({ kind: 'transferRequested', legId: one.legId, isReferred, to: where });
      return to === undefined ? this.#offerSeat() : this.#lab.ringsAt(this.#newestName);
    };
    return {
      'transfers the call': async () => this.#answerAt(await ask(seat(this.#newTelephone().name), true)),
      'transfers the call while the other party changes address': async () => {
        const line = await ask(seat(this.#newTelephone().name), true);
        await whom.change({ isMoved: true, hasNewKey: true });
        return this.#answerAt(line);
      },
      'transfers the call to a busy seat': async () => {
        const line = await ask(seat(this.#newTelephone().name), true);
        return () => {
          line.decline(486);
        };
      },
      'transfers the call to a queue': async () => this.#answerAt(await ask(undefined, true)),
      'raises an emergency': async () => this.#answerAt(await ask(undefined, false)),
      'raises an emergency by mistake': async () => {
        await ask(undefined, false);
        return () => {
          call.apply({ kind: 'emergencyUndone' });
        };
      },
      'makes an attended transfer': () => this.#consult(one),
    };
  }

  /** Performs an attended transfer, which takes the colleague's leg from a consultation call. */
  async #consult(one: Line): Promise<Continuation> {
    const { telephone } = one;
    if (telephone === undefined) throw new Error('the line has no phone');
    await one.change({ isHolding: true });
    const second = await this.#lab.invite(telephone, seat(telephone.name), 0);
    const colleague = this.#newTelephone();
    second.call?.apply({ kind: 'dialled', target: seat(colleague.name) });
    const line = await this.#lab.ringsAt(colleague.name);
    await line.answer();
    await waitFor(
      'the consultation call is connected',
      () => second.call?.state.other ?? notYet(second.call?.state.name),
    );
    return () => {
      const leg = second.call?.state.other;
      if (leg === undefined) throw new Error('the colleague has hung up');
      const call = this.#mustCall();
      call.apply({ kind: 'transferRequested', legId: one.legId, isReferred: true, to: undefined });
      call.apply({ kind: 'targetFound', byLegId: one.legId, target: { kind: 'consulted', leg } });
      second.call?.apply({ kind: 'legGiven', legId: leg.legId });
      line.call = this.#call;
    };
  }

  async #callIn(ringFirstMs: number): Promise<void> {
    this.#take(await this.#lab.invite(this.#newTelephone(), PATIENT, ringFirstMs));
    this.#mustCall().apply({ kind: 'queued', queuePosition: queuePositionOf() });
  }

  async #callOut(target: Target): Promise<void> {
    const telephone = this.#newTelephone();
    this.#take(await this.#lab.invite(telephone, seat(telephone.name), 0));
    this.#mustCall().apply({ kind: 'dialled', target });
  }

  async #dial(isExternal: boolean): Promise<Line> {
    const { name } = this.#newTelephone();
    await this.#callOut(isExternal ? { kind: 'trunk', trunkIds: [name], number: '1' } : seat(name));
    return this.#lab.ringsAt(name);
  }

  #take({ call }: Line): void {
    this.#call = call;
    const destination = this.#receiver?.destination;
    if (destination !== undefined) call?.taps.add('test', { destination, announce: () => Promise.resolve() });
  }

  /** Offers the queued call to a new seat. */
  async #offerSeat(): Promise<Line> {
    const { name } = this.#newTelephone();
    this.#offers += 1;
    this.#mustCall().apply({ kind: 'seatOffered', offerId: `offer${String(this.#offers)}`, seatId: name });
    return this.#lab.ringsAt(name);
  }

  #answerAt(line: Line): Continuation {
    return () => line.answer();
  }

  get #newestName(): string {
    return `${this.#name}.${String(this.#telephones)}`;
  }

  #newTelephone(): Telephone {
    const hz = HZ_MIN + (this.#telephones % TONES) * HZ_STEP;
    this.#telephones += 1;
    const isSecure = this.#rng.integer(0, 1) === 1;
    const alwaysRekeys = this.#rng.integer(0, 3) === 0;
    const telephone = { name: this.#newestName, hz, isSecure, alwaysRekeys, codecs: this.#rng.pick(CODECS) };
    const profile = `${isSecure ? 'SRTP' : 'RTP'}${isSecure && alwaysRekeys ? ' restless' : ''}`;
    this.#words.push(`(${telephone.name} ${profile} ${telephone.codecs.join(' ')})`);
    return this.#lab.add(telephone);
  }
}
