/** The syslog server. The panel tests it, and the senders read it from the saved settings. */
import { trustedCasOf } from '#cluster/base/ca-file.js';
import { findInvalidParam, integer, object, string, text } from '#cluster/base/params.js';
import { CA_LENGTH_MAX, type SyslogServer } from '#cluster/schema/monitoring.js';
import { opsErrors } from '../errors.js';
import type { SettingKind } from './setting-kind.js';

const SCHEMA = object({
  host: text(253),
  port: { ...integer(1), maximum: 65_535 },
  caCertificate: { ...string, maxLength: CA_LENGTH_MAX },
});

export const syslog: SettingKind<SyslogServer> = {
  isForWitness: true,
  restore: 'returns',
  accept(input) {
    const invalid = findInvalidParam(SCHEMA, input);
    if (invalid !== undefined)
      throw opsErrors.HOST_BAD_COMMAND({ field: invalid.field, problem: `expected ${invalid.expected}` });
    const { host, port, caCertificate } = input as SyslogServer;
    // A private key that was pasted with the certificate must not be kept and shown.
    return { host, port, caCertificate: trustedCasOf(caCertificate).join('') };
  },
  show: (value) => value,
};
