import { createLink } from '#appliance/business/patients/access/reports/report-links.js';
import { ReportVisits } from '#appliance/business/patients/access/reports/report-visits.js';
import { BLOOD_COUNT, laboratoryRules } from '#test/support/business/released-reports.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';
import { readLines } from '#test/support/store/test-tables.js';
import { openReportContext } from './report-context.js';

interface Given {
  /** The forms in turn. `S` stands for the session of the first page that had one, and `@` selects another link. */
  readonly forms: readonly string[];
  /** Whom the identity check finds. */
  readonly found?: object;
  readonly checkOutcome?: string;
  readonly codeOutcome?: string;
  /** What happens before the last form. */
  readonly finally?: 'expired' | 'standby' | 'keyless' | 'storeDown' | 'hisDown' | 'checkEnded';
}

const [BIRTH, CODE] = ['birth=19800517', 'session=S&code=400997'];
const OPEN = 'session=S&report=released';
const PAGES = {
  identify: 'name="birth"',
  code: 'name="code"',
  list: 'Open the report',
  findings: '6.2',
  secret: 'SECRET',
  retry: '>Try again<',
  mismatch: 'does not match',
  ambiguous: 'ID number instead',
  notVerified: 'cannot confirm',
  wrongCode: 'code is wrong',
  codeEnded: 'no longer valid',
  withheld: 'not available online now',
  closed: 'has expired',
  unavailable: 'not available online at the moment',
};

/** Stands in for the identity check, which accepts one date of birth or six digits of the ID, and then one code. */
function openIdentity({ found, checkOutcome, codeOutcome }: Given, hasEnded: () => boolean) {
  const levels = new Map<string, string>();
  return {
    async verify(claim: Readonly<Record<string, string>>, asksAgent: boolean) {
      const { callId = '', proof, digits, number, callerNumber } = claim;
      const isRight = ['birthDate 19800517', 'idDigits 123456'].includes(`${proof} ${digits}`);
      const outcome =
        checkOutcome ??
        (isRight && number === '138' && callerNumber === number && !asksAgent ? 'matched' : 'mismatch');
      if (outcome === 'matched' || outcome === 'needsCode') levels.set(callId, 'matched');
      return { outcome };
    },
    require: async (callId: string, level: string) =>
      levels.get(callId) === level && !hasEnded()
        ? { ref: 'p', mergedRefs: [], patient: { id: 'P1', name: '王芳', phones: ['138'] }, ...found }
        : { outcome: 'needsCode' },
    findLevel: async (callId: string) => levels.get(callId),
    hasCheck: async (callId: string) => levels.has(callId),
    async enterCode(callId: string, _key: string, code: string) {
      const outcome = codeOutcome ?? (code === '400997' ? 'verified' : 'wrong');
      if (outcome === 'verified') levels.set(callId, outcome);
      return { outcome };
    },
  };
}

async function visit(given: Given, t: TestContext) {
  let event: Given['finally'];
  const context = {
    ...(await openReportContext(t, laboratoryRules())),
    isServing: () => event !== 'standby',
  };
  const link = { patientRef: 'p', number: '138' };
  const [token, otherToken] = [
    await createLink(context, 'call', link),
    await createLink(context, 'other', link),
  ];
  const ordinary = { ...BLOOD_COUNT, wallMs: context.clock.wallMs() };
  const critical = { ...ordinary, id: 'L2', text: 'SECRET critical' };
  const items = [
    { ref: 'released', item: { ...ordinary, text: '' } },
    { ref: 'critical', item: { ...critical, text: '' } },
  ];
  const answer = [ordinary, critical].map((report) => ({ kind: 'report', report }));
  const keys = {
    isReady: true,
    hash: (...parts: string[]) => parts.join(),
    isRegistered: (number: string, phones: readonly string[]) => phones.includes(number),
  };
  const visits = new ReportVisits(context, {
    keys,
    identity: openIdentity(given, () => event === 'checkEnded'),
    directory: { listItems: async () => ({ items, answer, isStale: event === 'hisDown' }) },
    links: { all: [], findFor: () => undefined },
  } as never);
  let [session, page] = ['', { status: 0, html: '' }];
  for (const [index, form] of given.forms.entries()) {
    if (index === given.forms.length - 1) event = given.finally;
    if (event === 'expired') context.clock.jumpWall(1_800_000);
    if (event === 'storeDown') context.store.write = () => Promise.reject(new Error('down'));
    keys.isReady = event !== 'keyless';
    const body = form.replace('@', '').replace('=S', `=${session}`);
    page = await visits.serve({ token: form.startsWith('@') ? otherToken : token, body, language: 'en-GB' });
    session ||= /name="session" value="([^"]+)"/.exec(page.html)?.[1] ?? '';
  }
  return { ...page, port: context.store.port };
}

cases(
  'the page of a link',
  async (given: Given, t) => {
    const { status, html } = await visit(given, t);
    const shown = Object.entries({ ...PAGES, name: '王芳' }).filter(([, words]) => html.includes(words));
    return [status, ...shown.map(([name]) => name)].join(' ');
  },
  [
    ['first asks for the date of birth', { forms: [''] }, '200 identify'],
    ['then asks for the code', { forms: [BIRTH] }, '200 code'],
    ['reads a date as it is written', { forms: ['birth=1980年5月17日'] }, '200 code'],
    ['takes six digits of the ID number', { forms: ['birth=１23 456'] }, '200 code'],
    ['refuses another date', { forms: ['birth=19800518'] }, '400 identify mismatch'],
    [
      'spends no check on seven digits',
      { forms: ['birth=1234567'], checkOutcome: 'matched' },
      '400 identify mismatch',
    ],
    ['chooses none of twins', { forms: [BIRTH], checkOutcome: 'ambiguous' }, '400 identify ambiguous'],
    ['asks for a code that the check demands', { forms: [BIRTH], checkOutcome: 'needsCode' }, '200 code'],
    ['stops after too many checks', { forms: [BIRTH], checkOutcome: 'locked' }, '403 identify notVerified'],
    [
      'says that the check is unavailable',
      { forms: [BIRTH], checkOutcome: 'unavailable' },
      '503 unavailable',
    ],
    ['shows nothing without the code', { forms: [BIRTH, OPEN] }, '200 identify'],
    ['takes no code without a check', { forms: ['session=invented&code=400997'] }, '200 identify'],
    [
      'refuses a wrong code',
      { forms: [BIRTH, 'session=S&code=400998&report=released'] },
      '400 code wrongCode',
    ],
    [
      'starts again after the last attempt',
      { forms: [BIRTH, CODE], codeOutcome: 'ended' },
      '400 identify codeEnded',
    ],
    ['lists the reports after the code', { forms: [BIRTH, 'session=S&code=400 997'] }, '200 list name'],
    ['opens a released report', { forms: [BIRTH, CODE, OPEN] }, '200 findings name'],
    [
      'opens no other report',
      { forms: [BIRTH, CODE, 'session=S&report=critical'] },
      '403 list withheld name',
    ],
    [
      'opens nothing for another holder of the link',
      { forms: [BIRTH, CODE, 'session=other&report=released'] },
      '200 identify',
    ],
    ['opens nothing under another link', { forms: [BIRTH, CODE, `@${OPEN}`] }, '200 identify'],
    [
      'lets no visitor choose the session',
      { forms: [`${BIRTH}&session=own`, CODE, 'session=own'] },
      '200 identify',
    ],
    [
      'opens nothing for a relative with the same number',
      { forms: [BIRTH, CODE], found: { ref: 'q' } },
      '400 identify mismatch',
    ],
    ['follows a merge', { forms: [BIRTH, CODE], found: { ref: 'q', mergedRefs: ['p'] } }, '200 list name'],
    [
      'opens nothing once the HIS has removed the number',
      { forms: [BIRTH, CODE], found: { patient: { phones: ['139'] } } },
      '400 identify mismatch',
    ],
    [
      'opens nothing once the check has ended',
      { forms: [BIRTH, CODE, OPEN], finally: 'checkEnded' },
      '400 identify mismatch',
    ],
    [
      'opens nothing once the link has expired',
      { forms: [BIRTH, CODE, OPEN], finally: 'expired' },
      '404 closed',
    ],
    [
      'opens nothing at a standby site',
      { forms: [BIRTH, CODE, OPEN], finally: 'standby' },
      '503 unavailable',
    ],
    ['opens nothing without the keys', { forms: [BIRTH, CODE, OPEN], finally: 'keyless' }, '503 unavailable'],
    [
      'opens nothing that it cannot audit',
      { forms: [BIRTH, CODE, OPEN], finally: 'storeDown' },
      '503 unavailable',
    ],
    [
      'opens nothing while the HIS is down',
      { forms: [BIRTH, CODE, OPEN], finally: 'hisDown' },
      '503 retry unavailable',
    ],
  ],
);

cases(
  "the patient's access report",
  async (forms: readonly string[], t) => {
    const { port } = await visit({ forms }, t);
    const lines = await readLines(port, 'SELECT * FROM audit_inbox');
    return lines
      .map(
        (line) =>
          /selfServiceUsed.*"patient":"p","patientRequest":"(\w+)","accessProof":"verified"/.exec(
            line,
          )?.[1] ?? line,
      )
      .toSorted();
  },
  [
    ['has the list once', [BIRTH, CODE, 'session=S'], ['reports']],
    ['has each view of a report', [BIRTH, CODE, OPEN, OPEN], ['reportOpened', 'reportOpened', 'reports']],
  ],
);
