/** Who maps clinics to departments. These roles reach every patient themselves, so the map gives them nothing more. */
export const CLINIC_MAPPERS = ['dutyManager', 'complianceOfficer'] as const;
export const CLINIC_MAP_READERS = [...CLINIC_MAPPERS, 'supervisor', 'clinician'] as const;

/** Releasing reports is a decision for the whole hospital. Operators, who map the interfaces, see its effect. */
export const REPORT_RELEASERS = ['dutyManager', 'complianceOfficer'] as const;
export const REPORT_RELEASE_READERS = [...REPORT_RELEASERS, 'clinician', 'operations'] as const;

/** Roles that may set the limits of self-service. */
export const LIMIT_EDITORS = ['operations', 'dutyManager', 'complianceOfficer'] as const;
export const LIMIT_READERS = [...LIMIT_EDITORS, 'securityAdministrator', 'auditor'] as const;
