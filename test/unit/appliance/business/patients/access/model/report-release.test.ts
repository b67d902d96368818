/** From what each connector receives to whether the patient may read it. */
import { parseMessage } from '#appliance/business/base/hl7/message.js';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { decideRelease } from '#appliance/business/patients/access/model/report-release.js';
import { readEvents } from '#appliance/business/patients/connectors/hl7/read-events.js';
import { MappedRecord } from '#appliance/business/patients/connectors/mapped/mapped-record.js';
import { readReport } from '#appliance/business/patients/connectors/mapped/read-records.js';
import {
  historyOf,
  joinHistories,
  reportOf,
} from '#appliance/business/patients/patient-index/report-history.js';
import type { Report, ReportMarks } from '#cluster/contracts/patient.js';
import { BLOOD_COUNT, laboratoryRules } from '#test/support/business/released-reports.js';
import {
  createContext,
  createExchange,
  fhirConfig,
  serveHttp,
  openFhirAdapter,
} from '#test/support/business/web-adapters.js';
import { cases } from '#test/support/cases.js';
import { hl7, line, obr, obx, pid } from '#test/support/his/hl7-text.js';
import { assert, spec } from '#test/support/spec.js';

const STRICT = laboratoryRules();
const TRUSTING = laboratoryRules({ flagsAllCritical: true, examinations: ['电解质'] });
const dialect = { timestamps: new Timestamps('Asia/Shanghai'), assigningAuthority: undefined };
const orc = (code: string): string => line('ORC', { 1: 'RE', 28: code });
const LAB = obr('F', { 24: 'CH' });
const potassium = (flag: string, status = 'F'): string => obx('K', '4.1', status, { 8: flag });
const ORDINARY = [orc('U'), LAB, potassium('N')];

function readHistories(segments: readonly string[], minute: number) {
  const message = parseMessage(hl7(minute, 'ORU^R01', pid('1'), ...segments));
  const { events, eventWallMs } = readEvents(message, dialect, Infinity);
  return events.flatMap((event) => (event.kind === 'report' ? historyOf(event.report, eventWallMs) : []));
}

/** The verdict without the hospital's statements, the verdict with them if it differs, and the messages. */
const HL7: Readonly<Record<string, readonly [string, ...(readonly string[])[]]>> = {
  'every mark': ['released', ORDINARY],
  'a high value': ['released', [orc('U'), LAB, potassium('H')]],
  'a correction': ['released', ORDINARY, [orc('U'), obr('C', { 24: 'CH' }), potassium('N', 'C')]],
  'no mark': ['kindUnknown released', [obr('F'), potassium('')]],
  'no confidentiality': ['sensitivityUnknown released', [LAB, potassium('N')]],
  'one empty flag': ['criticalUnknown released', [...ORDINARY, obx('NA', '140', 'F')]],
  'a local flag': ['criticalUnknown', [orc('U'), LAB, potassium('C!')]],
  'a local confidentiality': ['sensitivityUnknown', [orc('2'), LAB, potassium('N')]],
  'another kind': ['kindWithheld', [orc('U'), obr('F', { 24: 'SP' }), potassium('N')]],
  'a second flag': ['critical', [orc('U'), LAB, potassium('H~hh')]],
  'a critical comment': ['critical', [...ORDINARY, 'NTE|1||危急值已电话通知']],
  'a flag that a repeat lacks': ['critical', [orc('U'), LAB, potassium('LL')], ORDINARY],
  'a restriction that a repeat lacks': ['sensitive', [orc('R'), LAB, potassium('N')], ORDINARY],
  'a status update of a local flag': [
    'criticalUnknown',
    [obr('P'), potassium('C!', 'P')],
    [orc('U'), LAB, obx('K', '', 'U')],
  ],
  'an access restriction': ['sensitive', ['ARV|1|A|ALL', ...ORDINARY]],
  'a delayed release': ['sensitive', [orc('U'), LAB, obx('K', '4', 'F', { 8: 'N', 26: 'SWNL' })]],
  'a sensitive analyte': ['sensitive', [...ORDINARY, obx('X^抗ＨＩＶ', '0.1', 'F', { 8: 'N' })]],
  "the hospital's word": ['sensitive', [...ORDINARY, 'NTE|1||结核待排']],
  'a preliminary report': ['notFinal', [orc('U'), obr('P', { 24: 'CH' }), potassium('N', 'P')]],
  'a withdrawal': ['notFinal', ORDINARY, [orc('U'), LAB, potassium('N', 'W')]],
  'one withdrawn value': ['incomplete', [...ORDINARY, obx('NA', '140', 'W', { 8: 'N' })]],
  'one preliminary value': ['incomplete', [...ORDINARY, obx('NA', '140', 'P', { 8: 'N' })]],
  'an attachment': ['incomplete', [...ORDINARY, obx('PDF', 'x', 'F', { 2: 'ED', 8: 'N' })]],
  'a text that was cut': ['incomplete', [...ORDINARY, obx('T', 'x'.repeat(33_000), 'F', { 8: 'N' })]],
};

const coded = (code: string) => [{ coding: [{ code }] }];
const labelled = (code: string) => ({ meta: { security: [{ code }] } });
const RESULT = {
  resourceType: 'Observation',
  id: 'o1',
  status: 'final',
  code: { text: 'BE' },
  valueQuantity: { value: -1.5, unit: 'mmol/L' },
  referenceRange: [{ low: { value: -3 }, high: { value: 3 } }],
  interpretation: coded('N'),
};
const REPORT = {
  resourceType: 'DiagnosticReport',
  id: 'r1',
  status: 'final',
  code: { text: '电解质' },
  category: coded('LAB'),
  subject: { reference: 'Patient/p1' },
  result: [{ reference: 'Observation/o1' }],
  conclusion: '正常',
  ...labelled('N'),
};
/** The verdict, and the changes to the report and to its result. */
const FHIR: readonly (readonly [string, object, object])[] = [
  ['notFinal', { status: 'entered-in-error' }, {}],
  ['kindWithheld', { category: [...coded('LAB'), ...coded('SP')] }, {}],
  ['sensitive', labelled('R'), {}],
  ['sensitive', {}, labelled('PSY')],
  ['sensitivityUnknown', {}, labelled('local')],
  ['critical', {}, { interpretation: coded('AA') }],
  ['critical', {}, { component: [{ valueInteger: 1, interpretation: coded('LL') }] }],
  [
    'critical',
    { contained: [{ ...RESULT, id: 'm', interpretation: coded('HH') }] },
    { hasMember: [{ reference: '#m' }] },
  ],
  ['incomplete', {}, { hasMember: REPORT.result }],
  ['incomplete', {}, { id: 'another' }],
  ['incomplete', {}, { status: 'entered-in-error' }],
  ['incomplete', {}, { subject: { reference: 'Patient/p2' } }],
  ['incomplete', {}, { valueQuantity: undefined, valueRatio: {} }],
];

spec('the release of a report', (it) => {
  for (const [name, [expected, ...messages]] of Object.entries(HL7))
    it(`decides on HL7 with ${name}, in either order of arrival`, () => {
      const histories = messages.flatMap(readHistories);
      for (const arrived of [histories, histories.toReversed()]) {
        const report = reportOf(arrived.reduce(joinHistories));
        assert.is(
          [...new Set([STRICT, TRUSTING].map((rules) => decideRelease(report, rules)))].join(' '),
          expected,
        );
      }
    });

  it('withholds a report or a value that was stored without its marks', () => {
    const { marks, ...old } = BLOOD_COUNT;
    assert.is(decideRelease({ ...old, title: '电解质' }, TRUSTING), 'sensitivityUnknown');
    const stored = historyOf(
      { ...old, observations: [{ id: 'NA', label: 'NA', status: 'final', text: '110 LL' }] },
      0,
    );
    assert.is(
      decideRelease(reportOf(readHistories(ORDINARY, 1).reduce(joinHistories, stored)), TRUSTING),
      'criticalUnknown',
    );
  });

  it('reads every Observation of a FHIR report', async (t) => {
    let resources: readonly object[] = [];
    const { url } = await serveHttp(t, ({ url: { search } }) =>
      search === ''
        ? { status: 404 }
        : { body: { resourceType: 'Bundle', entry: resources.map((resource) => ({ resource })) } },
    );
    const adapter = openFhirAdapter(fhirConfig(url), createContext());
    const read = async (report: object, result: object) => {
      resources = [
        { ...REPORT, ...report },
        { ...RESULT, ...result },
      ];
      return (await adapter.readWholeReports({ id: 'p1' }, ['r1'], createExchange()))[0]!;
    };
    const whole = await read({}, {});
    assert.equal([decideRelease(whole, STRICT), whole.text], ['released', 'BE: -1.5 mmol/L (-3~3) N\n正常']);
    const [listed] = await adapter.listReports({ id: 'p1' }, createExchange());
    assert.is(decideRelease(listed!, TRUSTING), 'resultsUnread');
    for (const [verdict, report, result] of FHIR)
      assert.is(
        decideRelease(await read(report, result), TRUSTING),
        verdict,
        JSON.stringify([report, result]),
      );
  });

  it('reads the mapped marks, and guesses no code', () => {
    const decide = (marks: Readonly<Record<string, string>>, translations = {}): string => {
      const row = { id: '1', status: 'F', name: '电解质', time: '2027-01-01', text: '正常', ...marks };
      const fields = Object.fromEntries(Object.entries(row).map(([name, value]) => [name, `'${value}'`]));
      const operation = {
        name: 'listReports',
        template: '',
        fields,
        statuses: { final: 'F' },
        translations,
      } as const;
      return decideRelease(
        readReport(new MappedRecord({} as never, operation, { timeZone: 'UTC' }))!,
        TRUSTING,
      );
    };
    const digits = { critical: '0=否, 1=是' };
    assert.is(decide({ kind: '检验', critical: '0', sensitive: 'N' }, digits), 'released');
    assert.is(decide({ critical: '1' }, digits), 'critical');
    assert.is(decide({ critical: '2' }, digits), 'criticalUnknown');
    assert.is(decide({ critical: '0' }), 'criticalUnknown');
    assert.is(decide({ kind: '检验' }), 'criticalUnknown');
    assert.is(decide({ critical: '否', sensitive: '是' }), 'sensitive');
    assert.is(decide({ kind: '影像', critical: '否' }), 'kindWithheld');
    assert.is(decide({}), 'sensitivityUnknown');
  });
});

interface Given {
  readonly report?: Partial<Report>;
  readonly marks?: Partial<Record<keyof ReportMarks, string | undefined>>;
  readonly stated?: Parameters<typeof laboratoryRules>[0];
}

const LISTED = { examinations: ['血 常 规'] };
const WORDS =
  `hiv 艾滋 免疫缺陷 CD4 梅毒 TPPA TRUST RPR Syphilis 淋球菌 淋病 gonorrhoea 沙眼衣原体 HPV 乳头瘤 乙肝 乙型肝炎 丙肝 丙型肝炎 HBsAg HBV HCV
  hepatitis 传染病 β-hCG 绒毛膜 妊娠 早孕 胎儿 pregnancy 精液 基因 染色体 亲子 genetic 精神 抑郁 毒品 吗啡 苯丙胺 癌 恶性 肿瘤 肉瘤 淋巴瘤 白血病 占位
  malignancy carcinoma cancer`.split(/\s+/);

function decideFor({ report, marks, stated }: Given): string {
  const changed = { ...BLOOD_COUNT, ...report, marks: { ...BLOOD_COUNT.marks, ...marks } as ReportMarks };
  return decideRelease(changed, laboratoryRules(stated));
}

cases('a report', decideFor, [
  ['is released if it is final, whole, ordinary and of a released kind', {}, 'released'],
  ['is released after a correction', { report: { status: 'corrected' } }, 'released'],
  ...(['pending', 'preliminary', 'withdrawn', 'cancelled'] as const).map(
    (status) => [`is withheld if it is ${status}`, { report: { status } }, 'notFinal'] as const,
  ),
  ['is withheld with a sensitive mark', { marks: { sensitive: 'yes' }, stated: LISTED }, 'sensitive'],
  ['is withheld with a sensitive name', { report: { title: 'H I V 抗体' } }, 'sensitive'],
  [
    'is withheld with a critical mark',
    { marks: { critical: 'yes' }, stated: { flagsAllCritical: true } },
    'critical',
  ],
  ...['危急', 'Critical', 'PANIC'].map(
    (text) => [`is withheld with the word ${text}`, { report: { text } }, 'critical'] as const,
  ),
  ['is withheld without a kind', { marks: { kind: undefined } }, 'kindUnknown'],
  ['takes its kind from the list', { marks: { kind: undefined }, stated: LISTED }, 'released'],
  [
    'takes no kind from a similar name',
    { report: { title: '血常规2' }, marks: { kind: undefined }, stated: LISTED },
    'kindUnknown',
  ],
  [
    "keeps the HIS's kind although it is listed",
    { marks: { kind: 'pathology' }, stated: LISTED },
    'kindWithheld',
  ],
  ['is withheld unless its kind is released', { stated: { isReleased: false } }, 'kindWithheld'],
  ['is withheld with an empty sensitive mark', { marks: { sensitive: 'empty' } }, 'sensitivityUnknown'],
  ['is released with that if it is listed', { marks: { sensitive: 'empty' }, stated: LISTED }, 'released'],
  [
    'is withheld with an unreadable sensitive mark',
    { marks: { sensitive: 'unknown' }, stated: LISTED },
    'sensitivityUnknown',
  ],
  ['is withheld with an empty critical mark', { marks: { critical: 'empty' } }, 'criticalUnknown'],
  [
    'is released with that if every critical result is flagged',
    { marks: { critical: 'empty' }, stated: { flagsAllCritical: true } },
    'released',
  ],
  [
    'is withheld with an unreadable critical mark',
    { marks: { critical: 'unknown' }, stated: { flagsAllCritical: true } },
    'criticalUnknown',
  ],
  ['is withheld until its results are read', { marks: { content: 'unread' } }, 'resultsUnread'],
  ['is withheld if a result is missing', { marks: { content: 'partial' } }, 'incomplete'],
  ['is withheld without findings', { report: { text: ' ' } }, 'incomplete'],
  ['is withheld if its text was cut', { report: { text: '白细胞…' } }, 'incomplete'],
]);

cases(
  'the built-in sensitive words',
  (field: 'title' | 'text') =>
    WORDS.filter((word) => decideFor({ report: { [field]: `未见${word}。` } }) !== 'sensitive'),
  [
    ['each withhold a report by its name', 'title', []],
    ['each withhold a report by its text', 'text', []],
  ],
);
