/** Decides whose patients a department may reach, by the map from the HIS's clinics and wards to departments. Pure. */
import type { HisDepartment } from '#cluster/contracts/patient.js';
import { isInScope, type CallerScope } from '../../../base/model/roles.js';
import type { ClinicMap } from '../schemas.js';

/** Who has started a campaign or a plan: a hospital-wide role, or the staff of its department. */
export type OutreachOwner = 'hospital' | 'department';

/** Work that selects patients or contacts them: a campaign, a clinic cancellation or a follow-up plan. */
export interface Outreach {
  readonly departmentId?: string | undefined;
  /** Release 1.1 did not record it. */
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

/** Like `isGiven`, but a hospital that has no map yet is as open as it was in release 1.1. */
export function maySee(map: ClinicMap, scope: CallerScope, clinic?: Clinic): boolean {
  return !isMapped(map) || isGiven(map, scope, clinic);
}

/** For work from release 1.1, which also keeps the clinics that a partial map leaves out. */
function isOpenTo(map: ClinicMap, scope: CallerScope, clinic?: Clinic): boolean {
  const isUnmapped = clinic === undefined ? !isMapped(map) : entriesOf(map, clinic).length === 0;
  return isUnmapped || isGiven(map, scope, clinic);
}

export function isLimited({ departmentId, owner }: Omit<Outreach, 'clinics'>): boolean {
  return owner !== 'hospital' && departmentId !== undefined;
}

/**
 * Returns whether work may select a patient of a clinic. Ask at the moment of use, because the map and the appointment
 * may both have changed. Work from release 1.1 keeps the clinics that are not mapped, so that a partial map stops nothing.
 * @param clinics Those of one record. A stay names its ward and its service, and either is enough.
 */
export function reaches(
  map: ClinicMap,
  work: Omit<Outreach, 'clinics'>,
  ...clinics: readonly Clinic[]
): boolean {
  const isOwn = [undefined, ...clinics].some((one) => hasClinic(map, [work.departmentId ?? ''], one));
  const isUnmapped = clinics.every((one) => entriesOf(map, one).length === 0);
  return !isLimited(work) || isOwn || (work.owner === undefined && isUnmapped);
}

/** Returns whether a user may see and call the patients of some work. Each of them has been selected by `reaches`. */
export function mayServe(
  map: ClinicMap,
  scope: CallerScope,
  { departmentId, owner, clinics }: Outreach,
): boolean {
  if (departmentId !== undefined) return isInScope(scope, departmentId);
  const isOwn = owner === undefined ? isOpenTo : maySee;
  return clinics === 'all' ? isOwn(map, scope) : clinics.every((one) => isOwn(map, scope, one));
}

/** Returns whether the hospital has mapped its clinics, and has not given a department those that its work selects. */
export function lacksClinics(map: ClinicMap, work: Outreach): boolean {
  const { departmentId = '', clinics } = work;
  const isOwn = (clinic: Clinic): boolean => hasClinic(map, [departmentId], clinic);
  const hasClinics = clinics === 'all' ? [undefined, ...map.clinics].some(isOwn) : clinics.every(isOwn);
  return isLimited(work) && isMapped(map) && !hasClinics;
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
