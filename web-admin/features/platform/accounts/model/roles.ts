export const ACCOUNT_READERS = ['securityAdministrator', 'auditAdministrator', 'auditor'] as const;
