/** API contract for the map from the HIS's clinics to departments. */
import { CLINIC_MAP_READERS, CLINIC_MAPPERS } from '#appliance/business/patients/access/model/roles.js';
import { ClinicMapView, EditedClinicMap } from '#appliance/business/patients/access/schemas.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';

export const PATIENT_ACCESS_API = {
  'GET /api/clinic-map': {
    summary: 'Get which departments may reach the patients of each clinic or ward of the HIS',
    access: CLINIC_MAP_READERS,
    response: ClinicMapView,
  },
  'POST /api/clinic-map': {
    summary: 'Replace the map; it applies at once, also to running campaigns and plans; audited',
    access: CLINIC_MAPPERS,
    body: EditedClinicMap,
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof PATIENT_ACCESS_API> {}
}
