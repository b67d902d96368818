/** Says where an interface connects to, for the list and the audit log. Pure. */
import type { Frozen } from '#appliance/business/base/schemas.js';
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';

/** A query is left out, because it may contain a key. */
export function destinationOf(config: Frozen<InterfaceConfig>): string {
  if (config.kind !== 'hl7') return config.url.replace(/\?.*/, '');
  const { inbound, outbound } = config;
  return [
    ...(inbound === undefined ? [] : [`← :${String(inbound.port)} (${inbound.sources.join(', ')})`]),
    ...(outbound === undefined ? [] : [`→ ${outbound.host}:${String(outbound.port)}`]),
  ].join('  ');
}
