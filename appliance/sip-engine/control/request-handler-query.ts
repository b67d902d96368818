/**
 * Builds the HTTP request that describes a new SIP request to a handler: query parameters and, for POST, the SIP
 * message as the body. Pure.
 */
import type { SipMessage } from '../message/sip-message.js';
import { SipSyntaxError } from '../message/sip-syntax-error.js';
import { parseSipUri, type SipUri } from '../message/sip-uri.js';
import { fromWireText } from '../message/wire-text.js';
import type { SipProtocol } from '../transport/sip-flow.js';

export interface RequestSource {
  readonly protocol: SipProtocol;
  readonly address: string;
}

/** An unparsable value is sent as empty, because the handler is also queried about malformed requests. */
function orEmpty(read: () => string | undefined): string {
  try {
    return fromWireText(read() ?? '');
  } catch (error) {
    if (error instanceof SipSyntaxError) return '';
    throw error;
  }
}

function findUri(text: string): SipUri | undefined {
  try {
    return parseSipUri(text);
  } catch (error) {
    if (error instanceof SipSyntaxError) return undefined;
    throw error;
  }
}

/**
 * Builds the escaped query string. Request-URI parameters come last and never override the engine's own names;
 * otherwise a caller could spoof `source_address`.
 */
export function buildHandlerQuery(request: SipMessage, source: RequestSource): string {
  const uri = findUri(request.requestUri);
  const fields = new Map([
    ['method', fromWireText(request.method)],
    ['domain', fromWireText(uri?.host ?? '')],
    ['protocol', source.protocol],
    ['source_address', source.address],
    ['fromUser', orEmpty(() => parseSipUri(request.from.uri).user)],
    ['toUser', orEmpty(() => parseSipUri(request.to.uri).user)],
    ['uriUser', fromWireText(uri?.user ?? '')],
    ['contentType', orEmpty(() => request.contentType)],
    ['uri', fromWireText(request.requestUri)],
  ]);
  for (const [name, value] of Object.entries(uri?.params ?? {})) {
    const shown = fromWireText(name);
    if (!fields.has(shown)) fields.set(shown, value === true ? '' : fromWireText(value));
  }
  return [...fields]
    .map(([name, value]) => `${encodeURIComponent(name)}=${encodeURIComponent(value)}`)
    .join('&');
}

/** Returns the SIP request as received, with normalised line endings. */
export function buildHandlerBody(request: SipMessage): Buffer {
  let head = `${request.method} ${request.requestUri} SIP/${request.version}\r\n`;
  for (let index = 0; index < request.headerCount; index += 1) head += `${request.lineAt(index).raw}\r\n`;
  return Buffer.concat([Buffer.from(`${head}\r\n`, 'latin1'), request.body]);
}
