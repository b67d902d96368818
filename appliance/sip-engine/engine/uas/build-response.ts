/** Builds responses from the request headers that RFC 3261 8.2.6 requires and the headers added by the application. */
import { MessageBuilder } from '../../message/message-builder.js';
import type { SipMessage } from '../../message/sip-message.js';
import type { ApplicationHeader } from '../application-message.js';
import { addGiven, addUnlessGiven, withBody } from '../header-rules.js';

export interface ResponsePlan {
  readonly request: SipMessage;
  readonly status: number;
  readonly reason: string;
  /** Undefined for a 100 and if the request already has a To tag. */
  readonly toTag: string | undefined;
  readonly headers?: readonly ApplicationHeader[];
  readonly body?: Buffer;
  /** The response creates a dialog, so Record-Route is copied from the request (RFC 3261 12.1.1). */
  readonly formsDialog?: boolean;
  /** The Contact to use if the application supplies none. */
  readonly contact?: string | undefined;
  /** Headers added by the engine. They precede the application's headers. */
  readonly engineHeaders?: readonly ApplicationHeader[];
  readonly server?: string | undefined;
}

/** Headers copied from the request. The application's values are ignored. */
const COPIED_FROM_REQUEST = new Set(['From', 'To', 'Call-ID', 'CSeq']);
const NO_BODY = Buffer.alloc(0);

function tagSuffix(request: SipMessage, tag: string | undefined): string {
  return tag === undefined || request.to.tag !== undefined ? '' : `;tag=${tag}`;
}

export function buildResponse(plan: ResponsePlan): Buffer {
  const { request, status, reason, headers = [], engineHeaders = [], body = NO_BODY } = plan;
  const builder = MessageBuilder.response(status, reason).copyHeaders(request, 'Via');
  if (plan.formsDialog === true) builder.copyHeaders(request, 'Record-Route');
  builder.copyHeaders(request, 'From').copyWithSuffix(request, 'To', tagSuffix(request, plan.toTag));
  builder.copyHeaders(request, 'Call-ID', 'CSeq');
  addGiven(builder, engineHeaders);
  addGiven(builder, headers, COPIED_FROM_REQUEST);
  addUnlessGiven(builder, headers, 'Contact', plan.contact);
  if (plan.server !== undefined) builder.add('Server', plan.server);
  // RFC 3261 8.2.6.1: the client uses Timestamp to measure the round-trip time.
  if (status === 100) builder.copyHeaders(request, 'Timestamp');
  return withBody(builder, headers, body);
}
