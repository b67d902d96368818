import type { Option } from '#appliance/business/patients/assistant/model/dialogue-types.js';
import { openDialogue } from '#appliance/business/patients/assistant/model/dialogue.js';
import { correctChoice } from '#appliance/business/patients/assistant/model/misheard-choice.js';
import type { Understanding } from '#cluster/rules/assistant/model/understanding.js';
import { readings } from '#test/support/readings.js';
import { assert, spec } from '#test/support/spec.js';

const WORLD = { today: '2027-01-04', clinics: [], services: [], isKeysOnly: false };
const NOTHING: Understanding = { intent: 'other', guidance: { matches: [], isSure: false } };

function correct(text: string, option: Option, understanding = NOTHING): string {
  const state = openDialogue('id', WORLD);
  const question = { ...state.question, options: [option] };
  return correctChoice(text, { ...state, question }, WORLD, { readings, read: () => understanding });
}

spec('correcting a misheard choice', (it) => {
  it('corrects a name, unless the rules have read another one', () => {
    const doctor: Option = { kind: 'fill', values: { doctors: ['张明'] } };
    assert.is(correct('章敏', doctor), '张明');
    assert.is(correct('章敏', doctor, { ...NOTHING, doctors: ['章敏'] }), '章敏');
  });

  it('never confirms, declines or vouches for the patient', () => {
    const replies = [
      ['confirm', '缺人半里'],
      ['confirm', '地衣歌'],
      ['decline', '赞部半里'],
      ['samePatient', '湿的'],
    ] as const;
    for (const [kind, text] of replies) assert.is(correct(text, { kind }), text);
  });
});
