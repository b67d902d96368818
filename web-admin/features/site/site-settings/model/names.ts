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

/** The settings of the host service that have a form. */
export const SETTING_NAMES = ['hostName', ...CERTIFICATE_USES, ...PROVIDERS, 'syslog', 'snmp'] as const;

/** A site that has one of these has not lost it, whatever its value. */
export const ENTERED_ONCE = ['recordingStorage', 'backupTarget'] as const;

/** All that a person may have to enter again after a restore. */
export const LOST_NAMES = [
  ...SETTING_NAMES,
  ...ENTERED_ONCE,
  'addresses',
  'interfaces',
  'network',
  'ups',
  'nodeFile',
  'speechServer',
  'releaseKeys',
  'token',
  'unlocking',
  'siteFile',
  'telephonyFile',
  'unlisted',
] as const;
export type SettingName = (typeof LOST_NAMES)[number];
