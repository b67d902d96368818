/** Oracle Database 12.1 and later, through the driver's Thin mode, which needs no Oracle client. */
import { randomBytes } from 'node:crypto';
// oxlint-disable-next-line no-restricted-imports -- it opens no connection
import { createSecureContext } from 'node:tls';
import oracledb from 'oracledb';
import Transport from 'oracledb/lib/thin/sqlnet/ntTcp.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { Driver, Login } from './driver.js';

const KEY_LENGTH = 8;
const TIME_FORMAT = "'YYYY-MM-DD HH24:MI:SS'";
/** The logins in progress, keyed by the prefix of their connection ID. */
const running = new Map<string, Login>();

function loginOf({ atts }: Transport): Login {
  const login = running.get(atts.connectionId.slice(0, KEY_LENGTH));
  if (login === undefined) throw new Error('the login of this connection has ended');
  return login;
}

// The driver has no option for a socket, and follows a listener's redirect to any address. It also takes a CA only in a wallet
// with a private key. So these two methods are replaced; outbound-clients.test.ts fails if a new version bypasses the first.
const { tlsConnect } = Transport.prototype;
Transport.prototype.ntConnect = async function ({ host, port }) {
  this.stream = await loginOf(this).connect({ host, port: Number(port) });
  this.connected = true;
};
Transport.prototype.tlsConnect = function (_context, stream) {
  return tlsConnect.call(this, createSecureContext(loginOf(this).tls), stream);
};

/** The driver returns a time without a zone as if it were in the zone of this process. */
function localText(date: Date | null): string | null {
  return date && new Date(date.getTime() - date.getTimezoneOffset() * MINUTE_MS).toISOString().slice(0, 19);
}

function fetchTypeHandler({ dbTypeName }: { readonly dbTypeName: string }): object | undefined {
  if (dbTypeName.endsWith('TIME ZONE'))
    return { converter: (date: Date | null) => date?.toISOString() ?? null };
  if (['DATE', 'TIMESTAMP'].includes(dbTypeName)) return { converter: localText };
  return ['NUMBER', 'CLOB', 'NCLOB'].includes(dbTypeName) ? { type: oracledb.STRING } : undefined;
}

export const driver: Driver = {
  marker: (position) => `:${String(position)}`,
  testSql: 'SELECT 1 FROM DUAL',
  async open(login) {
    const { database, password, tls, connect } = login;
    const key = randomBytes(KEY_LENGTH / 2).toString('hex');
    // The driver resolves the name itself, but its first connection is the one that the connector has resolved and checked.
    const opened = [await connect(database)];
    running.set(key, { ...login, connect: async (destination) => opened.pop() ?? connect(destination) });
    try {
      const address = `(PROTOCOL=${tls === undefined ? 'TCP' : 'TCPS'})(HOST=${database.host})(PORT=${String(database.port)})`;
      const connection = await oracledb.getConnection({
        connectString: `(DESCRIPTION=(ADDRESS=${address})(CONNECT_DATA=(SERVICE_NAME=${database.name})))`,
        connectionIdPrefix: key,
        user: database.username,
        password,
      });
      await connection.execute(
        `ALTER SESSION SET NLS_DATE_FORMAT = ${TIME_FORMAT} NLS_TIMESTAMP_FORMAT = ${TIME_FORMAT}`,
      );
      // The session otherwise has the hospital's zone, in which a parameter is compared with a column that has one.
      if (database.timeZone !== undefined)
        await connection.execute(`ALTER SESSION SET TIME_ZONE = '${database.timeZone}'`);
      return {
        async run({ sql, parameters, timeoutMs, onRow }) {
          connection.callTimeout = timeoutMs;
          await connection.execute('SET TRANSACTION READ ONLY');
          const options = { outFormat: oracledb.OUT_FORMAT_OBJECT, fetchTypeHandler };
          for await (const row of connection.queryStream(sql, parameters, options)) onRow(row);
          await connection.rollback();
          return undefined;
        },
        close: () => connection.close(),
      };
    } finally {
      running.delete(key);
    }
  },
};
