import { Connection, Request, TYPES } from 'tedious';
import type { Destination } from '#cluster/outbound/connector.js';
import type { Driver } from './driver.js';

interface Column {
  readonly value: unknown;
  readonly metadata: { readonly colName: string; readonly type: { readonly name: string } };
}

/** tedious returns a time without a zone as if it were in UTC. */
function valueOf({ value, metadata: { type } }: Column): unknown {
  if (!(value instanceof Date)) return value;
  const text = value.toISOString();
  return type.name === 'DateTimeOffset' ? text : text.slice(type.name === 'Time' ? 11 : 0, 19);
}

export const driver: Driver = {
  marker: (position) => `@p${String(position)}`,
  testSql: 'SELECT 1',
  async open({ database, password, tls, connect }) {
    const connection = new Connection({
      server: database.host,
      authentication: { type: 'default', options: { userName: database.username, password } },
      options: {
        port: database.port,
        database: database.name,
        // An availability group may redirect a read-only connection to a replica.
        connector: ({ host, port }: Destination = database) => connect({ host, port }),
        readOnlyIntent: true,
        encrypt: tls !== undefined,
        trustServerCertificate: false,
        cryptoCredentialsDetails: { ...tls },
        appName: 'Wardline',
        dateFormat: 'ymd',
        maxRetriesOnTransientErrors: 0,
      },
    });
    let onError: ((error: Error) => void) | undefined;
    connection.on('error', (error) => onError?.(error));
    const step = (start: (done: (error?: Error | null) => void) => void): Promise<void> =>
      new Promise<void>((resolve, reject) => {
        onError = reject;
        start((error) => {
          if (error) reject(error);
          else resolve();
        });
      }).catch((error: unknown) => {
        connection.close();
        throw error;
      });
    const batch = (sql: string): Promise<void> =>
      step((done) => {
        connection.execSqlBatch(new Request(sql, done));
      });
    await step((done) => {
      connection.connect(done);
    });
    return {
      async run({ sql, parameters, timeoutMs, onRow }) {
        // In a deadlock with the HIS's own work, this query is the one that ends.
        await batch('SET DEADLOCK_PRIORITY LOW; BEGIN TRANSACTION');
        await step((done) => {
          const request = new Request(sql, done);
          request.setTimeout(timeoutMs);
          // An NVARCHAR parameter would keep the server from using the index of a VARCHAR column.
          for (const [index, value] of parameters.entries())
            request.addParameter(
              `p${String(index + 1)}`,
              /[^ -~]/.test(value ?? '') ? TYPES.NVarChar : TYPES.VarChar,
              value,
            );
          request.on('row', (columns: readonly Column[]) => {
            onRow(Object.fromEntries(columns.map((column) => [column.metadata.colName, valueOf(column)])));
          });
          connection.execSql(request);
        });
        await batch('IF @@TRANCOUNT > 0 ROLLBACK');
        return undefined;
      },
      close: () =>
        step((done) => {
          connection.once('end', done).close();
        }),
    };
  },
};
