/**
 * Determines a request's next hop (RFC 3261 8.1.2 and 12.2.1.1) and the DNS queries needed to locate it (RFC 3263 4.1
 * and 4.2). Pure: dns-resolver.ts performs the queries. NAPTR is not used; a name without a port is looked up by SRV
 * for the chosen transport only.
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

export interface NextHopInput {
  readonly requestUri: SipUri;
  /** URIs of the request's Route headers, topmost first. */
  readonly routes: readonly SipUri[];
  /** Used only if there is no pre-loaded route set (RFC 3261 8.1.2). */
  readonly outboundProxy?: SipUri | undefined;
}

const SERVICES = { udp: '_sip._udp.', tcp: '_sip._tcp.', tls: '_sips._tcp.' } as const;

export function defaultPort(protocol: SipProtocol): number {
  return protocol === 'tls' ? 5061 : 5060;
}

/**
 * Chooses the URI to resolve. With strict routing (no `lr`), the router's URI has already been moved into the
 * Request-URI (RFC 3261 12.2.1.1), so the request goes there regardless of the routes.
 */
function chooseUri({ requestUri, routes, outboundProxy }: NextHopInput): SipUri {
  const [first] = routes;
  if (first === undefined) return outboundProxy ?? requestUri;
  return first.params['lr'] === undefined ? requestUri : first;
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

/** Returns the resolution target for a single URI. */
export function targetOfUri(uri: SipUri, isSecure: boolean = uri.scheme === 'sips'): NextHop {
  const protocol = findProtocol(uri, isSecure);
  if (protocol === undefined) return { kind: 'noTransport', transport: String(uri.params['transport']) };
  return { kind: 'target', target: makeTarget(targetHost(uri), uri.port, protocol) };
}

export function decideNextHop(input: NextHopInput): NextHop {
  const uri = chooseUri(input);
  // RFC 3261 8.1.2: a sips Request-URI requires TLS on every hop, regardless of the hop's URI.
  return targetOfUri(uri, input.requestUri.scheme === 'sips' || uri.scheme === 'sips');
}
