/** A backup and the recovery kit together reveal the whole store, so different roles handle them. Pure. */
export const KIT_ROLES = ['securityAdministrator'] as const;
