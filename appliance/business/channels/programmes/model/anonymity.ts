/** Keeps the departments that a satisfaction programme rates from learning who has said what (docs/adr/0172). Pure. */
import type { ClinicMap } from '../../../patients/access/schemas.js';
import type { Plan } from '../schemas.js';
import { isClinical } from './plan.js';

type Rating = Pick<Plan, 'purpose' | 'department' | 'lowScoreDepartment' | 'rules'>;

/**
 * A department is rated if it has a clinic or ward of its own whose patients the programme can reach. One that serves all
 * clinics, such as the service centre, has none. The programme's list of clinics does not count, because one person can
 * change it after the answers have arrived. A survey rates the departments whose calls or chats it follows.
 */
export function isRated({ allClinics, clinics }: ClinicMap, plan: Rating, departmentId: string): boolean {
  if (plan.rules !== undefined)
    return plan.rules.some(
      (rule) => rule.percent > 0 && (rule.departmentId ?? departmentId) === departmentId,
    );
  const isReached = (owners: readonly string[]): boolean =>
    allClinics.includes(plan.department) || owners.includes(plan.department);
  return (
    !isClinical(plan) &&
    clinics.some(({ departments }) => departments.includes(departmentId) && isReached(departments))
  );
}

/** Lists the departments that a programme rates by their clinics or wards. */
export function listRated(map: ClinicMap, plan: Rating): readonly string[] {
  const owners = new Set(map.clinics.flatMap(({ departments }) => departments));
  return [...owners].filter((departmentId) => isRated(map, plan, departmentId));
}

/** The map may have changed since the programme was saved. Returns undefined if every candidate is rated. */
export function findConfidant(map: ClinicMap, plan: Rating): string | undefined {
  return [plan.lowScoreDepartment, plan.department, ...map.allClinics].find(
    (one) => one !== undefined && !isRated(map, plan, one),
  );
}

/**
 * Decides who gets the low score of a call or chat. The complaints office sees every complaint, so a score that rates the
 * office is a request. A ticket without a department is seen only by the roles that see all callers, such as duty managers.
 * @param office Empty if the site has none.
 */
export function routeLowScore(
  rated: string,
  chosen: string | undefined,
  office: string,
): { readonly type: 'complaint' | 'request'; readonly department: string } {
  return {
    type: office === rated ? 'request' : 'complaint',
    department: [chosen, office].find((one) => one !== undefined && one !== rated) ?? '',
  };
}
