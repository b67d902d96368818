/**
 * Types for the parts of drachtio-srf 5.0.32 that we use. Its own declarations omit much of what it documents (body,
 * auth, cbRequest's error, cancel's options), so its objects are described here by their actual behaviour.
 */
import type { EventEmitter } from 'node:events';
import Srf from 'drachtio-srf';

export type Headers = Readonly<Record<string, string>>;

export interface SrfMessage {
  readonly body: string | undefined;
  readonly status: number;
  get(name: string): string;
  has(name: string): boolean;
  /** @throws If the header cannot be parsed. */
  getParsedHeader(name: string): unknown;
}

export interface SrfRequest extends SrfMessage, EventEmitter {
  readonly method: string;
  /** `application` for a BYE or CANCEL that the engine has sent on its own initiative. */
  readonly source: 'network' | 'application';
  readonly uri: string;
  readonly protocol: string;
  /** The local address and port, e.g. `10.77.0.11:5060`. */
  readonly receivedOn: string | undefined;
  /** When the engine received the request, in UTC, e.g. `14:03:59.123456`. */
  readonly stackTime: string;
  readonly source_address: string;
  readonly source_port: number | string;
  /** The connection to the engine. */
  readonly socket: unknown;
  /** The engine's transaction ID. */
  readonly stackTxnId: string;
  cancel(options: { headers?: Headers }, callback: (error: unknown) => void): void;
}

export interface SrfResponse extends SrfMessage, EventEmitter {
  /** The request that it answers. */
  readonly req?: SrfRequest;
  /** The engine's ID of the dialog, which may be an early one. */
  readonly stackDialogId?: string;
  /** Empty if the engine has generated the response. */
  readonly source_address: string;
  readonly finalResponseSent: boolean;
  readonly reason: string;
  send(
    status: number,
    reason: string | undefined,
    options: { readonly headers?: Headers; readonly body?: string },
    callback?: (error: unknown) => void,
  ): void;
}

export interface SrfDialog extends EventEmitter {
  readonly id: string;
  /** The request and response that created the dialog; it sends over their connection. */
  readonly req: { socket: unknown } | undefined;
  readonly res: (SrfMessage & { socket: unknown }) | undefined;
  readonly sip: { readonly callId: string; readonly localTag: string; readonly remoteTag: string };
  readonly local: { sdp: string; contact: string };
  readonly remote: { readonly sdp: string };
  readonly connected: boolean;
  /** Answers digest challenges, like the `auth` option of `createUAC`. */
  auth: unknown;
  destroy(options?: { headers?: Headers }): Promise<unknown>;
  request(options: object): Promise<SrfResponse>;
  /** @param callback Called for each response, including 100. */
  request(options: object, callback: (error: Error | null, response: SrfResponse | undefined) => void): void;
}

export interface Progress {
  readonly cbRequest: (error: unknown, request: SrfRequest | undefined) => void;
  readonly cbProvisional: (response: SrfResponse) => void;
}

export type RequestHandler = (request: SrfRequest, response: SrfResponse) => void;

export interface SrfApi extends EventEmitter {
  connect(options: { readonly host: string; readonly port: number; readonly secret: string }): void;
  disconnect(): void;
  removeDialog(dialog: SrfDialog): void;
  createUAS(request: SrfRequest, response: SrfResponse, options: object): Promise<SrfDialog>;
  createUAS(
    request: SrfRequest,
    response: SrfResponse,
    options: object,
    callback: (error: Error | null, dialog: SrfDialog | undefined) => void,
  ): void;
  createUAC(uri: string, options: object, progress: Progress): Promise<SrfDialog>;
  /** @param callback Called for each request sent, including the one that answers a challenge. */
  request(
    uri: string,
    options: object,
    callback: (error: Error | null, request: SrfRequest | undefined) => void,
  ): void;
  /** Sees every request that no established dialog has handled. Unlike the methods below, it asks the engine for none. */
  use(handler: (request: SrfRequest, response: SrfResponse, next: () => void) => void): void;
  invite(handler: RequestHandler): void;
  cancel(handler: RequestHandler): void;
  register(handler: RequestHandler): void;
  options(handler: RequestHandler): void;
  subscribe(handler: RequestHandler): void;
}

/**
 * Creates a drachtio-srf instance.
 * @param tag The calls of a crashed application pass to the next one with the same tag.
 */
export function newSrf(tag: string): SrfApi {
  return new Srf([tag]) as unknown as SrfApi;
}
