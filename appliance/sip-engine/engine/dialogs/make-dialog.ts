/**
 * Creates dialogs from their initial request and response (RFC 3261 12.1) and updates them from later messages (12.2).
 */
import { controlDialogId } from '../../control/control-reply.js';
import { Dialog, type DialogKind, type DialogState, type SessionDescription } from '../../dialog/dialog.js';
import { isSameHost } from '../../message/ip-address.js';
import type { NameAddress } from '../../message/name-address.js';
import type { SipMessage } from '../../message/sip-message.js';
import { ignoringSyntax } from '../../message/sip-syntax-error.js';
import { parseSipUri } from '../../message/sip-uri.js';
import { detachedText } from '../../message/wire-text.js';
import type { SipFlow } from '../../transport/sip-flow.js';
import { withoutTag } from '../header-rules.js';

export interface UasDialogOptions {
  readonly request: SipMessage;
  readonly source: SipFlow;
  readonly addressId: string;
  readonly localTag: string;
  /** The Contact value in our response. */
  readonly localContact: string;
  readonly state: DialogState;
  readonly natDetection: boolean;
  readonly appTags: readonly string[];
  readonly wallMs: number;
}

export interface UacDialogOptions {
  /** The request as sent. */
  readonly request: SipMessage;
  readonly response: SipMessage;
  /** The flow the response arrived on. Each branch of a fork has its own. */
  readonly flow: SipFlow;
  readonly addressId: string;
  readonly state: DialogState;
  readonly natDetection: boolean;
  readonly appTags: readonly string[];
  readonly wallMs: number;
}

/** Returns the first Contact, or undefined if there is none or it is `*`. */
export function findContact(message: SipMessage): NameAddress | undefined {
  const { contacts } = message;
  return contacts === '*' ? undefined : contacts[0];
}

export function findDescription(message: SipMessage): SessionDescription | undefined {
  if (message.body.length === 0) return undefined;
  const contentType = detachedText(message.header('Content-Type') ?? 'application/sdp');
  return { contentType, body: message.body.toString('latin1') };
}

function party(message: SipMessage, header: 'From' | 'To'): string {
  return detachedText(withoutTag(message.header(header) ?? ''));
}

/** A REFER creates an implicit subscription (RFC 3515 2.4.4). */
export function kindOf(method: string): DialogKind {
  return method === 'INVITE' ? 'INVITE' : 'SUBSCRIBE';
}

function recordRoutes(message: SipMessage): string[] {
  return message.headerList('Record-Route').map(detachedText);
}

function supportsUpdate(message: SipMessage): boolean {
  return message.headerList('Allow').includes('UPDATE');
}

/**
 * Detects NAT: the Contact host differs from the UDP source address and no proxy is in between. Requests then go to the
 * source address. A different port alone does not count, because many phones send from one port and listen on another
 * (RFC 3261 18.1.1).
 */
function isBehindNat(contact: string, flow: SipFlow, hasRoute: boolean): boolean {
  if (flow.protocol !== 'udp' || hasRoute) return false;
  const uri = ignoringSyntax(() => parseSipUri(contact));
  if (uri === undefined || uri.params['transport'] !== undefined) return false;
  return !isSameHost(uri.host, flow.remoteAddress);
}

export function makeUasDialog(options: UasDialogOptions): Dialog {
  const { request, source, addressId, localTag, natDetection } = options;
  const { callId, cseq } = request;
  const remoteTag = request.from.tag ?? '';
  const contact = findContact(request)?.uri ?? request.from.uri;
  const routeSet = recordRoutes(request);
  return new Dialog({
    id: detachedText(controlDialogId(callId, remoteTag)),
    kind: kindOf(request.method),
    role: 'uas',
    addressId,
    callId: detachedText(callId),
    localTag,
    localParty: party(request, 'To'),
    createdWallMs: options.wallMs,
    state: options.state,
    remoteTag: detachedText(remoteTag),
    remoteParty: party(request, 'From'),
    localSeq: 0,
    remoteSeq: cseq.number,
    inviteSeq: cseq.number,
    remoteTarget: detachedText(contact),
    localContact: options.localContact,
    routeSet,
    isSecure: source.protocol === 'tls' && request.requestUri.startsWith('sips:'),
    flow: source,
    isNated: natDetection && isBehindNat(contact, source, routeSet.length > 0),
    supportsUpdate: supportsUpdate(request),
    sessionTimer: undefined,
    localSdp: undefined,
    remoteSdp: findDescription(request),
    appTags: options.appTags,
    payload: '',
  });
}

export function makeUacDialog(options: UacDialogOptions): Dialog {
  const { response } = options;
  const dialog = newUacDialog(options, response.to.tag ?? '');
  learnFromResponse(dialog, response, options.natDetection);
  return dialog;
}

export type NotifiedDialogOptions = Omit<UacDialogOptions, 'response' | 'state'> & {
  readonly notify: SipMessage;
};

/**
 * Creates a dialog from a NOTIFY that precedes the response to its SUBSCRIBE. The route set is the NOTIFY's
 * Record-Route, in order (12.1.1).
 */
export function makeNotifiedDialog(options: NotifiedDialogOptions): Dialog {
  const { notify, flow } = options;
  const dialog = newUacDialog({ ...options, state: 'confirmed' }, notify.from.tag ?? '');
  dialog.routeSet = recordRoutes(notify);
  refreshTarget(dialog, notify, flow, options.natDetection);
  return dialog;
}

function newUacDialog(options: Omit<UacDialogOptions, 'response'>, remoteTag: string): Dialog {
  const { request, flow, addressId } = options;
  const { callId, cseq } = request;
  const localTag = request.from.tag ?? '';
  return new Dialog({
    id: detachedText(controlDialogId(callId, localTag)),
    kind: kindOf(request.method),
    role: 'uac',
    addressId,
    callId: detachedText(callId),
    localTag: detachedText(localTag),
    localParty: party(request, 'From'),
    createdWallMs: options.wallMs,
    state: options.state,
    remoteTag: detachedText(remoteTag),
    remoteParty: party(request, 'To'),
    localSeq: cseq.number,
    remoteSeq: undefined,
    inviteSeq: cseq.number,
    remoteTarget: detachedText(request.requestUri),
    localContact: detachedText(request.header('Contact') ?? ''),
    routeSet: [],
    isSecure: request.requestUri.startsWith('sips:'),
    flow,
    isNated: false,
    supportsUpdate: false,
    sessionTimer: undefined,
    localSdp: findDescription(request),
    remoteSdp: undefined,
    appTags: options.appTags,
    payload: '',
  });
}

/**
 * Sets the route set, target and remote SDP from a response to the dialog-creating request (12.1.2). A later response
 * overwrites them.
 */
export function learnFromResponse(dialog: Dialog, response: SipMessage, natDetection: boolean): void {
  const contact = findContact(response)?.uri;
  dialog.routeSet = recordRoutes(response).reverse();
  dialog.supportsUpdate = supportsUpdate(response);
  if (contact !== undefined) dialog.remoteTarget = detachedText(contact);
  const hasRoute = dialog.routeSet.length > 0;
  dialog.isNated = natDetection && contact !== undefined && isBehindNat(contact, dialog.flow, hasRoute);
  const description = findDescription(response);
  if (description !== undefined) dialog.remoteSdp = description;
  dialog.pending.route = undefined;
}

/** Applies a target refresh (12.2.1.2, 12.2.2) from the Contact of a re-INVITE, an UPDATE or their 2xx. */
export function refreshTarget(
  dialog: Dialog,
  message: SipMessage,
  source: SipFlow,
  natDetection: boolean,
): void {
  const contact = findContact(message)?.uri;
  if (contact === undefined) return;
  dialog.flow = source;
  dialog.isNated = natDetection && isBehindNat(contact, source, dialog.routeSet.length > 0);
  if (contact === dialog.remoteTarget) return;
  dialog.remoteTarget = detachedText(contact);
  dialog.pending.route = undefined;
}
