/** One agent's queues, licences and courses, as the agent or a verifier sees them. */
import { UploadOutlined } from '@ant-design/icons';
import { Card, Collapse, Flex, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { supervises } from '#appliance/business/base/model/supervised.ts';
import type {
  AgentView,
  LicenceView,
  Overview,
  QueueStanding,
} from '#appliance/business/workforce/qualifications/schemas.ts';
import { dayOf } from '#cluster/base/calendar.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { CompletionDialog, QuizDialog, WithCourse } from './course-dialogs.tsx';
import { OverrideDialog, ReviewDialog, UploadDialog } from './licence-dialogs.tsx';
import { useReasons } from './notices.tsx';
import { LicenceTag, useChange } from './parts.tsx';
import './qualifications.css';

interface DetailProps {
  readonly agent: AgentView;
  readonly overview: Overview;
}

type Course = Overview['courses'][number];
type Attempt = ApiResponse<'GET /api/qualifications/agents/:agentId/attempts'>[number];

function Queues({ agent }: DetailProps): ReactNode {
  const { agentId, isOwn, queues, overrides } = agent;
  const { t, department } = useTranslator();
  const { account } = useSite();
  const reasonsOf = useReasons();
  const change = useChange();
  const { send } = useAction();
  const [overridden, setOverridden] = useState<string>();
  const overrideOf = (id: string) => overrides.find(({ departmentId }) => departmentId === id);
  const action = ({ departmentId, isBarred }: QueueStanding): ReactNode => {
    if (isOwn || !supervises(account, [departmentId])) return null;
    const end = (): void => {
      send(() =>
        change(
          callApi('DELETE /api/qualifications/agents/:agentId/overrides/:departmentId', {
            params: { agentId, departmentId },
          }),
        ),
      );
    };
    if (overrideOf(departmentId) !== undefined)
      return <SmallButton onClick={end}>{t('override.end')}</SmallButton>;
    return isBarred ? (
      <SmallButton onClick={() => setOverridden(departmentId)}>{t('override.grant')}</SmallButton>
    ) : null;
  };
  const columns: Column<QueueStanding>[] = [
    column(t('common.queue'), ({ departmentId }) => department(departmentId)),
    column(t('qualifications.routing'), ({ isBarred, exemption }) => (
      <Tag color={isBarred ? 'red' : exemption === null ? 'green' : 'gold'}>
        {t(isBarred ? 'qualifications.barred' : 'qualifications.eligible')}
      </Tag>
    )),
    column(t('common.reason'), (queue) => {
      const override = overrideOf(queue.departmentId);
      return (
        <Flex justify="space-between" gap={8}>
          <span>
            {reasonsOf(queue)}
            {override === undefined ? null : (
              <div className="hint">{`${override.grantedBy}: ${override.reason}`}</div>
            )}
          </span>
          {action(queue)}
        </Flex>
      );
    }),
  ];
  return (
    <Card size="small" title={t('common.queues')}>
      <DataTable
        rowKey="departmentId"
        columns={columns}
        rows={queues}
        emptyText={t('qualifications.noQueues')}
      />
      {overridden === undefined ? null : (
        <OverrideDialog agentId={agentId} departmentId={overridden} close={() => setOverridden(undefined)} />
      )}
    </Card>
  );
}

function Licences({ agent: { agentId, licences }, overview }: DetailProps): ReactNode {
  const t = useTexts();
  const [openedId, setOpenedId] = useState<string>();
  const opened = licences.find(({ licenceId }) => licenceId === openedId);
  const columns: Column<LicenceView>[] = [
    column(t('licence.number'), ({ licenceId, number }) => (
      <SmallButton aria-label={`${t('licence.title')} ${number}`} onClick={() => setOpenedId(licenceId)}>
        {number}
      </SmallButton>
    )),
    column(t('licence.scope'), ({ scope }) => t(`licenceScope.${scope}`)),
    column(t('licence.expiresOn'), 'expiresOn'),
    column(t('licence.state'), (licence) => (
      <>
        <LicenceTag licence={licence} /> <span className="hint">{licence.comment}</span>
      </>
    )),
  ];
  const upload = (
    <DialogButton size="small" type="primary" icon={<UploadOutlined />} label={t('licence.upload')}>
      {(close) => <UploadDialog agentId={agentId} close={close} />}
    </DialogButton>
  );
  return (
    <Card size="small" title={t('licence.title')} extra={upload}>
      <DataTable rowKey="licenceId" columns={columns} rows={licences} emptyText={t('licence.none')} />
      {opened === undefined ? null : (
        <ReviewDialog
          agentId={agentId}
          licence={opened}
          hasRegistry={overview.hasRegistry}
          close={() => setOpenedId(undefined)}
        />
      )}
    </Card>
  );
}

function Attempts({ agent: { agentId, isOwn }, overview }: DetailProps): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const change = useChange();
  const { send } = useAction();
  const query = useApi('GET /api/qualifications/agents/:agentId/attempts', { params: { agentId } });
  const withdraw = (attemptId: string): void => {
    send(() =>
      change(
        callApi('DELETE /api/qualifications/agents/:agentId/attempts/:attemptId', {
          params: { agentId, attemptId },
        }),
      ),
    );
  };
  const columns: Column<Attempt>[] = [
    column(t('course.date'), ({ wallMs }) => dayOf(wallMs, settings.zone)),
    column(
      t('course.title'),
      ({ courseId }) => overview.courses.find((one) => one.courseId === courseId)?.title,
    ),
    column(t('common.result'), ({ attemptId, percent, isPassed, recordedBy }) => {
      if (percent !== null) return t(isPassed ? 'course.passed' : 'course.failed', { percent });
      if (!isPassed) return t('course.withdrawn');
      return (
        <Flex justify="space-between" gap={8}>
          {t('course.recordedBy', { name: recordedBy })}
          {isOwn ? null : (
            <SmallButton onClick={() => withdraw(attemptId)}>{t('common.withdraw')}</SmallButton>
          )}
        </Flex>
      );
    }),
  ];
  return (
    <QueryResult query={query} isEmpty={({ length }) => length === 0}>
      {(attempts) => <DataTable rowKey="attemptId" pageSize={10} columns={columns} rows={attempts} />}
    </QueryResult>
  );
}

function Courses({ agent, overview }: DetailProps): ReactNode {
  const { agentId, isOwn, queues, completions } = agent;
  const { t, department } = useTranslator();
  const { settings } = useSite();
  const [openedId, setOpenedId] = useState<string>();
  const close = (): void => setOpenedId(undefined);
  const ownRules = overview.rules.filter((rule) =>
    queues.some(({ departmentId }) => departmentId === rule.departmentId),
  );
  const state = ({ courseId }: Course): ReactNode => {
    const completion = completions.find((one) => one.courseId === courseId);
    if (completion === undefined) return <Tag>{t('course.notTaken')}</Tag>;
    const { isValid, validUntilWallMs } = completion;
    if (validUntilWallMs === null) return <Tag color="green">{t('course.completed')}</Tag>;
    const date = dayOf(validUntilWallMs, settings.zone);
    return (
      <Tag color={isValid ? 'green' : 'red'}>
        {t(isValid ? 'common.validUntil' : 'course.expiredOn', { date })}
      </Tag>
    );
  };
  const label = t(isOwn ? 'course.take' : 'course.record');
  const columns: Column<Course>[] = [
    column(t('course.title'), 'title'),
    column(t('course.requiredBy'), ({ courseId }) =>
      ownRules
        .filter(({ courseIds }) => courseIds.includes(courseId))
        .map(({ departmentId }) => department(departmentId))
        .join(' · '),
    ),
    column(t('licence.state'), (course) => (
      <Flex justify="space-between" align="center" gap={8}>
        {state(course)}
        <SmallButton aria-label={`${label} ${course.title}`} onClick={() => setOpenedId(course.courseId)}>
          {label}
        </SmallButton>
      </Flex>
    )),
  ];
  const history = {
    key: 'attempts',
    label: t('course.history'),
    children: <Attempts agent={agent} overview={overview} />,
  };
  return (
    <Card size="small" title={t('qualifications.courses')}>
      <DataTable
        rowKey="courseId"
        columns={columns}
        rows={overview.courses.filter(({ isArchived }) => !isArchived)}
        emptyText={t('course.none')}
      />
      <Collapse ghost size="small" items={[history]} />
      {openedId === undefined ? null : isOwn ? (
        <WithCourse courseId={openedId}>
          {(course) => <QuizDialog courseId={openedId} course={course} close={close} />}
        </WithCourse>
      ) : (
        <CompletionDialog agentId={agentId} courseId={openedId} close={close} />
      )}
    </Card>
  );
}

export function AgentDetail(props: DetailProps): ReactNode {
  return (
    <Flex vertical gap={12}>
      <Queues {...props} />
      <Licences {...props} />
      <Courses {...props} />
    </Flex>
  );
}
