/** Reads a hospital's database views. Each query has its own transaction, so nothing stays locked between queries. */
import { bulkhead } from 'cockatiel';
import { OPERATIONS } from '#cluster/schema/his-catalogue.js';
import { PLACEHOLDER } from '#cluster/schema/his-keys.js';
import type { InterfaceOfKind, MappedOperation } from '#cluster/schema/interfaces.js';
import { Timestamps } from '../../../../base/hl7/timestamp.js';
import { HisError, TooLargeError, type AdapterContext, type Exchange } from '../../his-adapter.js';
import { writeValue, type Values } from '../template.js';
import { textAt, type Item, type Transport } from '../transport.js';
import { findText } from './column-text.js';
import { Connection } from './connection.js';
import type { Driver, Query } from './driver.js';

type Config = InterfaceOfKind<'sql'>;

const DRIVERS: Readonly<Record<Config['database']['engine'], () => Promise<{ readonly driver: Driver }>>> = {
  oracle: () => import('./oracle.js'),
  sqlserver: () => import('./sqlserver.js'),
  mysql: () => import('./mysql.js'),
  postgresql: () => import('./postgresql.js'),
};

const CONNECTIONS_MAX = 4;
const ROWS_MAX = 20_000;
const CHARACTERS_MAX = 8_000_000;
const LOGGED_ROWS = 20;
/** Ends before the link's deadline for a poll. */
const POLL_TIMEOUT_MS = 25_000;
/** A closed connection does not stop every server, so the server's own limit must end before the deadline. */
const TIMEOUT_SHARE = 0.9;
const TIME_FORMAT = 'yyyy-MM-dd HH:mm:ss';

/** A database's message may quote a value, so only its code is shown. Each line has the codes of all four databases. */
const CAUSES: readonly (readonly [RegExp, string])[] = [
  [/^(28...|ER_ACCESS_DENIED_ERROR|ELOGIN|ORA-(01017|2800[01]))$/, 'authentication failed'],
  [/^(3D000|ER_BAD_DB_ERROR|NJS-518)$/, 'the database or service name is unknown'],
  [/^(42501|ER_\w+ACCESS_DENIED_ERROR|229|230|ORA-01031)$/, 'the account lacks a privilege'],
  [
    /^(42P01|42703|ER_NO_SUCH_TABLE|ER_BAD_FIELD_ERROR|20[78]|ORA-009(04|42))$/,
    'a view or column does not exist',
  ],
  [/^(57014|3024|1969|ER_\w+_TIMEOUT|ETIMEOUT|NJS-123)$/, 'the query timed out'],
  [/^NJS-(116|138|533)$/, "the server's version, password verifier or network encryption is not supported"],
];

const OTHER_CAUSE = 'the database connection or query has failed';

function describeFailure(error: unknown): HisError {
  if (error instanceof HisError) return error;
  const stated = error as Partial<Record<'number' | 'code' | 'errno', string | number>>;
  const code = String(stated.number ?? stated.code ?? stated.errno ?? 'no error code').slice(0, 60);
  // An agent's typing error in a numeric patient ID must not open the circuit breaker.
  if (/^(22P02|22003|24[58]|8114|ORA-01722)$/.test(code))
    return new HisError('refused', `a value does not fit the type of its column (${code})`);
  const [, cause = OTHER_CAUSE] = CAUSES.find(([codes]) => codes.test(code)) ?? [];
  return new HisError('unknown', `${cause} (${code})`);
}

/** A poll reads many thousand rows a minute, so the rows of a result share their column names. */
class Row implements Item {
  /** In lower case. */
  readonly #columns: readonly string[];
  /** A value is undefined if it cannot be read as text. */
  readonly #values: readonly (string | undefined)[];

  constructor(columns: readonly string[], values: readonly (string | undefined)[]) {
    this.#columns = columns;
    this.#values = values;
  }

  texts(columns: string): readonly string[] | undefined {
    const texts = columns
      .split(',')
      .map((one) => this.#values[this.#columns.lastIndexOf(one.trim().toLowerCase())]);
    return texts.every((text) => text !== undefined) ? texts : undefined;
  }

  paths(): readonly string[] {
    return this.#columns;
  }

  toObject(): object {
    return Object.fromEntries(this.#columns.map((column, at) => [column, this.#values[at]]));
  }
}

/** Reads rows that were copied from a database client: a line of column names, and then the rows, with tabs or commas. */
export function readCopiedRows(text: string): readonly Item[] {
  const separator = text.includes('\t') ? '\t' : ',';
  const [names = [], ...rows] = text
    .split(/[\r\n]+/)
    .filter(Boolean)
    .map((line) => line.split(separator).map((value) => value.trim()));
  const columns = names.map((name) => name.toLowerCase());
  return rows.map((values) => new Row(columns, values));
}

export class SqlViews implements Transport {
  readonly #config: Config;
  readonly #context: AdapterContext;
  readonly #timestamps: Timestamps;
  readonly #databaseTimestamps: Timestamps;
  /** Only one is kept, because each worker thread has its own adapter. */
  #idle: Connection | undefined;
  /** The operations whose values are the same in the server's zone and in the hospital's. */
  readonly #zoneFree = new Set<string>();
  /** A query that is still waiting at its deadline is never sent. */
  readonly #connections = bulkhead(CONNECTIONS_MAX, Infinity);

  constructor(config: Config, context: AdapterContext, timestamps: Timestamps) {
    this.#config = config;
    this.#context = context;
    this.#timestamps = timestamps;
    const { timeZone } = config.database;
    this.#databaseTimestamps = timeZone === undefined ? timestamps : new Timestamps(timeZone);
  }

  async test(exchange: Exchange): Promise<string> {
    await this.call({ name: 'test', fields: {}, statuses: {} }, {}, exchange);
    // The panel shows this in every language.
    const { username, host, name } = this.#config.database;
    return `${username}@${host}/${name}`;
  }

  async call(operation: MappedOperation, values: Values, exchange: Exchange): Promise<readonly Item[]> {
    const { name, template } = operation;
    const { database, deadlineMs } = this.#config;
    const { driver } = await DRIVERS[database.engine]();
    const parameters: (string | null)[] = [];
    const sql = (template ?? driver.testSql).replaceAll(
      PLACEHOLDER,
      (_, key: string, format: string | undefined = TIME_FORMAT) => {
        // A date alone is a day of the hospital's calendar.
        const timestamps = format.includes('HH') ? this.#databaseTimestamps : this.#timestamps;
        parameters.push(writeValue(values[key], format, timestamps) || null);
        return driver.marker(parameters.length);
      },
    );
    const trace = exchange.trace(name, JSON.stringify({ sql, parameters }));
    const timeoutMs =
      OPERATIONS[name].mode === 'poll' ? POLL_TIMEOUT_MS : Math.round(deadlineMs * TIMEOUT_SHARE);
    const run = (isZoneProbe: boolean) =>
      this.#connections.execute(() => {
        if (exchange.signal.aborted)
          throw new HisError('notSent', 'no connection was free before the deadline');
        // The connection test also tests the password.
        const kept = name === 'test' ? undefined : this.#takeIdle();
        return this.#run(driver, kept, { sql, parameters, timeoutMs, isZoneProbe }, exchange.signal);
      });
    const { rows, zoned } = await run(false);
    if (zoned !== undefined)
      await this.#checkZone(operation, rows, zoned, async () => (await run(true)).rows);
    trace(JSON.stringify(rows.slice(0, LOGGED_ROWS).map((row) => row.toObject())));
    return rows;
  }

  /**
   * An expression such as `DATE_FORMAT(column)` hides the type, so an operation is also compared once with its result in the
   * hospital's zone.
   * @throws HisError if a mapped value depends on the zone of the HIS's sessions, which is not known.
   */
  async #checkZone(
    { name, fields }: MappedOperation,
    rows: readonly Row[],
    zoned: readonly string[],
    probe: () => Promise<readonly Row[]>,
  ): Promise<void> {
    const columns = Object.values(fields).flatMap((paths) =>
      paths.split(',').map((one) => one.trim().toLowerCase()),
    );
    let column = zoned.find((one) => columns.includes(one.toLowerCase()));
    const idColumn = fields['id'];
    if (column === undefined && idColumn !== undefined && rows.length > 0 && !this.#zoneFree.has(name)) {
      const others = Map.groupBy(await probe(), (row) => textAt(row, idColumn));
      const common = rows.filter((row) => others.has(textAt(row, idColumn)));
      const differs = (row: Row, one: string) =>
        others.get(textAt(row, idColumn))?.every((other) => textAt(other, one) !== textAt(row, one));
      column = columns.find((one) => common.some((row) => differs(row, one)));
      if (column === undefined && common.length > 0) this.#zoneFree.add(name);
    }
    if (column !== undefined)
      throw new HisError(
        'refused',
        `the column "${column}" depends on the session's time zone, and the server's is not the hospital's; choose the time zone of the HIS's sessions`,
      );
  }

  #takeIdle(): Connection | undefined {
    const idle = this.#idle;
    this.#idle = undefined;
    return idle?.isUsable === true ? idle : undefined;
  }

  #connect(driver: Driver): Connection {
    const { database, secrets, caCertificate: ca, certificate: cert } = this.#config;
    const { connector, clock } = this.#context;
    const tls = database.isTls ? { ca, cert, key: secrets.privateKey } : undefined;
    const { timeZone = this.#context.timeZone } = database;
    const login = { database, password: secrets.password ?? '', tls, timeZone, nowWallMs: clock.wallMs() };
    return new Connection(driver, login, connector);
  }

  /** @throws HisError. It never returns a part of the result, which would look as if records had been removed. */
  async #run(
    driver: Driver,
    kept: Connection | undefined,
    statement: Omit<Query, 'onRow'>,
    deadline: AbortSignal,
  ): Promise<{ readonly rows: readonly Row[]; readonly zoned: readonly string[] | undefined }> {
    const { database, charset } = this.#config;
    const connection = kept ?? this.#connect(driver);
    const timeOut = (): void => {
      connection.abort(new HisError('unknown', 'the query timed out'));
    };
    const zones =
      database.timeZone === undefined
        ? undefined
        : { database: database.timeZone, hospital: this.#context.timeZone };
    const reading = { charset, zones };
    const rows: Row[] = [];
    let characters = 0;
    let columns: readonly string[] | undefined;
    const onRow = (values: object): void => {
      columns ??= Object.keys(values).map((column) => column.toLowerCase());
      const texts = Object.values(values).map((value) => findText(value, reading));
      for (const [at, column] of columns.entries()) characters += column.length + (texts[at]?.length ?? 0);
      if (rows.push(new Row(columns, texts)) > ROWS_MAX || characters > CHARACTERS_MAX)
        connection.abort(
          new TooLargeError('refused', 'the result is too large; select fewer rows or columns'),
        );
    };
    deadline.addEventListener('abort', timeOut);
    try {
      const zoned = await connection.run({ ...statement, onRow });
      this.#takeIdle()?.logOut();
      this.#idle = connection;
      connection.rest();
      return { rows, zoned };
    } catch (error) {
      connection.abort();
      const failure = describeFailure(error);
      // The server may have ended the session while it was idle. The query only reads, so it can be repeated.
      if (kept === undefined || rows.length > 0 || !failure.message.startsWith(OTHER_CAUSE)) throw failure;
      return await this.#run(driver, undefined, statement, deadline);
    } finally {
      deadline.removeEventListener('abort', timeOut);
    }
  }
}
