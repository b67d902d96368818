import { once } from 'node:events';
import pg from 'pg';
import type { Driver } from './driver.js';

/** Keyed by the OIDs of boolean and bytea. Every other value stays as the server writes it. */
const PARSERS: Readonly<Record<number, (text: string) => unknown>> = {
  16: (text) => text === 't',
  17: (text) => Buffer.from(text.slice(2), 'hex'),
};

const TIMESTAMPTZ = 1184;
const withoutOffset = (text: string): string => text.replace(/[+-][\d:]+$/, '');

export const driver: Driver = {
  marker: (position) => `$${String(position)}`,
  testSql: 'SELECT 1',
  async open({ database, password, tls, connect, timeZone }) {
    const { sessionTimeZone } = database;
    // A HIS that writes local times in a session of another zone gives each timestamptz a wrong offset.
    const parsers: typeof PARSERS =
      sessionTimeZone === undefined ? PARSERS : { ...PARSERS, [TIMESTAMPTZ]: withoutOffset };
    const socket = await connect(database);
    const client = new pg.Client({
      host: database.host,
      database: database.name,
      user: database.username,
      // For an empty text, pg would look for a password in the environment, and fail without an error code.
      password: password || ' ',
      ssl: tls === undefined ? false : { ...tls },
      application_name: 'Wardline',
      types: { getTypeParser: (oid: number) => parsers[oid] ?? String },
      // pg expects to connect the socket itself.
      stream: () =>
        Object.assign(socket, {
          connect: () => {
            process.nextTick(() => socket.emit('connect'));
          },
        }),
    });
    client.on('error', () => undefined);
    await client.connect();
    return {
      async run({ sql, parameters, timeoutMs, onRow }) {
        // Behind a pooler, a setting of the session would stay with another client.
        await client.query(`BEGIN READ ONLY; SET LOCAL statement_timeout = ${String(timeoutMs)}; SET LOCAL datestyle = 'ISO, YMD';
          SET LOCAL bytea_output = 'hex'; SET LOCAL timezone = ${client.escapeLiteral(sessionTimeZone ?? timeZone)}`);
        // The extended protocol takes only one statement.
        const statement = { text: sql, values: [...parameters], queryMode: 'extended' };
        await once(client.query(new pg.Query<object>(statement)).on('row', onRow), 'end');
        await client.query('ROLLBACK');
        return undefined;
      },
      close: () => client.end(),
    };
  },
};
