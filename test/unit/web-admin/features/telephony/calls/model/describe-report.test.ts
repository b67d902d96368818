import { describeEnd, describeEvidence } from '#web-admin/features/telephony/calls/model/describe-report.js';
import { createTranslator } from '#test/support/panel/create-translator.js';
import { en } from '#test/support/panel/panel-texts.js';
import { assert, spec } from '#test/support/spec.js';

const EN = createTranslator(en, { s5: '8005' });
const [trunk, seat] = [
  { isCaller: true, trunk: 'main' },
  { isCaller: false, seat: 's5' },
];
const report = { findings: [], legs: [trunk, seat] };

spec("the words of a call's report", (it) => {
  it('say who ended the call, or that it is not known', () => {
    for (const [reason, given, text] of [
      [
        'completed',
        { ...report, endedBy: { ...seat, isDropped: false } },
        'The called party (ext. 8005) hung up.',
      ],
      [
        'completed',
        { ...report, endedBy: { ...trunk, isDropped: true } },
        'The caller (trunk main) was cut off.',
      ],
      ['maxWait', report, 'Wardline ended the call: Queue timeout.'],
      ['busy', report, 'The call was not connected: Busy.'],
      ['completed', undefined, 'There is no record of who hung up.'],
    ] as const)
      assert.is(describeEnd({ endReason: reason }, given, EN), text);
  });

  it('call audio one-way only if another party was heard', () => {
    const [one, other] = [
      { ...trunk, diagnosis: 'noAudio' },
      { ...seat, diagnosis: 'noAudio' },
    ];
    assert.match(describeEvidence(one, { ...report, findings: [one] }, EN), 'One-way');
    assert.not.match(describeEvidence(one, { ...report, findings: [one, other] }, EN), 'One-way');
  });
});
