/** The part of the oracledb package that Wardline uses. The package has no types. */
declare module 'oracledb' {
  interface Connection {
    callTimeout: number;
    execute(sql: string): Promise<unknown>;
    queryStream(sql: string, parameters: readonly unknown[], options: object): AsyncIterable<object>;
    rollback(): Promise<void>;
    close(): Promise<void>;
  }

  const oracledb: {
    readonly OUT_FORMAT_OBJECT: number;
    readonly STRING: object;
    getConnection(options: object): Promise<Connection>;
  };
  export default oracledb;
}

declare module 'oracledb/lib/thin/sqlnet/ntTcp.js' {
  export default class Transport {
    readonly atts: { readonly connectionId: string };
    stream: unknown;
    connected: boolean;
    ntConnect: (
      this: Transport,
      address: { readonly host: string; readonly port: number | string },
    ) => Promise<void>;
    tlsConnect: (this: Transport, context: unknown, stream: unknown) => Promise<void>;
  }
}
