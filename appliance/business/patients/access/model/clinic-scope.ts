/** Decides whose patients a department may reach, by the map from the HIS's clinics and wards to departments. Pure. */
import type { HisDepartment } from '#cluster/contracts/patient.js';
import { isInScope, type CallerScope } from '../../../base/model/roles.js';
import type { ClinicMap } from '../schemas.js';

/** Who has started a campaign or a plan: a hospital-wide role, or the staff of its department. */
export type OutreachOwner = 'hospital' | 'department';

/** Work that selects patients or contacts them: a campaign, a clinic cancellation or a follow-up plan. */
export interface Outreach {
  readonly departmentId?: string | undefined;
  /** Work that was stored without an owner is limited like a department's. */
  readonly owner?: OutreachOwner | undefined;
  /** The codes or names of the clinics that it selects. A department's own list of numbers selects none. */
  readonly clinics: 'all' | readonly string[];
}

export type ScopeRefusal = 'clinicsNotMapped' | 'otherClinic';

/** A user may have typed a name instead of a code. A record of the HIS counts by its code alone. */
export type Clinic = HisDepartment | string | undefined;

export const NO_MAP: ClinicMap = { allClinics: [], clinics: [] };

export function isMapped({ allClinics, clinics }: ClinicMap): boolean {
  return allClinics.length + clinics.length > 0;
}

function entriesOf({ clinics }: ClinicMap, clinic: Clinic): ClinicMap['clinics'] {
  return clinics.filter(({ code, name }) =>
    typeof clinic === 'string' ? code === clinic || (name !== '' && name === clinic) : code === clinic?.code,
  );
}

/** Two campuses may use one name for their clinics, and the name then needs both. */
function hasClinic(map: ClinicMap, departmentIds: readonly string[], clinic: Clinic): boolean {
  const isOwn = (id: string): boolean => departmentIds.includes(id);
  const entries = entriesOf(map, clinic);
  return (
    map.allClinics.some(isOwn) ||
    (entries.length > 0 && entries.every(({ departments }) => departments.some(isOwn)))
  );
}

/** Returns whether the scope has been given a clinic. Without a clinic, it needs all of them. */
export function isGiven(map: ClinicMap, scope: CallerScope, clinic?: Clinic): boolean {
  return scope.kind === 'all' || hasClinic(map, [...scope.ids], clinic);
}

/** Like `isGiven`, but nothing is hidden while the hospital has no map. */
export function maySee(map: ClinicMap, scope: CallerScope, clinic?: Clinic): boolean {
  return !isMapped(map) || isGiven(map, scope, clinic);
}

export function isLimited({ departmentId, owner }: Omit<Outreach, 'clinics'>): boolean {
  return owner !== 'hospital' && departmentId !== undefined;
}

/**
 * Returns whether work may select a patient of a clinic. Ask at the moment of use, because the map and the appointment
 * may both have changed.
 * @param clinics Those of one record. A stay names its ward and its service, and either is enough.
 */
export function reaches(
  map: ClinicMap,
  work: Omit<Outreach, 'clinics'>,
  ...clinics: readonly Clinic[]
): boolean {
  const isOwn = [undefined, ...clinics].some((one) => hasClinic(map, [work.departmentId ?? ''], one));
  return !isLimited(work) || isOwn;
}

/** Returns whether a user may see and call the patients of some work. Each of them has been selected by `reaches`. */
export function mayServe(map: ClinicMap, scope: CallerScope, { departmentId, clinics }: Outreach): boolean {
  if (departmentId !== undefined) return isInScope(scope, departmentId);
  return clinics === 'all' ? maySee(map, scope) : clinics.every((one) => maySee(map, scope, one));
}

/** Returns whether a department has not been given the clinics that its work selects. Without a map it has none. */
export function lacksClinics(map: ClinicMap, work: Outreach): boolean {
  const { departmentId = '', clinics } = work;
  const isOwn = (clinic: Clinic): boolean => hasClinic(map, [departmentId], clinic);
  const hasClinics = clinics === 'all' ? [undefined, ...map.clinics].some(isOwn) : clinics.every(isOwn);
  return isLimited(work) && !hasClinics;
}

/** Returns why a user may not start some work. Only a hospital-wide role starts work outside a department. */
export function findStartRefusal(
  map: ClinicMap,
  scope: CallerScope,
  work: Outreach,
): ScopeRefusal | undefined {
  if (scope.kind === 'all') return undefined;
  if (!isMapped(map)) return 'clinicsNotMapped';
  const isOwn = isLimited(work) && isInScope(scope, work.departmentId) && !lacksClinics(map, work);
  return isOwn ? undefined : 'otherClinic';
}
