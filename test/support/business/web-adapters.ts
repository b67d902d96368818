/** Helpers for testing the FHIR, SOAP and JSON adapters against a server on the loopback interface. */
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createTlsServer, type ServerOptions } from 'node:https';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { createFhirAdapter } from '#appliance/business/patients/connectors/fhir/fhir-adapter.js';
import {
  HisError,
  type AdapterContext,
  type HisAdapter,
  type WriteExchange,
} from '#appliance/business/patients/connectors/his-adapter.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import { WST846_PRESET } from '#web-admin/features/patients/his/model/wst846-preset.js';
import { connector } from '../loopback-connector.js';
import type { TestContext } from '../spec.js';

export const NOW_WALL_MS = Date.parse('2027-03-01T08:00:00+08:00');
export const PATIENT_ID_SYSTEM = 'urn:oid:2.16.156.10011.2.5.1.4';

export interface Received {
  readonly method: string;
  readonly url: URL;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

export interface Reply {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** An object other than a buffer is sent as JSON. */
  readonly body?: string | object;
}

/** Returns undefined to leave the response to itself. */
export type Responder = (request: Received, response: ServerResponse) => Reply | undefined | Promise<Reply>;

export async function serveHttp(
  t: TestContext,
  respond: Responder,
  tls?: ServerOptions,
): Promise<{ readonly url: string; readonly received: readonly Received[] }> {
  const server = tls === undefined ? createServer() : createTlsServer(tls);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.defer(() => {
    server.closeAllConnections();
    server.close();
  });
  const url = `${tls ? 'https' : 'http'}://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
  const received: Received[] = [];
  const handle = async (incoming: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { method = '', url: path = '', headers } = incoming;
    const request = { method, url: new URL(path, url), headers, body: await buffer(incoming) };
    received.push(request);
    const reply = await respond(request, response);
    if (reply === undefined) return;
    const { status = 200, body = '' } = reply;
    response.writeHead(status, reply.headers);
    response.end(typeof body === 'string' || Buffer.isBuffer(body) ? body : JSON.stringify(body));
  };
  server.on(
    'request',
    (incoming: IncomingMessage, response: ServerResponse) => void handle(incoming, response),
  );
  return { url, received };
}

export function createContext(): AdapterContext & { readonly clock: FakeClock } {
  const log = openLog({ name: 'business', destination: { write: () => undefined } });
  return { timeZone: 'Asia/Shanghai', connector, clock: new FakeClock({ wallMs: NOW_WALL_MS }), log };
}

/** @returns An exchange whose `log` receives what the message log would. */
export function createExchange(
  options: Partial<Pick<WriteExchange, 'signal' | 'writeId'>> = {},
): WriteExchange & { readonly log: readonly string[] } {
  const log: string[] = [];
  return {
    signal: new AbortController().signal,
    writeId: '0123456789abcdef0123',
    trace: (_type, request) => {
      log.push(request);
      return (response) => log.push(response);
    },
    log,
    ...options,
  };
}

/** Returns the kind of the failure and its message, or `ok`. */
export function outcomeOf(operation: Promise<unknown> | undefined): Promise<string> {
  if (operation === undefined) throw new TypeError('the adapter does not have this operation');
  return operation.then(
    () => 'ok',
    (error: unknown) => {
      if (error instanceof HisError) return `${error.failure}: ${error.message}`;
      throw error;
    },
  );
}

const COMMON = { id: 'his', name: 'HIS', isEnabled: true, deadlineMs: 3000, secrets: {} };

export function fhirConfig(
  url: string,
  changes: Partial<InterfaceOfKind<'fhir'>> = {},
): InterfaceOfKind<'fhir'> {
  const idNumberSystem = 'urn:oid:2.16.156.10011.1.3';
  return {
    ...COMMON,
    kind: 'fhir',
    uses: ['patients'],
    url,
    idNumberSystem,
    updatesSlots: false,
    ...changes,
  };
}

export function openFhirAdapter(
  config: InterfaceOfKind<'fhir'>,
  context: AdapterContext,
): Required<HisAdapter> {
  return createFhirAdapter(config, context) as Required<HisAdapter>;
}

/** Based on the panel's WS/T 846 preset. */
export function soapConfig(
  url: string,
  changes: Partial<InterfaceOfKind<'soap'>> = {},
): InterfaceOfKind<'soap'> {
  return { ...COMMON, ...WST846_PRESET, kind: 'soap', uses: ['patients'], url, charset: 'utf-8', ...changes };
}

export function httpConfig(
  url: string,
  changes: Partial<InterfaceOfKind<'http'>> = {},
): InterfaceOfKind<'http'> {
  const request = { path: '/queue', needsIdentity: false, results: ['position', 'room'] };
  const requests = [
    { ...request, id: 'read', method: 'GET' as const },
    { ...request, id: 'write', method: 'POST' as const },
  ];
  return { ...COMMON, kind: 'http', uses: [], url, requests, operations: [], ...changes };
}

export function sqlConfig(
  database: Omit<InterfaceOfKind<'sql'>['database'], 'name' | 'username' | 'isTls'>,
  changes: Partial<InterfaceOfKind<'sql'>> = {},
): InterfaceOfKind<'sql'> {
  const template = 'SELECT * FROM v_patient WHERE phone = {{phone}}';
  return {
    ...COMMON,
    kind: 'sql',
    uses: ['patients'],
    database: { ...database, name: 'his', username: 'reader', isTls: false },
    charset: 'gb18030',
    operations: [{ name: 'findPatients', template, fields: { id: 'id', phones: 'phone' }, statuses: {} }],
    secrets: { password: 's3cret' },
    ...changes,
  };
}
