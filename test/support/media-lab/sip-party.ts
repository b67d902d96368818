/** A phone or a carrier's caller in one dialog, with real RTP. It accepts every request that Wardline sends. */
import type { RawDialog } from '../sip/raw-dialog.js';
import type { ReceivedSip } from '../sip/raw-sip-peer.js';
import { cseqOf, headerOf, type HeaderList, type SipText } from '../sip/sip-text.js';
import { notYet, waitFor } from '../wait.js';
import type { RtpParty } from './rtp-party.js';

export class SipParty {
  readonly dialog: RawDialog;
  rtp: RtpParty;
  /** The INVITE that this party sent or received. */
  invite: SipText | undefined;
  readonly #handled = new Set<number>();

  constructor(dialog: RawDialog, rtp: RtpParty) {
    this.dialog = dialog;
    this.rtp = rtp;
  }

  /** The messages received in this dialog, without retransmissions. */
  get received(): readonly ReceivedSip[] {
    const own = this.dialog.peer.received.filter((one) => headerOf(one, 'Call-ID') === this.dialog.callId);
    const nameOf = (one: SipText): string => `${one.startLine} ${headerOf(one, 'CSeq')} ${one.body}`;
    return [...new Map(own.map((one) => [nameOf(one), one])).values()];
  }

  /** Every SDP that Wardline has sent in this dialog. */
  get sdps(): readonly string[] {
    return this.received.flatMap(({ body }) => (body.startsWith('v=') ? body : []));
  }

  /** Responds to the requests that have arrived in the established dialog. */
  respond(): void {
    for (const request of this.received) {
      const { method, body } = request;
      const isOpening = method === 'INVITE' && !headerOf(request, 'To').includes('tag=');
      if (!['INVITE', 'UPDATE', 'INFO', 'NOTIFY', 'BYE', 'PRACK'].includes(method) || isOpening) continue;
      if (this.#handled.has(cseqOf(request).number)) continue;
      this.#handled.add(cseqOf(request).number);
      this.dialog.answer(request, 200, body.startsWith('v=') ? { body: this.accept(body) } : {});
    }
  }

  /** Applies an offer and returns the answer. */
  accept(offer: string): string {
    this.rtp.connect(offer);
    return this.rtp.sdp(this.rtp.remoteEvents !== undefined);
  }

  /** Responds to the incoming INVITE, by default with the SDP answer. */
  reply(status: number, headers: HeaderList = [], body?: string): void {
    this.dialog.answer(this.invite as ReceivedSip, status, {
      headers,
      body: body ?? this.accept(this.invite?.body ?? ''),
    });
  }

  /** Waits for a response to the outgoing INVITE and applies its SDP, after `convert` if that is given. */
  async until(status: number, convert = (sdp: string) => Promise.resolve(sdp)): Promise<ReceivedSip> {
    const invite = this.invite as SipText;
    const response = await this.dialog.response(invite, status);
    this.dialog.learn(response);
    if (status === 200) this.dialog.ack(invite);
    else if (status >= 300) this.dialog.ackFailure(invite, response);
    if (response.body !== '') this.rtp.connect(await convert(response.body));
    return response;
  }

  /**
   * Sends an offer, again after each 491, and applies the answer.
   * @returns The answer.
   */
  async offer(method: 'INVITE' | 'UPDATE', body = this.rtp.sdp()): Promise<string> {
    return waitFor(`the ${method} is accepted`, async () => {
      const request = this.dialog.request(method, { headers: [this.dialog.contact], body });
      const isFinal = (one: SipText): boolean =>
        one.status >= 200 && headerOf(one, 'CSeq') === headerOf(request, 'CSeq');
      const response = await this.dialog.peer.expect('a final response', isFinal, 5000, this.dialog.callId);
      if (method === 'INVITE' && response.status === 200) this.dialog.ack(request);
      else if (method === 'INVITE') this.dialog.ackFailure(request, response);
      if (response.status !== 200) return notYet(response.status);
      this.rtp.connect(response.body);
      return response.body;
    });
  }

  hold(): Promise<string> {
    return this.offer('INVITE', this.rtp.sdp().replace('sendrecv', 'sendonly'));
  }

  async refer(number: string): Promise<void> {
    await this.dialog.exchange('REFER', 202, {
      headers: [this.dialog.contact, ['Refer-To', `<sip:${number}@wardline.example>`]],
    });
  }

  async info(type: 'dtmf-relay' | 'dtmf', body: string): Promise<void> {
    await this.dialog.exchange('INFO', 200, { headers: [['Content-Type', `application/${type}`]], body });
  }

  async hears(hz: number): Promise<void> {
    this.rtp.lastAudio = undefined;
    await waitFor(`${String(hz)} Hz is heard`, () => this.rtp.heardHz === hz || notYet(this.rtp.heardHz));
  }
}
