import {
  ageRangeOf,
  findDate,
  findPhones,
  findResidentId,
  foldKeyword,
  foldWords,
  isValidResidentId,
  splitPhones,
} from '#cluster/base/written-text.js';
import { assert, spec } from '#test/support/spec.js';

const PLAN = {
  countryCode: '86',
  areaCode: '10',
  nationalPrefix: '0',
  internationalPrefix: '00',
  shortDigitsMax: 6,
};

spec('written text', (test) => {
  test('finds every phone number in a field', () => {
    const [first, second] = ['+8613922220001', '+8613922220002'];
    for (const [written, ...numbers] of [
      ['13922220001/13922220002', first, second],
      ['139 2222 0001 139-2222-0002', first, second],
      ['本人13922220001、女儿：13922220002', first, second],
      ['（＋８６）１３９２２２２０００１', first],
      ['\u202a0086 139–2222–0001\u202c', first],
      ['tel:+86-13922220001 (2024-01-05 登记)', first],
      ['(010)6512 3456转801', '+861065123456'],
      ['010/65123456-801', '+861065123456'],
      ['0311-85123456/85123457', '+8631185123456', '+8631185123457'],
      ['+44 20 7946 0000', '+442079460000'],
    ] as const) {
      assert.equal(findPhones(written, PLAN), numbers, written);
      assert.is(splitPhones(written).hasUnusable, false, written);
    }
  });

  test('makes no phone number from damaged digits', () => {
    for (const written of [
      '139****0001',
      '13922220***',
      '1.39222200E+10',
      '无',
      '120',
      '1392222000113922220002',
    ])
      assert.equal(splitPhones(written), { numbers: [], hasUnusable: true }, written);
    assert.equal(splitPhones('13922220001/02'), { numbers: ['13922220001'], hasUnusable: true });
  });

  test('reads a date with the precision that it has', () => {
    for (const written of [
      '19800203',
      '198002030830+0800',
      '1980/2/3 8:30',
      '１９８０年２月３日',
      '1980-02-03T00:00:00Z',
    ])
      assert.is(findDate(written), '1980-02-03', written);
    assert.equal(['198002', '1980年2月', '19800200', '1980', '1980年'].map(findDate), [
      '1980-02',
      '1980-02',
      '1980-02',
      '1980',
      '1980',
    ]);
    for (const written of ['19800230', '1980-13', '02/03/1980', '00010101', '1980023', '不详'])
      assert.is(findDate(written), undefined, written);
  });

  test('leaves an age open as far as the date of birth does', () => {
    assert.equal(
      ['1980-06-15', '1980-06-16', '1980-05', '1980-06', '1980'].map((born) =>
        ageRangeOf(born, '2020-06-15').join(),
      ),
      ['40,40', '39,39', '40,40', '39,40', '39,40'],
    );
  });

  test('gives all spellings of a resident ID one form', () => {
    // The example of GB 11643.
    for (const written of ['110105 19491231 002x', '１１０１０５１９４９１２３１００２×', '110105491231002'])
      assert.is(findResidentId(written), '11010519491231002X');
    assert.equal(['11010519491231002X', '110105194912310021'].map(isValidResidentId), [true, false]);
  });

  test('folds width, case, punctuation and traditional characters', () => {
    assert.is(foldKeyword(' 退 訂。'), '退订');
    assert.equal(foldWords('ＴＤ謝謝!'), ['td', '谢谢']);
  });
});
