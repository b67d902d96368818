import { cases } from '#test/support/cases.js';
import { mayControl } from '#web-admin/features/channels/campaigns/model/roles.js';

cases(
  "a campaign's controls",
  ([role, departmentId, kind = 'appointments']: readonly [string, (string | undefined)?, string?]) =>
    mayControl({ roles: [role], departments: ['cardiology'] }, { kind, departmentId }),
  [
    ["are a duty manager's in the whole hospital", ['dutyManager'], true],
    ["are a supervisor's in the own department", ['supervisor', 'cardiology'], true],
    ["are not a supervisor's in the whole hospital", ['supervisor'], false],
    ['nor in another department', ['supervisor', 'surgery'], false],
    ['nor for a broadcast', ['supervisor', 'cardiology', 'broadcast'], false],
    ["are not a compliance officer's", ['complianceOfficer'], false],
  ],
);
