/** Checks a request's department against the account's scope. */
import { requestErrors } from '#cluster/base/request-errors.js';
import { isInScope, type CallerScope } from '../auth/model/roles.js';

export const DEPARTMENT_FIX = 'Choose one of your departments.';

/** @throws PANEL_BAD_REQUEST */
export function checkDepartment(
  department: string | undefined,
  scope: CallerScope,
  field = 'department',
): void {
  if (department === undefined || isInScope(scope, department)) return;
  throw requestErrors.PANEL_BAD_REQUEST({
    problem: `wrong: ${field}`,
    problems: [{ path: field, problem: 'is not valid', fix: DEPARTMENT_FIX }],
  });
}
