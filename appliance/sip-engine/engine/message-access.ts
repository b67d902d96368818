/**
 * Message operations for the transaction layer (transaction-port.ts): key fields, and building ACK, CANCEL and 100
 * Trying.
 */
import { MessageBuilder } from '../message/message-builder.js';
import { parseSipMessage } from '../message/parse-sip-message.js';
import type { SipMessage } from '../message/sip-message.js';
import { SipSyntaxError } from '../message/sip-syntax-error.js';
import { viaText } from '../message/via-header.js';
import { hasUniqueBranch, type KeyFields } from '../transaction/transaction-key.js';
import type { MessageAccess } from '../transaction/transaction-port.js';

const MAX_FORWARDS = '70';

/**
 * Parses bytes that this engine built or has already validated.
 * @throws SipSyntaxError if they are not a SIP message.
 */
export function parseOwnMessage(bytes: Buffer): SipMessage {
  const parsed = parseSipMessage(bytes);
  if (parsed.kind !== 'message') throw new SipSyntaxError('cannot parse a stored message');
  return parsed.message;
}

function keyFields(message: SipMessage): KeyFields {
  const { via } = message;
  const { number: cseqNumber, method } = message.cseq;
  return {
    method: message.isRequest ? message.method : method,
    branch: via.branch,
    sentByHost: via.host,
    sentByPort: via.port,
    transport: via.transport,
    callId: message.callId,
    cseqNumber,
    fromTag: message.from.tag,
    toTag: message.to.tag,
    requestUri: message.requestUri,
    // The top Via is part of the key only if the branch is not unique.
    topVia: hasUniqueBranch(via) ? '' : viaText(via),
  };
}

/** Starts an ACK or CANCEL with only the Via, Route, From, Call-ID and CSeq number of its INVITE. */
function fromInvite(invite: SipMessage, method: 'ACK' | 'CANCEL', to: SipMessage): MessageBuilder {
  return MessageBuilder.request(method, invite.requestUri)
    .add('Via', viaText(invite.via))
    .copyHeaders(invite, 'Route')
    .add('Max-Forwards', MAX_FORWARDS)
    .copyHeaders(invite, 'From')
    .copyHeaders(to, 'To')
    .copyHeaders(invite, 'Call-ID')
    .add('CSeq', `${String(invite.cseq.number)} ${method}`);
}

/** Builds the CANCEL for an outgoing INVITE (RFC 3261 9.1), with application headers such as Reason. */
export function makeCancel(
  invite: SipMessage,
  headers: readonly { readonly name: string; readonly value: string }[] = [],
): Buffer {
  const builder = fromInvite(invite, 'CANCEL', invite);
  for (const { name, value } of headers) builder.add(name, value);
  return builder.build();
}

export function makeMessageAccess(): MessageAccess<SipMessage> {
  return {
    keyFields,
    statusOf: (response) => response.status,
    parse: parseOwnMessage,
    makeAck: (invite, response) => fromInvite(invite, 'ACK', response).build(),
    makeCancel: (invite) => makeCancel(invite),
    makeTrying: (request) =>
      MessageBuilder.response(100, 'Trying')
        .copyHeaders(request, 'Via', 'From', 'To', 'Call-ID', 'CSeq', 'Timestamp')
        .build(),
  };
}
