import { saveClinicMap, viewClinicMap } from '#appliance/business/patients/access/index.js';
import { CLINIC_MAP_READERS, CLINIC_MAPPERS } from '#appliance/business/patients/access/model/roles.js';
import {
  ClinicMapView,
  EditedClinicMap,
  type ClinicMap,
} from '#appliance/business/patients/access/schemas.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';

/** Returns the departments of each clinic as text, keyed by its code, or by `*` for all clinics. */
function linesOf({ allClinics, clinics }: ClinicMap): ReadonlyMap<string, string> {
  const all = [{ code: '*', departments: allClinics }, ...clinics];
  return new Map(all.map(({ code, departments }) => [code, departments.toSorted().join(', ')]));
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/clinic-map': route({
    summary: 'Get which departments may reach the patients of each clinic or ward of the HIS',
    access: CLINIC_MAP_READERS,
    response: ClinicMapView,
    handle: ({ context }) => viewClinicMap(context),
  }),
  'POST /api/clinic-map': route({
    summary: 'Replace the map; it applies at once, also to running campaigns and plans; audited',
    access: CLINIC_MAPPERS,
    body: EditedClinicMap,
    async handle({ context, account, body, audit }) {
      const [before, after] = [linesOf(await saveClinicMap(context, body, account.name)), linesOf(body)];
      for (const code of new Set([...before.keys(), ...after.keys()]))
        if (before.get(code) !== after.get(code))
          audit('clinicMapped', code, { clinicDepartments: after.get(code) || '–' });
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
