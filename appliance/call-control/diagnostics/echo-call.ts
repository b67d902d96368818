/** A call to a phone that sends the phone's own audio back. It takes a real call's path through rtpengine, and has no CDR. */
import type { PhoneObservations } from '#cluster/contracts/phone-check.js';
import type { LegOwner } from '../calls/leg-router.js';
import { answerSameMedia } from '../media/sdp/answers.js';
import { isHold } from '../media/sdp/direction.js';
import type { MediaLeg, MediaPort, MediaProfile } from '../ports/media-port.js';
import type { LegEvent, OutgoingCall } from '../ports/signalling-port.js';
import type { TonePartyPort } from '../ports/tone-party-port.js';
import { closeTestMedia, TONE_LEG_TAG, type TestLegPorts } from './test-leg-ports.js';

export type EchoCallPorts = TestLegPorts & { readonly media: Pick<MediaPort, 'renew'> };

const NO_MEDIA = 500;

export class EchoCall implements LegOwner {
  readonly legId: string;
  readonly #ports: EchoCallPorts;
  readonly #onSeen: (seen: Partial<PhoneObservations>) => void;
  readonly #own: MediaLeg;
  readonly #phone: MediaLeg;
  #party: TonePartyPort | undefined;
  /** The phone's last offer or answer; undefined until it has answered. */
  #sdp: string | undefined;
  #isOver = false;

  constructor(callId: string, ports: EchoCallPorts, onSeen: (seen: Partial<PhoneObservations>) => void) {
    this.legId = `${callId}-1`;
    this.#ports = ports;
    this.#onSeen = onSeen;
    const mediaCallId = ports.newMediaCallId(callId);
    this.#own = { mediaCallId, legTag: TONE_LEG_TAG };
    this.#phone = { mediaCallId, legTag: this.legId };
  }

  ring(route: Omit<OutgoingCall, 'legId' | 'sdp'>, profile: MediaProfile): void {
    const { legs, media, signalling, openParty } = this.#ports;
    legs.claim(this.legId, this);
    this.#failOnError(async () => {
      this.#party = await openParty(0);
      const sdp = await media.offerFrom(this.#own, this.#party.sdp, this.legId, profile);
      if (this.#isOver) this.end();
      else signalling.call({ ...route, legId: this.legId, sdp });
    });
  }

  onLeg(event: LegEvent): void {
    if (event.kind === 'ringing') this.#onSeen({ wasRinging: true });
    else if (event.kind === 'key') this.onMediaKey(event.key);
    else if (event.kind === 'answered') this.#failOnError(() => this.#connect(event.sdp));
    else if (event.kind === 'failed') this.end({ call: 'failed', status: event.status });
    else if (event.kind === 'ended') this.end();
  }

  onMediaKey(key: string): void {
    if (key === '1') this.#onSeen({ isConfirmed: true });
  }

  async renew(_legId: string, sdp: string, ours: string): Promise<string | undefined> {
    const [before, party] = [this.#sdp, this.#party];
    if (before === undefined || party === undefined) return undefined;
    const other = { leg: this.#own, sdp: party.sdp, answerTo: () => Promise.resolve(party.sdp) };
    const answer =
      answerSameMedia(ours, before, sdp) ?? (await this.#ports.media.renew(this.#phone, sdp, other));
    this.#sdp = sdp;
    if (isHold(sdp) !== isHold(before))
      this.#onSeen({ hold: isHold(sdp) ? 'held' : 'resumed', isConfirmed: false, wasEchoed: false });
    return answer;
  }

  /** Idempotent. */
  end(outcome: PhoneObservations = { call: 'none' }): void {
    const { legs, signalling } = this.#ports;
    if (!this.#isOver) this.#onSeen(outcome);
    this.#isOver = true;
    signalling.end(this.legId);
    legs.release(this.legId, this);
    this.#party?.close();
    this.#party = undefined;
    void closeTestMedia(this.#ports, this.#own.mediaCallId);
  }

  async #connect(sdp: string): Promise<void> {
    const party = this.#party;
    if (party === undefined) return;
    const answer = await this.#ports.media.joinTo(this.#own, party.sdp, this.#phone, sdp, undefined);
    if (this.#isOver) return;
    this.#sdp = sdp;
    party.echoTo(answer, () => {
      this.#onSeen({ wasEchoed: true });
    });
    this.#onSeen({ call: 'up' });
  }

  #failOnError(act: () => Promise<void>): void {
    act().catch((error: unknown) => {
      this.#ports.log.warn({ err: error, leg: this.legId }, 'failed to set up the audio of a phone check');
      this.end({ call: 'failed', status: NO_MEDIA });
    });
  }
}
