/** Plans the contents of outgoing requests, for applications and for the engine itself. */
import type { Dialog } from '../../dialog/dialog.js';
import { findNumber } from '../../message/sip-characters.js';
import { ignoringSyntax } from '../../message/sip-syntax-error.js';
import { parseSipUri } from '../../message/sip-uri.js';
import type { SipFlow } from '../../transport/sip-flow.js';
import {
  findApplicationHeader,
  PRELOADED_ROUTE,
  SEND_FROM,
  type ApplicationHeader,
  type ApplicationMessage,
} from '../application-message.js';
import { buildRequest, type RequestPlan } from './build-request.js';
import type { ClientRequest } from './client-request.js';
import type { EngineContext } from '../engine-context.js';
import { tagOf, wireHeaders, withLocalhost, withTag } from '../header-rules.js';
import { contactUri, viaValue } from '../local-identity.js';

/** Methods that need a Contact for later requests (RFC 3261 8.1.1.8, RFC 3515, RFC 6665). */
const WITH_CONTACT = new Set(['INVITE', 'SUBSCRIBE', 'REFER']);
/** In a dialog, target refresh requests need a Contact too (RFC 3261 12.2, RFC 3311 5.1). */
const WITH_CONTACT_IN_DIALOG = new Set(['INVITE', 'SUBSCRIBE', 'REFER', 'UPDATE', 'NOTIFY']);
const CSEQ_MAX = 2 ** 31 - 1;

/** Returns the CSeq number that the application set, as it does when answering a challenge. */
export function cseqNumberOf(message: ApplicationMessage): number | undefined {
  const value = findApplicationHeader(message, 'CSeq');
  return value === undefined ? undefined : findNumber(value.split(' ')[0] ?? '', CSEQ_MAX);
}

function namesUdp(uri: string): boolean {
  return ignoringSyntax(() => parseSipUri(uri))?.params['transport'] === 'udp';
}

/**
 * Returns headers that preserve the session timer's roles and interval. A re-INVITE or UPDATE without them would stop
 * the timer (RFC 4028 7.4).
 */
export function timerHeaders(
  { sessionTimer }: Dialog,
  { method, headers }: ApplicationMessage,
): readonly ApplicationHeader[] {
  const isChange = method === 'INVITE' || method === 'UPDATE';
  const isGiven = headers.some(({ name }) => name === 'Session-Expires');
  if (sessionTimer === undefined || !isChange || isGiven) return [];
  const refresher = sessionTimer.isRefresher ? 'uac' : 'uas';
  return [
    { name: 'Supported', value: 'timer' },
    { name: 'Session-Expires', value: `${String(sessionTimer.interval)};refresher=${refresher}` },
  ];
}

export class RequestPlanner {
  readonly #context: EngineContext;

  constructor(context: EngineContext) {
    this.#context = context;
  }

  planNew(message: ApplicationMessage, flow: SipFlow): RequestPlan {
    const { identities, names, settings } = this.#context;
    const identity = identities.of(flow);
    const supplied = message.headers.filter(({ name }) => name !== SEND_FROM && name !== PRELOADED_ROUTE);
    const headers = wireHeaders(supplied, identity);
    const contact = `<${contactUri(identity, message.uri)}>`;
    const from = findApplicationHeader({ headers }, 'From') ?? contact;
    const to = findApplicationHeader({ headers }, 'To') ?? `<${message.uri}>`;
    const { method } = message;
    return {
      method,
      headers,
      body: message.body,
      routes: message.headers.flatMap(({ name, value }) => (name === PRELOADED_ROUTE ? value : [])),
      requestUri: withLocalhost(message.uri, identity.hostPort),
      from: withTag(from, tagOf(from) ?? names.tag(identity.addressId)),
      to: withTag(to, tagOf(to)),
      callId: findApplicationHeader({ headers }, 'Call-ID') ?? names.callId(),
      cseq: cseqNumberOf(message) ?? names.sequence(),
      contact: WITH_CONTACT.has(method) ? contact : undefined,
      userAgent: settings.userAgent,
    };
  }

  planInDialog(
    dialog: Dialog,
    message: Pick<ApplicationMessage, 'method' | 'headers' | 'body'>,
    cseq: number,
    flow: SipFlow,
  ): RequestPlan {
    const { identities, settings } = this.#context;
    const { method, body } = message;
    const { requestUri, routes } = dialog.planRoute();
    return {
      method,
      requestUri,
      routes,
      body,
      cseq,
      callId: dialog.callId,
      headers: wireHeaders(message.headers, identities.of(flow)),
      from: `${dialog.localParty};tag=${dialog.localTag}`,
      to: dialog.remoteTag === '' ? dialog.remoteParty : `${dialog.remoteParty};tag=${dialog.remoteTag}`,
      contact: WITH_CONTACT_IN_DIALOG.has(method) ? dialog.localContact : undefined,
      userAgent: settings.userAgent,
    };
  }

  /** RFC 3261 18.1.1: a request that may not fit in one packet is sent over TCP if available. */
  chooseFlow(request: ClientRequest, flow: SipFlow, uri: string): SipFlow {
    const { mtu } = this.#context.settings;
    if (mtu === 0 || flow.protocol !== 'udp' || namesUdp(uri)) return flow;
    const length = buildRequest(request.plan, this.via(request, flow)).length;
    const tcp = length > mtu ? this.#context.routes.overTcp(flow) : undefined;
    if (tcp === undefined) return flow;
    request.fallback = flow;
    return tcp;
  }

  /** Returns the Via value for an outgoing request, with a new branch. */
  via({ addressId }: { readonly addressId: string }, flow: SipFlow): string {
    const { identities, names } = this.#context;
    return viaValue(identities.of(flow), names.branch(addressId));
  }
}
