/** Lists the recipients of a campaign. Each query is audited, so the list is not refreshed automatically. */
import { Badge, Button, Input, Select, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import type { CampaignProgress } from '#appliance/business/channels/campaigns/schemas.ts';
import type { RecipientEntry } from '#cluster/contracts/campaigns.ts';
import {
  RECIPIENT_STATES,
  type RecipientResult,
  type RecipientState,
} from '#cluster/schema/campaign-states.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { codeText } from '#web-admin/ui/i18n.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, QueryTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { mayControl } from '../model/roles.ts';
import { countOf } from './progress.tsx';

const BADGES: Partial<Record<RecipientState, 'success' | 'error' | 'warning'>> = {
  delivered: 'success',
  failed: 'error',
  unknown: 'warning',
};

export function RecipientList(props: {
  readonly campaign: CampaignProgress;
  readonly reload: () => void;
}): ReactNode {
  const { campaign, reload } = props;
  const { isBusy, notice, send } = useSubmission();
  const mayDecide = mayControl(useSite().account, campaign.settings);
  const withheld = countOf(campaign, (one) => one.result === 'withheld');
  const { t, minute, phone } = useTranslator();
  const [state, setState] = useState<RecipientState>();
  const [result, setResult] = useState<RecipientResult>();
  const [number, setNumber] = useState('');
  const { id, counts, settings } = campaign;
  const body = { ...(state && { state }), ...(result && { result }), ...(number !== '' && { number }) };
  const query = useApi('POST /api/campaigns/:id/recipients', {
    params: { id },
    body,
    queryKey: ['campaigns', id, 'recipients', campaign.state, withheld, body],
  });
  const at = (wallMs: number | null): string => (wallMs === null ? '' : minute(wallMs));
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
  const changeOf = ({ notice: change }: RecipientEntry): ReactNode =>
    change && (
      <>
        {change.before} → {change.after ?? t('campaign.noticeCancelled')}
        {change.withheldFor && <div className="hint">{t(`withholding.${change.withheldFor}`)}</div>}
      </>
    );
  const decisionOf = ({ result: own, position }: RecipientEntry): ReactNode =>
    own === 'withheld' && (
      <Space>
        {(['sendWithheld', 'discardWithheld'] as const).map((action) => (
          <ConfirmButton
            key={action}
            size="small"
            disabled={isBusy}
            label={t(action === 'sendWithheld' ? 'campaign.sendOne' : 'campaign.discardOne')}
            question={t(`campaign.${action}Sure`)}
            onConfirm={() =>
              send(
                () =>
                  callApi('POST /api/campaigns/:id/control', { params: { id }, body: { action, position } }),
                reload,
              )
            }
          />
        ))}
      </Space>
    );
  return (
    <>
      {notice}
      <Space wrap className="gap-below">
        <Select<RecipientState>
          allowClear
          style={{ width: 200 }}
          aria-label={t('common.state')}
          placeholder={t('common.state')}
          onChange={setState}
          options={codeOptions(t, 'recipientState', RECIPIENT_STATES)}
        />
        <Select<RecipientResult>
          allowClear
          style={{ width: 260 }}
          aria-label={t('common.result')}
          placeholder={t('common.result')}
          onChange={setResult}
          options={codeOptions(t, 'campaignResult', [...new Set(counts.flatMap((one) => one.result ?? []))])}
        />
        <Input.Search
          allowClear
          aria-label={t('common.number')}
          placeholder={t('common.number')}
          onSearch={setNumber}
        />
        <Button onClick={() => void query.refetch()}>{t('common.refresh')}</Button>
        <span className="hint">{t('campaign.listHelp')}</span>
      </Space>
      <QueryTable<RecipientEntry>
        query={query}
        emptyText={t('campaign.noRecipients')}
        rowKey="position"
        pageSize={20}
        columns={[
          column(t('common.number'), (one) => phone(one.number)),
          column(t('common.patient'), 'name', { hidden: isBroadcast }),
          column(t('campaign.appointment'), (one) => at(one.appointmentWallMs), { hidden: isBroadcast }),
          column(t('campaign.cells'), (one) => one.cells, { hidden: query.data?.[0]?.cells === undefined }),
          column(t('campaign.notice'), changeOf, {
            hidden: query.data?.some((one) => one.notice !== null) !== true,
          }),
          column(t('campaign.channel'), (one) => t(`campaignChannel.${one.channel}`), {
            hidden: settings.channels.length === 1,
          }),
          column(t('common.state'), (one) => (
            <Badge
              style={{ whiteSpace: 'nowrap' }}
              status={BADGES[one.state] ?? 'default'}
              text={t(`recipientState.${one.state}`)}
            />
          )),
          column(t('common.result'), resultOf),
          column(t('campaign.attempts'), 'attempts'),
          column(t('campaign.changed'), (one) => at(one.changedWallMs)),
          column(t('common.action'), decisionOf, { hidden: !mayDecide || withheld === 0 }),
        ]}
      />
    </>
  );
}
