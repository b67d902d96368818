/** Sends one templated request as SOAP 1.1, SOAP 1.2 or plain XML, and decides from the response whether it succeeded. */
import { randomUUID } from 'node:crypto';
import type { Node } from '@xmldom/xmldom';
import { encodeText } from '../../../base/hl7/charset.js';
import type { Timestamps } from '../../../base/hl7/timestamp.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { basicAuthorization, failureOf, isSuccess } from '#cluster/outbound/http.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import { SOAP_OPERATIONS } from '#cluster/schema/soap-operations.js';
import { HisError, type Exchange, type WriteExchange } from '../his-adapter.js';
import { describeResponse, sendToHis } from '../http/his-request.js';
import { escapeXml, renderRequest, type Values } from './template.js';
import { decodeXml, parseXml, selectNodes, selectText } from './xml.js';

export type SoapConfig = InterfaceOfKind<'soap'>;
export type SoapOperation = SoapConfig['operations'][number];

const HIDDEN = '********';
const LOGIN_FAULTS = /FailedAuthentication|InvalidSecurity|FailedCheck/;

export const splitCodes = (codes = ''): readonly string[] =>
  codes
    .split(/[,，]/)
    .map((code) => code.trim())
    .filter(Boolean);

/** A code may be quoted in an error only if it cannot be a name or a patient's number. */
export const quoteCode = (code: string): string => (/^[\w.-]{1,5}$/.test(code) ? ` "${code}"` : '');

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
function checkFault(document: Node): void {
  const [fault] = selectNodes('/Envelope/Body/Fault', document);
  if (fault === undefined) return;
  const code = selectText('faultcode | Code', fault);
  if (LOGIN_FAULTS.test(code)) throw new HisError('notSent', 'SOAP fault: authentication failed');
  if (/(^|:)(VersionMismatch|MustUnderstand)/.test(code))
    throw new HisError('notSent', 'SOAP fault: the version or a header of the envelope is not supported');
  if (/(^|:)(Client|Sender)/.test(code))
    throw new HisError('refused', 'SOAP fault: the request was rejected');
  throw new HisError('unknown', 'SOAP fault: the platform has failed');
}

function readEnvelope(status: number, text: string): Node {
  // A client error without a fault comes from the web server, and does not show that the platform works.
  const failure = failureOf(status) === 'unknown' ? 'unknown' : 'notSent';
  const statusError = new HisError(failure, `HTTP ${String(status)}`);
  // SOAP 1.1 reports every fault with 500, and SOAP 1.2 a fault of the sender with 400.
  const mayBeFault = [400, 500].includes(status) && text.includes('Fault>');
  if (!isSuccess(status) && !mayBeFault) throw statusError;
  const document = parseXml(text);
  checkFault(document);
  if (mayBeFault) throw statusError;
  return document;
}

function unwrap(envelope: Node, payloadPath: string | undefined): Node {
  if (payloadPath === undefined) return envelope;
  const nested = selectText(payloadPath, envelope);
  if (nested === '') throw new HisError('unknown', 'the response has no text at the XPath of the nested XML');
  return parseXml(nested);
}

/**
 * @returns The response, or undefined if a query has found nothing.
 * @throws HisError
 */
export async function callSoap(
  connector: Connector,
  config: SoapConfig,
  operation: SoapOperation,
  values: Values,
  timestamps: Timestamps,
  exchange: Exchange | WriteExchange,
): Promise<Node | undefined> {
  const { name, action = '', template } = operation;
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
    text = decodeXml(body, headers['content-type'] ?? '', config.charset);
  } catch (error) {
    if (isSuccess(status)) throw error;
  } finally {
    // A fault may repeat the request.
    const secrets = password === '' ? [] : [escapeXml(escapeXml(password)), escapeXml(password), password];
    trace(
      describeResponse(
        status,
        secrets.reduce((shown, secret) => shown.replaceAll(secret, HIDDEN), text),
      ),
    );
  }
  const response = unwrap(readEnvelope(status, text), config.payloadPath);
  const code = selectText(config.resultPath, response);
  if (code === '') throw new HisError('unknown', 'the response has no text at the XPath of the result code');
  if (splitCodes(config.successCodes).includes(code)) return response;
  const mayBeEmpty = name === 'test' || SOAP_OPERATIONS[name].isQuery === true;
  if (mayBeEmpty && splitCodes(config.emptyCodes).includes(code)) return undefined;
  throw new HisError(
    'refused',
    `the platform has refused the request with the result code${quoteCode(code)}`,
  );
}
