/** Types for the parts of rtpengine-client 0.4.12 that we use; the package has none. */
declare module 'rtpengine-client' {
  import type { EventEmitter } from 'node:events';

  type Command =
    | 'offer'
    | 'answer'
    | 'delete'
    | 'list'
    | 'query'
    | 'ping'
    | 'statistics'
    | 'playDTMF'
    | 'playMedia'
    | 'stopMedia'
    | 'blockMedia'
    | 'unblockMedia'
    | 'subscribeRequest'
    | 'subscribeAnswer'
    | 'unsubscribe';

  class WsClient extends EventEmitter {
    constructor(options: { readonly url: string; readonly timeout: number });
    send_internal(command: Command, options: object): Promise<unknown>;
    close(): void;
    /** Reconnects 2 s after a close. The method is looked up by name at that time, so it can be replaced. */
    _connect: (...args: unknown[]) => void;
  }

  type Send = (to: { readonly host: string; readonly port: number }, options: object) => Promise<unknown>;

  /** The UDP client. */
  interface Client extends Record<Command, Send> {
    on(event: 'error', listener: (error: unknown) => void): this;
    close(): void;
  }

  /** The static side of the superclass of `WsClient`. */
  interface BaseClient {
    encodeMessage: (cookie: string, options: { readonly blob?: Uint8Array }) => Buffer;
  }

  const client: {
    readonly WsClient: typeof WsClient;
    readonly Client: new (options: { readonly localAddress: string; readonly timeout: number }) => Client;
  };
  export default client;
  export { type BaseClient, type Client, type Command, type WsClient };
}
