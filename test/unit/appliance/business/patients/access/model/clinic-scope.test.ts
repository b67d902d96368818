/** "Who reaches whom" in docs/agent/clinics.md. */
import type { CallerScope } from '#appliance/business/base/model/roles.js';
import {
  findStartRefusal,
  isGiven,
  lacksClinics,
  maySee,
  mayServe,
  NO_MAP,
  reaches,
  type Outreach,
} from '#appliance/business/patients/access/model/clinic-scope.js';
import type { ClinicMap } from '#appliance/business/patients/access/schemas.js';
import { assert, spec } from '#test/support/spec.js';

const MAP: ClinicMap = {
  allClinics: ['desk', 'hotline'],
  clinics: [
    { code: 'CARD', name: 'Cardiology', departments: ['heart'] },
    { code: 'EYE', name: '', departments: ['eyes'] },
    { code: 'EAST', name: 'Day ward', departments: ['heart', 'eyes'] },
    { code: 'WEST', name: 'Day ward', departments: ['eyes'] },
  ],
};
const HOSPITAL: CallerScope = { kind: 'all' };
const HEART: Outreach = { departmentId: 'heart', owner: 'department', clinics: ['CARD'] };

const scopeOf = (...ids: string[]): CallerScope => ({ kind: 'departments', ids: new Set(ids) });
const who = (may: (scope: CallerScope) => boolean): string =>
  ['desk', 'heart', 'eyes'].filter((id) => may(scopeOf(id, 'billing'))).join(' ');

spec('the clinic map', (it) => {
  it('gives a clinic to its departments, by its code or by a name that is theirs alone', () => {
    for (const [clinic, departments] of [
      ['CARD', 'desk heart'],
      ['Cardiology', 'desk heart'],
      ['EAST', 'desk heart eyes'],
      ['Day ward', 'desk eyes'],
      [{ code: 'EYE', name: 'Cardiology' }, 'desk eyes'],
      ['NEW', 'desk'],
      ['', 'desk'],
      [undefined, 'desk'],
    ] as const) {
      assert.is(
        who((scope) => maySee(MAP, scope, clinic)),
        departments,
        JSON.stringify(clinic),
      );
      assert.ok(isGiven(MAP, HOSPITAL, clinic));
    }
  });

  it('hides nothing and gives nothing until its first entry', () => {
    assert.ok(maySee(NO_MAP, scopeOf('heart'), 'EYE'));
    assert.not(isGiven(NO_MAP, scopeOf('heart'), 'EYE'));
    assert.not(maySee({ ...NO_MAP, allClinics: ['desk'] }, scopeOf('heart'), 'EYE'));
  });

  it("limits a department's work to its clinics, also if it has no owner", () => {
    for (const [work, clinics] of [
      [HEART, 'CARD'],
      [{ departmentId: 'heart' }, 'CARD'],
      [{ ...HEART, departmentId: 'desk' }, 'CARD EYE NEW'],
      [{ ...HEART, owner: 'hospital' }, 'CARD EYE NEW'],
      [{}, 'CARD EYE NEW'],
    ] as const)
      assert.is(['CARD', 'EYE', 'NEW'].filter((code) => reaches(MAP, work, code)).join(' '), clinics);
  });

  it('reaches a stay by its ward or by its service', () => {
    assert.ok(reaches(MAP, HEART, 'EYE', 'CARD'));
    assert.not(reaches(MAP, { departmentId: 'heart' }, 'EYE', 'NEW'));
    assert.not(reaches(MAP, HEART));
  });

  it('shows work to its department, or else to those that have all of its clinics', () => {
    for (const [work, departments] of [
      [{ ...HEART, clinics: ['EYE'] }, 'heart'],
      [{ owner: 'hospital', clinics: ['CARD', 'EAST'] }, 'desk heart'],
      [{ owner: 'hospital', clinics: ['CARD', 'NEW'] }, 'desk'],
      [{ owner: 'hospital', clinics: 'all' }, 'desk'],
      [{ clinics: ['CARD', 'NEW'] }, 'desk'],
      [{ clinics: 'all' }, 'desk'],
    ] as const)
      assert.is(
        who((scope) => mayServe(MAP, scope, work)),
        departments,
        JSON.stringify(work),
      );
    assert.ok(mayServe(NO_MAP, scopeOf('eyes'), { clinics: 'all' }));
  });

  it('lets a supervisor start work only for the own department and its clinics', () => {
    const start = (changes: Partial<Outreach>) =>
      findStartRefusal(MAP, scopeOf('heart', 'billing'), { ...HEART, ...changes });
    for (const clinics of [['CARD', 'EAST'], [], 'all'] as const) assert.is(start({ clinics }), undefined);
    for (const changes of [
      { clinics: ['CARD', 'EYE'] },
      { departmentId: 'eyes', clinics: ['EAST'] },
      { departmentId: 'billing', clinics: 'all' },
      { departmentId: undefined },
      { owner: 'hospital' },
    ] as const)
      assert.is(start(changes), 'otherClinic', JSON.stringify(changes));
  });

  it('gives a department no clinics without a map, so that only a hospital-wide role starts work', () => {
    assert.is(findStartRefusal(NO_MAP, scopeOf('heart'), HEART), 'clinicsNotMapped');
    assert.is(findStartRefusal(NO_MAP, HOSPITAL, HEART), undefined);
    assert.not(reaches(NO_MAP, { departmentId: 'heart' }, 'CARD'));
    assert.ok(lacksClinics(NO_MAP, HEART));
    assert.not(lacksClinics(MAP, { ...HEART, owner: 'hospital', clinics: ['EYE'] }));
  });
});
