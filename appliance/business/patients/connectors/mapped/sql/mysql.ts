/** MySQL and MariaDB. */
import { once } from 'node:events';
import { createConnection, type FieldPacket, type RowDataPacket } from 'mysql2';
import { zoneOffsetMs } from '#cluster/base/calendar.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { present } from '../../records.js';
import type { Driver } from './driver.js';

const TIMESTAMP = 7;
const SERVER_OFFSET = 'SELECT TIMESTAMPDIFF(MINUTE, UTC_TIMESTAMP(), NOW()) AS minutes';

/** Most servers have no table of zones, so the name is used only for a zone with summer time. */
function writeZone(zone: string, nowWallMs: number): string {
  const [offsetMs = 0, ...later] = [0, 90, 180, 270].map((days) =>
    zoneOffsetMs(nowWallMs + days * DAY_MS, zone),
  );
  if (later.some((one) => one !== offsetMs)) return zone;
  return (offsetMs < 0 ? '-' : '+') + new Date(Math.abs(offsetMs)).toISOString().slice(11, 16);
}

export const driver: Driver = {
  marker: () => '?',
  testSql: 'SELECT 1',
  async open({ database, password, tls, connect, timeZone, nowWallMs }) {
    const connection = createConnection({
      // For an IP address, mysql2 names no host, and Node.js would check the certificate against "localhost".
      stream: Object.assign(await connect(database), { _host: database.host }),
      host: database.host,
      database: database.name,
      user: database.username,
      password,
      ...(tls && { ssl: { ...present(tls), rejectUnauthorized: true, verifyIdentity: true } }),
      charset: 'utf8mb4',
      dateStrings: true,
      jsonStrings: true,
      supportBigNumbers: true,
      // The server must not ask for a file, and its column names must not become code.
      flags: ['-LOCAL_FILES'],
      disableEval: true,
    });
    let onError: ((error: Error) => void) | undefined;
    connection.on('error', (error: Error) => onError?.(error));
    // A promise that lasted as long as the connection would keep every result that it has raced with.
    const unlessBroken = <Result>(work: () => Promise<Result>): Promise<Result> =>
      new Promise((resolve, reject) => {
        onError = reject;
        work().then(resolve, reject);
      });
    const session = connection.promise();
    const setZone = (zone: string) => session.query('SET time_zone = ?', [writeZone(zone, nowWallMs)]);
    const isZoneKnown = await unlessBroken(async () => {
      // A server may be set to ignore the character set of the handshake.
      await session.query('SET NAMES utf8mb4');
      // A TIMESTAMP is shown in the session's zone, so only the zone of the HIS's own sessions gives back what it has written.
      const stated = database.sessionTimeZone ?? database.timeZone;
      if (stated !== undefined) return setZone(stated).then(() => true);
      const [[server]] = await session.query<RowDataPacket[]>(SERVER_OFFSET);
      return Number(server?.['minutes']) * MINUTE_MS === zoneOffsetMs(nowWallMs, timeZone);
    });
    return {
      run: ({ sql, parameters, timeoutMs, isZoneProbe = false, onRow }) =>
        unlessBroken(async () => {
          if (isZoneProbe) await setZone(timeZone);
          await session.query('START TRANSACTION READ ONLY');
          // MySQL and MariaDB each know only one of these variables, and MySQL 5.6 knows neither.
          await session
            .query(`SET max_execution_time = ${String(timeoutMs)}`)
            .catch(() => session.query(`SET max_statement_time = ${String(timeoutMs / 1000)}`))
            .catch(() => undefined);
          let zoned: readonly string[] = [];
          const query = connection.execute(sql, [...parameters]).on('result', onRow);
          query.on('fields', (fields: readonly FieldPacket[] | undefined) => {
            zoned = (fields ?? []).flatMap(({ name, columnType }) => (columnType === TIMESTAMP ? name : []));
          });
          await once(query, 'end');
          await session.query('ROLLBACK');
          if (isZoneProbe) await session.query('SET time_zone = DEFAULT');
          return isZoneKnown ? undefined : zoned;
        }),
      close: () => session.end(),
    };
  },
};
