import { saveClinicMap, viewClinicMap } from '#appliance/business/patients/access/index.js';
import type { ClinicMap } from '#appliance/business/patients/access/schemas.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';

/** Returns the departments of each clinic as text, keyed by its code, or by `*` for all clinics. */
function linesOf({ allClinics, clinics }: ClinicMap): ReadonlyMap<string, string> {
  const all = [{ code: '*', departments: allClinics }, ...clinics];
  return new Map(all.map(({ code, departments }) => [code, departments.toSorted().join(', ')]));
}

export function addPatientAccessRoutes(routes: RouteRegistry, { context }: RouteParts): void {
  routes.add('GET /api/clinic-map', () => viewClinicMap(context));
  routes.add('POST /api/clinic-map', async ({ body, session: { account } }) => {
    const [before, after] = [linesOf(await saveClinicMap(context, body, account.name)), linesOf(body)];
    for (const code of new Set([...before.keys(), ...after.keys()]))
      if (before.get(code) !== after.get(code))
        context.audit(account.accountId, 'clinicMapped', code, 'done', {
          clinicDepartments: after.get(code) || '–',
        });
    return { done: true };
  });
}
