/** Keeps the departments that a satisfaction programme rates from learning who has said what (docs/adr/0172). Pure. */
import type { ClinicMap } from '../../../patients/access/schemas.js';
import type { Plan } from '../schemas.js';
import { isClinical } from './plan.js';

type Rating = Pick<Plan, 'purpose' | 'department' | 'lowScoreDepartment'>;

/**
 * A department is rated if it has a clinic or ward of its own whose patients the programme can reach. One that serves all
 * clinics, such as the service centre, has none. The programme's list of clinics does not count, because one person can
 * change it after the answers have arrived.
 */
export function isRated({ allClinics, clinics }: ClinicMap, plan: Rating, departmentId: string): boolean {
  const isReached = (owners: readonly string[]): boolean =>
    allClinics.includes(plan.department) || owners.includes(plan.department);
  return (
    !isClinical(plan) &&
    clinics.some(({ departments }) => departments.includes(departmentId) && isReached(departments))
  );
}

/** The map may have changed since the programme was saved. Returns undefined if every candidate is rated. */
export function findConfidant(map: ClinicMap, plan: Rating): string | undefined {
  return [plan.lowScoreDepartment, plan.department, ...map.allClinics].find(
    (one) => one !== undefined && !isRated(map, plan, one),
  );
}
