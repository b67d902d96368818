/** Implements `TapPort` with rtpengine's subscriptions (docs/developer/media-relay.md, traps S to W). */
import { isOperatingError } from '#cluster/base/errors.js';
import type { PreparedTap, RtpEndpoint, TapPort, TapRequest } from '../ports/tap-port.js';
import { mediaErrors } from './errors.js';
import type { NgAnswer } from './ng-connection.js';
import type { Command, NgPool } from './ng-pool.js';
import { readSubscribers } from './read-statistics.js';
import { codecOf, withAgreedCodec } from './sdp/codecs.js';
import { withSendRecv } from './sdp/direction.js';
import { endpointOf } from './sdp/endpoint.js';
import { receiverAnswer } from './sdp/placeholders.js';
import type { ToneListener } from './tone-listener.js';

export interface RtpengineTapsOptions {
  readonly ng: Pick<NgPool, 'send'>;
  /** Returns the name of the rtpengine interface from which a home node's calls are copied. */
  readonly loopbackOf: (homeNodeId: string) => string;
  readonly tones: Pick<ToneListener, 'endpoint' | 'expect'>;
  /** Returns the flags with which this rtpengine accepts packets only from the address in the SDP. */
  readonly pinnedFlags: () => Promise<readonly string[]>;
}

/** Without `asymmetric`, rtpengine sends a copy to any process that has sent a packet to its port (measured). */
const PLAIN_RTP = {
  flags: ['trust-address', 'asymmetric'],
  ICE: 'remove',
  'transport-protocol': 'RTP/AVP',
} as const;

export class RtpengineTaps implements TapPort {
  readonly #options: RtpengineTapsOptions;

  constructor(options: RtpengineTapsOptions) {
    this.#options = options;
  }

  async prepare(request: TapRequest): Promise<PreparedTap | undefined> {
    const { loopbackOf, tones } = this.#options;
    const { mediaCallId, legTag, homeNodeId, tapId, destination } = request;
    const subscription = { ...PLAIN_RTP, 'call-id': mediaCallId, 'to-tag': tapId };
    const { sdp: offer } = await this.#send('subscribeRequest', {
      ...subscription,
      'from-tag': legTag,
      interface: loopbackOf(homeNodeId),
    });
    if (typeof offer !== 'string') return undefined;
    const codec = codecOf(offer);
    const { source, input } =
      codec === 'PCMA' || codec === 'PCMU'
        ? { source: endpointOf(offer), input: destination }
        : await this.#openTranscoder(request, offer);
    if (destination.address === tones.endpoint.address) tones.expect(source, request);
    const start = async (): Promise<void> => {
      await this.#send('subscribeAnswer', { ...subscription, sdp: receiverAnswer(offer, input) });
    };
    return { source, start };
  }

  /**
   * Adds a pair of parties to the call that converts a copy to PCMA. A subscription that transcodes by itself stops at
   * the first DTMF digit and is restored without its transcoder (trap T).
   */
  async #openTranscoder(
    { mediaCallId, homeNodeId, tapId, destination }: TapRequest,
    copy: string,
  ): Promise<{ readonly source: RtpEndpoint; readonly input: RtpEndpoint }> {
    const loopback = this.#options.loopbackOf(homeNodeId);
    const dialogue = { ...PLAIN_RTP, 'call-id': mediaCallId, 'from-tag': `${tapId}-in` };
    const { sdp: offer } = await this.#send('offer', {
      ...dialogue,
      // Otherwise any local process could add audio to the copy.
      flags: await this.#options.pinnedFlags(),
      direction: [loopback, loopback],
      sdp: withSendRecv(withAgreedCodec(copy, copy)),
      codec: { transcode: ['PCMA'] },
    });
    const pcma = withAgreedCodec(String(offer), 'm=audio 9 RTP/AVP 8');
    if (codecOf(pcma) !== 'PCMA')
      throw mediaErrors.MEDIA_NO_CODEC({ offered: codecOf(copy) ?? 'no known codec' });
    const { sdp: answer } = await this.#send('answer', {
      ...dialogue,
      'to-tag': `${tapId}-out`,
      sdp: withSendRecv(receiverAnswer(pcma, destination)),
    });
    return { source: endpointOf(pcma), input: endpointOf(String(answer)) };
  }

  #send(command: Command, options: object): Promise<NgAnswer> {
    return this.#options.ng.send(command, options, 'tap');
  }

  async removeExcept(mediaCallId: string, tapIds: readonly string[]): Promise<readonly string[]> {
    const { ng } = this.#options;
    try {
      const subscribers = readSubscribers(await ng.send('query', { 'call-id': mediaCallId }));
      for (const { tag } of subscribers)
        if (!tapIds.includes(tag)) await ng.send('unsubscribe', { 'call-id': mediaCallId, 'to-tag': tag });
      return subscribers.flatMap(({ tag, isAnswered }) => (isAnswered && tapIds.includes(tag) ? tag : []));
    } catch (error) {
      // MEDIA_REFUSED means that rtpengine no longer has the call.
      if (isOperatingError(error, 'MEDIA_REFUSED')) return [];
      throw error;
    }
  }
}
