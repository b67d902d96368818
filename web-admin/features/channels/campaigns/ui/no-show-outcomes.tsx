/** The no-shows with and without a reminder, as a section of the Outcomes page. */
import { Card, Flex, Statistic } from 'antd';
import type { ReactNode } from 'react';
import type { Attendance } from '#appliance/business/channels/attendance/schemas.ts';
import { listDays, type Days } from '#cluster/base/calendar.ts';
import { numberText, percentText } from '#cluster/base/formats.ts';
import { sum } from '#cluster/base/lists.ts';
import { Chart } from '#web-admin/ui/chart.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';

const totalOf = (counts: readonly Attendance[]): number =>
  sum(counts.map(({ appointments }) => appointments));

function percentOf(counts: readonly Attendance[]): number | undefined {
  const total = totalOf(counts);
  return total === 0 ? undefined : (100 * sum(counts.map(({ noShows }) => noShows))) / total;
}

function NoShows({
  counts,
  days,
}: {
  readonly counts: readonly Attendance[];
  readonly days: Days;
}): ReactNode {
  const t = useTexts();
  const listed = listDays(days);
  const groups = [true, false].map((isReminded) => ({
    name: t(isReminded ? 'noShows.reminded' : 'noShows.notReminded'),
    own: counts.filter((count) => count.isReminded === isReminded),
  }));
  return (
    <>
      <Flex wrap gap={48} className="gap-below">
        {groups.map(({ name, own }) => (
          <Statistic
            key={name}
            title={t('noShows.of', { name, count: numberText(totalOf(own)) })}
            value={percentText(percentOf(own))}
          />
        ))}
      </Flex>
      <Chart
        label={t('noShows.title')}
        type="line"
        categories={listed.map((day) => day.slice(5))}
        format={(percent) => percentText(percent, 0)}
        series={groups.map(({ name, own }) => ({
          name,
          data: listed.map((day) => percentOf(own.filter((count) => count.day === day)) ?? null),
        }))}
      />
      <span className="hint">{t('noShows.help')}</span>
    </>
  );
}

export default function NoShowOutcomes({ days }: { readonly days: Days }): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/outcomes/no-shows', { query: { from: days[0], to: days[1] } });
  return (
    <Card size="small" title={t('noShows.title')}>
      <QueryResult query={query} emptyText={t('noShows.none')}>
        {(counts) => <NoShows counts={counts} days={days} />}
      </QueryResult>
    </Card>
  );
}
