/** The contract of the SIP engine's admin socket. An invalid parameter is rejected with SIP_BAD_COMMAND. */
import { method } from '../base/contract.js';
import { anyValue, array, boolean, integer, object, optional, string, text } from '../base/params.js';

/** The fields that other processes read. The response also has diagnostic counters, which may change at any time. */
export interface EngineStatus {
  readonly dialogs: { readonly uas: number; readonly uac: number };
  readonly bindings: number;
  /** Number of calls sent to a fallback route since start-up. */
  readonly relayed: number;
  /** Messages sent with (`ack`) and without (`alone`) the partner's acknowledgement of their state. */
  readonly held: { readonly ack: number; readonly alone: number };
  /** The `revision` of the last `setPeers`. Absent while the configuration files apply. */
  readonly peersRevision?: string;
  /** The state of dialog replication, which is `paired` while the partner acknowledges; `none` if it is disabled. */
  readonly continuity: 'none' | { readonly state: string };
}

/** The number of records of each kind that a takeover imported. */
export interface EngineTakeover {
  readonly addressId: string;
  readonly generation: number;
  readonly dialogs: number;
  /** Unanswered incoming INVITEs. */
  readonly pendingServer: number;
  /** Unanswered outgoing INVITEs. */
  readonly pendingClient: number;
  /** Final responses awaiting their ACK. */
  readonly finals: number;
  readonly bindings: number;
  /** Records that were unreadable or stale. */
  readonly refused: number;
}

export interface TracedMessage {
  readonly wallMs: number;
  readonly direction: 'in' | 'out';
  readonly protocol: string;
  readonly local: { readonly address: string; readonly port: number };
  readonly remote: { readonly address: string; readonly port: number };
  /** Without keys, credentials and typed digits. It still has phone numbers and names. */
  readonly text: string;
}

export interface TakenMessages {
  /** In the order in which they were sent or received. */
  readonly messages: readonly { readonly sipCallId: string; readonly message: TracedMessage }[];
  /** The Call-IDs that had more messages than the engine keeps. */
  readonly cut: readonly string[];
  /** Whether the response reached its size limit. */
  readonly hasMore: boolean;
}

/** An initial INVITE from a carrier or a registered phone that the engine ended without an application. */
export interface RejectedInvite {
  readonly sipCallId: string;
  /** The final response; 487 if the caller hung up. */
  readonly status: number;
  readonly source: { readonly address: string; readonly port: number; readonly protocol: string };
  readonly localAddress: string;
  /** The user of a phone that is registered from the source address. */
  readonly user: string | undefined;
  /** The Request-URI. */
  readonly uri: string;
  /** The headers that identify the caller and the dialled number, as received. They may be malformed. */
  readonly headers: Readonly<Record<string, string>>;
}

export const REFUSAL_REASONS = [
  'password',
  'loginName',
  'digest',
  'tlsRequired',
  'otherSeat',
  'expiry',
  'noCredentials',
  'foreignContact',
] as const;

/** The last REGISTER of a phone that the engine or call control has refused. */
export interface RefusedRegistration {
  readonly reason: (typeof REFUSAL_REASONS)[number];
  /** The source of the request, which need not be the phone. */
  readonly address: string;
  readonly atWallMs: number;
}

export const SOURCE_PROBLEMS = [
  'certificateUntrusted',
  'certificateExpired',
  'certificateRejected',
  'tlsVersion',
  'tlsCipher',
  'notTls',
  'tlsOnPlainPort',
  'handshakeAborted',
  'closedAfterHandshake',
  'unknownUser',
  'blocked',
  'tooManyConnections',
] as const;

/** The last failure of a device that has not named a known phone, and has not authenticated since. */
export interface SourceProblem {
  readonly reason: (typeof SOURCE_PROBLEMS)[number];
  readonly address: string;
  readonly atWallMs: number;
}

type Empty = Record<string, never>;

const ownership = { addressId: text(), generation: integer(0) };

export const SIP_ENGINE_CONTRACT = {
  status: method({}).returns<EngineStatus>(),
  /** Lists the registered Contact URIs whose TCP or TLS connection is open, here or at the partner. */
  connectedContacts: method({}).returns<readonly string[]>(),
  /** Returns the number of failed logins since the last call, for the 20 IP addresses with the most. */
  takeFailedLogins: method({}).returns<Readonly<Record<string, number>>>(),
  /** Returns the last REGISTER of each configured user that has failed authentication. */
  refusedRegistrations: method({}).returns<readonly (readonly [user: string, RefusedRegistration])[]>(),
  /** Lists the devices that could not connect or have used an unknown name, oldest first. */
  sourceProblems: method({}).returns<readonly SourceProblem[]>(),
  /** Lists the rejected INVITEs. Each stays listed until its Call-ID is passed in `handled`. */
  rejectedInvites: method({ handled: array(text()) }).returns<readonly RejectedInvite[]>(),
  /**
   * Makes the engine own the dialogs of a service address. `isNotTakenOver` means that the partner had not yet taken over
   * the dialogs that this node handed off.
   */
  takeOver: method({ ...ownership, isNotTakenOver: optional(boolean) }).returns<EngineTakeover>(),
  /** Releases the dialogs of an address that the partner holds in this generation. */
  release: method(ownership).returns<Empty>(),
  /** Deletes the released dialogs once the partner has taken them over. */
  forgetReleased: method(ownership).returns<Empty>(),
  /**
   * Replaces the digest users, the sources that are exempt from authentication and limits (`carriers`), `peers`
   * (`reserved`) and `fallback`, and saves them in `peersFile`. Dialogs are not affected.
   */
  setPeers: method({
    revision: text(),
    users: anyValue,
    carriers: array(text()),
    /** Phones that share a carrier's addresses. A request from there whose From names one must be authenticated. */
    gatewayPhones: optional(array(object({ user: text(), extension: text(), sources: array(text()) }))),
    reserved: array(text()),
    fallback: optional(anyValue),
    /** The `LinePlans` of the dedicated lines. */
    lines: optional(anyValue),
  }).returns<Empty>(),
  /** Reads the TLS files and the proxy key again. Calls and connections are not affected. */
  reloadKeys: method({}).returns<Empty>(),
  /** Returns the messages of the last 30 s that have these Call-IDs. Each message is returned only once. */
  takeMessages: method({ sipCallIds: array(string) }).returns<TakenMessages>(),
};

export type SipEngineContract = typeof SIP_ENGINE_CONTRACT;
