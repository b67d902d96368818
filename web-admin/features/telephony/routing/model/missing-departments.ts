/** Finds the steps that name a missing department. The built-in flow has such steps on a new site. Pure. */

type Steps = readonly { readonly id: string; readonly name?: string; readonly departmentId?: string }[];

export function listStepsWithMissingDepartment(
  steps: Steps,
  departments: readonly { readonly id: string }[],
): Steps {
  return steps.filter(
    ({ departmentId }) => departmentId !== undefined && !departments.some(({ id }) => id === departmentId),
  );
}
