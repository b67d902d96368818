/** What the FHIR, SOAP and JSON adapters add to an HTTP request: the interface's certificates and `HisError`. */
import type { Connector } from '#cluster/outbound/connector.js';
import {
  HttpError,
  ResponseTooLargeError,
  sendHttp,
  type HttpRequest,
  type HttpResponse,
} from '#cluster/outbound/http.js';
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';
import { HisError, TooLargeError } from './his-adapter.js';

/** Formats a response for the message log. */
export const describeResponse = (status: number, text: string): string => `HTTP ${String(status)}\n\n${text}`;

/** @throws HisError, as `notSent` if the connection was not established. */
export function sendToHis(
  connector: Connector,
  config: InterfaceConfig,
  request: HttpRequest,
): Promise<HttpResponse> {
  const tls = { ca: config.caCertificate, cert: config.certificate, key: config.secrets.privateKey };
  return sendHttp(connector, { ...request, tls }).catch((error: unknown) => {
    if (error instanceof ResponseTooLargeError) throw new TooLargeError(error.failure, error.message);
    throw error instanceof HttpError ? new HisError(error.failure, error.message) : error;
  });
}
