/** Decides from the response of an XML service whether the request has succeeded, and selects its records. */
import { failureOf, isSuccess } from '#cluster/outbound/http.js';
import type { InterfaceOfKind, MappedOperation } from '#cluster/schema/interfaces.js';
import { HisError } from '../his-adapter.js';
import { readResult, textAt, unwrap, type Item, type Message } from './transport.js';
import { parseXmlMessage } from './xml.js';

const LOGIN_FAULTS = /FailedAuthentication|InvalidSecurity|FailedCheck/;

/** A fault of the sender had no effect. After any other, the platform may have passed the request on. */
function checkFault(document: Message): void {
  const [fault] = document.items('/Envelope/Body/Fault');
  if (fault === undefined) return;
  const code = textAt(fault, 'faultcode | Code');
  if (LOGIN_FAULTS.test(code)) throw new HisError('notSent', 'SOAP fault: authentication failed');
  if (/(^|:)(VersionMismatch|MustUnderstand)/.test(code))
    throw new HisError('notSent', 'SOAP fault: the version or a header of the envelope is not supported');
  if (/(^|:)(Client|Sender)/.test(code))
    throw new HisError('refused', 'SOAP fault: the request was rejected');
  throw new HisError('unknown', 'SOAP fault: the platform has failed');
}

function readEnvelope(status: number, text: string): Message {
  // A client error without a fault comes from the web server, and does not show that the platform works.
  const failure = failureOf(status) === 'unknown' ? 'unknown' : 'notSent';
  const statusError = new HisError(failure, `HTTP ${String(status)}`);
  // SOAP 1.1 reports every fault with 500, and SOAP 1.2 a fault of the sender with 400.
  const mayBeFault = [400, 500].includes(status) && text.includes('Fault>');
  if (!isSuccess(status) && !mayBeFault) throw statusError;
  const document = parseXmlMessage(text);
  checkFault(document);
  if (mayBeFault) throw statusError;
  return document;
}

/** @throws HisError */
export function readXmlResponse(
  status: number,
  text: string,
  config: InterfaceOfKind<'soap'>,
  operation: MappedOperation,
): readonly Item[] {
  return readResult(
    unwrap(readEnvelope(status, text), config.payloadPath, parseXmlMessage),
    config,
    operation,
  );
}
