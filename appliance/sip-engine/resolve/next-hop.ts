/**
 * Determines the DNS queries needed to locate a next hop (RFC 3263 4.1 and 4.2). Pure: dns-resolver.ts performs the
 * queries. NAPTR is not used; a name without a port is looked up by SRV for the chosen transport only.
 */
import { isIP } from 'node:net';
import { plainAddress } from '../message/ip-address.js';
import type { SipUri } from '../message/sip-uri.js';
import type { SipProtocol } from '../transport/sip-flow.js';

export type ResolveTarget =
  /** A numeric address, which needs no lookup. */
  | {
      readonly kind: 'address';
      readonly protocol: SipProtocol;
      readonly address: string;
      readonly port: number;
    }
  /** A/AAAA lookup; the port is known. */
  | { readonly kind: 'host'; readonly protocol: SipProtocol; readonly host: string; readonly port: number }
  /** SRV lookup, falling back to A/AAAA of `host` with `port`. */
  | {
      readonly kind: 'service';
      readonly protocol: SipProtocol;
      readonly service: string;
      readonly host: string;
      readonly port: number;
    };

export type NextHop =
  | { readonly kind: 'target'; readonly target: ResolveTarget }
  /** The transport is unsupported, or not allowed for a sips URI. */
  | { readonly kind: 'noTransport'; readonly transport: string };

const SERVICES = { udp: '_sip._udp.', tcp: '_sip._tcp.', tls: '_sips._tcp.' } as const;

export function defaultPort(protocol: SipProtocol): number {
  return protocol === 'tls' ? 5061 : 5060;
}

/** RFC 3263 4.1: without a transport parameter or NAPTR, sip uses UDP and sips uses TLS. */
function findProtocol(uri: SipUri, isSecure: boolean): SipProtocol | undefined {
  const transport = uri.params['transport'];
  if (transport === undefined || transport === true) return isSecure ? 'tls' : 'udp';
  const wanted = transport.toLowerCase();
  // RFC 3261 26.2.2: "sips:...;transport=tcp" is TLS over TCP.
  if (isSecure) return wanted === 'tcp' || wanted === 'tls' ? 'tls' : undefined;
  return wanted === 'udp' || wanted === 'tcp' || wanted === 'tls' ? wanted : undefined;
}

/** RFC 3263 4: `maddr` overrides the host. */
function targetHost(uri: SipUri): string {
  const { maddr } = uri.params;
  return plainAddress(typeof maddr === 'string' && maddr !== '' ? maddr : uri.host);
}

function makeTarget(host: string, port: number | undefined, protocol: SipProtocol): ResolveTarget {
  const known = port ?? defaultPort(protocol);
  if (isIP(host) !== 0) return { kind: 'address', protocol, address: host, port: known };
  if (port !== undefined) return { kind: 'host', protocol, host, port };
  return { kind: 'service', protocol, service: SERVICES[protocol] + host, host, port: known };
}

/** Returns the resolution target for a URI. */
export function targetOfUri(uri: SipUri): NextHop {
  const protocol = findProtocol(uri, uri.scheme === 'sips');
  if (protocol === undefined) return { kind: 'noTransport', transport: String(uri.params['transport']) };
  return { kind: 'target', target: makeTarget(targetHost(uri), uri.port, protocol) };
}
