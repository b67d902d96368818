/** The pages for reminders and for broadcasts, which differ in the campaigns that they list. */
import { useQuery } from '@tanstack/react-query';
import { Button, Table, Tabs } from 'antd';
import { useState, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import type { CampaignProgress } from '#cluster/contracts/campaigns.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { OptOuts } from '../../sms/ui/opt-outs.tsx';
import { managersOf } from '../model/roles.ts';
import { CampaignDetail } from './campaign-detail.tsx';
import { CampaignForm, newSettings } from './campaign-form.tsx';
import { countOf, ProgressBar, REFRESH_MS, StateTag } from './progress.tsx';

type Page = 'reminders' | 'broadcasts';

function CampaignList({ page }: { readonly page: Page }): ReactNode {
  const t = useTexts();
  const { settings: site } = useSite();
  const isBroadcasts = page === 'broadcasts';
  const query = useQuery({
    queryKey: ['campaigns'],
    queryFn: () => callApi('GET /api/campaigns'),
    select: (all) => all.filter(({ settings }) => (settings.kind === 'broadcast') === isBroadcasts),
    refetchInterval: REFRESH_MS,
  });
  return (
    <QueryResult query={query} isEmpty={(all) => all.length === 0} emptyText={t(`campaignNone.${page}`)}>
      {(campaigns) => (
        <Table<CampaignProgress>
          size="small"
          rowKey="id"
          dataSource={campaigns}
          pagination={{ pageSize: 20, showSizeChanger: false, hideOnSinglePage: true }}
          columns={[
            {
              title: t('campaignField.name'),
              render: (_, one) => <a href={`#/${page}/${one.id}`}>{one.settings.name}</a>,
            },
            {
              title: t('campaignField.kind'),
              render: (_, one) => t(`campaignKind.${one.settings.kind}`),
              hidden: isBroadcasts,
            },
            {
              title: t('campaignField.channels'),
              render: (_, one) =>
                one.settings.channels.map((channel) => t(`campaignChannel.${channel}`)).join(', '),
            },
            { title: t('campaign.state'), render: (_, one) => <StateTag campaign={one} /> },
            { title: t('campaign.progress'), width: 200, render: (_, one) => <ProgressBar campaign={one} /> },
            ...(['delivered', 'failed'] as const).map((state) => ({
              title: t(`recipientState.${state}`),
              render: (_: unknown, one: CampaignProgress) => countOf(one, (count) => count.state === state),
            })),
            {
              title: t('campaign.created'),
              render: (_, one) => timeText(one.createdWallMs, site.zone, true),
            },
          ]}
        />
      )}
    </QueryResult>
  );
}

export default function CampaignsPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const [location, navigate] = useLocation();
  const [isCreating, setCreating] = useState(false);
  const [, route, id = ''] = location.split('/');
  const page: Page = route === 'broadcasts' ? route : 'reminders';
  const kind = page === 'broadcasts' ? 'broadcast' : 'appointment';
  const show = (shown: string): void => {
    setCreating(false);
    navigate(`/${page}/${shown}`);
  };
  if (id !== '')
    return (
      <>
        <a href={`#/${page}`}>← {t(`nav.${page}`)}</a>
        <CampaignDetail key={id} id={id} show={show} />
      </>
    );
  return (
    <>
      <div className="page-head">
        <h1>{t(`nav.${page}`)}</h1>
        {hasRole(account, ...managersOf(kind)) && (
          <Button type="primary" onClick={() => setCreating(true)}>
            {t(kind === 'broadcast' ? 'campaign.newBroadcast' : 'campaign.newReminder')}
          </Button>
        )}
      </div>
      <p className="hint">{t(`campaignHelp.${page}`)}</p>
      <Tabs
        items={[
          { key: 'campaigns', label: t(`nav.${page}`), children: <CampaignList page={page} /> },
          { key: 'doNotContact', label: t('campaign.doNotContact'), children: <OptOuts /> },
        ]}
      />
      {isCreating && (
        <CampaignForm initial={newSettings(kind)} saved={show} close={() => setCreating(false)} />
      )}
    </>
  );
}
