/** Page for the alert history and the delivery channels. */
import { Tabs } from 'antd';
import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { CHANNEL_VIEWERS } from '../model/roles.ts';
import { AlertHistory } from './alert-history.tsx';
import { ChannelList } from './channel-list.tsx';

export default function AlertsPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const history = { key: 'history', label: t('alerts.history'), children: <AlertHistory /> };
  const channels = { key: 'channels', label: t('channels.title'), children: <ChannelList /> };
  return (
    <Page title={t('nav.alerts')} help={t('alerts.help')}>
      <Tabs destroyOnHidden items={hasRole(account, ...CHANNEL_VIEWERS) ? [history, channels] : [history]} />
    </Page>
  );
}
