/** The settings page: call-handling settings, the user's own account, and the site's fixed setup. */
import { Card, Tabs } from 'antd';
import type { ReactNode } from 'react';
import { useRoute } from 'wouter';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { ConfigFileTab } from '../../../telephony/config-file/ui/config-file.tsx';
import { KEY_HOLDER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import { OwnApprovalKeys } from '../../../recording/keys/ui/own-approval-keys.tsx';
import { HospitalSettings } from './hospital-settings.tsx';
import { OwnAccount } from './own-account.tsx';

/** Roles that may read the call-handling settings (settings/api.ts). */
const READERS = [...OPERATOR_ROLES, 'supervisor', 'auditor'];

function SetUp(): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const details = [
    [t('settings.site'), settings.siteId],
    [t('settings.layout'), codeText(t, 'layout', settings.layout)],
    [t('settings.zone'), settings.zone],
    [t('settings.version'), settings.version],
    [t('settings.adverts'), `${String(settings.advertIntervalMs)} ms`],
    ...Object.entries(settings.ports).map(
      ([name, port]) =>
        [t('settings.portOf', { name: codeText(t, 'portName', name) }), String(port)] as const,
    ),
  ] as const;
  return (
    <Card size="small">
      <p className="hint">{t('settings.setUpHelp')}</p>
      <dl className="details">
        {details.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </Card>
  );
}

export default function SettingsPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const linked = useRoute('/settings/:tab')[1]?.tab;
  const own = (
    <>
      {hasRole(account, ...KEY_HOLDER_ROLES) ? <OwnApprovalKeys /> : null}
      <div className="nodes">
        <OwnAccount />
      </div>
    </>
  );
  const hospital = { key: 'hospital', label: t('settings.callers'), children: <HospitalSettings /> };
  const file = { key: 'file', label: t('configFile.title'), children: <ConfigFileTab /> };
  return (
    <Page title={t('nav.settings')}>
      <Tabs
        key={linked}
        {...(linked !== undefined && { defaultActiveKey: linked })}
        items={[
          ...(hasRole(account, ...READERS) ? [hospital] : []),
          { key: 'own', label: t('settings.own'), children: own },
          { key: 'setUp', label: t('settings.siteTitle'), children: <SetUp /> },
          ...(hasRole(account, ...OPERATOR_ROLES) ? [file] : []),
        ]}
      />
    </Page>
  );
}
