/** Lists the recipients of a campaign. Each query is audited, so the list is not refreshed automatically. */
import { useQuery } from '@tanstack/react-query';
import { Badge, Button, Input, Select, Space, Table } from 'antd';
import { useState, type ReactNode } from 'react';
import type { CampaignProgress, RecipientEntry } from '#cluster/contracts/campaigns.ts';
import {
  RECIPIENT_STATES,
  type RecipientResult,
  type RecipientState,
} from '#firmware-config/schema/campaign-states.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';

const BADGES: Partial<Record<RecipientState, 'success' | 'error' | 'warning'>> = {
  delivered: 'success',
  failed: 'error',
  unknown: 'warning',
};

export function RecipientList({ campaign }: { readonly campaign: CampaignProgress }): ReactNode {
  const t = useTexts();
  const { settings: site } = useSite();
  const [state, setState] = useState<RecipientState>();
  const [result, setResult] = useState<RecipientResult>();
  const [number, setNumber] = useState('');
  const { id, counts, settings } = campaign;
  const body = { ...(state && { state }), ...(result && { result }), ...(number !== '' && { number }) };
  const query = useQuery({
    queryKey: ['campaigns', id, 'recipients', campaign.state, body],
    queryFn: () => callApi('POST /api/campaigns/:id/recipients', { params: { id }, body }),
  });
  const at = (wallMs: number | null): string =>
    wallMs === null ? '' : timeText(wallMs, site.zone, true).slice(0, -3);
  const isBroadcast = settings.kind === 'broadcast';
  const resultOf = (one: RecipientEntry): ReactNode => (
    <Space wrap>
      {one.result && t(`campaignResult.${one.result}`)}
      {one.writeState && codeText(t, 'campaignWrite', one.writeState)}
      <span className="hint">
        {one.problem !== one.result && codeText(t, 'sendProblem', one.problem ?? '')} {one.agent}{' '}
        {one.state === 'waiting' &&
          one.dueWallMs > query.dataUpdatedAt &&
          t('campaign.dueAt', { time: at(one.dueWallMs) })}
      </span>
    </Space>
  );
  return (
    <>
      <Space wrap className="gap-below">
        <Select<RecipientState>
          allowClear
          style={{ width: 200 }}
          aria-label={t('campaign.state')}
          placeholder={t('campaign.state')}
          onChange={setState}
          options={RECIPIENT_STATES.map((value) => ({ value, label: t(`recipientState.${value}`) }))}
        />
        <Select<RecipientResult>
          allowClear
          style={{ width: 260 }}
          aria-label={t('campaign.result')}
          placeholder={t('campaign.result')}
          onChange={setResult}
          options={[...new Set(counts.flatMap((one) => one.result ?? []))].map((value) => ({
            value,
            label: t(`campaignResult.${value}`),
          }))}
        />
        <Input.Search
          allowClear
          aria-label={t('campaign.number')}
          placeholder={t('campaign.number')}
          onSearch={setNumber}
        />
        <Button onClick={() => void query.refetch()}>{t('campaign.refresh')}</Button>
        <span className="hint">{t('campaign.listHelp')}</span>
      </Space>
      <QueryResult query={query} isEmpty={(all) => all.length === 0} emptyText={t('campaign.noRecipients')}>
        {(entries) => (
          <Table<RecipientEntry>
            size="small"
            rowKey="position"
            dataSource={entries}
            pagination={{ pageSize: 20, showSizeChanger: false, hideOnSinglePage: true }}
            columns={[
              { title: t('campaign.number'), dataIndex: 'number' },
              { title: t('campaign.patient'), dataIndex: 'name', hidden: isBroadcast },
              {
                title: t('campaign.appointment'),
                render: (_, one) => at(one.appointmentWallMs),
                hidden: isBroadcast,
              },
              {
                title: t('campaign.channel'),
                render: (_, one) => t(`campaignChannel.${one.channel}`),
                hidden: settings.channels.length === 1,
              },
              {
                title: t('campaign.state'),
                render: (_, one) => (
                  <Badge
                    style={{ whiteSpace: 'nowrap' }}
                    status={BADGES[one.state] ?? 'default'}
                    text={t(`recipientState.${one.state}`)}
                  />
                ),
              },
              { title: t('campaign.result'), render: (_, one) => resultOf(one) },
              { title: t('campaign.attempts'), dataIndex: 'attempts' },
              { title: t('campaign.changed'), render: (_, one) => at(one.changedWallMs) },
            ]}
          />
        )}
      </QueryResult>
    </>
  );
}
