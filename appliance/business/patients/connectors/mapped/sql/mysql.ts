/** MySQL and MariaDB. */
import { once } from 'node:events';
import { createConnection } from 'mysql2';
import { present } from '../../records.js';
import type { Driver } from './driver.js';

export const driver: Driver = {
  marker: () => '?',
  testSql: 'SELECT 1',
  async run({ database, password, tls, connect, sql, parameters, timeoutMs, onRow }) {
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
    const broken = new Promise<never>((_resolve, reject) => connection.on('error', reject));
    const work = async (): Promise<void> => {
      const session = connection.promise();
      // A server may be set to ignore the character set of the handshake.
      await session.query('SET NAMES utf8mb4');
      await session.query('START TRANSACTION READ ONLY');
      // MySQL and MariaDB each know only one of these variables, and MySQL 5.6 knows neither.
      await session
        .query(`SET max_execution_time = ${String(timeoutMs)}`)
        .catch(() => session.query(`SET max_statement_time = ${String(timeoutMs / 1000)}`))
        .catch(() => undefined);
      await once(connection.execute(sql, [...parameters]).on('result', onRow), 'end');
      await session.end();
    };
    await Promise.race([work(), broken]);
  },
};
