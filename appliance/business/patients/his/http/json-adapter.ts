/** Sends the JSON requests of an IVR flow's HTTP request step. */
import type { Connector } from '#cluster/outbound/connector.js';
import { failureOf, findJsonBody, isSuccess } from '#cluster/outbound/http.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import { HisError, type Exchange, type HisAdapter, type WriteExchange } from '../his-adapter.js';
import { describeResponse, sendToHis } from './his-request.js';

/** Results are kept in the live state of the call. */
const RESULT_LENGTH_MAX = 200;

/** A member that is absent or null becomes an empty text, for which a flow can test. */
function readResults(text: string, names: readonly string[]): Record<string, string> {
  if (names.length === 0) return {};
  const json = findJsonBody(text);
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

export class JsonAdapter implements HisAdapter {
  readonly #config: InterfaceOfKind<'http'>;
  readonly #connector: Connector;

  constructor(config: InterfaceOfKind<'http'>, connector: Connector) {
    this.#config = config;
    this.#connector = connector;
  }

  /** The base URL need not be a resource, so a client error other than a failed login passes. */
  async test(exchange: Exchange): Promise<string> {
    const { status } = await this.#send('test', new URL(this.#config.url), undefined, exchange);
    const result = `HTTP ${String(status)}`;
    if (isSuccess(status) || status === 405 || failureOf(status) === 'refused') return result;
    throw new HisError(failureOf(status), result);
  }

  async request(
    requestId: string,
    values: Readonly<Record<string, string>>,
    exchange: Exchange | WriteExchange,
  ): Promise<Readonly<Record<string, string>>> {
    const request = this.#config.requests.find(({ id }) => id === requestId);
    if (request === undefined) throw new HisError('notSent', `the request "${requestId}" is not configured`);
    const url = new URL(this.#config.url);
    if (request.path !== '') url.pathname = url.pathname.replace(/\/$/, '') + request.path;
    const isPost = request.method === 'POST';
    if (!isPost) for (const [name, value] of Object.entries(values)) url.searchParams.set(name, value);
    const body = isPost ? JSON.stringify(values) : undefined;
    const { status, text } = await this.#send(requestId, url, body, exchange);
    if (!isSuccess(status)) throw new HisError(failureOf(status), `HTTP ${String(status)}`);
    return readResults(text, request.results);
  }

  async #send(
    name: string,
    url: URL,
    body: string | undefined,
    exchange: Exchange | WriteExchange,
  ): Promise<{ readonly status: number; readonly text: string }> {
    const { authorization } = this.#config.secrets;
    const method = body === undefined ? 'GET' : 'POST';
    const headers = {
      accept: 'application/json',
      ...(authorization === undefined ? {} : { authorization }),
      ...(body === undefined ? {} : { 'content-type': 'application/json; charset=utf-8' }),
      ...('writeId' in exchange ? { 'idempotency-key': exchange.writeId } : {}),
    };
    const trace = exchange.trace(`${method} ${name}`, `${method} ${url.href}\n\n${body ?? ''}`);
    const response = await sendToHis(this.#connector, this.#config, {
      method,
      url,
      headers,
      body,
      signal: exchange.signal,
    });
    const text = response.body.toString();
    trace(describeResponse(response.status, text));
    return { status: response.status, text };
  }
}
