/** Page for licences and training. An agent sees the own records; a verifier sees the agents, queues and courses. */
import { PlusOutlined } from '@ant-design/icons';
import { Alert, Button, Empty, Segmented, Tabs, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { AgentView, Overview } from '#appliance/business/workforce/qualifications/schemas.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { POLICY_EDITORS, VERIFIERS } from '#appliance/business/workforce/qualifications/model/roles.ts';
import { AgentDetail } from './agent-detail.tsx';
import { CourseEditor, NEW_COURSE, WithCourse } from './course-dialogs.tsx';
import { GapTags } from './notices.tsx';
import { isExpiring, LicenceTag, useOverview } from './parts.tsx';
import './qualifications.css';
import { PolicyDialog, RegistryDialog, RuleDialog } from './setting-dialogs.tsx';

interface TabProps {
  readonly overview: Overview;
}

type Rule = Overview['rules'][number];
type Course = Overview['courses'][number];
const FILTERS = {
  all: () => true,
  toVerify: ({ licences }) => licences.some(({ state, isRecheckDue }) => state === 'pending' || isRecheckDue),
  expiring: ({ licences }) => licences.some(isExpiring),
  unqualified: ({ queues }) => queues.some(({ gaps }) => gaps.length > 0),
} satisfies Record<string, (agent: AgentView) => boolean>;
type Filter = keyof typeof FILTERS;

function Agents({ overview }: TabProps): ReactNode {
  const { t, agent, department } = useTranslator();
  const [filter, setFilter] = useState<Filter>('all');
  const matching = (name: Filter): AgentView[] => overview.agents.filter(FILTERS[name]);
  const columns: Column<AgentView>[] = [
    column(t('common.agent'), ({ agentId }) => (
      <span className="qualification-line">
        {agent(agentId)} <span className="hint">{agentId}</span>
      </span>
    )),
    column(t('licence.title'), ({ licences }) =>
      licences
        .filter(({ state }) => state !== 'replaced')
        .map((licence) => (
          <div key={licence.licenceId} className="qualification-line">
            {t(`licenceScope.${licence.scope}`)} <span className="hint">{licence.expiresOn}</span>{' '}
            <LicenceTag licence={licence} />
          </div>
        )),
    ),
    column(t('common.queues'), ({ queues }) => (
      <>
        {queues
          .filter(({ gaps }) => gaps.length === 0)
          .map(({ departmentId }) => department(departmentId))
          .join(' · ')}
        <GapTags queues={queues} />
      </>
    )),
    column(t('common.actions'), ({ agentId }) => (
      <SmallButton aria-label={`${t('common.details')} ${agentId}`} href={`#/people/${agentId}`}>
        {t('common.details')}
      </SmallButton>
    )),
  ];
  const options = (Object.keys(FILTERS) as Filter[]).map((value) => ({
    value,
    label: `${t(`qualificationFilter.${value}`)} ${String(matching(value).length)}`,
  }));
  return (
    <>
      <Segmented
        className="gap-below"
        aria-label={t('licence.state')}
        options={options}
        value={filter}
        onChange={setFilter}
      />
      <DataTable
        rowKey="agentId"
        pageSize={50}
        columns={columns}
        rows={matching(filter)}
        emptyText={t('qualifications.noAgents')}
      />
    </>
  );
}

function Queues({ overview }: TabProps): ReactNode {
  const { t, department } = useTranslator();
  const [edited, setEdited] = useState<Rule>();
  const mayEdit = useHasRole(...POLICY_EDITORS);
  const nameOf = ({ departmentId }: Rule): string => department(departmentId);
  const columns: Column<Rule>[] = [
    column(t('common.queue'), nameOf),
    column(t('licence.title'), ({ isClinical, scopes }) => {
      if (!isClinical) return <span className="hint">{t('qualifications.notRequired')}</span>;
      return scopes.length === 0
        ? t('qualifications.anyScope')
        : scopes.map((scope) => t(`licenceScope.${scope}`)).join(' / ');
    }),
    column(t('qualifications.requiredCourses'), ({ courseIds }) =>
      overview.courses.flatMap(({ courseId, title }) =>
        courseIds.includes(courseId) ? <div key={courseId}>{title}</div> : [],
      ),
    ),
    column(t('qualifications.qualifiedAgents'), ({ departmentId }) => {
      const members = overview.agents.flatMap(({ queues }) =>
        queues.filter((queue) => queue.departmentId === departmentId),
      );
      return `${String(members.filter(({ gaps }) => gaps.length === 0).length)} / ${String(members.length)}`;
    }),
    column(t('common.actions'), (rule) => (
      <SmallButton
        disabled={!mayEdit}
        aria-label={`${t('common.edit')} ${nameOf(rule)}`}
        onClick={() => setEdited(rule)}
      >
        {t('common.edit')}
      </SmallButton>
    )),
  ];
  return (
    <>
      <p className="hint">{t('qualifications.queuesHelp')}</p>
      <DataTable rowKey="departmentId" pageSize={50} columns={columns} rows={overview.rules} />
      {edited === undefined ? null : (
        <RuleDialog rule={edited} overview={overview} close={() => setEdited(undefined)} />
      )}
    </>
  );
}

function Courses({ overview }: TabProps): ReactNode {
  const t = useTexts();
  const [edited, setEdited] = useState<{ readonly courseId: string; readonly isNew: boolean }>();
  const close = (): void => setEdited(undefined);
  const columns: Column<Course>[] = [
    column(t('course.title'), ({ title, isArchived }) => (
      <>
        {title} {isArchived ? <Tag>{t('course.archived')}</Tag> : null}
      </>
    )),
    column(t('course.questions'), 'questionCount'),
    column(t('course.validDays'), ({ validDays }) => validDays ?? '–'),
    column(
      t('course.completedBy'),
      ({ courseId }) =>
        overview.agents.filter(({ completions }) =>
          completions.some((one) => one.courseId === courseId && one.isValid),
        ).length,
    ),
    column(t('common.actions'), ({ courseId, title }) => (
      <SmallButton
        aria-label={`${t('common.edit')} ${title}`}
        onClick={() => setEdited({ courseId, isNew: false })}
      >
        {t('common.edit')}
      </SmallButton>
    )),
  ];
  return (
    <>
      <Button
        className="gap-below"
        icon={<PlusOutlined />}
        onClick={() => setEdited({ courseId: crypto.randomUUID(), isNew: true })}
      >
        {t('course.add')}
      </Button>
      <DataTable
        rowKey="courseId"
        pageSize={50}
        columns={columns}
        rows={overview.courses}
        emptyText={t('course.none')}
      />
      {edited === undefined ? null : edited.isNew ? (
        <CourseEditor courseId={edited.courseId} course={NEW_COURSE} close={close} />
      ) : (
        <WithCourse courseId={edited.courseId}>
          {(course) => <CourseEditor courseId={edited.courseId} course={course} close={close} />}
        </WithCourse>
      )}
    </>
  );
}

function Content({ overview }: TabProps): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const own = overview.agents.find(({ isOwn }) => isOwn);
  const ownDetail = own && <AgentDetail agent={own} overview={overview} />;
  if (!hasRole(account, ...VERIFIERS)) return ownDetail ?? <Empty description={t('seatPage.noAgent')} />;
  const { isInTransition, transitionEndsOn } = overview.policy;
  const tabs = [
    { key: 'agents', label: t('staff.agents'), children: <Agents overview={overview} /> },
    { key: 'queues', label: t('qualifications.requirements'), children: <Queues overview={overview} /> },
    { key: 'courses', label: t('qualifications.courses'), children: <Courses overview={overview} /> },
    ...(own === undefined ? [] : [{ key: 'own', label: t('qualifications.own'), children: ownDetail }]),
  ];
  return (
    <>
      {isInTransition && transitionEndsOn !== null ? (
        <Alert showIcon type="warning" title={t('qualifications.transition', { date: transitionEndsOn })} />
      ) : null}
      <Tabs items={tabs} />
    </>
  );
}

export default function QualificationsPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const query = useOverview();
  const [dialog, setDialog] = useState<'policy' | 'registry'>();
  const close = (): void => setDialog(undefined);
  return (
    <>
      <PageHead title={t('nav.qualifications')}>
        {hasRole(account, ...POLICY_EDITORS) ? (
          <span className="row-acts">
            <Button onClick={() => setDialog('policy')}>{t('qualifications.policy')}</Button>
            <Button onClick={() => setDialog('registry')}>{t('licence.registry')}</Button>
          </span>
        ) : null}
      </PageHead>
      {dialog === 'registry' ? <RegistryDialog close={close} /> : null}
      <QueryResult query={query}>
        {(overview) => (
          <>
            <Content overview={overview} />
            {dialog === 'policy' ? <PolicyDialog overview={overview} close={close} /> : null}
          </>
        )}
      </QueryResult>
    </>
  );
}
