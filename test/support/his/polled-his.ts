/** A HIS that sends nothing. It has one web service method, which takes a service code and XML in a string. */
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { addDays, dayOf, instantOf } from '#cluster/base/calendar.js';
import type { OperationName } from '#cluster/schema/his-catalogue.js';
import type { InterfaceOfKind, MappedOperation } from '#cluster/schema/interfaces.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { BusinessNode, resetStore } from '../business/business-node.js';
import { serveHttp, soapConfig, type Reply } from '../business/web-adapters.js';
import type { TestContext } from '../spec.js';

/** The members have the names of the catalogue's fields. A time is local, as in `2027-01-02 09:00`. */
export type HisRow = Record<string, string>;

const ZONE = 'Asia/Shanghai';
const PERIOD = '<from>{{from:yyyy-MM-dd HH:mm}}</from><to>{{to:yyyy-MM-dd HH:mm}}</to>';
const PATIENT = 'id name phones idNumber deceased';
const OWNER = 'patientId patientName patientPhones';
const VISIT = 'id start departmentCode departmentName doctor location';
const BOOKED = 'booked confirmed cancelled noShow fulfilled';

const same = (names: string) =>
  Object.fromEntries(
    names
      .split(' ')
      .filter(Boolean)
      .map((name) => [name, name]),
  );

function operation(name: OperationName, request: string, fields = '', statuses = ''): MappedOperation {
  return {
    name,
    action: name,
    template: `<q>${request}</q>`,
    itemsPath: '/r/row',
    fields: same(fields),
    statuses: same(statuses),
  };
}

const OPERATIONS = [
  operation('test', ''),
  operation('register', '{{idNumber}}'),
  operation('findPatients', '{{phone}}', PATIENT),
  operation('findPatientsById', '{{patientId}}', PATIENT),
  operation('findPatientsByIdNumber', '{{idNumber}}', PATIENT),
  operation('listAppointments', '{{patientId}}', `${VISIT} patientId status`, BOOKED),
  operation('listSlots', PERIOD, `${VISIT} placesLeft`),
  operation('pollPatients', PERIOD, PATIENT),
  { ...operation('pollAppointments', PERIOD, `${VISIT} ${OWNER} status`, BOOKED), daysAhead: 3 },
  operation('pollEncounters', PERIOD, `id status class end diagnoses ${OWNER}`, 'ended'),
  operation('pollReports', PERIOD, `id status name time ${OWNER}`, 'pending final withdrawn'),
];

export class PolledHis {
  /** A patient is polled by the member `changed`. */
  patients: HisRow[] = [];
  appointments: HisRow[] = [];
  encounters: HisRow[] = [];
  reports: HisRow[] = [];
  slots: HisRow[] = [];
  /** The service code of each request. */
  readonly requests: string[] = [];
  /** Changes or delays an answer. Undefined is a failure of the server. */
  distort = (_code: string, rows: HisRow[]): HisRow[] | undefined | Promise<HisRow[]> => rows;
  /** The most rows of an answer, whose `/r/total` counts them all. */
  pageSize = Infinity;
  #url = '';

  static async open(t: TestContext): Promise<PolledHis> {
    const his = new PolledHis();
    his.#url = (await serveHttp(t, ({ body }) => his.#answer(String(body)))).url;
    return his;
  }

  get config(): InterfaceOfKind<'soap'> {
    return this.configWith({});
  }

  /** @param changes Null removes an operation. */
  configWith(
    changes: Partial<Record<OperationName, Partial<MappedOperation> | null>>,
  ): InterfaceOfKind<'soap'> {
    const operations = OPERATIONS.flatMap((one) =>
      changes[one.name] === null ? [] : { ...one, ...changes[one.name] },
    );
    return soapConfig(this.#url, {
      deadlineMs: 10_000,
      uses: ['patients', 'registration', 'appointments', 'slots', 'encounters', 'reports'],
      envelope:
        '<Envelope><Body><code>{{action}}</code><xml><![CDATA[{{messageXml}}]]></xml></Body></Envelope>',
      payloadPath: '//result',
      resultPath: '/r/code',
      successCodes: '0',
      operations,
    });
  }

  async #answer(request: string): Promise<Reply> {
    const read = (name: string): string => new RegExp(`<${name}>([^<]*)`).exec(request)?.[1] ?? '';
    const having = (rows: HisRow[], name: string) => () => rows.filter((row) => row[name] === read('q'));
    const [code, from, to] = [read('code'), read('from'), read('to')];
    const within = (rows: HisRow[], name: string) => () =>
      rows.filter(
        ({ [name]: time = '', changed = '2000' }) => time >= from && time < to && changed >= read('since'),
      );
    this.requests.push(code);
    const select = {
      findPatients: having(this.patients, 'phones'),
      findPatientsById: having(this.patients, 'id'),
      findPatientsByIdNumber: having(this.patients, 'idNumber'),
      listAppointments: having(this.appointments, 'patientId'),
      listSlots: within(this.slots, 'start'),
      pollPatients: within(this.patients, 'changed'),
      pollAppointments: within(this.appointments, 'start'),
      pollEncounters: within(this.encounters, 'end'),
      pollReports: within(this.reports, 'time'),
    }[code];
    const rows = await this.distort(code, select?.() ?? []);
    if (rows === undefined) return { status: 500 };
    const write = (row: HisRow): string =>
      Object.entries(row)
        .map(([name, text]) => `<${name}>${text}</${name}>`)
        .join('');
    const xml = `<r><code>0</code><total>${rows.length}</total>${rows
      .slice(0, this.pageSize)
      .map((row) => `<row>${write(row)}</row>`)
      .join('')}</r>`;
    return { body: `<Envelope><Body><result><![CDATA[${xml}]]></result></Body></Envelope>` };
  }
}

export const runJob = (node: BusinessNode, name: string): Promise<unknown> =>
  node.features
    .flatMap(({ jobs = [] }) => jobs)
    .find((job) => job.name === name)!
    .run();

export const phoneOf = (index: number): string => String(13_911_113_000 + index);

/** Two business processes that poll such a HIS. It is 10:00 at both. */
export class PolledSite {
  readonly his: PolledHis;
  readonly a: BusinessNode;
  readonly b: BusinessNode;
  readonly #firstDay: string;

  /** @param storeOfA Lets a test fail that node's requests. */
  static async open(t: TestContext, store: StorePort, storeOfA = store): Promise<PolledSite> {
    await resetStore(store);
    const nodes = {
      a: new BusinessNode(t, storeOfA, createAdapter),
      b: new BusinessNode(t, store, createAdapter),
    };
    const site = new PolledSite(await PolledHis.open(t), nodes);
    await site.configure({});
    return site;
  }

  constructor(his: PolledHis, { a, b }: Readonly<Record<'a' | 'b', BusinessNode>>) {
    this.his = his;
    this.a = a;
    this.b = b;
    this.#firstDay = addDays(dayOf(a.clock.wallMs(), ZONE), 1);
    this.skip(this.wallMsAt(0, '10:00') - a.clock.wallMs());
  }

  at(days: number, time = '09:00'): string {
    return `${addDays(this.#firstDay, days)} ${time}`;
  }

  wallMsAt(days: number, time?: string): number {
    return instantOf(`${this.at(days, time)}:00`, ZONE);
  }

  skip(ms: number): void {
    for (const { clock } of [this.a, this.b]) clock.shiftMs += ms;
  }

  async configure(changes: Parameters<PolledHis['configWith']>[0]): Promise<void> {
    await this.b.panel('putInterface', { config: this.his.configWith(changes), by: 'test' });
  }

  /** Books patients `P0`, `P1` and so on for tomorrow. Their appointments are `A0`, `A1` and so on. */
  book(count: number, more: HisRow = {}): HisRow[] {
    const { appointments } = this.his;
    const rows = Array.from({ length: count }, (_, at) => appointments.length + at).map((index) => ({
      id: `A${index}`,
      patientId: `P${index}`,
      patientName: '测甲',
      patientPhones: phoneOf(index),
      start: this.at(1),
      status: 'booked',
      departmentCode: 'CARD',
      departmentName: '心内科',
      doctor: '王医生',
      ...more,
    }));
    appointments.push(...rows);
    return rows;
  }

  /** Before each round, the longest wait of a feed passes. The first of the nodes takes the lease. */
  async poll(rounds = 1, nodes = [this.a, this.b]): Promise<void> {
    for (let round = 0; round < rounds; round += 1) {
      this.skip(301_000);
      for (const node of nodes) await runJob(node, 'his-lists');
    }
  }

  /** Reads only the index. */
  async card(index: number) {
    return (await this.b.panel('patientCards', { identifier: `P${index}`, refresh: false })).cards[0];
  }

  async statuses(...indexes: readonly number[]): Promise<string> {
    const cards = await Promise.all(indexes.map((index) => this.card(index)));
    return cards.map((card) => card?.appointments[0]?.status ?? 'none').join(' ');
  }

  /** Like `statuses`, with the reason of a doubt, or `deleted`, in place of the status. */
  async states(...indexes: readonly number[]): Promise<string> {
    const cards = await Promise.all(indexes.map((index) => this.card(index)));
    return cards
      .map((card) => card?.appointments[0])
      .map((one) => one?.doubt?.reason ?? (one?.isDeleted === true ? 'deleted' : (one?.status ?? 'none')))
      .join(' ');
  }

  async alarms(node = this.a): Promise<string> {
    const { alarms } = await node.panel('status');
    return alarms.map(({ code, detail }) => `${code} ${detail}`).join();
  }
}
