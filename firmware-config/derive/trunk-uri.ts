/** Returns the SIP URI for calling a number over a trunk. Pure. */
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';

export function trunkUri({ host, port, transport }: TelephonyTrunk, number: string): string {
  const suffix = transport === 'udp' ? '' : `;transport=${transport}`;
  return `sip:${number}@${host}:${String(port)}${suffix}`;
}
