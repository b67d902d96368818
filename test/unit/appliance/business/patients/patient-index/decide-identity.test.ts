/** The rules are those of "Patient identity" in docs/integrator/hl7.md. */
import { IdentityError } from '#appliance/business/patients/connectors/his-adapter.js';
import {
  checkIdentity,
  findContradiction,
  isAmong,
  isSameAuthority,
  type IdentityRules,
} from '#appliance/business/patients/patient-index/decide-identity.js';
import { assert, spec } from '#test/support/spec.js';

type Values = Partial<Parameters<typeof findContradiction>[0]>;

const WANG = {
  name: '王芳',
  birthDate: '1949-12-31',
  sex: 'female',
  idNumber: '11010519491231002X',
} as const;
const LI = { name: '李强', birthDate: '1980-01-01', sex: 'male', idNumber: '440524188001010014' } as const;
const FIELDS = ['name', 'birthDate', 'sex', 'idNumber'] as const;

function compare(stated: Values, stored: Values, rules: Partial<IdentityRules> = {}) {
  return findContradiction(
    { id: 'P1', ...stated },
    { id: 'P1', ...stored },
    { corrects: 'none', hospitalAuthorities: ['HIS', 'EMR'], ...rules },
  );
}

spec('a message about a known patient ID', (it) => {
  it('passes if it agrees with the record, or if either has only the ID', () => {
    assert.equal(
      [compare(WANG, WANG), compare({}, WANG), compare(WANG, {})],
      [undefined, undefined, undefined],
    );
  });

  for (const field of FIELDS)
    it(`is refused for another ${field}, unless its event may correct one value`, () => {
      const stated = { ...WANG, [field]: LI[field] };
      assert.is(compare(stated, WANG), field);
      assert.is(compare(stated, WANG, { corrects: 'one' }), undefined);
    });

  it('does not identify the patient if any two fields contradict the record', () => {
    for (const [index, first] of FIELDS.entries())
      for (const second of FIELDS.slice(index + 1)) {
        const stated = { ...WANG, [first]: LI[first], [second]: LI[second] };
        assert.is(compare(stated, WANG, { corrects: 'one' }), first, `${first} and ${second}`);
        assert.is(compare({ ...stated, authority: 'LAB' }, WANG, { corrects: 'all' }), 'authority');
      }
  });

  it('corrects one value only if the name, the full date of birth or the resident ID agrees', () => {
    const rules = { corrects: 'one' } as const;
    for (const field of ['name', 'birthDate', 'idNumber'] as const)
      assert.is(compare({ sex: 'male', [field]: WANG[field] }, WANG, rules), undefined, field);
    for (const weak of [{}, { sex: 'female' }, { birthDate: '1949-12' }, { idNumber: 'unknown' }] as const) {
      assert.is(compare({ ...weak, name: LI.name }, { ...WANG, ...weak }, rules), 'name');
      assert.is(compare({ ...WANG, name: LI.name }, { ...weak, name: WANG.name }, rules), 'name');
    }
  });

  it('corrects all four values if its event may', () => {
    assert.is(compare(LI, WANG, { corrects: 'all' }), undefined);
  });

  it('compares a partial date of birth as far as it goes, and a resident ID in either length', () => {
    assert.is(compare({ birthDate: '1949', idNumber: '110105491231002' }, WANG), undefined);
    assert.is(compare(WANG, { birthDate: '1949-12' }), undefined);
    assert.is(compare({ birthDate: '1949-11' }, WANG), 'birthDate');
  });

  it('ignores spaces, width and traditional characters in a name, and word order only in Latin letters', () => {
    assert.is(compare({ name: '張 偉' }, { name: '张伟' }), undefined);
    assert.is(compare({ name: '张伟' }, { name: '张 伟' }), undefined);
    assert.is(compare({ name: 'Ｆａｎｇ WANG' }, { name: 'Wang Fang' }), undefined);
    assert.is(compare({ name: 'Wang Fang' }, { name: 'Fang Wang' }), undefined);
    assert.is(compare({ name: 'Wang Fen' }, { name: 'Wang Fang' }), 'name');
    assert.is(compare({ name: '芳 王' }, { name: '王 芳' }), 'name');
  });

  it('passes with a name in pinyin only with the same date of birth or resident ID', () => {
    const name = 'Wang Fang';
    assert.is(compare({ name, birthDate: WANG.birthDate }, WANG), undefined);
    assert.is(compare({ name, idNumber: WANG.idNumber }, WANG), undefined);
    assert.is(compare({ name, sex: 'female', birthDate: '1949' }, WANG), 'name');
  });
});

spec('the authority of a patient ID', (it) => {
  it('is compared by its universal ID if both sides have one, and otherwise by any of its names', () => {
    assert.ok(isSameAuthority('HIS&1.2', 'EMR&1.2'));
    assert.not(isSameAuthority('HIS&1.2', 'HIS&1.3'));
    assert.ok(isSameAuthority('HIS&1.2', 'HIS'));
    assert.ok(isSameAuthority('1.2', 'HIS&1.2'));
    assert.ok(isAmong('HIS&1.2', ['HIS&1.2']));
    assert.not(isAmong('&1.2', ['']));
  });

  it("must be the record's or another name of the hospital's, even if all values agree", () => {
    const between = (stated: string, stored: string) =>
      compare({ ...WANG, authority: stated }, { ...WANG, authority: stored }, { corrects: 'all' });
    assert.is(between('LAB', 'LAB'), undefined);
    assert.is(between('EMR', 'HIS'), undefined);
    assert.is(between('LAB', 'HIS'), 'authority');
    assert.is(between('HIS', 'LAB'), 'authority');
    assert.is(between('HIS&1.2', 'HIS&1.3'), 'authority');
  });

  it("must be the hospital's for a record without one, unless a value identifies the patient", () => {
    assert.is(compare({ authority: 'HIS' }, WANG), undefined);
    assert.is(compare({ authority: 'LAB' }, WANG), 'authority');
    assert.is(compare({ authority: 'LAB', name: WANG.name }, WANG), undefined);
  });

  it('may be missing, unless only results of another authority have named the patient and no value agrees', () => {
    const [fromLab, rules] = [{ ...WANG, authority: 'LAB' }, { isUnregistered: true }];
    assert.is(compare({}, fromLab, rules), 'authority');
    assert.is(compare({}, fromLab), undefined);
    assert.is(compare({ name: WANG.name }, fromLab, rules), undefined);
    assert.is(compare({}, { authority: 'HIS' }, rules), undefined);
    assert.is(compare({}, WANG, rules), undefined);
  });

  it('allows another identifier type only if a value agrees and none differs', () => {
    const stored = { ...WANG, idType: 'MR' };
    assert.is(compare({ idType: 'MR' }, stored), undefined);
    assert.is(compare({ idType: 'PI', name: WANG.name }, stored), undefined);
    assert.is(compare({ idType: 'PI' }, stored), 'authority');
    assert.is(compare({ ...WANG, idType: 'PI', sex: 'male' }, stored, { corrects: 'all' }), 'authority');
  });
});

spec('a refused identity', (it) => {
  const stored = { id: 'P1', authority: 'HIS', ...WANG };

  function findError(check: typeof checkIdentity, stated: Values): IdentityError | undefined {
    try {
      check({ id: 'P1', ...stated }, { ...stored, idType: 'MR' });
      return undefined;
    } catch (error) {
      assert.ok(error instanceof IdentityError);
      return error;
    }
  }

  it('names the field, and shows the reviewer both patients', () => {
    const labels = { name: 'name', birthDate: 'date of birth', sex: 'sex', idNumber: 'resident ID' };
    for (const field of FIELDS) {
      const stated = { ...stored, [field]: LI[field] };
      const error = findError(checkIdentity, stated);
      assert.equal([error?.reason, error?.patients], [field, { stated, stored }]);
      assert.match(error?.message ?? '', labels[field]);
    }
  });

  it('shows the identifier types if they differ', () => {
    assert.equal(findError(checkIdentity, { authority: 'HIS', idType: 'PI' })?.patients, {
      stated: { id: 'P1', authority: 'HIS^PI' },
      stored: { ...stored, authority: 'HIS^MR' },
    });
  });
});
