/** The names of the settings in ops/settings/kinds.ts. */
export const CERTIFICATE_USES = [
  'panelCertificate',
  'sipCertificate',
  'chatCertificate',
  'carrierCas',
] as const;
export type CertificateUse = (typeof CERTIFICATE_USES)[number];

export const PROVIDERS = ['ldap', 'oidc'] as const;
export type Provider = (typeof PROVIDERS)[number];
export const PROVIDER_NAMES = { ldap: 'LDAP', oidc: 'OpenID Connect' } as const;

/** All that a person has to enter again after the loss of every node. */
export const SETTING_NAMES = ['hostName', ...CERTIFICATE_USES, ...PROVIDERS, 'syslog', 'snmp'] as const;
export type SettingName = (typeof SETTING_NAMES)[number];
