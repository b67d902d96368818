/** The draft roster, with one row for each agent and one column for each day. */
import { WarningOutlined } from '@ant-design/icons';
import { Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { RosterAgent, RosterView } from '#appliance/business/workforce/staffing/schemas.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { agentName, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { hoursOf, isOnLeave } from '#appliance/business/workforce/staffing/model/shifts.ts';
import { datesOf } from '#appliance/business/workforce/staffing/model/week.ts';
import { DayMark } from '../../../telephony/calendar/ui/day-mark.tsx';
import { dayText, hoursText, shiftClass } from './parts.tsx';
import { AvailabilityDialog, DayDialog } from './roster-dialogs.tsx';

const PAGE_AGENTS = 50;

function Day({ agent, date }: { readonly agent: RosterAgent; readonly date: string }): ReactNode {
  const t = useTexts();
  const shifts = agent.shifts.filter((shift) => shift.date === date);
  if (shifts.length === 0)
    return (
      <span className="shift">
        {t(isOnLeave(agent.availability, date) ? 'roster.leave' : 'roster.dayOff')}
      </span>
    );
  return shifts.map((shift) => {
    const problems = shift.violations.map((violation) => t(`violation.${violation}`)).join(' ');
    return (
      <span
        key={shift.from}
        className={problems === '' ? shiftClass(shift.from) : 'shift shift-bad'}
        title={problems}
      >
        {problems === '' ? null : <WarningOutlined aria-label={problems} />} {hoursText(shift)}
      </span>
    );
  });
}

export function RosterGrid(props: {
  readonly week: string;
  readonly roster: RosterView;
  readonly again: () => void;
}): ReactNode {
  const { week, roster, again } = props;
  const { t, department } = useTranslator();
  const { directory } = useSite();
  /** Without a date, the agent's availability is being edited. */
  const [edited, setEdited] = useState<{ readonly agent: RosterAgent; readonly date: string | undefined }>();
  const close = (): void => {
    setEdited(undefined);
    again();
  };
  const cell = (agent: RosterAgent, date: string | undefined, content: ReactNode): ReactNode => (
    <button
      type="button"
      className="roster-cell"
      disabled={!agent.mayEdit}
      onClick={() => {
        setEdited({ agent, date });
      }}
    >
      {date === undefined ? null : (
        <span className="only-heard">{`${agentName(directory, agent.agentId)} ${date}`}</span>
      )}
      {content}
    </button>
  );
  const departmentsOf = (agentId: string): string =>
    (directory.agents.find(({ id }) => id === agentId)?.departments ?? []).map(department).join(', ');
  return (
    <>
      <DataTable<RosterAgent>
        className="roster-grid"
        rowKey="agentId"
        tableLayout="fixed"
        rows={roster.agents}
        pageSize={PAGE_AGENTS}
        emptyText={t('roster.noAgents')}
        columns={[
          column(
            t('roster.agent'),
            (agent) =>
              cell(
                agent,
                undefined,
                <span className="roster-agent" title={departmentsOf(agent.agentId)}>
                  <b>{agentName(directory, agent.agentId)}</b> {departmentsOf(agent.agentId)}
                </span>,
              ),
            { width: 230 },
          ),
          ...datesOf(week).map((date) =>
            column(
              <>
                {dayText(t, date)}
                <DayMark date={date} />
              </>,
              (agent: RosterAgent) => cell(agent, date, <Day agent={agent} date={date} />),
              { align: 'center' },
            ),
          ),
          column(
            t('roster.hours'),
            ({ shifts, hasUnpublishedChanges }) => (
              <>
                {hasUnpublishedChanges ? <Tag>{t('roster.draft')}</Tag> : null} {hoursOf(shifts)}
              </>
            ),
            { width: 104, align: 'right' },
          ),
        ]}
      />
      <p className="hint">{t('roster.gridHelp')}</p>
      {edited === undefined ? null : edited.date === undefined ? (
        <AvailabilityDialog agent={edited.agent} close={close} />
      ) : (
        <DayDialog
          week={week}
          date={edited.date}
          agent={edited.agent}
          patterns={roster.rules.patterns}
          close={close}
        />
      )}
    </>
  );
}
