import { HeldReports } from '#appliance/business/patients/patient-index/review/held-reports.js';
import { cases } from '#test/support/cases.js';

type Held = Readonly<Record<string, object | undefined>>;

const text = (written: string, source?: object) => ({
  content: { text: written },
  wallMs: 1,
  ...(source && { source }),
});
const many = (length: number): Held =>
  Object.fromEntries(Array.from({ length }, (_, index) => [index, text('')]));

cases(
  'whether order LAB-17 waits in the review list',
  async (views: readonly Held[]) => {
    let held: Held = {};
    const reports = new HeldReports({
      listPossibleReports: () => Promise.resolve(Object.keys(held)),
      find: (id: string) => Promise.resolve(held[id]),
    } as never);
    const answers = [];
    for (held of views) answers.push((await reports.findMatcher())?.('LAB-17') ?? 'unknown');
    return answers;
  },
  [
    ['is false for an empty list', [{}], [false]],
    ['is true if one message names it', [{ a: text('x'), b: text('LAB-17') }], [true]],
    ['is true however it is escaped', [{ a: text('OBR|1|LAB\\-17^K') }], [true]],
    ['is false for a longer ID', [{ a: text('LAB-170 LAB-117') }], [false]],
    ['is false if two messages have a part each', [{ a: text('LAB'), b: text('17') }], [false]],
    ['is true if only the HL7 source has it', [{ a: text('cut', { hl7: btoa('LAB-17') }) }], [true]],
    ['is true if only an event has it', [{ a: text('', { events: [{ id: 'LAB-17' }] }) }], [true]],
    ['is false inside an attachment', [{ a: text(`${'A'.repeat(200)}/LAB/17/`) }], [false]],
    ['follows the list', [{}, { a: text('LAB-17') }, {}], [false, true, false]],
    ['is unknown while a message cannot be read', [{ a: text(''), b: undefined }], ['unknown']],
    ['is known for 200 messages', [many(200)], [false]],
    ['takes a second view for more', [many(201), many(201)], ['unknown', false]],
  ],
);
