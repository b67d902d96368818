import { decideDeadlineResult } from '#appliance/business/patients/tickets/model/ticket-rules.js';
import { assert, spec } from '#test/support/spec.js';

spec('the result of a resolution deadline', (it) => {
  for (const [title, doneWallMs, escalated, result] of [
    ['An unresolved ticket has none', null, [], undefined],
    ['A resolution at the deadline meets it', 100, [], 'met'],
    ['A later resolution misses it', 101, [], 'missed'],
    [
      'A deadline that was missed before a hand-over is not shown as met',
      99,
      ['resolution'],
      'missedEarlier',
    ],
    ['A late response does not count against the resolution', 99, ['response'], 'met'],
  ] as const)
    it(title, () => {
      const events = escalated.map((value) => ({ detail: [{ name: 'stage', value }] }));
      assert.is(decideDeadlineResult('resolution', 100, doneWallMs, events), result);
    });
});
