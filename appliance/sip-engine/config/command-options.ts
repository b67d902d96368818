/**
 * The engine's command-line options, and the configuration field that each sets. Options that drachtio-server also has
 * keep its names.
 */
import { findNumber } from '../message/sip-characters.js';

export type CommandOption = readonly [
  flags: string,
  help: string,
  /** A path that ends in `[]` appends to a list. Options without a field are handled in parse-command-line.ts. */
  field?: string,
  convert?: (text: string) => unknown,
];

/** Non-numeric text is kept as a string, which the schema rejects. */
const toNumber = (text: string): unknown => findNumber(text, Number.MAX_SAFE_INTEGER) ?? text;
const toFalse = (): boolean => false;
const toEndpoint = (text: string): string => (text.includes(':') ? text : `0.0.0.0:${text}`);

/** Maps two drachtio-server log levels that the engine does not have. */
const LEVEL_ALIASES = new Map([
  ['notice', 'info'],
  ['warning', 'warn'],
]);
const toLevel = (text: string): string => LEVEL_ALIASES.get(text) ?? text;

export const COMMAND_OPTIONS: readonly CommandOption[] = [
  ['--config <FILE>', 'JSON configuration file (docs/integrator/sip-engine.md); options override its fields'],
  ['--control <[tls:]HOST:PORT>', 'control socket (repeatable; default 127.0.0.1:9022)', 'control[]'],
  ['--secret <TEXT>', 'control secret; visible to all local users in the process list', 'secret'],
  ['--secret-file <FILE>', 'file with the control secret; alternatively set WARDLINE_SIP_SECRET'],
  ['--listen <PROTOCOL:ADDRESS:PORT>', 'SIP socket: udp, tcp or tls on 192.0.2.1, [::1] or * (repeatable)'],
  ['--contact <URI>', '--listen in drachtio-server syntax: "sip:*:5060;transport=udp,tcp" (repeatable)'],
  ['--external-ip <ADDRESS>', 'public (NAT) address of the preceding --listen or --contact'],
  ['--local-net <NETWORK>', 'network that reaches the preceding socket without NAT (repeatable)'],
  ['--service-address <ID=ADDRESS>', 'virtual IP address of the pair (repeatable)', 'serviceAddresses[]'],
  ['--key-file <FILE>', 'TLS private key (PEM)', 'tls.keyFile'],
  ['--cert-file <FILE>', 'TLS certificate and chain (PEM)', 'tls.certFile'],
  ['--ca-file <FILE>', 'trusted CA certificates (PEM)', 'tls.caFile'],
  ['--ticket-keys-file <FILE>', 'TLS ticket keys, the same on both nodes (48 bytes)', 'tls.ticketKeysFile'],
  ['--proxy-key-file <FILE>', 'shared key for failover of proxied calls (16 bytes or more)', 'proxyKeyFile'],
  ['--mtu <BYTES>', 'send larger requests over TCP (default 1300; 0 disables)', 'mtu', toNumber],
  ['--outbound-proxy <URI>', 'next hop for requests that have no route', 'outboundProxy'],
  ['--disable-nat-detection', 'use the Contact even if the source address differs', 'natDetection', toFalse],
  ['--no-cdrs', 'do not send CDRs to applications', 'cdrs', toFalse],
  ['--trusted-source <NETWORK>', 'exempt from per-source limits (repeatable)', 'limits.trustedSources[]'],
  ['--http-handler <URL>', 'HTTP service that routes requests, or the tcp: or tls: URL of an application'],
  ['--http-method <GET|POST>', 'HTTP method for --http-handler (default GET)'],
  ['--user-agent <TEXT>', 'User-Agent header of requests (default none)', 'userAgent'],
  ['--server <TEXT>', 'Server header of responses (default none)', 'server'],
  ['--continuity-own <HOST:PORT>', "this node's Redis, for call state replication", 'continuity.own'],
  ['--continuity-partner <HOST:PORT>', "the partner's Redis", 'continuity.partner'],
  ['--continuity-password-file <FILE>', 'file with the password of both', 'continuity.passwordFile'],
  ['--generation <NUMBER>', 'ownership generation at start-up', 'continuity.generation', toNumber],
  ['--metrics <HOST:PORT>', 'Prometheus endpoint', 'metrics'],
  ['--prometheus-scrape-port <[HOST:]PORT>', '--metrics in drachtio-server syntax', 'metrics', toEndpoint],
  ['--admin <PATH>', 'Unix socket for admin commands', 'admin'],
  ['--log-level <LEVEL>', 'debug, info (default), warn, error or silent', 'log.level', toLevel],
  ['--loglevel <LEVEL>', 'alias of --log-level; also accepts notice and warning', 'log.level', toLevel],
  [
    '--pending-invite <MS>',
    'time an INVITE waits for an application to reconnect (default 2000)',
    'pendingInviteMs',
    toNumber,
  ],
  ['--address <HOST>', 'control address in drachtio-server syntax'],
  ['--port <PORT>', 'control port in drachtio-server syntax'],
  ['--tls-port <PORT>', 'TLS control port in drachtio-server syntax'],
  ['--help', 'show this help'],
];
