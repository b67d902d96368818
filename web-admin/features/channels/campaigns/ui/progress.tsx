/** The state and the progress of a campaign. */
import { Progress, Tag } from 'antd';
import type { ReactNode } from 'react';
import type { CampaignProgress } from '#appliance/business/channels/campaigns/schemas.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { numberText } from '#cluster/base/formats.ts';

type Count = CampaignProgress['counts'][number];

export const REFRESH_MS = 5000;
const COLOURS: Readonly<Record<string, string>> = { running: 'blue', paused: 'gold', finished: 'green' };

export function countOf(
  { counts }: CampaignProgress,
  isCounted: (count: Count) => boolean = () => true,
): number {
  return counts.filter(isCounted).reduce((sum, { count }) => sum + count, 0);
}

export const isPending = ({ state }: Count): boolean => ['waiting', 'queued', 'sent'].includes(state);

/** A held or withheld recipient has a final state, but still waits for a person. */
const isOpen = (count: Count): boolean =>
  isPending(count) || count.result === 'held' || count.result === 'withheld';

export function StateTag({ campaign }: { readonly campaign: CampaignProgress }): ReactNode {
  const t = useTexts();
  const { state, isQuiet } = campaign;
  if (state === 'running' && campaign.obstacle !== null)
    return <Tag color="red">{t('campaign.blocked')}</Tag>;
  if (campaign.smsProblem !== null) return <Tag color="red">{t('smsHealth.degraded')}</Tag>;
  if (state === 'running' && countOf(campaign) > 0 && countOf(campaign, isOpen) === 0)
    return (
      <Tag color="green" title={t('campaign.upToDateHelp')}>
        {t('campaign.upToDate')}
      </Tag>
    );
  return (
    <Tag color={COLOURS[state] ?? 'default'}>
      {t(state === 'running' && isQuiet ? 'campaign.quietNow' : `campaignState.${state}`)}
    </Tag>
  );
}

export function ProgressBar({ campaign }: { readonly campaign: CampaignProgress }): ReactNode {
  const t = useTexts();
  const total = countOf(campaign);
  const done = total - countOf(campaign, isOpen);
  return (
    <Progress
      size="small"
      status="normal"
      aria-label={t('campaign.progress')}
      percent={total === 0 ? 0 : Math.floor((100 * done) / total)}
      format={() => `${numberText(done)} / ${numberText(total)}`}
    />
  );
}
