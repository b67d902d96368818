import { Deadline } from '#appliance/business/base/deadline.js';
import { PatientReports } from '#appliance/business/patients/access/reports/patient-reports.js';
import { findLink } from '#appliance/business/patients/access/reports/report-links.js';
import type { ReportRelease } from '#appliance/business/patients/access/schemas.js';
import { HisError } from '#appliance/business/patients/connectors/his-adapter.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { Report } from '#cluster/contracts/patient.js';
import { BLOOD_COUNT, laboratoryRules } from '#test/support/business/released-reports.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';
import { openReportContext } from './report-context.js';

/** 06:13 on 15 November 2023 in Shanghai. */
const NOW_MS = 1_700_000_000_000;
const REPORT: Report = { ...BLOOD_COUNT, id: 'L1^CBC', wallMs: NOW_MS, text: 'indexed' };
const FEED = { config: { kind: 'hl7', inbound: {} }, adapter: {} };
const QUERIED = { config: { kind: 'sql', operations: [] }, adapter: {} };
const POLLED = { ...QUERIED, adapter: { pollReports: () => [] } };
const CRITICAL = { marks: { ...BLOOD_COUNT.marks, critical: 'yes' } } as const;

type Reports = readonly Partial<Report>[];

interface Given {
  readonly indexed?: Reports;
  /** What a query has just returned. Without it, the reports came by a feed. */
  readonly answer?: Reports;
  /** What a FHIR server returns with the results. */
  readonly whole?: Reports | Error;
  readonly links?: readonly object[];
  /** The IDs in the review list, or null while they are unknown. */
  readonly held?: readonly string[] | null;
  readonly isStale?: boolean;
  readonly isDeceased?: boolean;
  readonly rules?: ReportRelease | null;
}

async function list(given: Given, t: TestContext) {
  const {
    indexed = [{}],
    answer,
    whole,
    links = [FEED],
    held = [],
    isStale = false,
    isDeceased,
    rules,
  } = given;
  const context = await openReportContext(t, rules === undefined ? laboratoryRules() : rules);
  const stored = indexed.map((one, index) => ({ ref: `r${index}`, item: { ...REPORT, ...one } }));
  const items = stored.map(({ ref, item: { text, ...item } }) => ({ ref, item }));
  const events = answer && [
    { kind: 'patient' },
    ...answer.map((one) => ({ kind: 'report', report: { ...REPORT, text: 'answered', ...one } })),
  ];
  const readWholeReports = (_patient: object, ids: readonly string[]) => {
    if (whole instanceof Error) throw whole;
    return whole?.map((one) => ({ ...REPORT, text: `whole ${ids.join()}`, ...one }));
  };
  const reports = new PatientReports(context, {
    directory: {
      listItems: async (_patient: object, kind: string) => ({
        items: kind === 'report' ? items : [],
        isStale,
        answer: events,
      }),
      latest: { listItems: async (_patient: object, kind: string) => (kind === 'report' ? stored : []) },
    },
    links: {
      all: links,
      findFor: (use: string) =>
        whole && use === 'reports'
          ? { adapter: { readWholeReports }, query: async (ask: () => unknown) => ask() }
          : undefined,
    },
    heldReports: { findMatcher: async () => (held === null ? undefined : (id: string) => held.includes(id)) },
  } as never);
  return reports.list({ patient: { id: 'P1', isDeceased } } as never, new Deadline(context.clock, 1000));
}

const UNREAD = [{ marks: { ...BLOOD_COUNT.marks, content: 'unread' } }] as const;

cases(
  'the findings that a patient may read',
  async (given: Given, t) => {
    const { reports, isStale } = await list(given, t);
    return [
      ...reports.map(({ released }) => released?.text ?? 'withheld'),
      ...(isStale ? ['stale'] : []),
    ].join(' ');
  },
  [
    ['come from the index with a feed', { links: [QUERIED, FEED] }, 'indexed'],
    [
      'are those of each report',
      { indexed: [{}, { id: 'L2', text: 'second' }, { id: 'L3', ...CRITICAL }] },
      'indexed second withheld',
    ],
    ['are none by default', { rules: null }, 'withheld'],
    ['are none while the interface is down', { isStale: true }, 'withheld stale'],
    ['are none after a death', { isDeceased: true }, 'withheld'],
    ['are none after a death, also from a query', { isDeceased: true, answer: [{}] }, 'withheld'],
    ['return if the death was an error', { isDeceased: false }, 'indexed'],
    ['are none without a feed or a query', { links: [QUERIED] }, 'withheld'],
    ['are none if reports are also polled', { links: [FEED, POLLED] }, 'withheld'],
    ['are checked for sensitive words', { indexed: [{ text: '未见恶性' }] }, 'withheld'],
    ["are none while the patient's ID is in the review list", { held: ['P1'] }, 'withheld'],
    [
      'lack the order that is in the review list',
      { held: ['L1'], indexed: [{}, { id: 'L2' }] },
      'withheld indexed',
    ],
    ['are none while the review list is unread', { held: null }, 'withheld stale'],
    ['need no review list if nothing could be released', { held: null, indexed: [CRITICAL] }, 'withheld'],
    ["come from a query's answer", { answer: [{ id: 'other' }, {}], links: [POLLED] }, 'answered'],
    ['are none if the answer lacks the report', { answer: [{ id: 'other' }] }, 'withheld'],
    ['are none if the answer has it twice', { answer: [{}, {}] }, 'withheld'],
    ['are none if the answer has an older version', { answer: [{ wallMs: NOW_MS - 1 }] }, 'withheld'],
    ['are none if the answer withdraws it', { answer: [{ status: 'withdrawn' }] }, 'withheld'],
    ['are none if only the answer is critical', { answer: [CRITICAL] }, 'withheld'],
    ['are none if only the index is critical', { answer: [{}], indexed: [CRITICAL] }, 'withheld'],
    ['are read in full from a FHIR server', { indexed: UNREAD, answer: [], whole: [{}] }, 'whole L1^CBC'],
    [
      'are none if a result there is critical',
      { indexed: UNREAD, answer: [{}], whole: [CRITICAL] },
      'withheld',
    ],
    [
      'are none if that server fails',
      { answer: [{}], whole: new HisError('unknown', 'down') },
      'withheld stale',
    ],
  ],
);

const aged = (...agesMs: number[]): Reports =>
  agesMs.map((ageMs, index) => ({ id: `L${index}`, wallMs: NOW_MS - ageMs }));

cases(
  'the list of reports',
  async (indexed: Reports, t) => (await list({ indexed }, t)).reports.map(({ ref }) => ref).join(' '),
  [
    ['starts with the newest', aged(2, 1, 3), 'r1 r0 r2'],
    ['covers 90 days', aged(90 * DAY_MS, 90 * DAY_MS + 1), 'r0'],
    [
      'has at most 20',
      aged(...Array.from({ length: 21 }, () => 0)),
      Array.from({ length: 20 }, (_, index) => `r${index}`).join(' '),
    ],
    ['has no void report', [{ status: 'withdrawn' }, { status: 'cancelled' }, { status: 'pending' }], 'r2'],
  ],
);

cases(
  'a listed report',
  async (report: Partial<Report>, t) => {
    const [one] = (await list({ indexed: [report] }, t)).reports;
    return [one?.title, one?.kind, one?.date, one?.isReady];
  },
  [
    ["has its name and the hospital's date", {}, ['血常规', 'laboratory', '2023-11-15', true]],
    ['hides a sensitive name', { title: 'HIV抗体' }, [undefined, 'laboratory', '2023-11-15', true]],
    [
      'hides the name of a restricted report',
      { marks: { ...BLOOD_COUNT.marks, sensitive: 'yes' } },
      [undefined, 'laboratory', '2023-11-15', true],
    ],
    [
      'may be pending and unnamed',
      { title: '', status: 'preliminary' },
      [undefined, 'laboratory', '2023-11-15', false],
    ],
    ['keeps a date without a time', { date: '2023-11-14' }, ['血常规', 'laboratory', '2023-11-14', true]],
    ['does not show half a date', { date: '2023-10' }, ['血常规', 'laboratory', '2023-11-15', true]],
  ],
);

cases(
  'the link to the page',
  async ({ rules = laboratoryRules(), number }: { rules?: ReportRelease | null; number?: string }, t) => {
    const context = await openReportContext(t, rules);
    const sent: unknown[] = [];
    const reports = new PatientReports(context, {
      identity: { findCodeNumber: async () => number },
      async sendReportLink(
        _patient: object,
        to: string,
        _key: string,
        page: { link: string; validMinutes: number },
      ) {
        const [address, token = ''] = page.link.split('/r/');
        const link = await findLink(context, token);
        sent.push(to, address, link?.patientRef, link?.number, page.validMinutes);
        return 'done';
      },
    } as never);
    return [await reports.sendLink('call', { ref: 'p' } as never), ...sent];
  },
  [
    [
      'goes to the number that gets the code',
      { number: '138' },
      ['done', '138', 'https://chat.hospital.example', 'p', '138', 30],
    ],
    ['is not made without such a number', {}, [undefined]],
    ['is not made while nothing is released', { number: '138', rules: null }, [undefined]],
  ],
);
