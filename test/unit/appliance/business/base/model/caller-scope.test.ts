import { checkDepartment, numberFor, scopeParameterOf } from '#appliance/business/base/model/actor.js';
import { callerScopeOf, isInScope } from '#appliance/business/base/model/roles.js';
import { ROLES } from '#cluster/schema/roles.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { exampleAccount } from '#test/support/business/example-access.js';
import { assert, spec } from '#test/support/spec.js';

const who = (may: (account: AccountRecord) => boolean): string =>
  ROLES.filter((role) => may(exampleAccount('li', { roles: [role] })))
    .toSorted()
    .join(' ');

spec('the callers that an account sees', (it) => {
  it('are those of its departments if it works with callers', () => {
    assert.is(
      who((account) => isInScope(callerScopeOf(account), 'heart')),
      'agent complianceOfficer dutyManager integration operations supervisor',
    );
    assert.is(
      who((account) => scopeParameterOf(account) === '["heart"]'),
      'agent integration supervisor',
    );
  });

  it('include other departments, and calls without one, only for a hospital-wide role', () => {
    const wide = 'complianceOfficer dutyManager operations';
    for (const department of ['eyes', null, undefined])
      assert.is(
        who((account) => isInScope(callerScopeOf(account), department)),
        wide,
      );
    assert.is(
      who((account) => scopeParameterOf(account) === null),
      wide,
    );
    const scope = callerScopeOf(exampleAccount('li'));
    for (const department of ['heart', undefined]) checkDepartment(department, scope);
    assert.throws(() => {
      checkDepartment('eyes', scope);
    }, /is not valid/);
  });

  it('have full numbers only for duty managers and compliance officers', () => {
    assert.is(
      who((account) => numberFor(account, '13800138000') === '13800138000'),
      'complianceOfficer dutyManager',
    );
  });
});
