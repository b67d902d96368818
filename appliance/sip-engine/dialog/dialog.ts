/**
 * A SIP dialog (RFC 3261 12): the state needed to send and validate in-dialog requests, without any call logic. It
 * outlives the application that created it and, as a snapshot (dialog-snapshot.ts), the node.
 *
 *     early ──2xx──► confirmedNoAck ──ACK──► confirmed
 *       │                  │                    │
 *       └── refused, BYE, ACK timeout, session ─┴──► terminated
 *           expired, last subscription ended or expired
 *
 * - early: a provisional response with a To tag has been sent or received.
 * - confirmedNoAck: answered, but the ACK for the initial INVITE's 2xx has not been received (UAS) or sent (UAC).
 * - confirmed: the call is established. A SUBSCRIBE dialog is confirmed by its 2xx.
 * - terminated: removed. Only responses to pending requests can still arrive.
 */
import type { Timer } from '#cluster/base/clock.js';
import { parseNameAddress } from '../message/name-address.js';
import { ignoringSyntax } from '../message/sip-syntax-error.js';
import { parseSipUri } from '../message/sip-uri.js';
import type { SipFlow } from '../transport/sip-flow.js';
import type { SessionTimer } from './session-timer.js';

export type DialogState = 'early' | 'confirmedNoAck' | 'confirmed' | 'terminated';
export type DialogKind = 'INVITE' | 'SUBSCRIBE';

/** An opaque session description, as wire text. */
export interface SessionDescription {
  readonly contentType: string;
  readonly body: string;
}

/**
 * The fields stored in a snapshot. Strings are wire text, copied so that they do not retain the messages they came
 * from.
 */
export interface DialogFields {
  /** The ID that applications use: `<Call-ID>;from-tag=<UAC tag>`. */
  readonly id: string;
  readonly kind: DialogKind;
  readonly role: 'uas' | 'uac';
  /** The service address that the dialog belongs to. */
  addressId: string;
  readonly callId: string;
  readonly localTag: string;
  /** The From value of our requests, without its tag. `remoteParty` is the same for To. */
  readonly localParty: string;
  readonly createdWallMs: number;
  state: DialogState;
  remoteTag: string;
  remoteParty: string;
  /** CSeq of our last request, or 0 before the first. */
  localSeq: number;
  /** CSeq of the last incoming request. */
  remoteSeq: number | undefined;
  /** CSeq of the INVITE that awaits an ACK or was acknowledged last. */
  inviteSeq: number;
  remoteTarget: string;
  /** The Contact value that we advertised. */
  localContact: string;
  /** Route header values, in order. */
  routeSet: readonly string[];
  /** True for sips, or for TLS end to end as far as the engine can see. */
  readonly isSecure: boolean;
  flow: SipFlow;
  /** Send requests to the flow's remote address instead of the remote target (drachtio-server's NAT detection). */
  isNated: boolean;
  /** The peer's Allow header lists UPDATE (RFC 3311 4). */
  supportsUpdate: boolean;
  /** The session timer or, for a subscription, its expiry. */
  sessionTimer: SessionTimer | undefined;
  localSdp: SessionDescription | undefined;
  remoteSdp: SessionDescription | undefined;
  /** Tags of the application that handles the dialog. */
  appTags: readonly string[];
  /** Opaque data that the application stored with the dialog. */
  payload: string;
}

/** Addressing of an in-dialog request (RFC 3261 12.2.1.1). */
export interface RequestRoute {
  readonly requestUri: string;
  /** Route header values. */
  readonly routes: readonly string[];
  /** The URI that the request is sent to. */
  readonly nextHop: string;
}

function uriOf(route: string): string {
  const open = route.indexOf('<');
  const close = route.indexOf('>');
  return open >= 0 && close > open ? route.slice(open + 1, close) : route;
}

/**
 * Computes the route of an in-dialog request: loose routing, or strict routing for RFC 2543 proxies (RFC 3261
 * 12.2.1.1).
 */
export function planRoute(remoteTarget: string, routeSet: readonly string[]): RequestRoute {
  const [first, ...rest] = routeSet;
  if (first === undefined) return { requestUri: remoteTarget, routes: [], nextHop: remoteTarget };
  const nextHop = uriOf(first);
  const uri = ignoringSyntax(() => parseSipUri(parseNameAddress(first, 'Route').uri));
  if (uri?.params['lr'] !== undefined) return { requestUri: remoteTarget, routes: routeSet, nextHop };
  // A strict router's URI becomes the Request-URI, without the parts that are not allowed there (19.1.1 table 1).
  const headers = nextHop.indexOf('?');
  return {
    requestUri: headers < 0 ? nextHop : nextHop.slice(0, headers),
    routes: [...rest, `<${remoteTarget}>`],
    nextHop,
  };
}

export class Dialog implements DialogFields {
  readonly id: string;
  readonly kind: DialogKind;
  readonly role: 'uas' | 'uac';
  addressId: string;
  readonly callId: string;
  readonly localTag: string;
  readonly localParty: string;
  readonly createdWallMs: number;
  readonly isSecure: boolean;
  state: DialogState;
  remoteTag: string;
  remoteParty: string;
  localSeq: number;
  remoteSeq: number | undefined;
  inviteSeq: number;
  remoteTarget: string;
  localContact: string;
  routeSet: readonly string[];
  flow: SipFlow;
  isNated: boolean;
  supportsUpdate: boolean;
  sessionTimer: SessionTimer | undefined;
  localSdp: SessionDescription | undefined;
  remoteSdp: SessionDescription | undefined;
  appTags: readonly string[];
  payload: string;

  /** Transient state on this node. It is not part of the snapshot. */
  readonly pending = new TransientDialogState();

  constructor(fields: DialogFields) {
    this.id = fields.id;
    this.kind = fields.kind;
    this.role = fields.role;
    this.addressId = fields.addressId;
    this.callId = fields.callId;
    this.localTag = fields.localTag;
    this.localParty = fields.localParty;
    this.createdWallMs = fields.createdWallMs;
    this.isSecure = fields.isSecure;
    this.state = fields.state;
    this.remoteTag = fields.remoteTag;
    this.remoteParty = fields.remoteParty;
    this.localSeq = fields.localSeq;
    this.remoteSeq = fields.remoteSeq;
    this.inviteSeq = fields.inviteSeq;
    this.remoteTarget = fields.remoteTarget;
    this.localContact = fields.localContact;
    this.routeSet = fields.routeSet;
    this.flow = fields.flow;
    this.isNated = fields.isNated;
    this.supportsUpdate = fields.supportsUpdate;
    this.sessionTimer = fields.sessionTimer;
    this.localSdp = fields.localSdp;
    this.remoteSdp = fields.remoteSdp;
    this.appTags = fields.appTags;
    this.payload = fields.payload;
  }

  /** Returns the fields for a snapshot, without the transient state. */
  toFields(): DialogFields {
    const { id, kind, role, addressId, callId, localTag, localParty, createdWallMs, isSecure } = this;
    const { state, remoteTag, remoteParty, localSeq, remoteSeq, inviteSeq, remoteTarget, localContact } =
      this;
    const { routeSet, flow, isNated, supportsUpdate, sessionTimer, localSdp, remoteSdp, appTags, payload } =
      this;
    return {
      id,
      kind,
      role,
      addressId,
      callId,
      localTag,
      localParty,
      createdWallMs,
      isSecure,
      state,
      remoteTag,
      remoteParty,
      localSeq,
      remoteSeq,
      inviteSeq,
      remoteTarget,
      localContact,
      routeSet,
      flow,
      isNated,
      supportsUpdate,
      sessionTimer,
      localSdp,
      remoteSdp,
      appTags,
      payload,
    };
  }

  get isOver(): boolean {
    return this.state === 'terminated';
  }

  /** Allocates the CSeq for our next request. */
  nextSeq(): number {
    this.localSeq += 1;
    return this.localSeq;
  }

  /**
   * Uses the application's CSeq if it is higher. An application that answers a challenge sets the CSeq itself (RFC 3261
   * 22.2).
   */
  takeSeq(wanted: number | undefined): number {
    if (wanted === undefined || wanted <= this.localSeq) return this.nextSeq();
    this.localSeq = wanted;
    return wanted;
  }

  planRoute(): RequestRoute {
    return planRoute(this.remoteTarget, this.routeSet);
  }
}

/**
 * CSeq increment on resuming a dialog. The previous engine may have sent requests that the snapshot does not reflect,
 * and the peer must accept any increase (RFC 3261 12.2.2).
 */
const LOCAL_SEQ_GAP = 100;

/** Restores a dialog from a snapshot written by another engine or a previous process. */
export function resumeDialog(fields: DialogFields): Dialog {
  return new Dialog({ ...fields, localSeq: fields.localSeq + LOCAL_SEQ_GAP });
}

interface UnacknowledgedAnswer {
  /** CSeq of the INVITE. */
  readonly seq: number;
  readonly transactionId: string;
  /** When this timer expires, the engine sends the ACK itself. */
  readonly deadline: Timer;
}

/** Transient state of one dialog, which is lost if this node fails. */
class TransientDialogState {
  /** Number of outgoing INVITEs without a final response. A second INVITE must wait (14.1). */
  outgoingInvites = 0;
  /** Transaction ID of the incoming INVITE that created the dialog (UAS only). */
  initialInvite: string | undefined;
  /** Transaction ID of the peer's re-INVITE that the application has not answered yet. */
  incomingInvite: string | undefined;
  /** Transaction ID of the peer's unanswered UPDATE (RFC 3311 5.2). */
  incomingUpdate: string | undefined;
  outgoingUpdates = 0;
  outgoingByes = 0;
  /** Deadline for delivering a BYE to a phone that has no connection, in monotonic ms. */
  byeUntilMs: number | undefined;
  /** The last ACK sent, with the CSeq of its INVITE. It is resent if the 2xx is retransmitted. */
  lastAck: { readonly seq: number; readonly bytes: Buffer; readonly flow: SipFlow } | undefined;
  /** The 2xx to our INVITE that the application has not acknowledged yet. */
  unacknowledged: UnacknowledgedAnswer | undefined;
  /** After a takeover, a request with an unchanged CSeq counts as a retransmission until this time, in monotonic ms. */
  equalSeqUntilMs = 0;
  /** If set, the dialog is ended with this Reason as soon as its 2xx is acknowledged. */
  byeAfterAck: string | undefined;
  /** Credentials of the challenged INVITE, which its ACK must repeat (RFC 3261 22.1). */
  credentials: readonly { readonly name: string; readonly value: string }[] = [];
  /** Cached flow for this next hop. */
  route: { readonly nextHop: string; readonly flow: SipFlow } | undefined;

  /** Records that the ACK has been sent. */
  acknowledge(): void {
    this.unacknowledged?.deadline.cancel();
    this.unacknowledged = undefined;
  }

  /** Counts an outgoing request as started (1) or finally answered (-1). */
  count(method: string, change: 1 | -1): void {
    if (method === 'INVITE') this.outgoingInvites += change;
    if (method === 'UPDATE') this.outgoingUpdates += change;
    if (method === 'BYE') this.outgoingByes += change;
  }
}
