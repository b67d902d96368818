/** The identified source of an incoming call. */
import type { TelephonySeat, TelephonyTrunk } from '#cluster/schema/telephony.js';

export type Peer =
  | { readonly kind: 'seat'; readonly seat: TelephonySeat }
  | { readonly kind: 'trunk'; readonly trunk: TelephonyTrunk };
