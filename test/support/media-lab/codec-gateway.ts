/** Lets the test parties, which have only G.711, use other codecs. A codec is given as `9 G722/8000`. */
import { withAgreedCodec } from '#appliance/call-control/media/sdp/codecs.js';
import type { SipLab } from './sip-lab.js';

export function withCodec(sdp: string, codec: string): string {
  return sdp.replace(/AVP 8.*/, `AVP ${codec.split(' ', 1)[0] ?? ''}\r\na=rtpmap:${codec}`);
}

export function only(sdp: string, codec: string): string {
  return withAgreedCodec(sdp, withCodec('m=audio 9 RTP/AVP 8', codec));
}

/** Another rtpengine call converts a party's audio, like a carrier's gateway. */
export function gatewayOf(lab: SipLab, name: string) {
  const leg = { mediaCallId: `gateway-${name}`, legTag: 'offerer' };
  let offered = '';
  return {
    offer: (sdp: string) => lab.media.offerFrom(leg, (offered = sdp), 'answerer', 'rtp'),
    answer: (sdp: string) => lab.media.joinTo(leg, offered, { ...leg, legTag: 'answerer' }, sdp, undefined),
  };
}
