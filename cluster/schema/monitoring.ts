/** The settings of syslog and SNMP. The panel, its page and the host service share these rules. Pure. */

export interface SyslogServer {
  readonly host: string;
  readonly port: number;
  /** In PEM. Empty if the server's certificate comes from a public authority. */
  readonly caCertificate: string;
}

export const CA_LENGTH_MAX = 16_000;

/** As net-snmp names them: `SHA` is SHA-1. */
export const SNMP_AUTH_PROTOCOLS = ['SHA-256', 'SHA'] as const;

export interface SnmpUser {
  readonly user: string;
  readonly authProtocol: (typeof SNMP_AUTH_PROTOCOLS)[number];
  readonly authPassword: string;
  readonly privacyPassword: string;
}

/** The values are written to snmpd.conf, whose directives can run programs. */
export const SNMP_PATTERNS = {
  user: '^[A-Za-z][A-Za-z0-9_.-]{0,31}$',
  /** Printable ASCII except the space and " # \ */
  password: '^[!$-\\[\\]-~]{8,64}$',
} as const;
