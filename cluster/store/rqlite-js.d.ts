/** Types for the used parts of rqlite-js 2.5.7, which ships none. */
declare module 'rqlite-js' {
  interface FetchOptions {
    readonly uri: string;
    readonly httpMethod: 'POST' | 'DELETE';
    readonly body?: unknown;
    /** Milliseconds. */
    readonly timeout: number;
    readonly retries: number;
    readonly maxRedirects?: number;
  }
  interface ClientOptions {
    readonly authentication: { readonly username: string; readonly password: string };
    /** An `Agent` of node:https. */
    readonly httpsAgent: object;
  }
  export class DataApiClient {
    constructor(host: string, options?: ClientOptions);
    fetch(options: FetchOptions): Promise<{ readonly body: unknown; readonly status: number }>;
  }
}
