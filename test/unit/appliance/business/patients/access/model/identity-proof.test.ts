import { findMethod } from '#appliance/business/patients/access/model/identity-proof.js';
import { assert, spec } from '#test/support/spec.js';

const [id, birthDate, idNumber] = ['p100', '1949-12-31', '11010519491231002X'];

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

  it('may be the patient ID only if the record has neither a full date of birth nor an ID number', () => {
    assert.is(findMethod({ id }, 'P100'), 'patientId');
    assert.is(findMethod({ id, birthDate: '1949' }, id), 'patientId');
    assert.is(findMethod({ id, birthDate: '1949' }, '1949'), undefined);
    assert.is(findMethod({ id, birthDate }, id), undefined);
    assert.is(findMethod({ id, idNumber }, id), undefined);
  });
});
