/** Page for the alert history and the delivery channels. */
import { Tabs } from 'antd';
import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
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
    <>
      <h1>{t('nav.alerts')}</h1>
      <p className="hint">{t('alerts.help')}</p>
      <Tabs destroyOnHidden items={hasRole(account, ...CHANNEL_VIEWERS) ? [history, channels] : [history]} />
    </>
  );
}
