/** The FHIR R4 RESTful API (https://hl7.org/fhir/R4/http.html): read, search, conditional create and update. */
import { randomUUID } from 'node:crypto';
import type { Clock } from '#cluster/base/clock.js';
import { fieldsOf } from '#cluster/base/json.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { failureOf, isSuccess, type HttpRequest, type HttpResponse } from '#cluster/outbound/http.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import { HisError, type Exchange } from '../his-adapter.js';
import { describeResponse, findHisJson, sendToHis } from '../his-request.js';
import { present } from '../records.js';
import { AccessTokens } from './access-tokens.js';
import {
  entriesOf,
  findResource,
  parseResource,
  parseUrl,
  type Entry,
  type Resource,
  type ResourceType,
} from './resources.js';

const FHIR_JSON = 'application/fhir+json';
const PAGE_SIZE = 100;
const PAGES_MAX = 20;

interface Interaction {
  readonly method: HttpRequest['method'];
  /** For the message log. */
  readonly name: string;
  readonly url: URL;
  readonly headers?: HttpRequest['headers'];
  readonly body?: object;
}

/** A create or an update, in the form of a transaction entry. */
export interface Change {
  readonly resource: { readonly resourceType: string };
  readonly request: {
    readonly method: 'POST' | 'PUT';
    readonly url: string;
    readonly ifMatch?: string;
    readonly ifNoneExist?: string;
  };
}

export type Query = readonly (readonly [name: string, value: string])[];

interface Page {
  readonly entries: readonly Entry[];
  /** Has the parameters that the server has applied. */
  readonly selfLink: string | undefined;
  /** @throws HisError if the link leads to another server. */
  readonly next: (() => URL) | undefined;
}

interface Written {
  readonly id: string;
  /** Undefined if the server has not returned it. */
  readonly resource: unknown;
}

export class FhirStatusError extends HisError {
  readonly status: number;

  /** Only the issue codes of an OperationOutcome are quoted. Its diagnostics may name the patient. */
  constructor(name: string, status: number, body: unknown) {
    const codes = new Set(findResource('OperationOutcome', body)?.issue.map(({ code }) => code));
    const shown = [...codes].filter((code) => /^[a-z-]{1,20}$/.test(code)).slice(0, 3);
    super(failureOf(status), [`${name}: HTTP ${String(status)}`, ...shown].join(', '));
    this.status = status;
  }

  /** Whether the same request may succeed later. Any other status is taken to be about the request itself. */
  get isTemporary(): boolean {
    return [401, 408, 429, 502, 503, 504].includes(this.status);
  }
}

export const escapeValue = (value: string): string => value.replaceAll(/[\\|,$]/g, '\\$&');

/** Returns the value of a token search parameter. */
export const token = (system: string, value: string): string => `${system}|${escapeValue(value)}`;

type Identifier = Readonly<Record<'system' | 'value', string>>;

/** The server creates nothing if it has a resource with the same identifier. */
export function planCreate(
  resource: Change['resource'] & { readonly identifier: Identifier | readonly [Identifier] },
): Change {
  const { system, value } = 'system' in resource.identifier ? resource.identifier : resource.identifier[0];
  const ifNoneExist = new URLSearchParams({ identifier: token(system, value) }).toString();
  return { resource, request: { method: 'POST', url: resource.resourceType, ifNoneExist } };
}

/** The server refuses the update if the resource has changed since it was read. */
export function planUpdate(resource: Resource<'Appointment' | 'Slot'>): Change {
  const { resourceType, id, meta } = resource;
  const ifMatch = meta?.versionId === undefined ? undefined : `W/"${meta.versionId}"`;
  const url = `${resourceType}/${encodeURIComponent(id)}`;
  return { resource, request: { method: 'PUT', url, ...present({ ifMatch }) } };
}

function writtenOf(
  { resource: sent, request }: Change,
  resource: unknown,
  location: string | undefined,
): Written {
  const { resourceType, id } = (resource ?? {}) as Partial<Record<'resourceType' | 'id', unknown>>;
  if (resourceType === sent.resourceType && typeof id === 'string') return { id, resource };
  const located = parseUrl(location ?? '');
  if (located?.type === sent.resourceType) return { id: located.id, resource: undefined };
  throw new HisError(
    'unknown',
    `${request.method} ${sent.resourceType}: the response does not identify the resource`,
  );
}

export class FhirClient {
  readonly #config: InterfaceOfKind<'fhir'>;
  readonly #connector: Connector;
  readonly #tokens: AccessTokens | undefined;

  constructor(config: InterfaceOfKind<'fhir'>, clock: Clock, connector: Connector) {
    this.#config = config;
    this.#connector = connector;
    this.#tokens = config.oauth && new AccessTokens(config, config.oauth, clock, connector);
  }

  async capabilities(exchange: Exchange): Promise<Resource<'CapabilityStatement'>> {
    const { json } = await this.#send(
      { method: 'GET', name: 'metadata', url: this.#url('metadata') },
      exchange,
    );
    return parseResource('CapabilityStatement', json);
  }

  async read<Type extends ResourceType>(type: Type, id: string, exchange: Exchange): Promise<Resource<Type>> {
    const url = this.#url(`${type}/${encodeURIComponent(id)}`);
    return parseResource(type, (await this.#send({ method: 'GET', name: type, url }, exchange)).json);
  }

  searchUrl(type: ResourceType, query: Query, pageSize = PAGE_SIZE): URL {
    const url = this.#url(type);
    for (const [name, value] of query) url.searchParams.append(name, value);
    url.searchParams.set('_count', String(pageSize));
    return url;
  }

  async page(type: ResourceType, url: URL, exchange: Exchange): Promise<Page> {
    const bundle = parseResource(
      'Bundle',
      (await this.#send({ method: 'GET', name: type, url }, exchange)).json,
    );
    const [selfLink, next] = ['self', 'next'].map(
      (name) => bundle.link?.find(({ relation }) => relation === name)?.url,
    );
    const follow = (link: string) => (): URL => {
      if (URL.canParse(link, url.href) && new URL(link, url).origin === url.origin) return new URL(link, url);
      throw new HisError('unknown', `GET ${type}: the link to the next page leads to another server`);
    };
    return { entries: entriesOf(bundle), selfLink, next: next === undefined ? undefined : follow(next) };
  }

  /**
   * Follows the `next` links.
   * @param enough Stops after the page that reaches this number of matches.
   */
  async search(
    type: ResourceType,
    query: Query,
    exchange: Exchange,
    enough = Infinity,
  ): Promise<readonly Entry[]> {
    const all: Entry[] = [];
    let url = this.searchUrl(type, query);
    for (let page = 0; page < PAGES_MAX; page++) {
      const { entries, next } = await this.page(type, url, exchange);
      all.push(...entries);
      if (
        next === undefined ||
        all.filter(({ resource }) => resource['resourceType'] === type).length >= enough
      )
        return all;
      url = next();
    }
    throw new HisError('unknown', `GET ${type}: the result has more than ${String(PAGES_MAX)} pages`);
  }

  /**
   * Applies a change, in one transaction with `others` if there are any.
   * @returns The result of `change`.
   */
  async write(change: Change, others: readonly Change[], exchange: Exchange): Promise<Written> {
    const { method, url, ifMatch, ifNoneExist } = change.request;
    const name = change.resource.resourceType;
    const prefer = 'return=representation';
    if (others.length === 0) {
      const headers = { prefer, ...present({ 'if-match': ifMatch, 'if-none-exist': ifNoneExist }) };
      const interaction = { method, name, url: this.#url(url), headers, body: change.resource };
      const { json, response } = await this.#send(interaction, exchange);
      const isEmptyUpdate = method === 'PUT' && response.body.length === 0;
      const { location = response.headers['content-location'] } = response.headers;
      return writtenOf(change, json, isEmptyUpdate ? url : location);
    }
    const entry = [...others, change].map((one) => ({
      fullUrl: one.request.method === 'PUT' ? this.#url(one.request.url).href : `urn:uuid:${randomUUID()}`,
      ...one,
    }));
    const body = { resourceType: 'Bundle', type: 'transaction', entry };
    const { json } = await this.#send(
      { method: 'POST', name, url: this.#url(''), headers: { prefer }, body },
      exchange,
    );
    const results = (parseResource('Bundle', json).entry ?? []).map(fieldsOf);
    const isApplied = results.every(({ response }) =>
      isSuccess(parseInt(String(fieldsOf(response)['status']), 10)),
    );
    if (!isApplied || results.length !== entry.length)
      throw new HisError('unknown', `POST ${name}: the server has not applied the whole transaction`);
    const { resource, response } = results.at(-1) ?? {};
    const { location } = fieldsOf(response);
    return writtenOf(change, resource, typeof location === 'string' ? location : url);
  }

  #url(path: string): URL {
    const url = new URL(this.#config.url);
    if (path !== '') url.pathname = `${url.pathname.replace(/\/$/, '')}/${path}`;
    return url;
  }

  async #send(
    interaction: Interaction,
    exchange: Exchange,
  ): Promise<{ readonly json: unknown; readonly response: HttpResponse }> {
    let response = await this.#sendOnce(interaction, exchange);
    if (response.status === 401 && this.#tokens !== undefined) {
      // The token may have been revoked. The request had no effect, so even a write can be repeated.
      this.#tokens.forget();
      response = await this.#sendOnce(interaction, exchange);
    }
    const json = findHisJson(response.body.toString());
    if (isSuccess(response.status)) return { json, response };
    throw new FhirStatusError(`${interaction.method} ${interaction.name}`, response.status, json);
  }

  async #sendOnce(
    { method, name, url, headers, body }: Interaction,
    exchange: Exchange,
  ): Promise<HttpResponse> {
    const authorization =
      this.#tokens === undefined
        ? this.#config.secrets.authorization
        : `Bearer ${await this.#tokens.get(exchange)}`;
    const text = body && JSON.stringify(body);
    const trace = exchange.trace(`${method} ${name}`, `${method} ${url.href}\n\n${text ?? ''}`);
    const response = await sendToHis(this.#connector, this.#config, {
      method,
      url,
      headers: {
        ...headers,
        accept: FHIR_JSON,
        // Some servers otherwise answer a repeated search from a cache.
        'cache-control': 'no-cache',
        ...present({ authorization, 'content-type': text && `${FHIR_JSON}; charset=utf-8` }),
      },
      body: text,
      signal: exchange.signal,
    });
    trace(describeResponse(response.status, response.body.toString()));
    return response;
  }
}
