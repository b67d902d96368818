/** Scores and weekly trends for each agent, and the reviews behind them. */
import { Button, Card } from 'antd';
import { useMemo, useState, type ReactNode } from 'react';
import type { AgentScores, ReviewSummary } from '#appliance/business/workforce/quality/schemas.ts';
import { dayOf, lastDays, periodOf } from '#cluster/base/calendar.ts';
import { DaysPicker } from '#web-admin/ui/days-picker.tsx';
import { EChart } from '#web-admin/ui/echart.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { agentName, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { numberText, percentText } from '#cluster/base/formats.ts';
import { Score, useCallColumns } from './parts.tsx';

/** Twelve whole weeks. */
const DEFAULT_DAYS = 84;
/** More lines cannot be told apart. */
const COLOURS = ['#2fb3a3', '#e0a33a', '#5b8def', '#e5484d', '#a078e0', '#8b98a5'];

function Trend({ agents }: { readonly agents: readonly AgentScores[] }): ReactNode {
  const t = useTexts();
  const { directory, settings } = useSite();
  const option = useMemo(() => {
    const shown = agents.toSorted((a, b) => a.average - b.average).slice(0, COLOURS.length);
    const starts = [...new Set(shown.flatMap(({ weeks }) => weeks.map(({ fromWallMs }) => fromWallMs)))].sort(
      (a, b) => a - b,
    );
    return {
      color: COLOURS,
      grid: { left: 36, right: 12, top: 34, bottom: 24 },
      legend: { top: 0, left: 0 },
      tooltip: { trigger: 'axis' },
      xAxis: { type: 'category', data: starts.map((wallMs) => dayOf(wallMs, settings.zone).slice(5)) },
      yAxis: { type: 'value', scale: true, max: 100, splitNumber: 3 },
      series: shown.map(({ agentId, weeks }) => ({
        type: 'line',
        name: agentName(directory, agentId),
        connectNulls: true,
        data: starts.map((start) => {
          const week = weeks.find(({ fromWallMs }) => fromWallMs === start);
          return week === undefined ? null : numberText(week.average, 1);
        }),
      })),
    };
  }, [agents, directory, settings.zone]);
  const title =
    agents.length > COLOURS.length ? t('quality.trendLowest', { count: COLOURS.length }) : t('quality.trend');
  return (
    <Card size="small" title={title}>
      <EChart option={option} label={title} />
    </Card>
  );
}

export function Scores(): ReactNode {
  const t = useTexts();
  const { directory, settings } = useSite();
  const [days, setDays] = useState(() => lastDays(DEFAULT_DAYS, nodeNowMs(), settings.zone));
  const [agent, setAgent] = useState<string>();
  const query = useApi('GET /api/quality/scores', {
    query: { ...periodOf(days, settings.zone), ...(agent === undefined ? {} : { agent }) },
  });
  const agentColumns: Column<AgentScores>[] = [
    column(t('common.agent'), ({ agentId }) => (
      <button type="button" className="plain-link" onClick={() => setAgent(agentId)}>
        {agentName(directory, agentId)}
      </button>
    )),
    column(t('quality.reviews'), 'reviews'),
    column(t('quality.average'), ({ average }) => numberText(average, 1)),
    column(t('quality.passRate'), ({ passed, reviews }) => percentText((100 * passed) / reviews, 0)),
  ];
  const reviewColumns: Column<ReviewSummary>[] = [
    ...useCallColumns<ReviewSummary>(),
    column(t('quality.reviewer'), 'reviewer'),
    column(t('quality.score'), ({ score, passMark }) => <Score score={score} passMark={passMark} />),
  ];
  return (
    <>
      <div className="row-acts gap-below">
        <DaysPicker value={days} onChange={setDays} />
        {agent === undefined ? null : (
          <Button onClick={() => setAgent(undefined)}>{t('quality.allAgents')}</Button>
        )}
      </div>
      <QueryResult
        query={query}
        isEmpty={({ reviews }) => reviews.length === 0}
        emptyText={t('quality.noScores')}
      >
        {({ agents, reviews }) => (
          <>
            <div className="quality-columns gap-below">
              <DataTable rowKey="agentId" columns={agentColumns} rows={agents} pageSize={6} />
              <Trend agents={agents} />
            </div>
            <DataTable rowKey="callId" columns={reviewColumns} rows={reviews} pageSize={20} />
          </>
        )}
      </QueryResult>
    </>
  );
}
