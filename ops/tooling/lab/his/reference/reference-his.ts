/** The reference hospital's HIS: read-only views in PostgreSQL, and one web service. It never sends anything by itself. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { text as readText } from 'node:stream/consumers';
import type { PoolClient } from 'pg';
import type { Clock } from '#cluster/base/clock.js';
import type { Handlers } from '#cluster/base/contract.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { demoPatient } from '../demo-patients.js';
import type { DemoHisContract, HisMode, ReceivedMessage } from '../his-contract.js';
import { answerRequest, CLIENT_FAULT, parseRequest } from './booking-service.js';
import { createDatabase, type HospitalSize } from './database.js';
import { REFERENCE_ACCOUNT, type ReferenceAddress } from './interfaces.js';
import { startPostgresql, type Postgresql } from './postgresql.js';

const RECEIVED_MAX = 10_000;
const SLOW_MS = 2000;
const XML = { 'content-type': 'text/xml; charset=utf-8' };
const ENCOUNTERS = { discharge: [3, 'CARD', '心内科', 'I50.900'], visit: [1, 'ORTH', '骨科', 'M17.900'] };

export class ReferenceHis {
  readonly #database: Postgresql;
  readonly #clock: Clock;
  readonly #received: ReceivedMessage[] = [];
  readonly #inTurn = createSerialQueue();
  readonly #server = createServer((request, response) => {
    this.#answer(request, response).catch(() => response.writeHead(500, XML).end(CLIENT_FAULT));
  });
  #mode: HisMode = 'up';
  /** Holds the locks that make every query wait. */
  #blocker: PoolClient | undefined;

  private constructor(database: Postgresql, clock: Clock) {
    this.#database = database;
    this.#clock = clock;
  }

  static async start(
    options: ReferenceAddress & HospitalSize & { readonly clock: Clock; readonly folder?: string },
  ): Promise<ReferenceHis> {
    const { host, databasePort, servicePort, clock, folder = tmpdir() } = options;
    const his = new ReferenceHis(await startPostgresql(folder, host, databasePort), clock);
    await createDatabase(his.#database.owner, options, his.now.slice(0, 10));
    await once(his.#server.listen(servicePort, host), 'listening');
    return his;
  }

  /** The time in China, as `YYYY-MM-DD HH:MM:SS`. */
  get now(): string {
    return new Date(this.#clock.wallMs() + 8 * HOUR_MS).toISOString().slice(0, 19).replace('T', ' ');
  }

  /** Reads or changes the tables, as the hospital's own staff would through the HIS. */
  async sql(text: string, ...values: readonly unknown[]): Promise<readonly object[]> {
    return (await this.#database.owner.query<object>(text, [...values])).rows;
  }

  /** `slow` and `garbage` affect only the web service. */
  readonly setMode = async ({ mode }: { readonly mode: HisMode }): Promise<null> => {
    this.#mode = mode;
    this.#blocker?.release(true);
    this.#blocker = mode === 'hung' ? await this.#database.owner.connect() : undefined;
    await this.#blocker?.query('BEGIN; LOCK v_patient, v_session, v_appointment, v_discharge, v_report');
    await this.sql(`ALTER ROLE ${REFERENCE_ACCOUNT.username} ${mode === 'down' ? 'NOLOGIN' : 'LOGIN'}`);
    return null;
  };

  readonly received = (): readonly ReceivedMessage[] => this.#received;

  readonly feedEncounters: Handlers<DemoHisContract>['feedEncounters'] = async ({ kind, from, count }) => {
    const insert = `INSERT INTO stay (patient, class, clinic, clinic_name, diagnosis, admitted, discharged)
      VALUES ($1, $2, $3, $4, $5, $6::timestamp - interval '2 days' * ($2 - 1), $6)`;
    for (let index = from; index < from + count; index += 1)
      await this.sql(insert, demoPatient(index).id, ...ENCOUNTERS[kind], this.now);
    return null;
  };

  async close(): Promise<void> {
    this.#server.close().closeAllConnections();
    this.#blocker?.release(true);
    await this.#database.stop();
  }

  async #answer(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    const mode = this.#mode;
    if (mode === 'down') {
      response.writeHead(503).end();
      return;
    }
    const request = parseRequest(incoming, await readText(incoming));
    const { code, xml, field } = request;
    const entry = { type: code, controlId: field('LSH'), patientId: field('BRID'), text: `${code} ${xml}` };
    if (code !== 'PING' && this.#received.push(entry) > RECEIVED_MAX) this.#received.shift();
    if (mode === 'hung') return;
    const body =
      mode === 'garbage'
        ? randomBytes(200)
        : await this.#inTurn(() => answerRequest(this.#database.owner, request));
    if (mode === 'slow') await this.#clock.sleep(SLOW_MS);
    response.writeHead(200, XML).end(body);
  }
}
