/** The roster page, on which a supervisor proposes, edits and publishes a week's shifts. */
import { Alert, App, Button, Segmented, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import type { RosterView } from '#appliance/business/workforce/staffing/schemas.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, runJob } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { addDays } from '#cluster/base/calendar.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { RULE_EDITORS } from '#appliance/business/workforce/staffing/model/roles.ts';
import { AdherenceTab, CoverageTab, coverageText, unstaffedHoursOf } from './coverage.tsx';
import { useToday, useWeek, WeekPicker } from './parts.tsx';
import { RulesDialog } from './roster-dialogs.tsx';
import { RosterGrid } from './roster-grid.tsx';

const countViolations = (agents: RosterView['agents']): number =>
  agents.flatMap(({ shifts }) => shifts).filter(({ violations }) => violations.length > 0).length;

/** States whether the roster is published, and what is wrong with it. */
function Summary({ roster }: { readonly roster: RosterView }): ReactNode {
  const { t, department, minute } = useTranslator();
  const { directory } = useSite();
  const { agents, coverage, publishedWallMs } = roster;
  const changed = agents.filter(({ hasUnpublishedChanges }) => hasUnpublishedChanges).length;
  if (changed === 0 && publishedWallMs === null)
    return <Alert showIcon type="info" role="status" title={t('roster.empty')} />;
  const violations = countViolations(agents);
  const emergencyGaps = coverage.flatMap(({ departmentId, slots }) => {
    const hours = unstaffedHoursOf(slots);
    const isEmergency = directory.departments.some(
      (one) => one.id === departmentId && one.isEmergency === true,
    );
    return isEmergency && hours > 0
      ? t('roster.emergencyGap', { name: department(departmentId), hours })
      : [];
  });
  const sentences = [
    changed > 0 || publishedWallMs === null
      ? t('roster.unpublished', { count: changed })
      : t('roster.publishedAt', { time: minute(publishedWallMs) }),
    ...(coverage.length === 0
      ? []
      : [t('roster.coverageIs', { share: coverageText(coverage.flatMap(({ slots }) => slots)) })]),
    ...(violations === 0 ? [] : [t('roster.violations', { count: violations })]),
    ...emergencyGaps,
  ];
  const type = violations > 0 || emergencyGaps.length > 0 ? 'warning' : 'info';
  return <Alert showIcon type={type} role="status" title={sentences.join(' ')} />;
}

function Roster(props: {
  readonly week: string;
  readonly roster: RosterView;
  readonly again: () => void;
  readonly tab: string;
  readonly setTab: (tab: string) => void;
}): ReactNode {
  const { week, roster, again, tab, setTab } = props;
  const { revision } = roster;
  const t = useTexts();
  const { modal } = App.useApp();
  const { isBusy, notice, send } = useSubmission({ reload: again });
  const isOver = addDays(week, 6) <= useToday();
  const managed = roster.agents.filter(({ mayEdit }) => mayEdit);
  const hasChanges = managed.some(({ hasUnpublishedChanges }) => hasUnpublishedChanges);
  const fillButton = (source: 'proposal' | 'previousWeek' | 'published', isEnabled: boolean): ReactNode => {
    const fill = (): void => {
      send(
        () =>
          runJob(
            'POST /api/rosters/:week/fill',
            { params: { week }, body: { revision, source } },
            t(`rosterSource.${source}`),
          ),
        t('roster.filled'),
      );
    };
    return (
      <Button
        disabled={!isEnabled || isBusy || managed.length === 0}
        onClick={() => {
          if (hasChanges) modal.confirm({ title: t('roster.replaceSure'), onOk: fill });
          else fill();
        }}
      >
        {t(`rosterSource.${source}`)}
      </Button>
    );
  };
  const publish = (): void => {
    const count = countViolations(managed);
    modal.confirm({
      title: t('roster.publishSure'),
      content: count === 0 ? null : t('roster.acceptViolations', { count }),
      okText: t('roster.publish'),
      onOk: () => {
        const body = { revision, acceptViolations: count > 0 };
        send(
          () => callApi('POST /api/rosters/:week/publish', { params: { week }, body }),
          t('roster.published'),
        );
      },
    });
  };
  return (
    <>
      {notice}
      <Summary roster={roster} />
      <div className="page-head roster-tools">
        <Segmented
          aria-label={t('nav.roster')}
          value={tab}
          onChange={setTab}
          options={[
            { value: 'shifts', label: t('roster.shifts') },
            { value: 'coverage', label: t('roster.coverage') },
            { value: 'adherence', label: t('adherence.title') },
          ]}
        />
        <Space>
          {fillButton('proposal', !isOver)}
          {fillButton('previousWeek', !isOver)}
          {fillButton('published', hasChanges)}
          <Button type="primary" disabled={!hasChanges} loading={isBusy} onClick={publish}>
            {t('roster.publish')}
          </Button>
        </Space>
      </div>
      {tab === 'shifts' ? <RosterGrid week={week} roster={roster} again={again} /> : null}
      {tab === 'coverage' ? <CoverageTab week={week} roster={roster} /> : null}
      {tab === 'adherence' ? <AdherenceTab week={week} /> : null}
    </>
  );
}

export default function RosterPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const [week, setWeek] = useWeek(0);
  const [tab, setTab] = useState('shifts');
  const [isEditingRules, setEditingRules] = useState(false);
  const query = useApi('GET /api/rosters/:week', { params: { week } });
  const again = (): void => void query.refetch();
  return (
    <>
      <PageHead title={t('nav.roster')}>
        <Space size="large">
          {hasRole(account, ...RULE_EDITORS) ? (
            <Button
              onClick={() => {
                setEditingRules(true);
              }}
            >
              {t('roster.rules')}
            </Button>
          ) : null}
          <WeekPicker week={week} onChange={setWeek} />
        </Space>
      </PageHead>
      <QueryResult query={query}>
        {(roster) => (
          <Roster key={week} week={week} roster={roster} again={again} tab={tab} setTab={setTab} />
        )}
      </QueryResult>
      {isEditingRules && query.data !== undefined ? (
        <RulesDialog
          rules={query.data.rules}
          close={() => {
            setEditingRules(false);
            again();
          }}
        />
      ) : null}
    </>
  );
}
