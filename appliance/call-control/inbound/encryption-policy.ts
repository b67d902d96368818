/** Enforces the policy that requires TLS and SRTP. */
import type { Telephony } from '#cluster/schema/telephony.js';
import { profileOf } from '../media/sdp/srtp.js';
import type { IncomingCall } from '../ports/signalling-port.js';
import type { Peer } from '../routing/model/peer.js';

/**
 * Returns the SIP status with which to reject a call that violates the policy. An INVITE without SDP gets an SRTP offer.
 */
export function findEncryptionFault(
  { requireEncryption }: Pick<Telephony, 'requireEncryption'>,
  { source, sdp }: IncomingCall,
  peer: Peer,
): 403 | 488 | undefined {
  if (!(peer.kind === 'seat' ? requireEncryption.phones : requireEncryption.trunks)) return undefined;
  if (source.protocol !== 'tls') return 403;
  return sdp === '' || profileOf(sdp) === 'srtp' ? undefined : 488;
}
