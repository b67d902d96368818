/** Sends one templated request as SOAP 1.1, SOAP 1.2 or plain XML. */
import { randomUUID } from 'node:crypto';
import { encodeText } from '../../../base/hl7/charset.js';
import type { Timestamps } from '../../../base/hl7/timestamp.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { basicAuthorization, isSuccess } from '#cluster/outbound/http.js';
import type { InterfaceOfKind, MappedOperation } from '#cluster/schema/interfaces.js';
import type { Exchange, WriteExchange } from '../his-adapter.js';
import { describeResponse, sendToHis } from '../his-request.js';
import { escapeXml, renderRequest, type Values } from './template.js';
import { HIDDEN, hide, type Item, type Transport } from './transport.js';
import { readXmlResponse } from './xml-response.js';
import { decodeBody } from './xml.js';

type SoapConfig = InterfaceOfKind<'soap'>;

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
  return readXmlResponse(status, text, config, operation);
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
