/** Stores the map from clinics to departments. It is proven, so a process without the data key cannot forge it. */
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { HisDepartment } from '#cluster/contracts/patient.js';
import type { DataContext, ServiceContext } from '../../base/context.js';
import { defineSettings } from '../../base/settings.js';
import { NO_MAP } from './model/clinic-scope.js';
import type { ClinicMap, ClinicMapView, EditedClinicMap } from './schemas.js';
import { accessHints } from './model/hints.js';

/** About two days of a large hospital, which name every clinic that is in use. */
const RECENT_CLINICS = `SELECT IFNULL(fields ->> 'department', fields ->> 'departments') AS clinic /* string */
  FROM his_items INDEXED BY his_items_changed
  WHERE +kind IN ('appointment', 'encounter') AND clinic IS NOT NULL ORDER BY changed_wall_ms DESC LIMIT 3000`;

const clinicMap = defineSettings({ kind: 'clinic-map', initial: NO_MAP });

/** Asks the leader, so that a change applies at once on every node. Without one, it reads the replica. */
export const readClinicMap = clinicMap.readLatest;

export async function viewClinicMap(context: DataContext): Promise<ClinicMapView> {
  const { store, dataKey } = context;
  const [map, rows] = await Promise.all([readClinicMap(context), store.readReplica([RECENT_CLINICS])]);
  const unmapped = new Map<string, HisDepartment>();
  const mapped = new Set(map.clinics.map(({ code }) => code));
  for (const { clinic } of rows) {
    // An appointment has a code and a name. A stay has a list of both, which begins with a code.
    const stored = JSON.parse(dataKey.decrypt('his_items.fields', clinic)) as
      | Partial<HisDepartment>
      | string[];
    const [codes, name] = Array.isArray(stored) ? [stored, ''] : [[stored.code ?? ''], stored.name ?? ''];
    const [code = ''] = codes;
    if (code !== '' && !codes.some((one) => mapped.has(one)))
      unmapped.set(code, { code, name: unmapped.get(code)?.name || name });
  }
  return { ...map, unmapped: [...unmapped.values()].toSorted((a, b) => a.code.localeCompare(b.code)) };
}

/**
 * Replaces the map. A department that has been deleted since it was mapped may stay in it.
 * @returns The map before the change, and the new version.
 * @throws PANEL_BAD_REQUEST, PANEL_CONFLICT
 */
export async function saveClinicMap(
  context: DataContext & Pick<ServiceContext, 'directory'>,
  { version, allClinics, clinics }: EditedClinicMap,
  by: string,
): Promise<{ readonly before: ClinicMap; readonly version: number }> {
  const departmentsOf = (map: ClinicMap) =>
    [map.allClinics, ...map.clinics.map((one) => one.departments)].flat();
  const before = await readClinicMap(context);
  const known = [...context.directory().departments.map(({ id }) => id), ...departmentsOf(before)];
  const check = (field: string, ids: readonly string[]): void => {
    if (ids.some((id) => !known.includes(id)))
      throw badField(field, 'names an unknown department', requestHints.listedValue.en);
  };
  check('allClinics', allClinics);
  for (const [index, { code, departments }] of clinics.entries()) {
    check(`clinics.${String(index)}.departments`, departments);
    if (clinics.findIndex((one) => one.code === code) < index)
      throw badField(`clinics.${String(index)}.code`, 'is listed twice', accessHints.codeOnce.en);
  }
  return {
    before,
    version: await clinicMap.save(context, { settings: { allClinics, clinics }, version, by }),
  };
}
