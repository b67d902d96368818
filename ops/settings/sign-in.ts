/** LDAP and OpenID Connect. The panel tests the connection, because it is the one that will use it. */
import { findFileText } from '#cluster/base/durable-file.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import type { EnteredLdap, EnteredOidc } from '#firmware-config/schema/sign-in.js';
import { ADMIN_USER } from '#firmware-config/services/service-defaults.js';
import { checkGroups } from '#firmware-config/validate/check-sign-in.js';
import { getCertificates, readCertificates, toPem } from './certificate-chain.js';
import { restartService, type SettingKind } from './setting-kind.js';

export function signInBy(provider: 'ldap' | 'oidc'): SettingKind<EnteredLdap | EnteredOidc> {
  return {
    restore: 'laterStays',
    async accept(input) {
      // The validator takes half a second to load, and the host service rarely needs it.
      const { checkAgainstSchema } = await import('#cluster/schema/check-schema.js');
      const { EnteredLdap: ldap, EnteredOidc: oidc } = await import('#firmware-config/schema/sign-in.js');
      const { config, problems } = checkAgainstSchema({ ldap, oidc }[provider], input);
      const value = config as EnteredLdap | EnteredOidc;
      const all = problems.length > 0 ? problems : checkGroups(value.groups, 'groups');
      if (all.length > 0) throw invalidConfig('settings', all);
      return value.ca === undefined ? value : { ...value, ca: toPem(getCertificates(value.ca, 'ca')) };
    },
    show: ({ secret: _, ...shown }) => shown,
    async showDefault({ site }) {
      const configured = site.signIn?.[provider];
      if (configured === undefined) return undefined;
      const fields = Object.entries(configured).filter(([name]) => !name.endsWith('File'));
      const ca = toPem(readCertificates((await findFileText(configured.caFile ?? '').catch(() => '')) ?? ''));
      return { ...Object.fromEntries(fields), ...(ca !== '' && { ca }) };
    },
    render: (value, node) => [
      { path: panelFiles(node).signIn[provider], content: JSON.stringify(value), group: ADMIN_USER },
    ],
    activate: (run) => restartService(run, 'admin'),
  };
}
