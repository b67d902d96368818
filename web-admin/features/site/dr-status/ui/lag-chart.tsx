/** Line chart of the replication lag. A period that could not be measured is a gap. */
import type { ReactNode } from 'react';
import { timeText } from '#web-admin/ui/clock.ts';
import { EChart } from '#web-admin/ui/echart.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import type { DrStatus } from '../schemas.ts';

export function LagChart({ trend }: Pick<DrStatus, 'trend'>): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const seriesOf = (name: string, lagsMs: readonly (number | null)[]) => ({
    name,
    type: 'line',
    showSymbol: false,
    data: lagsMs.map((ms) => (ms === null ? null : Math.round(ms / 100) / 10)),
  });
  const option = {
    color: ['#2fb3a3', '#e0a030'],
    grid: { left: 48, right: 32, top: 36, bottom: 24 },
    legend: { top: 0 },
    tooltip: { trigger: 'axis', renderMode: 'richText' },
    xAxis: {
      type: 'category',
      boundaryGap: false,
      data: trend.map(({ wallMs }) => timeText(wallMs, settings.zone)),
    },
    yAxis: { type: 'value', minInterval: 1 },
    series: [
      seriesOf(
        t('drStatus.store'),
        trend.map(({ storeMs }) => storeMs),
      ),
      seriesOf(
        t('drStatus.recordings'),
        trend.map(({ recordingsMs }) => recordingsMs),
      ),
    ],
  };

  return <EChart option={option} label={t('drStatus.trend')} />;
}
