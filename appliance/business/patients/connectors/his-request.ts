/** What the FHIR, SOAP and JSON adapters add to an HTTP request: the interface's certificates and `HisError`. */
import { describeErrorChain } from '#cluster/base/errors.js';
import { ONLY_CONNECTED } from '#cluster/schema/his-catalogue.js';
import { destinationOf, type Connector } from '#cluster/outbound/connector.js';
import {
  findJsonBody,
  HttpError,
  ResponseTooLargeError,
  sendHttp,
  type HttpRequest,
  type HttpResponse,
} from '#cluster/outbound/http.js';
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';
import { HisError, TooLargeError, type AdapterContext, type HisAdapter } from './his-adapter.js';

/** A thread cannot be ended while it parses JSON, which takes 20 s for five million objects. */
const JSON_OBJECTS_MAX = 500_000;

/** Returns undefined for invalid JSON. @throws TooLargeError */
export function findHisJson(text: string): unknown {
  if (text.split(/[{[]/, JSON_OBJECTS_MAX + 1).length <= JSON_OBJECTS_MAX) return findJsonBody(text);
  throw new TooLargeError(
    'unknown',
    `the response has more than ${String(JSON_OBJECTS_MAX)} JSON objects and lists`,
  );
}

/** Formats a response for the message log. */
export const describeResponse = (status: number, text: string): string => `HTTP ${String(status)}\n\n${text}`;

const tlsOf = (config: InterfaceConfig) => ({
  ca: config.caCertificate,
  cert: config.certificate,
  key: config.secrets.privateKey,
});

/** An adapter whose test connects to the config's URL, verifies its certificate, and sends nothing. */
export function createConnectionTest(
  config: InterfaceConfig,
  { connector }: AdapterContext,
): Promise<HisAdapter> {
  if (!('url' in config)) return Promise.resolve({});
  const url = new URL(config.url);
  const target = { ...destinationOf(url), tls: url.protocol === 'https:' ? tlsOf(config) : undefined };
  return Promise.resolve({
    test: async ({ signal }) => {
      const socket = await connector.connect(target, signal).catch((error: unknown) => {
        const { code = '' } = error as NodeJS.ErrnoException;
        throw new HisError('notSent', `cannot connect to ${url.host}: ${code} ${describeErrorChain(error)}`);
      });
      socket.destroy();
      return ONLY_CONNECTED;
    },
  });
}

/** @throws HisError, as `notSent` if the connection was not established. */
export function sendToHis(
  connector: Connector,
  config: InterfaceConfig,
  request: HttpRequest,
): Promise<HttpResponse> {
  return sendHttp(connector, { ...request, tls: tlsOf(config) }).catch((error: unknown) => {
    if (error instanceof ResponseTooLargeError) throw new TooLargeError(error.failure, error.message);
    throw error instanceof HttpError ? new HisError(error.failure, error.message) : error;
  });
}
