/** A HIS that answers every protocol, compares keys carelessly, and marks each record with its true patient. */
import { createHash } from 'node:crypto';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import type { Patient } from '#cluster/contracts/patient.js';
import { serveHttp, type Received, type Reply } from '../business/web-adapters.js';
import type { TestContext } from '../spec.js';

export type Key = 'patientId' | 'idNumber' | 'patientName';
export type Protocol = 'soap' | 'http' | 'fhir' | 'hl7';

/** Whether the service returns a record, given one value of the request and the record's own. */
export const COMPARISONS = {
  equal: (asked: string, own: string) => own === asked,
  prefix: (asked: string, own: string) => own.startsWith(asked),
  /** As a numeric column does. */
  number: (asked: string, own: string) => Number(own.replace(/\D/g, '')) === Number(asked.replace(/\D/g, '')),
  emptyMatchesAll: (asked: string, own: string) => asked === '' || own === '' || own === asked,
  ignored: () => true,
};

/** How the service writes a key into its answer. */
export const SPELLINGS = {
  exact: (key: string) => key,
  padded: (key: string) => ` ${key}   `,
  empty: () => '',
  zero: () => '0',
  nullWord: () => 'NULL',
};

const DAY_MS = 86_400_000;
const KINDS = { listAppointments: 'visit', listReports: 'report', listMedication: 'drug' } as const;
const COLUMNS = { patientId: 'Pid', patientIdNumber: 'Sfz', patientName: 'Xm' };
const timeIn = (days: number): string => new Date(Date.now() + days * DAY_MS).toISOString();

/** Letters only, so that no page or message drops it as a number or a link. */
export function markOf({ id }: Patient): string {
  const digest = createHash('sha256').update(id).digest('hex').slice(0, 8);
  return `MARK${digest.replaceAll(/\d/g, (digit) => String.fromCodePoint(103 + Number(digit)))}`;
}

export function listMarks(text: string): readonly string[] {
  return [...new Set(text.match(/MARK[a-p]{8}/g))];
}

export class CarelessHis {
  comparison: keyof typeof COMPARISONS = 'equal';
  /** Returns the spelling of each key of each record. */
  spell: () => keyof typeof SPELLINGS = () => 'exact';
  /** The keys of each request for a list. */
  readonly asked: Partial<Record<Key, string>>[] = [];
  url = '';
  readonly #patients: readonly Patient[];

  constructor(patients: readonly Patient[]) {
    this.#patients = patients;
  }

  async listen(t: TestContext): Promise<void> {
    this.url = (await serveHttp(t, (request) => this.#answer(request))).url;
  }

  /** Returns an interface that asks by `keys`, and maps `repeated`. */
  configFor(
    kind: Exclude<Protocol, 'hl7'>,
    keys: readonly Key[],
    repeated: readonly (keyof typeof COLUMNS)[],
    lists: readonly (keyof typeof KINDS)[] = ['listAppointments', 'listReports', 'listMedication'],
  ) {
    const uses = lists.map((name) => name.replace('list', '').toLowerCase());
    const common = { kind, id: 'lis', name: 'LIS', url: `${this.url}/${kind}`, uses, deadlineMs: 10_000 };
    if (kind === 'fhir') return { ...common, patientIdSystem: 'urn:pid' };
    const operations = lists.map((name) => ({
      name,
      template:
        kind === 'soap'
          ? `<Ask>${keys.map((key) => `<${key}>{{${key}}}</${key}>`).join('')}<kind>${KINDS[name]}</kind></Ask>`
          : JSON.stringify({
              ...Object.fromEntries(keys.map((key) => [key, `{{${key}}}`])),
              kind: KINDS[name],
            }),
      itemsPath: kind === 'soap' ? '//Row' : '$.rows[*]',
      fields: {
        id: 'Id',
        status: "'1'",
        ...(name === 'listAppointments'
          ? { start: 'Time', doctor: 'Mark', departmentName: 'Mark' }
          : { time: 'Time', name: 'Mark', text: 'Finding' }),
        ...(name === 'listReports' && { kind: "'检验'", critical: "'否'", sensitive: "'否'" }),
        ...Object.fromEntries(repeated.map((field) => [field, COLUMNS[field]])),
      },
      statuses: {
        [{ listAppointments: 'booked', listReports: 'final', listMedication: 'active' }[name]]: '1',
      },
    }));
    if (kind === 'http') return { ...common, operations };
    const service = {
      protocol: 'xml',
      envelope: '{{messageXml}}',
      resultPath: '/Answer/Code',
      successCodes: '0',
    };
    return { ...common, ...service, operations: [{ name: 'test', template: '<Ping/>' }, ...operations] };
  }

  /** Returns the segments of an SQR^S25 message after its MSA. */
  listSegments(patientId: string): readonly string[] {
    const start = new Timestamps('UTC').format(Date.now() + 2 * DAY_MS);
    return this.#select({ patientId }).flatMap((patient) => {
      const spelling = this.spell();
      return [
        `SCH||${markOf(patient)}${'|'.repeat(23)}Booked`,
        `TQ1|||||||${start}`,
        ...(spelling === 'empty' ? [] : [`PID|1||${SPELLINGS[spelling](patient.id)}^^^^MR`]),
      ];
    });
  }

  #select(keys: Partial<Record<Key, string>>): readonly Patient[] {
    this.asked.push(keys);
    return this.#patients.filter(({ id, idNumber = '', name = '' }) =>
      Object.entries({ patientId: id, idNumber, patientName: name }).some(([key, own]) => {
        const asked = keys[key as Key];
        return asked !== undefined && COMPARISONS[this.comparison](asked, own);
      }),
    );
  }

  #answer({ url, body }: Received): Reply {
    if (url.pathname.startsWith('/fhir')) return { body: this.#search(url) };
    const isXml = url.pathname === '/soap';
    const pairs = [...body.toString().matchAll(isXml ? /<(\w+)>([^<]*)<\//g : /"(\w+)":"([^"]*)"/g)];
    const { kind, ...keys } = Object.fromEntries(pairs.map(([, name, value]) => [name!, value!]));
    const rows = (kind === undefined ? [] : this.#select(keys)).map((patient) => ({
      Id: markOf(patient),
      Time: timeIn(kind === 'visit' ? 2 : -1),
      Mark: markOf(patient),
      Finding: `finding ${markOf(patient)}`,
      Pid: SPELLINGS[this.spell()](patient.id),
      Sfz: SPELLINGS[this.spell()](patient.idNumber ?? ''),
      Xm: patient.name ?? '',
    }));
    if (!isXml) return { body: { rows } };
    const elements = rows.map((row) =>
      Object.entries(row).map(([name, text]) => `<${name}>${text}</${name}>`),
    );
    return {
      body: `<Answer><Code>0</Code>${elements.map((one) => `<Row>${one.join('')}</Row>`).join('')}</Answer>`,
    };
  }

  /** The logical ID of a patient is the position in the list. */
  #search({ pathname, searchParams }: URL): object {
    const resourceType = pathname.split('/').at(-1);
    const bundle = (resources: readonly object[]) => ({
      resourceType: 'Bundle',
      entry: resources.map((resource) => ({ resource: { resourceType, ...resource } })),
    });
    const logicalIdOf = (patient: Patient): string => String(this.#patients.indexOf(patient));
    if (resourceType === 'Patient') {
      const patient = this.#patients.find(({ id }) => `urn:pid|${id}` === searchParams.get('identifier'));
      return bundle(
        patient ? [{ id: logicalIdOf(patient), identifier: [{ system: 'urn:pid', value: patient.id }] }] : [],
      );
    }
    const asked = this.#patients[Number(searchParams.get('patient')?.split('/')[1] ?? NaN)];
    const resources = (asked === undefined ? [] : this.#select({ patientId: asked.id })).map((patient) => {
      const [mark, spelling] = [markOf(patient), this.spell()];
      const identified = { identifier: { system: 'urn:pid', value: SPELLINGS[spelling](patient.id) } };
      const references = {
        exact: { reference: `Patient/${logicalIdOf(patient)}` },
        empty: { display: patient.name },
      };
      const subject = spelling === 'exact' || spelling === 'empty' ? references[spelling] : identified;
      if (resourceType === 'Appointment')
        return {
          id: mark,
          status: 'booked',
          start: timeIn(2),
          participant: [{ actor: subject, status: 'accepted' }],
        };
      if (resourceType === 'MedicationRequest')
        return { id: mark, status: 'active', subject, medicationCodeableConcept: { text: mark } };
      return {
        id: mark,
        status: 'final',
        subject,
        code: { text: mark },
        issued: timeIn(-1),
        conclusion: mark,
      };
    });
    return bundle(resources);
  }
}
