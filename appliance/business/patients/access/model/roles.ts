/** Who maps clinics to departments. These roles reach every patient themselves, so the map gives them nothing more. */
export const CLINIC_MAPPERS = ['dutyManager', 'complianceOfficer'] as const;
export const CLINIC_MAP_READERS = [...CLINIC_MAPPERS, 'supervisor', 'clinician'] as const;
