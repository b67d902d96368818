/** The coverage and completion of follow-up and the time to act on a worrying answer, as a section of the Outcomes page. */
import { Card, Col, Flex, Row, Statistic } from 'antd';
import type { ReactNode } from 'react';
import type { OutcomeWeek } from '#appliance/business/channels/programmes/schemas.ts';
import type { Days } from '#cluster/base/calendar.ts';
import { MINUTE_MS } from '#cluster/base/durations.ts';
import { percentText } from '#cluster/base/formats.ts';
import { sum } from '#cluster/base/lists.ts';
import { Chart } from '#web-admin/ui/chart.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';

type Count = Exclude<keyof OutcomeWeek, 'week' | 'responseMs'>;

const percentOf = (part: number, whole: number): number | undefined =>
  whole === 0 ? undefined : (100 * part) / whole;

function Weeks({ weeks }: { readonly weeks: readonly OutcomeWeek[] }): ReactNode {
  const t = useTexts();
  const total = (count: Count): number => sum(weeks.map((week) => week[count]));
  const rate = (name: string, part: Count, whole: Count) => ({
    name,
    overall: percentText(percentOf(total(part), total(whole))),
    data: weeks.map((week) => percentOf(week[part], week[whole]) ?? null),
  });
  const rates = [
    rate(t('programme.coverage'), 'reached', 'patients'),
    rate(t('programme.completion'), 'completed', 'questionnaires'),
  ];
  const categories = weeks.map(({ week }) => week.slice(5));
  const minutes = weeks.map(({ responseMs }) =>
    responseMs === null ? null : Math.round(responseMs / MINUTE_MS),
  );
  return (
    <>
      <Flex wrap gap={48} className="gap-below">
        <Statistic title={t('programme.duePatients')} value={total('patients')} />
        {rates.map(({ name, overall }) => (
          <Statistic key={name} title={name} value={overall} />
        ))}
        <Statistic title={t('programme.worrying')} value={total('tickets')} />
        <Statistic title={t('programme.late')} value={total('lateTickets')} />
      </Flex>
      <Row gutter={24}>
        <Col span={12}>
          <b>{t('programme.ratesTitle')}</b>
          <Chart
            label={t('programme.ratesTitle')}
            type="line"
            categories={categories}
            series={rates}
            max={100}
            format={(percent) => percentText(percent, 0)}
          />
        </Col>
        <Col span={12}>
          <b>{t('programme.timeToAct')}</b>
          <Chart
            label={t('programme.timeToAct')}
            type="bar"
            categories={categories}
            series={[{ name: t('programme.timeToAct'), data: minutes }]}
          />
        </Col>
      </Row>
      <p className="hint">{t('programme.ratesHelp')}</p>
    </>
  );
}

export default function FollowUpOutcomes({ days }: { readonly days: Days }): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/outcomes/follow-up', { query: { from: days[0], to: days[1] } });
  return (
    <Card size="small" title={t('programmeKind.clinical')}>
      <QueryResult
        query={query}
        isEmpty={(weeks) => weeks.every(({ patients, tickets }) => patients + tickets === 0)}
        emptyText={t('programme.noOutcomes')}
      >
        {(weeks) => <Weeks weeks={weeks} />}
      </QueryResult>
    </Card>
  );
}
