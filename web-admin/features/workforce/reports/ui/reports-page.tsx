/** Page for historical reports and their e-mail schedules. */
import { DownloadOutlined } from '@ant-design/icons';
import { keepPreviousData } from '@tanstack/react-query';
import { Alert, Button, Dropdown, Empty, Spin } from 'antd';
import { useState, type ReactNode } from 'react';
import type { Filter, Format, Report } from '#appliance/business/workforce/reports/schemas.ts';
import { lastDays } from '#cluster/base/calendar.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { download } from '#web-admin/ui/api.ts';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { SidePanelButton } from '#web-admin/ui/side-panel.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { DaysPicker } from '#web-admin/ui/days-picker.tsx';
import { Breakdowns, Trunks } from './breakdowns.tsx';
import { Distributions, HeatMap, Trend } from './charts.tsx';
import { ContactList, type DrillDown } from './contact-list.tsx';
import { CallOutcomes, Headlines } from './headlines.tsx';
import { OtherMetrics } from './metric-tiles.tsx';
import './reports.css';
import { ScheduleList } from './schedule-list.tsx';
import { SELECTIONS, SelectionInput, useWords, type Selection } from './selection.tsx';

const DEFAULT_DAYS = 30;
const REFRESH_MS = { usual: 60_000, catchingUp: 5000 } as const;
const FORMATS: readonly Format[] = ['xlsx', 'csv', 'pdf'];

function ReportBody({ report }: { readonly report: Report }): ReactNode {
  const words = useWords();
  const [drillDown, setDrillDown] = useState<DrillDown>();
  const props = { report, drill: setDrillDown };
  const isEmpty = report.departments.length === 0 && report.agents.length === 0;
  const notices = [
    ...words.notices(report),
    ...(report.filter.agent === undefined ? [] : [words.t('reports.agentNotice')]),
  ];
  return (
    <div className="report">
      {notices.map((notice) => (
        <Alert key={notice} type="info" showIcon role="status" title={notice} />
      ))}
      {isEmpty ? (
        <Empty description={words.t('reports.empty')} />
      ) : (
        <>
          <Headlines {...props} />
          {(report.filter.channel ?? 'voice') === 'voice' ? <CallOutcomes {...props} /> : null}
          <Trend {...props} />
          <OtherMetrics {...props} />
          <HeatMap {...props} />
          <Distributions {...props} />
          <Breakdowns {...props} />
          <Trunks {...props} />
        </>
      )}
      {drillDown === undefined ? null : (
        <ContactList
          title={drillDown.title}
          drill={{ ...report.filter, ...drillDown.conditions }}
          close={() => setDrillDown(undefined)}
        />
      )}
    </div>
  );
}

export default function ReportsPage(): ReactNode {
  const { t, language } = useWords();
  const { zone } = useSite().settings;
  const [days, setDays] = useState(() => lastDays(DEFAULT_DAYS, nodeNowMs(), zone));
  const [selection, setSelection] = useState<Selection>({});
  const filter: Filter = { first: days[0], last: days[1], ...selection };
  const query = useApi('GET /api/reports', {
    query: filter,
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }) => REFRESH_MS[state.data?.isCatchingUp === true ? 'catchingUp' : 'usual'],
  });
  const { isBusy, notice, send } = useSubmission();
  const exportAs = (format: Format): void => {
    const name = `${t('reports.fileName')} ${days.join(' ')}.${format}`;
    send(() => download('POST /api/reports/export', { body: { ...filter, format, language } }, name));
  };
  const items = FORMATS.map((format) => ({
    key: format,
    label: format.toUpperCase(),
    onClick: () => exportAs(format),
  }));
  return (
    <>
      <PageHead title={t('nav.contactReports')}>
        <SidePanelButton path="reports/schedules" title={t('reportMail.title')}>
          <ScheduleList />
        </SidePanelButton>
      </PageHead>
      <div className="report-filters gap-below">
        <DaysPicker value={days} onChange={setDays} />
        {SELECTIONS.map((field) => (
          <SelectionInput
            key={field}
            field={field}
            value={selection[field]}
            onChange={(value) => setSelection({ ...selection, [field]: value })}
          />
        ))}
        <Dropdown trigger={['click']} menu={{ items }}>
          <Button icon={<DownloadOutlined aria-hidden />} loading={isBusy}>
            {t('reports.export')}
          </Button>
        </Dropdown>
        <span className="hint">{t('reports.zone', { zone })}</span>
      </div>
      {notice}
      <Spin spinning={query.isPlaceholderData} delay={200}>
        <QueryResult query={query}>{(report) => <ReportBody report={report} />}</QueryResult>
      </Spin>
    </>
  );
}
