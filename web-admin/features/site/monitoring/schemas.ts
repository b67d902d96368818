/** Shared schemas for syslog and SNMP. */
import Type, { type Static } from 'typebox';
import { nullable, strict, text } from '#appliance/business/base/schemas.js';
import { CA_LENGTH_MAX, SNMP_AUTH_PROTOCOLS, SNMP_PATTERNS } from '#cluster/schema/monitoring.js';
import { RolloutView } from '../site-settings/schemas.js';
import { hints } from './messages.js';

export const SyslogInput = Type.Object(
  {
    host: Type.String({ pattern: '^[A-Za-z0-9][A-Za-z0-9.-]*$', maxLength: 253, description: hints.host.en }),
    port: Type.Integer({ minimum: 1, maximum: 65_535, description: hints.port.en }),
    caCertificate: text(CA_LENGTH_MAX, hints.caCertificate.en, 0),
  },
  strict,
);

const password = Type.String({
  pattern: SNMP_PATTERNS.password,
  maxLength: 64,
  description: hints.password.en,
});

export const SnmpInput = Type.Object(
  {
    user: Type.String({ pattern: SNMP_PATTERNS.user, maxLength: 32, description: hints.user.en }),
    authProtocol: Type.Enum([...SNMP_AUTH_PROTOCOLS], { description: hints.authProtocol.en }),
    authPassword: password,
    privacyPassword: password,
  },
  strict,
);

export const MonitoringView = Type.Object({
  rollout: RolloutView,
  syslog: nullable(SyslogInput),
  snmp: nullable(Type.Omit(SnmpInput, ['authPassword', 'privacyPassword'])),
});
export type MonitoringView = Static<typeof MonitoringView>;
