/** The coverage of the draft roster and the adherence to the published one. */
import { Card, Empty, Progress } from 'antd';
import { useState, type ReactNode } from 'react';
import type { AdherenceView, RosterView } from '#appliance/business/workforce/staffing/schemas.ts';
import { HOUR_MS } from '#cluster/base/durations.ts';
import { sum } from '#cluster/base/lists.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { datesOf, DAY_SLOTS } from '#appliance/business/workforce/staffing/model/week.ts';
import { numberText } from '#cluster/base/formats.ts';
import { dayText, shareText } from './parts.tsx';
import { WeekChart } from './week-chart.tsx';

type DepartmentCoverage = RosterView['coverage'][number];
type Slots = DepartmentCoverage['slots'];

const shortHoursOf = (slots: Slots): number =>
  sum(slots.map(({ required, scheduled }) => Math.max(0, required - scheduled))) / 2;

/** Returns the share of the required agent hours that are scheduled. */
export function coverageText(slots: Slots): string {
  const requiredHours = sum(slots.map(({ required }) => required)) / 2;
  return shareText(requiredHours - shortHoursOf(slots), requiredHours);
}

/** Returns the hours in which a department needs an agent and has none. */
export function unstaffedHoursOf(slots: Slots): number {
  return slots.filter(({ required, scheduled }) => required > 0 && scheduled === 0).length / 2;
}

export function CoverageTab({
  week,
  roster,
}: {
  readonly week: string;
  readonly roster: RosterView;
}): ReactNode {
  const { t, department, skill } = useTranslator();
  const [selectedId, select] = useState<string>();
  const selected =
    roster.coverage.find(({ departmentId }) => departmentId === selectedId) ?? roster.coverage[0];
  if (selected === undefined) return <Empty description={t('roster.noCoverage')} />;
  const nameOf = ({ departmentId }: DepartmentCoverage): string => department(departmentId);
  const gapText = (hours: number): ReactNode => (hours === 0 ? '–' : <b className="bad-text">{hours}</b>);
  const skillGapsOf = (slots: Slots): string => {
    const missing = slots.flatMap(({ missingSkills }) => missingSkills);
    return [...new Set(missing)]
      .map((id) => `${skill(id)}: ${String(missing.filter((one) => one === id).length / 2)}`)
      .join(', ');
  };
  return (
    <>
      <Card size="small" title={nameOf(selected)} className="gap-below">
        <WeekChart
          isStepped
          label={t('roster.coverage')}
          week={week}
          series={[
            { name: t('roster.scheduledAgents'), data: selected.slots.map(({ scheduled }) => scheduled) },
            { name: t('staffing.agents'), data: selected.slots.map(({ required }) => required) },
          ]}
        />
      </Card>
      <DataTable<DepartmentCoverage>
        rowKey="departmentId"
        rows={roster.coverage}
        columns={[
          column(t('staffing.department'), (one) => (
            <button
              type="button"
              className="roster-cell roster-link"
              aria-pressed={one === selected}
              onClick={() => {
                select(one.departmentId);
              }}
            >
              {nameOf(one)}
            </button>
          )),
          column(t('roster.coverage'), ({ slots }) => coverageText(slots), { align: 'right' }),
          column(t('roster.unstaffed'), ({ slots }) => gapText(unstaffedHoursOf(slots)), { align: 'right' }),
          column(t('roster.skillGaps'), ({ slots }) => skillGapsOf(slots), {
            hidden: roster.coverage.every(({ slots }) => skillGapsOf(slots) === ''),
          }),
          {
            title: t('roster.shortHours'),
            children: datesOf(week).map((date, day) =>
              column(
                dayText(t, date),
                ({ slots }: DepartmentCoverage) =>
                  gapText(shortHoursOf(slots.slice(day * DAY_SLOTS, (day + 1) * DAY_SLOTS))),
                { align: 'right' },
              ),
            ),
          },
        ]}
      />
      <p className="hint">{t('roster.coverageHelp')}</p>
    </>
  );
}

export function AdherenceTab({ week }: { readonly week: string }): ReactNode {
  const { t, agent } = useTranslator();
  const query = useApi('GET /api/rosters/:week/adherence', { params: { week }, refetchInterval: 60_000 });
  const hoursColumn = (
    name: 'scheduled' | 'adherent' | 'notReady' | 'absent' | 'unscheduled',
    msOf: (row: AdherenceView) => number,
  ) =>
    column(t(`adherence.${name}`), (row: AdherenceView) => numberText(msOf(row) / HOUR_MS, 1), {
      align: 'right',
    });
  return (
    <QueryResult
      query={query}
      isEmpty={({ agents }) => agents.every(({ scheduledMs }) => scheduledMs === 0)}
      emptyText={t('adherence.none')}
    >
      {({ agents }) => (
        <>
          <DataTable<AdherenceView>
            rowKey="agentId"
            rows={agents}
            pageSize={50}
            columns={[
              column(t('roster.agent'), ({ agentId }) => agent(agentId)),
              column(
                t('adherence.title'),
                ({ adherentMs, scheduledMs }) =>
                  scheduledMs === 0 ? (
                    '–'
                  ) : (
                    <Progress
                      size="small"
                      status="normal"
                      aria-label={t('adherence.title')}
                      percent={Math.round((100 * adherentMs) / scheduledMs)}
                    />
                  ),
                { width: 260 },
              ),
              hoursColumn('scheduled', (row) => row.scheduledMs),
              hoursColumn('adherent', (row) => row.adherentMs),
              hoursColumn('notReady', (row) => row.notReadyMs),
              hoursColumn('absent', (row) => row.scheduledMs - row.adherentMs - row.notReadyMs),
              hoursColumn('unscheduled', (row) => row.unscheduledMs),
            ]}
          />
          <p className="hint">{t('adherence.help')}</p>
        </>
      )}
    </QueryResult>
  );
}
