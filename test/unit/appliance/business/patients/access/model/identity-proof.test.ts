import { findMethod, matchesProof } from '#appliance/business/patients/access/model/identity-proof.js';
import { assert, spec } from '#test/support/spec.js';

const [id, birthDate, idNumber] = ['p100', '1949-12-31', '11010519491231002X'];

spec('the comparison of a date of birth or an ID number', (it) => {
  const endsInDigit = '110105194912310038';
  const cases = [
    ['the date of birth', { birthDate }, 'birthDate', '19491231', true],
    ['another day', { birthDate }, 'birthDate', '19491230', false],
    ['a part of the date', { birthDate }, 'birthDate', '194912', false],
    ['the date and more', { birthDate }, 'birthDate', '194912310', false],
    ['the year, if the record has no more', { birthDate: '1949' }, 'birthDate', '1949', false],
    ['the month, if the record has no more', { birthDate: '1949-12' }, 'birthDate', '194912', false],
    ['the date that is only in the ID number', { idNumber }, 'birthDate', '19491231', false],
    ['the ID digits for a date', { birthDate, idNumber }, 'birthDate', '231002', false],
    ['the six digits before an X', { idNumber }, 'idDigits', '231002', true],
    ['the last six digits', { idNumber: endsInDigit }, 'idDigits', '310038', true],
    ['the six digits before a check digit', { idNumber: endsInDigit }, 'idDigits', '231003', false],
    ['five digits', { idNumber }, 'idDigits', '31002', false],
    ['seven digits', { idNumber }, 'idDigits', '1231002', false],
    ['an X on a keypad', { idNumber }, 'idDigits', '31002X', false],
    ['the date for the ID digits', { birthDate, idNumber }, 'idDigits', '19491231', false],
    ['the last six characters', { idNumber }, 'idEnding', '31002X', true],
    ['the last six characters, all digits', { idNumber: endsInDigit }, 'idEnding', '310038', true],
    ['another check character', { idNumber }, 'idEnding', '310020', false],
    ['the digits before an X for the ending', { idNumber }, 'idEnding', '231002', false],
    ['five characters', { idNumber }, 'idEnding', '1002X', false],
    ['the whole ID number', { idNumber }, 'idNumber', idNumber, true],
    ['a whole ID number of digits', { idNumber: endsInDigit }, 'idNumber', endsInDigit, true],
    ['an ID number from another district', { idNumber }, 'idNumber', '11010619491231002X', false],
    ['the ending for the whole ID number', { idNumber }, 'idNumber', '31002X', false],
  ] as const;
  for (const [what, record, proof, answer, isMatch] of cases)
    it(`${isMatch ? 'accepts' : 'refuses'} ${what}`, () => {
      assert.is(matchesProof({ id, ...record }, proof, answer), isMatch);
    });

  for (const proof of ['birthDate', 'idDigits', 'idEnding', 'idNumber'] as const)
    it(`never matches a ${proof} that is missing, empty or malformed on the record`, () => {
      for (const answer of ['', '000000', '00000000']) assert.not.ok(matchesProof({ id }, proof, answer));
      for (const value of ['', '0', 'X', `?${idNumber}`, `${idNumber}?`, '?19491231', '19491231?'])
        assert.not.ok(matchesProof({ id, birthDate: value, idNumber: value }, proof, value), value);
    });
});

spec("a caller's answer to the agent", (it) => {
  const answers = [
    ['birthDate', ['19491231', ' 1949-12-31 ', '1949年12月31日', '１９４９１２３１']],
    ['idNumber', [idNumber, '110105491231002', ' 31002x']],
    [undefined, ['', '1949', '19491230', '1949-12-31 1950-01-01', '1002X', '110105', id]],
  ] as const;
  for (const [method, texts] of answers)
    it(`proves ${method ?? 'nothing if it is wrong, partial or several guesses'}`, () => {
      for (const text of texts) assert.is(findMethod({ id, birthDate, idNumber }, text), method, text);
    });

  it('proves nothing if it is as empty as the record', () => {
    assert.is(findMethod({ id, birthDate: '', idNumber: '' }, ' '), undefined);
  });

  it('may be the patient ID only if the record has neither a full date of birth nor an ID number', () => {
    assert.is(findMethod({ id }, 'P100'), 'patientId');
    assert.is(findMethod({ id, birthDate: '1949' }, id), 'patientId');
    assert.is(findMethod({ id, birthDate: '1949' }, '1949'), undefined);
    assert.is(findMethod({ id, birthDate }, id), undefined);
    assert.is(findMethod({ id, idNumber }, id), undefined);
  });
});
