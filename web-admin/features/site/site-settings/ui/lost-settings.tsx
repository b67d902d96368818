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

/** Shows which of a page's settings a rebuilt site lacks, and what they were. */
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
  return query.data
    ?.filter(({ name }) => names.includes(name))
    .map(({ name, earlier }) => (
      <Notice
        key={name}
        type="warning"
        title={t('siteSettings.lost', { name: t(`siteSetting.${name}`) })}
        description={
          <>
            <p>{describe(name, earlier)}</p>
            <DialogButton
              size="small"
              label={t('siteSettings.dismiss')}
              onClosed={() => void query.refetch()}
            >
              {(close) => (
                <FormFrame
                  title={t(`siteSetting.${name}`)}
                  saveText={t('siteSettings.dismiss')}
                  send={() => callApi('DELETE /api/lost-settings/:name', { params: { name } })}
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
