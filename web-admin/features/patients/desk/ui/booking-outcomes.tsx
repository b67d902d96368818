/** The bookings by channel, as a section of the Outcomes page. */
import { Card, Flex, Statistic } from 'antd';
import type { ReactNode } from 'react';
import type { BookingCount } from '#appliance/business/patients/appointments/schemas.ts';
import { listDays, type Days } from '#cluster/base/calendar.ts';
import { sum } from '#cluster/base/lists.ts';
import { Chart } from '#web-admin/ui/chart.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';

const CHANNELS: readonly BookingCount['channel'][] = ['call', 'ivr', 'chat', 'sms'];

function Bookings({
  counts,
  days,
}: {
  readonly counts: readonly BookingCount[];
  readonly days: Days;
}): ReactNode {
  const t = useTexts();
  const listed = listDays(days);
  const booked = new Map(counts.map((count) => [`${count.channel} ${count.day}`, count.booked]));
  const series = CHANNELS.map((channel) => ({
    name: t(`bookingChannel.${channel}`),
    data: listed.map((day) => booked.get(`${channel} ${day}`) ?? 0),
  }));
  return (
    <>
      <Flex wrap gap={48} className="gap-below">
        {series.map(({ name, data }) => (
          <Statistic key={name} title={name} value={sum(data)} />
        ))}
        <Statistic title={t('bookings.moved')} value={sum(counts.map(({ moved }) => moved))} />
      </Flex>
      <Chart
        label={t('bookings.title')}
        type="bar"
        categories={listed.map((day) => day.slice(5))}
        series={series}
      />
    </>
  );
}

export default function BookingOutcomes({ days }: { readonly days: Days }): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/outcomes/bookings', { query: { from: days[0], to: days[1] } });
  return (
    <Card size="small" title={t('bookings.title')}>
      <QueryResult query={query} emptyText={t('bookings.none')}>
        {(counts) => <Bookings counts={counts} days={days} />}
      </QueryResult>
    </Card>
  );
}
