/** Page for the fraud and risk rules: events and their trend, the number lists and the rule packs. */
import { Flex } from 'antd';
import type { ReactNode } from 'react';
import { Chart } from '#web-admin/ui/chart.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { SidePanelButton } from '#web-admin/ui/side-panel.tsx';
import { EventList } from './event-list.tsx';
import { NumberLists } from './number-lists.tsx';
import { PackList } from './pack-list.tsx';

export default function RiskPage(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/risk');
  return (
    <>
      <PageHead title={t('nav.risk')}>
        <Flex wrap gap={8}>
          <SidePanelButton path="risk/lists" title={t('risk.lists')}>
            <QueryResult query={query}>{({ listed }) => <NumberLists listed={listed} />}</QueryResult>
          </SidePanelButton>
          <SidePanelButton path="risk/packs" title={t('risk.packs')}>
            <PackList />
          </SidePanelButton>
        </Flex>
      </PageHead>
      <p className="hint">{t('risk.help')}</p>
      <QueryResult query={query}>
        {({ days, restrictions }) => (
          <>
            {days.filter((day) => day.callers + day.phones + day.staff > 0).length > 1 && (
              <Chart
                type="bar"
                label={t('risk.trend')}
                categories={days.map(({ date }) => date.slice(5))}
                series={(['callers', 'phones', 'staff'] as const).map((group) => ({
                  name: t(`riskGroup.${group}`),
                  data: days.map((day) => day[group]),
                }))}
              />
            )}
            <EventList restrictions={restrictions} />
          </>
        )}
      </QueryResult>
    </>
  );
}
