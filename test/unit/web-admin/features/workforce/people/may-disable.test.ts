import { cases } from '#test/support/cases.js';
import { mayDisableLeaver } from '#web-admin/features/workforce/people/model/may-disable.js';

cases(
  "a leaving agent's account",
  ([role, leaver = {}]: [string, object?]) =>
    mayDisableLeaver(
      { accountId: 'user', roles: [role], departments: ['reception'] },
      { accountId: 'leaver', roles: ['agent'], departments: ['reception'], ...leaver },
    ),
  [
    ['is disabled by an operator', ['operations'], true],
    ["is disabled by its department's supervisor", ['supervisor'], true],
    [
      "is not disabled by another department's supervisor",
      ['supervisor', { departments: ['reception', 'ward'] }],
      false,
    ],
    [
      'is not disabled by an operator if it has another role',
      ['operations', { roles: ['agent', 'complianceOfficer'] }],
      false,
    ],
    [
      'is disabled by a security administrator, whatever its roles',
      ['securityAdministrator', { roles: ['dutyManager'] }],
      true,
    ],
    [
      'is left to the Accounts route if it may be the last administrator',
      ['securityAdministrator', { roles: ['securityAdministrator'] }],
      false,
    ],
    ['is not disabled by its owner', ['operations', { accountId: 'user' }], false],
  ],
);
