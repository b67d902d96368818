/** Every setting that the panel can have root apply. None may name a program, a module or a path. */
import {
  carrierCas,
  certificateRequests,
  chatCertificate,
  hostName,
  panelCertificate,
  sipCertificate,
} from './certificates.js';
import type { SettingKind, SettingKinds } from './setting-kind.js';
import { snmp } from './snmp.js';
import { syslog } from './syslog.js';
import { signInBy } from './sign-in.js';

export const SETTING_KINDS: SettingKinds = new Map(
  Object.entries<SettingKind>({
    // The names are stored, so they must not change.
    snmp,
    syslog,
    hostName,
    certificateRequests,
    panelCertificate,
    sipCertificate,
    chatCertificate,
    carrierCas,
    ldap: signInBy('ldap'),
    oidc: signInBy('oidc'),
  }),
);
