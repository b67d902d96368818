/** Reads a hospital's database views. Each query has its own connection, so nothing stays open or locked between queries. */
import { once } from 'node:events';
import { bulkhead } from 'cockatiel';
import { isOperatingError } from '#cluster/base/errors.js';
import type { Destination } from '#cluster/outbound/connector.js';
import { OPERATIONS } from '#cluster/schema/his-catalogue.js';
import { PLACEHOLDER } from '#cluster/schema/his-keys.js';
import type { InterfaceOfKind, MappedOperation } from '#cluster/schema/interfaces.js';
import type { Timestamps } from '../../../../base/hl7/timestamp.js';
import { HisError, TooLargeError, type AdapterContext, type Exchange } from '../../his-adapter.js';
import { writeValue, type Values } from '../template.js';
import type { Item, Transport } from '../transport.js';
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

function describeFailure(error: unknown): HisError {
  if (error instanceof HisError) return error;
  const stated = error as Partial<Record<'number' | 'code' | 'errno', string | number>>;
  const code = String(stated.number ?? stated.code ?? stated.errno ?? 'no error code').slice(0, 60);
  // An agent's typing error in a numeric patient ID must not open the circuit breaker.
  if (/^(22P02|22003|24[58]|8114|ORA-01722)$/.test(code))
    return new HisError('refused', `a value does not fit the type of its column (${code})`);
  const [, cause = 'the database connection or query has failed'] =
    CAUSES.find(([codes]) => codes.test(code)) ?? [];
  return new HisError('unknown', `${cause} (${code})`);
}

/** @param charset Of binary columns, which is how a view returns GBK text that is stored under another character set. */
function findText(value: unknown, charset: string): string | undefined {
  if (value === null) return '';
  if (typeof value === 'string') return value.includes('\uFFFD') ? undefined : value.trim();
  if (typeof value === 'boolean') return String(value);
  // A larger number has lost digits, and could be another patient's ID.
  if (typeof value === 'number') return Math.abs(value) > Number.MAX_SAFE_INTEGER ? undefined : String(value);
  if (!Buffer.isBuffer(value)) return undefined;
  const isBit = value.length === 1 && value.readUInt8() <= 1;
  return findText(isBit ? value.readUInt8() : new TextDecoder(charset).decode(value), charset);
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
  /** A query that is still waiting at its deadline is never sent. */
  readonly #connections = bulkhead(CONNECTIONS_MAX, Infinity);

  constructor(config: Config, context: AdapterContext, timestamps: Timestamps) {
    this.#config = config;
    this.#context = context;
    this.#timestamps = timestamps;
  }

  async test(exchange: Exchange): Promise<string> {
    await this.call({ name: 'test', fields: {}, statuses: {} }, {}, exchange);
    // The panel shows this in every language.
    const { username, host, name } = this.#config.database;
    return `${username}@${host}/${name}`;
  }

  async call(
    { name, template }: MappedOperation,
    values: Values,
    exchange: Exchange,
  ): Promise<readonly Item[]> {
    const { database, deadlineMs } = this.#config;
    const { driver } = await DRIVERS[database.engine]();
    const parameters: (string | null)[] = [];
    const sql = (template ?? driver.testSql).replaceAll(
      PLACEHOLDER,
      (_, key: string, format: string | undefined) => {
        parameters.push(writeValue(values[key], format ?? TIME_FORMAT, this.#timestamps) || null);
        return driver.marker(parameters.length);
      },
    );
    const trace = exchange.trace(name, JSON.stringify({ sql, parameters }));
    const timeoutMs =
      OPERATIONS[name].mode === 'poll' ? POLL_TIMEOUT_MS : Math.round(deadlineMs * TIMEOUT_SHARE);
    const rows = await this.#connections.execute(() =>
      this.#run(driver, { sql, parameters, timeoutMs }, exchange.signal),
    );
    trace(JSON.stringify(rows.slice(0, LOGGED_ROWS).map((row) => row.toObject())));
    return rows;
  }

  /** @throws HisError. It never returns a part of the result, which would look as if records had been removed. */
  async #run(
    driver: Driver,
    statement: Pick<Query, 'sql' | 'parameters' | 'timeoutMs'>,
    deadline: AbortSignal,
  ): Promise<readonly Row[]> {
    const { database, charset, secrets, caCertificate: ca, certificate: cert } = this.#config;
    const { connector, timeZone } = this.#context;
    if (deadline.aborted) throw new HisError('notSent', 'no connection was free before the deadline');
    const end = new AbortController();
    const timeOut = (): void => {
      end.abort(new HisError('unknown', 'the query timed out'));
    };
    const connect = ({ host, port }: Destination) =>
      connector.connect({ host, port }, end.signal).catch((error: unknown) => {
        const { code = 'no error code' } = error as NodeJS.ErrnoException;
        // The drivers would replace this error with their own.
        end.abort(
          new HisError(
            'notSent',
            isOperatingError(error) ? error.message : `cannot connect to ${database.host}: ${code}`,
          ),
        );
        throw error;
      });
    const rows: Row[] = [];
    let characters = 0;
    let columns: readonly string[] | undefined;
    const onRow = (values: object): void => {
      columns ??= Object.keys(values).map((column) => column.toLowerCase());
      const texts = Object.values(values).map((value) => findText(value, charset));
      for (const [at, column] of columns.entries()) characters += column.length + (texts[at]?.length ?? 0);
      if (rows.push(new Row(columns, texts)) > ROWS_MAX || characters > CHARACTERS_MAX)
        end.abort(new TooLargeError('refused', 'the result is too large; select fewer rows or columns'));
    };
    const tls = database.isTls ? { ca, cert, key: secrets.privateKey } : undefined;
    const query = { ...statement, database, password: secrets.password ?? '', tls, connect, timeZone, onRow };
    deadline.addEventListener('abort', timeOut);
    try {
      await Promise.race([once(end.signal, 'abort'), driver.run(query)]);
      end.signal.throwIfAborted();
      return rows;
    } catch (error) {
      throw describeFailure(end.signal.reason ?? error);
    } finally {
      deadline.removeEventListener('abort', timeOut);
      end.abort();
    }
  }
}
