/**
 * The engine's start-up configuration: a frozen value built once by parse-engine-arguments.ts. Defaults and units are
 * in docs/integrator/sip-engine.md.
 *
 * It holds file paths rather than contents (except for the secret), because certificates and credentials are reloaded
 * at run time.
 */
import type { DigestAlgorithm } from '../digest/digest-response.js';
import type { SipUri } from '../message/sip-uri.js';
import type { TransactionSettings } from '../transaction/transaction-step.js';
import type { SipProtocol } from '../transport/sip-flow.js';

/** Endpoint of a TCP service. The host is a name or an address without brackets. */
export interface HostPort {
  readonly host: string;
  readonly port: number;
}

/** Paths of PEM files. */
export interface KeyPairFiles {
  readonly keyFile: string;
  /** Includes the certificate chain. */
  readonly certFile: string;
}

export interface ControlListen {
  /** An address without brackets, or a name. */
  readonly address: string;
  /** 0 selects any free port. */
  readonly port: number;
  readonly tls?: KeyPairFiles;
}

/** A listening socket for SIP. */
export interface SipListen {
  readonly protocol: SipProtocol;
  /**
   * Numeric address without brackets. `*` stands for all addresses of the machine until address-labels.ts expands it.
   */
  readonly address: string;
  /** 0 selects any free port. */
  readonly port: number;
  /** Prefix of tags, branches and records. Absent only if the address is `*`. */
  readonly addressId?: string;
  /** Public address behind a NAT, advertised in Via and Contact to peers outside `localNets`. */
  readonly externalAddress?: string;
  /** Addresses or networks (`10.0.0.0/8`) that reach this socket without NAT. */
  readonly localNets: readonly string[];
}

/** A virtual IP address that moves between the two nodes. */
export interface ServiceAddress {
  /** 1 to 16 letters and digits, the same on both nodes. */
  readonly id: string;
  readonly address: string;
}

/** TLS settings for SIP, used both as server and as client. */
export interface SipTls extends KeyPairFiles {
  /** Trusted CA certificates. Defaults to Node's built-in CAs. */
  readonly caFile?: string;
  /** TLS session ticket keys (48 bytes). Both nodes share them, so either can resume a phone's session. */
  readonly ticketKeysFile?: string;
  /** A key and its chain, which replace `keyFile` and `certFile` for SIP unless the file is missing or empty. */
  readonly preferredFile?: string;
  /** Further trusted CAs. The file may be missing or empty. */
  readonly extraCaFile?: string;
  /** Whether outgoing connections require a trusted certificate. */
  readonly rejectUnauthorized: boolean;
  /** A PEM file with an Ed25519 key and certificate, and the addresses of the other engines that have the same file. */
  readonly cluster?: { readonly file: string; readonly addresses: readonly string[] };
}

/**
 * Transaction timers, except for the automatic 100 Trying: the engine sends that itself once the partner has stored the
 * INVITE.
 */
export type EngineTimers = Omit<TransactionSettings, 'tryingMs'>;

export type Refresher = 'none' | 'uac' | 'uas';

/** Session timer settings (RFC 4028). */
export interface SessionTimerConfig {
  /** Shortest accepted session interval, in seconds. */
  readonly minSe: number;
  /** The refresher to choose when the peer does not specify one. */
  readonly defaultRefresher: Refresher;
}

export interface EngineLimits {
  readonly transactionsMax: number;
  readonly dialogsMax: number;
  /** Combined limit for TCP and TLS. */
  readonly connectionsMax: number;
  readonly connectionsPerSource: number;
  /** 0 disables the limit. */
  readonly datagramsPerSecondPerSource: number;
  /** Addresses or networks that are exempt from the two per-source limits. */
  readonly trustedSources: readonly string[];
}

/** Digest authentication by the engine itself (RFC 7616, RFC 8760). */
export interface DigestConfig {
  readonly realm: string;
  /** File with the key that signs nonces. It is the same on both nodes. */
  readonly keyFile: string;
  /**
   * JSON file of the form `{"user": {"sha256": hex, "md5": hex}}`. Each value is H(user:realm:password); at least one
   * is required.
   */
  readonly credentialsFile: string;
  /** Algorithms in the order they are offered. */
  readonly algorithms: readonly DigestAlgorithm[];
  /** SIP methods to challenge, in upper case. */
  readonly methods: readonly string[];
  /** Addresses and networks that are never challenged, such as trunks. */
  readonly exemptSources: readonly string[];
}

/** An HTTP service that decides how requests are routed. A `tcp:` or `tls:` URL names the application directly. */
export interface RequestHandlerConfig {
  /** SIP method in upper case, or `*` for all methods without their own handler. */
  readonly method: string;
  readonly url: string;
  readonly httpMethod: 'GET' | 'POST';
  /** Timeout for the whole HTTP exchange. */
  readonly timeoutMs: number;
}

export interface FallbackTarget {
  /** Target URI. If it has no user part, the dialled user is inserted. */
  readonly uri: string;
  /** P-Asserted-Identity to send to this target. Defaults to the value in the request. */
  readonly identity?: string;
  /** The Request-URI, if `uri` is only the next hop. */
  readonly requestUri?: string;
  /** Diversion to send to this target. Defaults to the value in the request. */
  readonly diversion?: string;
  /** Route to send to this target, which stays the next hop (RFC 3608). */
  readonly route?: string;
}

export interface FallbackRoute {
  /** Dialled Request-URI user parts. A trailing `*` matches a prefix. */
  readonly users: readonly string[];
  /** Targets, tried in sequence. At least one is required. */
  readonly targets: readonly FallbackTarget[];
}

/** Routing for INVITEs that must be answered even if no application responds. */
export interface FallbackConfig {
  /** How long an INVITE waits for the first response from an application. */
  readonly afterMs: number;
  /** How long to wait for any response from a target. */
  readonly triedMs: number;
  /** The most calls that ring at targets other than the partner at one time. Unlimited if absent. */
  readonly callsMax?: number;
  /**
   * User parts of the Contacts that we registered with other servers. For calls to these users, the dialled number is
   * in the To header.
   */
  readonly registeredAs: readonly string[];
  readonly routes: readonly FallbackRoute[];
}

/** The link through which the engines of a pair use each other's flows. The key comes from `proxyKeyFile`. */
export interface FlowLinkConfig {
  readonly own: { readonly id: string; readonly address: string };
  readonly partner: { readonly id: string; readonly address: string };
  readonly port: number;
  readonly heartbeatIntervalMs: number;
}

/** The two stores through which the nodes replicate the state needed for a takeover. */
export interface ContinuityConfig {
  readonly own: HostPort;
  readonly partner: HostPort;
  readonly passwordFile?: string;
  readonly tls?: KeyPairFiles & { readonly caFile?: string };
  /** How long a 2xx waits for the partner's acknowledgement. */
  readonly heldMs: number;
  /** How long the 100 Trying for an INVITE waits for the partner's acknowledgement. */
  readonly tryingHeldMs: number;
  /** Ownership generation at start-up. Absent if the node service supplies it later. */
  readonly generation?: number;
}

export const LOG_LEVELS = ['debug', 'info', 'warn', 'error', 'silent'] as const;

export interface EngineConfig {
  /** Control sockets. At least one is required. */
  readonly control: readonly ControlListen[];
  /** Shared secret that applications present on the control port. Never empty. */
  readonly secret: string;
  /** SIP sockets. At least one is required. */
  readonly listen: readonly SipListen[];
  readonly serviceAddresses: readonly ServiceAddress[];
  readonly tls?: SipTls;
  readonly timers: EngineTimers;
  /** Requests larger than this many bytes are sent over TCP (RFC 3261 18.1.1). 0 sends all sizes over UDP. */
  readonly mtu: number;
  readonly outboundProxy?: SipUri;
  /** Sends in-dialog requests to the phone's source address if it differs from the Contact. */
  readonly natDetection: boolean;
  /**
   * Hosts, addresses and networks of peers that are not phones. A Contact that points to one of them cannot be
   * registered.
   */
  readonly peers: readonly string[];
  /** Where the engine saves what `setPeers` on the admin socket has set. At start-up it overrides this configuration. */
  readonly peersFile?: string;
  readonly sessionTimers: SessionTimerConfig;
  /** Whether applications may subscribe to CDRs. */
  readonly cdrs: boolean;
  readonly limits: EngineLimits;
  readonly digest?: DigestConfig;
  /**
   * File with the key by which the engine recognises calls that it or its partner proxied. It is the same on both
   * nodes.
   */
  readonly proxyKeyFile?: string;
  readonly userAgent?: string;
  readonly server?: string;
  readonly requestHandlers: readonly RequestHandlerConfig[];
  readonly fallback?: FallbackConfig;
  readonly continuity?: ContinuityConfig;
  readonly flowLink?: FlowLinkConfig;
  readonly metrics?: HostPort;
  /** Path of the admin unix socket. */
  readonly admin?: string;
  readonly log: { readonly level: (typeof LOG_LEVELS)[number] };
  /** How long a pending INVITE waits for another application after its own has disconnected. */
  readonly pendingInviteMs: number;
}
