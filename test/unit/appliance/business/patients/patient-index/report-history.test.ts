import { readEvents } from '#appliance/business/patients/connectors/hl7/read-events.js';
import {
  historyOf,
  historyOfAnswer,
  joinHistories,
  reportOf,
  type ReportHistory,
} from '#appliance/business/patients/patient-index/report-history.js';
import type { Report } from '#cluster/contracts/patient.js';
import { parseMessage } from '#appliance/business/base/hl7/message.js';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { hl7, obr, obx, pid } from '#test/support/his/hl7-text.js';
import { reorderWithRepeats } from '#test/support/his/reorder.js';
import { assert, spec } from '#test/support/spec.js';

const dialect = { timestamps: new Timestamps('Asia/Shanghai'), assigningAuthority: undefined };

function read(segments: readonly string[], minute: number): readonly ReportHistory[] {
  const { events, eventWallMs } = readEvents(
    parseMessage(hl7(minute, 'ORU^R01', pid('1'), ...segments)),
    dialect,
    Infinity,
  );
  return events.flatMap((event) => (event.kind === 'report' ? historyOf(event.report, eventWallMs) : []));
}

/** Returns the status and the text, with only the English half of each mark. */
function after(...messages: readonly (readonly string[])[]): string {
  const { status, text = '' } = reportOf(messages.flatMap(read).reduce(joinHistories));
  return `${status} ${text.replaceAll(/\[\S+ /g, '[')}`.trim();
}

const potassium = (report: string, value: string, result = report, issued = '') => [
  obr(report, { 22: issued && `20250301${issued}` }),
  obx('K', value, result),
];

spec('the versions of a report', (it) => {
  it('covers every observation status of HL7 table 0085', () => {
    const expected = {
      ABC: 'corrected K: 2 [corrected]',
      DW: 'withdrawn K: [withdrawn]',
      FUV: 'final K: 2',
      INO: 'preliminary K: 1 [preliminary]',
      PRS: 'preliminary K: 2 [preliminary]',
      X: 'cancelled',
    };
    for (const [codes, card] of Object.entries(expected))
      for (const code of codes) assert.is(after(potassium('P', '1'), potassium('', '2', code)), card, code);
  });

  it('covers every report status of HL7 table 0123', () => {
    const expected = { INOSYZ: 'pending', AMPR: 'preliminary', F: 'final', C: 'corrected', X: 'cancelled' };
    for (const [codes, card] of Object.entries(expected))
      for (const code of codes) assert.is(after([obr('O')], [obr(code)]), card, code);
  });

  it('follows status and clinical time, not the time of sending', () => {
    const cases = [
      ['final K: 2', potassium('F', '2'), potassium('P', '1')],
      ['corrected K: 2', potassium('C', '2', 'F'), potassium('F', '1')],
      ['final K: 2', potassium('F', '2', 'F', '0900'), potassium('F', '1', 'F', '0800')],
      [
        'final K: 2',
        [obr('F'), obx('K', '2', 'F', { 14: '202503010900' })],
        [obr('F'), obx('K', '1', 'F', { 14: '202503010800' })],
      ],
      ['withdrawn K: [withdrawn]', potassium('C', '1', 'W'), potassium('F', '1', 'F', '0800')],
      ['final K: 2', potassium('F', '2', 'F', '0900'), potassium('C', '1', 'W', '0800')],
      ['final K: 1', potassium('F', '', 'U'), potassium('P', '1')],
      ['withdrawn K: [withdrawn]', potassium('C', '1', 'W', '0800'), potassium('F', '', 'U', '0900')],
      ['withdrawn K: [withdrawn]', [obr('F'), obx('K', '1', 'F', { 4: '1' })], potassium('C', '', 'W')],
      ['cancelled', [obr('X')], potassium('F', '1')],
      ['preliminary K: 2 [preliminary]', potassium('F', '1'), potassium('M', '2', 'C')],
      ['final K: 3', potassium('M', '2', 'C'), potassium('F', '3')],
      ['corrected K: 2', [obr('C'), obx('K', '1', 'W'), obx('K', '2', 'F')]],
    ] as const;
    for (const [card, ...messages] of cases)
      assert.is(after(...messages).replace(' [corrected]', ''), card, messages.join());
  });

  it('applies a withdrawal without OBX-4 to every value of its code', () => {
    const second = [obr('F'), obx('K', '6.8', 'F', { 4: '2' })];
    assert.is(after(second, potassium('C', '', 'W')), 'withdrawn K: [withdrawn]');
    assert.is(after(potassium('C', '', 'D'), second), 'withdrawn K: [withdrawn]');
    assert.match(after(second, [obr('C'), obx('K', '', 'W', { 4: '1' })]), /6\.8/);
  });

  it('replaces a narrative as a whole, and drops the comments on a withdrawn value', () => {
    const narrative = (status: string, ...lines: string[]) => [
      obr(status),
      ...lines.map((text, index) => obx('CT', text, status, { 2: 'TX', 4: String(index) })),
    ];
    assert.is(
      after(narrative('F', 'mass', 'biopsy'), narrative('C', 'normal')),
      'corrected CT: normal [corrected]',
    );
    const commented = [
      obr('F'),
      'NTE|||K 6.8!',
      obx('K', '6.8', 'F'),
      'NTE|||6.8 phoned',
      obx('Na', '140', 'F'),
    ];
    assert.is(after(commented, potassium('', '', 'W')), 'corrected K: [withdrawn]\nNa: 140');
  });

  it("follows a server's answers, unless one is older than the last", () => {
    const answers = (...all: readonly (readonly [Report['status'], number])[]) =>
      reportOf(
        all
          .map(([status, wallMs], index) =>
            historyOfAnswer({ id: '1', title: 'K', status, wallMs, text: status }, 10 + index),
          )
          .reduce(joinHistories),
      ).text;
    assert.is(answers(['final', 2], ['preliminary', 1]), 'final');
    assert.is(answers(['final', 2], ['preliminary', 3]), 'preliminary');
    assert.is(answers(['corrected', 2], ['final', 2]), 'corrected');
    assert.is(answers(['final', 2], ['withdrawn', 1], ['final', 2]), undefined);
  });

  it('gives the same report for random versions in any order and with repeats', ({ rng }) => {
    const time = () => rng.pick(['', '20250301', '202503010800', '202503010900', '202503011000']);
    const status = (codes: string) => rng.pick(['', ...Array.from(codes)]);
    const result = () =>
      obx(rng.pick(['K', 'Na', 'Cl']), rng.pick(['', '1', '2', '3']), status('ABCDFINOPRSUVWX'), {
        4: rng.pick(['', '', '1', '2']),
        14: time(),
      });
    const store = (a: ReportHistory, b: ReportHistory) =>
      JSON.parse(JSON.stringify(joinHistories(a, b))) as ReportHistory;
    for (let round = 0; round < 100; round += 1) {
      const messages = Array.from({ length: rng.integer(2, 7) }, () => [
        obr(status('ACFIMNOPRSX'), { 22: time() }),
        ...Array.from({ length: rng.integer(0, 4) }, result),
      ]);
      const versions = messages.flatMap((segments) => read(segments, rng.integer(0, 3)));
      const expected = reportOf(versions.reduce(store));
      for (let order = 0; order < 5; order += 1)
        assert.equal(
          reportOf(reorderWithRepeats(versions, rng).reduce(store)),
          expected,
          messages.join('\n'),
        );
    }
  });
});
