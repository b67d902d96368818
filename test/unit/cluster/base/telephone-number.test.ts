import { commonDigits, type NumberPlan } from '#cluster/base/telephone-number.js';
import { assert, spec } from '#test/support/spec.js';

const BEIJING: NumberPlan = {
  countryCode: '86',
  areaCode: '10',
  nationalPrefix: '0',
  internationalPrefix: '00',
  shortDigitsMax: 5,
};
const NEW_YORK: NumberPlan = {
  countryCode: '1',
  areaCode: '212',
  nationalPrefix: '1',
  internationalPrefix: '011',
  shortDigitsMax: 4,
};

const findIn = (spellings: readonly string[], typed: string, plan: NumberPlan): boolean =>
  spellings.every((written) => written.includes(commonDigits(typed, plan)));

spec('search digits of a telephone number', (it) => {
  it('occur in every format of the number, whichever format is typed', () => {
    const numbers: readonly (readonly [NumberPlan, readonly string[]])[] = [
      [BEIJING, ['+861065128888', '01065128888', '861065128888', '+8601065128888', '65128888']],
      [BEIJING, ['+862165128888', '02165128888', '008602165128888']],
      [BEIJING, ['+8613912345678', '13912345678', '013912345678', '8613912345678']],
      [BEIJING, ['+493012345678', '00493012345678']],
      [NEW_YORK, ['+12125550123', '12125550123', '2125550123', '5550123']],
    ];
    for (const [plan, spellings] of numbers)
      for (const typed of spellings) assert.ok(findIn(spellings, typed, plan), typed);
  });

  it('occur in every number that contains a typed partial number', () => {
    assert.ok(findIn(['+861065128888', '01065128888'], '010-6512', BEIJING));
    assert.ok(findIn(['+8613912345678', '13912345678'], '+86 139', BEIJING));
    for (const part of ['120', '8002', '0888', '1391234'])
      assert.is(commonDigits(part, BEIJING), part, 'it may be the end of a number');
  });

  it('are never empty', () => {
    assert.equal(
      ['+86', '0', '00', '-'].map((typed) => commonDigits(typed, BEIJING)),
      ['86', '0', '00', '-'],
    );
  });
});
