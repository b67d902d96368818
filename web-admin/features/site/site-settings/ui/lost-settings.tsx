import type { ReactNode } from 'react';
import { fieldsOf } from '#cluster/base/json.ts';
import type { CertificateSummary } from '#cluster/contracts/site-settings.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { SettingName } from '../model/names.ts';
import { ROLLOUT_REFRESH_MS } from './rollout.tsx';

/** Where each setting is entered. */
const PLACES = {
  hostName: 'network',
  panelCertificate: 'network',
  sipCertificate: 'network',
  chatCertificate: 'network',
  carrierCas: 'network',
  addresses: 'network',
  interfaces: 'network',
  network: 'network',
  ldap: 'people',
  oidc: 'people',
  syslog: 'alerts',
  snmp: 'alerts',
  ups: 'hardware',
  recordingStorage: 'storage',
  backupTarget: 'backups',
  nodeFile: 'console',
  speechServer: 'console',
  releaseKeys: 'console',
  token: 'console',
  unlocking: 'console',
  siteFile: 'console',
  telephonyFile: 'file',
  unlisted: 'unlisted',
} as const satisfies Record<SettingName, string>;

/** Shows which of a page's settings a restored site lacks, and what they were. */
export function LostSettings({ names }: { readonly names: readonly SettingName[] }): ReactNode {
  const { t, dateTime } = useTranslator();
  const query = useApi('GET /api/lost-settings', { refetchInterval: ROLLOUT_REFRESH_MS });
  const describe = (name: SettingName, earlier: unknown): string => {
    if (typeof earlier === 'string') return earlier;
    if (Array.isArray(earlier))
      return (earlier as readonly CertificateSummary[])
        .map((one) =>
          t('certificates.summary', {
            names: one.names,
            issuer: one.issuer,
            time: dateTime(one.expiresWallMs),
          }),
        )
        .join('; ');
    const { host, port, user, authProtocol, servers, issuer } = fieldsOf(earlier);
    if (name === 'syslog') return `${String(host)}:${String(port)}`;
    return name === 'snmp'
      ? t('syslogSnmp.snmp.summary', { user: String(user), authProtocol: String(authProtocol) })
      : t('siteSettings.lostSignIn', { server: String(name === 'ldap' ? servers : issuer) });
  };
  const titleOf = (name: SettingName, subject: string): string => {
    const title = t(`siteSetting.${name}`);
    if (subject === '') return title;
    return name === 'siteFile' || name === 'telephonyFile'
      ? `${title} ${subject}`
      : t('siteSettings.ofMachine', { name: title, host: subject.toUpperCase() });
  };
  return query.data
    ?.filter(({ name }) => names.includes(name))
    .map(({ name, subject, earlier }) => (
      <Notice
        key={`${name} ${subject}`}
        type="warning"
        title={t('siteSettings.lost', { name: titleOf(name, subject) })}
        description={
          <>
            {earlier !== '' && <p>{t('siteSettings.earlier', { value: describe(name, earlier) })}</p>}
            <p>{t(`siteSettingPlace.${PLACES[name]}`)}</p>
            <DialogButton
              size="small"
              label={t('siteSettings.dismiss')}
              onClosed={() => void query.refetch()}
            >
              {(close) => (
                <FormFrame
                  title={titleOf(name, subject)}
                  saveText={t('siteSettings.dismiss')}
                  send={() =>
                    callApi('DELETE /api/lost-settings/:name', {
                      params: { name },
                      query: subject === '' ? {} : { subject },
                    })
                  }
                  close={close}
                >
                  <p>{t('siteSettings.dismissHelp')}</p>
                </FormFrame>
              )}
            </DialogButton>
          </>
        }
      />
    ));
}
