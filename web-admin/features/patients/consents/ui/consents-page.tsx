/** Page for consent forms. `#/consents/<ID>` shows one form. */
import { Tabs } from 'antd';
import type { ReactNode } from 'react';
import { useLocation } from 'wouter';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import {
  CONSENT_USERS,
  CONSENT_VIEWERS,
  SIGNING_VIEWERS,
} from '#appliance/business/patients/consents/model/roles.ts';
import { ConsentDetail } from './consent-detail.tsx';
import { ConsentList } from './consent-list.tsx';
import { SigningSettings } from './signing-settings.tsx';
import { Templates } from './templates.tsx';
import { VerifyFile } from './verify-file.tsx';

const TABS = [
  ['forms', ConsentList, CONSENT_USERS],
  ['templates', Templates, CONSENT_VIEWERS],
  ['verify', VerifyFile, CONSENT_VIEWERS],
  ['settings', SigningSettings, SIGNING_VIEWERS],
] as const;

export default function ConsentsPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const [location] = useLocation();
  const [, , id = ''] = location.split('/');
  if (id !== '') return <ConsentDetail key={id} id={id} />;
  const items = TABS.filter(([, , roles]) => hasRole(account, ...roles)).map(([key, Tab]) => ({
    key,
    label: t(`consentTab.${key}`),
    children: <Tab />,
  }));
  return (
    <Page title={t('nav.consents')}>
      <Tabs items={items} />
    </Page>
  );
}
