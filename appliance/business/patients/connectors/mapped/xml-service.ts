/** Sends one templated request as SOAP 1.1, SOAP 1.2 or plain XML, and decides from the response whether it succeeded. */
import { randomUUID } from 'node:crypto';
import { encodeText } from '../../../base/hl7/charset.js';
import type { Timestamps } from '../../../base/hl7/timestamp.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { basicAuthorization, failureOf, isSuccess } from '#cluster/outbound/http.js';
import type { InterfaceOfKind, MappedOperation } from '#cluster/schema/interfaces.js';
import { HisError, type Exchange, type WriteExchange } from '../his-adapter.js';
import { describeResponse, sendToHis } from '../his-request.js';
import { escapeXml, renderRequest, type Values } from './template.js';
import {
  HIDDEN,
  hide,
  readResult,
  textAt,
  unwrap,
  type Item,
  type Message,
  type Transport,
} from './transport.js';
import { decodeBody, parseXmlMessage } from './xml.js';

type SoapConfig = InterfaceOfKind<'soap'>;

const LOGIN_FAULTS = /FailedAuthentication|InvalidSecurity|FailedCheck/;

function headersOf({ protocol, charset, soapAction = '', username, secrets }: SoapConfig, action: string) {
  const quoted = `"${soapAction.replaceAll('{{action}}', () => action)}"`;
  const contentTypes = {
    soap11: `text/xml; charset=${charset}`,
    soap12: `application/soap+xml; charset=${charset}${soapAction === '' ? '' : `; action=${quoted}`}`,
    xml: `application/xml; charset=${charset}`,
  };
  return {
    'content-type': contentTypes[protocol],
    ...(protocol === 'soap11' ? { soapaction: quoted } : {}),
    ...(username === undefined
      ? {}
      : { authorization: basicAuthorization(username, secrets.password ?? '') }),
  };
}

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

async function callSoap(
  connector: Connector,
  config: SoapConfig,
  operation: MappedOperation,
  values: Values,
  timestamps: Timestamps,
  exchange: Exchange | WriteExchange,
): Promise<readonly Item[]> {
  const { name, action = '', template = '' } = operation;
  const { password = '' } = config.secrets;
  const messageId = 'writeId' in exchange ? exchange.writeId : randomUUID();
  const render = (shownPassword: string): string =>
    renderRequest(
      config.envelope,
      template,
      { ...values, messageId, action, password: shownPassword },
      timestamps,
    );
  const trace = exchange.trace(action === '' ? name : action, render(HIDDEN));
  const { status, headers, body } = await sendToHis(connector, config, {
    method: 'POST',
    url: new URL(config.url),
    headers: headersOf(config, action),
    body: encodeText(render(password), config.charset),
    signal: exchange.signal,
  });
  let text = body.toString();
  try {
    text = decodeBody(body, headers['content-type'] ?? '', config.charset);
  } catch (error) {
    if (isSuccess(status)) throw error;
  } finally {
    trace(
      describeResponse(status, hide(text, [escapeXml(escapeXml(password)), escapeXml(password), password])),
    );
  }
  return readResult(
    unwrap(readEnvelope(status, text), config.payloadPath, parseXmlMessage),
    config,
    operation,
  );
}

export function createXmlService(
  config: SoapConfig,
  connector: Connector,
  timestamps: Timestamps,
): Transport {
  return {
    call: (operation, values, exchange) =>
      callSoap(connector, config, operation, values, timestamps, exchange),
  };
}
