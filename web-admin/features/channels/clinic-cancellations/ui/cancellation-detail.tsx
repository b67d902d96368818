/** One clinic cancellation: its progress, and the outcome for each patient. */
import { keepPreviousData } from '@tanstack/react-query';
import { Badge, Button, Card, Flex, Radio, Space, Statistic } from 'antd';
import { useState, type ReactNode } from 'react';
import {
  NOTICE_OUTCOMES,
  noticeOutcomeOf,
  type NoticeOutcome,
} from '#appliance/business/channels/campaigns/model/notice-outcome.ts';
import type { CampaignProgress } from '#appliance/business/channels/campaigns/schemas.ts';
import type { RecipientEntry } from '#cluster/contracts/campaigns.ts';
import type { CampaignChannel } from '#cluster/schema/campaign-states.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, download } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, QueryTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { RECIPIENTS_MAX } from '../../campaigns/model/limits.ts';
import { REMINDER_MANAGERS } from '../../campaigns/model/roles.ts';
import { countOf, ProgressBar, REFRESH_MS, StateTag } from '../../campaigns/ui/progress.tsx';

interface Props {
  readonly campaign: CampaignProgress;
  readonly reload: () => Promise<unknown>;
}

const BADGES = {
  pending: 'processing',
  acknowledged: 'success',
  unreachable: 'error',
  notNeeded: 'default',
} as const;

export function countOutcome(campaign: CampaignProgress, outcome: NoticeOutcome): number {
  return countOf(campaign, (count) => noticeOutcomeOf(count) === outcome);
}

function Controls({ campaign, reload }: Props): ReactNode {
  const { t } = useTranslator();
  const { isBusy, notice, send } = useSubmission();
  const isManager = useHasRole(...REMINDER_MANAGERS);
  const { id, state, settings } = campaign;
  const control = (action: 'resume' | 'stop') => (): void =>
    send(() => callApi('POST /api/campaigns/:id/control', { params: { id }, body: { action } }).then(reload));
  const saveReport = (): void =>
    send(() => download('GET /api/campaigns/:id/report', { params: { id } }, `delivery-report-${id}.csv`));
  return (
    <>
      <PageHead
        title={
          <>
            {settings.name} <StateTag campaign={campaign} />
          </>
        }
      >
        <Space wrap>
          {isManager && state === 'paused' && (
            <Button type="primary" disabled={isBusy} onClick={control('resume')}>
              {t('campaign.resume')}
            </Button>
          )}
          {isManager && (state === 'running' || state === 'paused') && (
            <ConfirmButton
              disabled={isBusy}
              label={t('clinic.withdraw')}
              question={t('clinic.withdrawSure')}
              onConfirm={control('stop')}
            />
          )}
          <Button disabled={isBusy} onClick={saveReport}>
            {t('campaign.report')}
          </Button>
        </Space>
      </PageHead>
      {notice}
    </>
  );
}

function Progress({ campaign }: Pick<Props, 'campaign'>): ReactNode {
  const { t } = useTranslator();
  const pendingOn = (channel: CampaignChannel): number =>
    countOf(campaign, (count) => count.channel === channel && noticeOutcomeOf(count) === 'pending');
  return (
    <Card size="small" className="gap-below">
      <Flex wrap gap={48}>
        {NOTICE_OUTCOMES.map((outcome) => (
          <Statistic
            key={outcome}
            title={t(`noticeOutcome.${outcome}`)}
            value={countOutcome(campaign, outcome)}
          />
        ))}
      </Flex>
      <ProgressBar campaign={campaign} />
      {countOutcome(campaign, 'pending') > 0 && (
        <span className="hint">
          {t('clinic.steps', { sms: pendingOn('sms'), call: pendingOn('call'), agent: pendingOn('agent') })}
        </span>
      )}
    </Card>
  );
}

function Patients({ campaign: { id, counts }, reload }: Props): ReactNode {
  const { t, minute, phone } = useTranslator();
  const { isBusy, notice, send } = useSubmission();
  const isManager = useHasRole(...REMINDER_MANAGERS);
  const [shown, setShown] = useState<NoticeOutcome | 'all'>('all');
  const query = useApi('POST /api/campaigns/:id/recipients', {
    params: { id },
    body: { limit: RECIPIENTS_MAX },
    // Each read is audited, so the list is read again only when the counts have changed.
    queryKey: ['campaigns', id, 'recipients', counts],
    placeholderData: keepPreviousData,
    select: (all) => all.filter((one) => shown === 'all' || noticeOutcomeOf(one) === shown).toReversed(),
  });
  const stepOf = (one: RecipientEntry): string => {
    if (noticeOutcomeOf(one) !== 'pending') return '';
    const isLater = one.state === 'waiting' && one.dueWallMs > query.dataUpdatedAt;
    return `${t(`campaignChannel.${one.channel}`)} ${isLater ? minute(one.dueWallMs) : ''}`;
  };
  const informedButton = ({ position }: RecipientEntry): ReactNode => (
    <ConfirmButton
      size="small"
      disabled={isBusy}
      label={t('clinic.markInformed')}
      question={t('clinic.informedSure')}
      onConfirm={() =>
        send(() =>
          callApi('POST /api/clinic-cancellations/:id/informed', { params: { id }, body: { position } }).then(
            reload,
          ),
        )
      }
    />
  );
  return (
    <>
      <Radio.Group
        className="gap-below"
        optionType="button"
        value={shown}
        onChange={({ target }) => setShown(target.value as NoticeOutcome)}
        options={[
          { value: 'all', label: t('clinic.all') },
          ...codeOptions(t, 'noticeOutcome', NOTICE_OUTCOMES),
        ]}
      />
      {notice}
      <QueryTable<RecipientEntry>
        query={query}
        emptyText={t('campaign.noRecipients')}
        rowKey="position"
        pageSize={20}
        columns={[
          column(t('common.patient'), 'name'),
          column(t('common.number'), (one) => phone(one.number)),
          column(t('campaign.appointment'), (one) => minute(one.appointmentWallMs ?? 0)),
          column(t('common.state'), (one) => (
            <Badge
              style={{ whiteSpace: 'nowrap' }}
              status={BADGES[noticeOutcomeOf(one)]}
              text={t(`noticeOutcome.${noticeOutcomeOf(one)}`)}
            />
          )),
          column(t('common.result'), ({ result, agent }) => (
            <>
              {result && t(`campaignResult.${result}`)} <span className="hint">{agent}</span>
            </>
          )),
          column(t('clinic.step'), stepOf),
          column(
            t('common.action'),
            (one) => ['pending', 'unreachable'].includes(noticeOutcomeOf(one)) && informedButton(one),
            { hidden: !isManager },
          ),
        ]}
      />
    </>
  );
}

export function CancellationDetail({ id }: { readonly id: string }): ReactNode {
  const { t } = useTranslator();
  const query = useApi('GET /api/campaigns/:id', { params: { id }, refetchInterval: REFRESH_MS });
  return (
    <QueryResult query={query}>
      {(campaign) => {
        const unreachable = countOutcome(campaign, 'unreachable');
        return (
          <>
            <Controls campaign={campaign} reload={query.refetch} />
            <p className="hint">{t('clinic.hisHelp')}</p>
            {unreachable > 0 && (
              <Notice type="warning" title={t('clinic.unreachableHelp', { count: unreachable })} />
            )}
            <Progress campaign={campaign} />
            <Patients campaign={campaign} reload={query.refetch} />
          </>
        );
      }}
    </QueryResult>
  );
}
