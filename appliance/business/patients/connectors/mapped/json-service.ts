/** Sends the mapped operations of a JSON service, and the requests of an IVR flow's HTTP step. */
import { randomUUID } from 'node:crypto';
import type { Connector } from '#cluster/outbound/connector.js';
import { failureOf, isSuccess } from '#cluster/outbound/http.js';
import { OPERATIONS } from '#cluster/schema/his-catalogue.js';
import type { InterfaceOfKind, MappedOperation } from '#cluster/schema/interfaces.js';
import type { Timestamps } from '../../../base/hl7/timestamp.js';
import { HisError, type Exchange, type WriteExchange } from '../his-adapter.js';
import { describeResponse, findHisJson, sendToHis } from '../his-request.js';
import { hasList, parseJsonMessage } from './json.js';
import { escapeJson, fillTemplate, type Values } from './template.js';
import { HIDDEN, hide, readResult, selectItems, unwrap, type Item, type Transport } from './transport.js';
import { decodeBody } from './xml.js';

/** Results are kept in the live state of the call. */
const RESULT_LENGTH_MAX = 200;

/** With a body, it is a POST. */
interface Request {
  readonly url: URL;
  readonly body?: string | undefined;
}

/** A member that is absent or null becomes an empty text, for which a flow can test. */
function readFlowResults(text: string, names: readonly string[]): Record<string, string> {
  if (names.length === 0) return {};
  const json = findHisJson(text);
  if (typeof json !== 'object' || json === null || Array.isArray(json))
    throw new HisError('unknown', 'the response is not a JSON object');
  const members = new Map<string, unknown>(Object.entries(json));
  const read = (name: string): string => {
    const member = members.get(name) ?? '';
    const value = typeof member === 'number' || typeof member === 'boolean' ? String(member) : member;
    if (typeof value === 'string' && value.length <= RESULT_LENGTH_MAX) return value;
    throw new HisError('unknown', `"${name}" in the response is not a number, a boolean or a short text`);
  };
  return Object.fromEntries(names.map((name) => [name, read(name)]));
}

/** @throws HisError */
export function readJsonResponse(
  text: string,
  config: InterfaceOfKind<'http'>,
  operation: MappedOperation,
): readonly Item[] {
  const { payloadPath, resultPath } = config;
  const { name, itemsPath } = operation;
  if (resultPath === undefined && OPERATIONS[name].record === undefined) return [];
  const response = unwrap(parseJsonMessage(text), payloadPath, parseJsonMessage);
  if (resultPath !== undefined) return readResult(response, config, operation);
  // An error under HTTP 200 must not pass for an empty list.
  if (hasList(text, payloadPath ?? itemsPath)) return selectItems(response, operation);
  throw new HisError('unknown', 'the response has nothing at the path of the records');
}

export class JsonService implements Transport {
  readonly #config: InterfaceOfKind<'http'>;
  readonly #connector: Connector;
  readonly #timestamps: Timestamps;

  constructor(config: InterfaceOfKind<'http'>, connector: Connector, timestamps: Timestamps) {
    this.#config = config;
    this.#connector = connector;
    this.#timestamps = timestamps;
  }

  /** The base URL need not be a resource, so a client error other than a failed login passes. */
  async test(exchange: Exchange): Promise<string> {
    const { status } = await this.#send('test', { url: this.#urlOf('') }, exchange);
    const result = `HTTP ${String(status)}`;
    if (isSuccess(status) || status === 405 || failureOf(status) === 'refused') return result;
    throw new HisError(failureOf(status), result);
  }

  async call(
    operation: MappedOperation,
    values: Values,
    exchange: Exchange | WriteExchange,
  ): Promise<readonly Item[]> {
    const { name, action, path = '', template } = operation;
    const { secrets } = this.#config;
    const messageId = 'writeId' in exchange ? exchange.writeId : randomUUID();
    const render = (password = ''): Request => {
      const all = { ...values, messageId, action, password };
      return {
        url: this.#urlOf(fillTemplate(path, all, this.#timestamps, encodeURIComponent)),
        body: template && fillTemplate(template, all, this.#timestamps, escapeJson),
      };
    };
    const { status, text } = await this.#send(name, render(secrets.password), exchange, render(HIDDEN));
    if (!isSuccess(status)) throw new HisError(failureOf(status), `HTTP ${String(status)}`);
    return readJsonResponse(text, this.#config, operation);
  }

  async request(
    requestId: string,
    values: Readonly<Record<string, string>>,
    exchange: Exchange | WriteExchange,
  ): Promise<Readonly<Record<string, string>>> {
    const request = this.#config.requests.find(({ id }) => id === requestId);
    if (request === undefined) throw new HisError('notSent', `the request "${requestId}" is not configured`);
    const url = this.#urlOf(request.path);
    const isPost = request.method === 'POST';
    if (!isPost) for (const [name, value] of Object.entries(values)) url.searchParams.set(name, value);
    const body = isPost ? JSON.stringify(values) : undefined;
    const { status, text } = await this.#send(requestId, { url, body }, exchange);
    if (!isSuccess(status)) throw new HisError(failureOf(status), `HTTP ${String(status)}`);
    return readFlowResults(text, request.results);
  }

  /** @param written A path, a query or both. They are added to those of the approved URL. */
  #urlOf(written: string): URL {
    const url = new URL(this.#config.url);
    const [path = '', ...query] = written.split('?');
    if (/(\.|%2e){2}/i.test(path))
      throw new HisError('refused', 'a value would lead the path out of the URL');
    if (path !== '') url.pathname = url.pathname.replace(/\/$/, '') + path;
    url.search = [url.search, query.join('?')].filter(Boolean).join('&');
    return url;
  }

  async #send(
    name: string,
    request: Request,
    exchange: Exchange | WriteExchange,
    logged = request,
  ): Promise<{ readonly status: number; readonly text: string }> {
    const { authorization, password = '' } = this.#config.secrets;
    const method = request.body === undefined ? 'GET' : 'POST';
    const trace = exchange.trace(`${method} ${name}`, `${method} ${logged.url.href}\n\n${logged.body ?? ''}`);
    const { status, headers, body } = await sendToHis(this.#connector, this.#config, {
      ...request,
      method,
      headers: {
        accept: 'application/json',
        ...(authorization === undefined ? {} : { authorization }),
        ...(method === 'GET' ? {} : { 'content-type': 'application/json; charset=utf-8' }),
        ...('writeId' in exchange ? { 'idempotency-key': exchange.writeId } : {}),
      },
      signal: exchange.signal,
    });
    let text = body.toString();
    try {
      // JSON is UTF-8 whatever a server's default header says (RFC 8259), but some Chinese services do send GBK.
      const [label = ''] = /charset="?gb[\w-]+/i.exec(headers['content-type'] ?? '') ?? [];
      text = decodeBody(body, label, 'utf-8');
    } catch (error) {
      if (isSuccess(status) && name !== 'test') throw error;
    } finally {
      trace(
        describeResponse(status, hide(text, [escapeJson(password), encodeURIComponent(password), password])),
      );
    }
    return { status, text };
  }
}
