/** One agent's queues, licences and courses, as the agent or a verifier sees them. */
import { UploadOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Button, Card, Collapse, Flex, Table, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { dateText } from '#web-admin/ui/clock.ts';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { departmentName, useSite } from '#web-admin/ui/site-context.ts';
import { supervises } from '#web-admin/auth/model/supervised.ts';
import type { AgentView, LicenceView, Overview, QueueStanding } from '../api.ts';
import { CompletionDialog, QuizDialog, WithCourse } from './course-dialogs.tsx';
import { OverrideDialog, ReviewDialog, UploadDialog } from './licence-dialogs.tsx';
import { useReasons } from './notices.tsx';
import { column, LicenceTag, useAction } from './parts.tsx';

interface DetailProps {
  readonly agent: AgentView;
  readonly overview: Overview;
}

type Course = Overview['courses'][number];
type Attempt = ApiResponse<'GET /api/qualifications/agents/:agentId/attempts'>[number];

function Queues({ agent }: DetailProps): ReactNode {
  const { agentId, isOwn, queues, overrides } = agent;
  const { t, language } = useI18n();
  const { account, directory } = useSite();
  const reasonsOf = useReasons();
  const act = useAction();
  const [overridden, setOverridden] = useState<string>();
  const overrideOf = (id: string) => overrides.find(({ departmentId }) => departmentId === id);
  const action = ({ departmentId, isBarred }: QueueStanding): ReactNode => {
    if (isOwn || !supervises(account, [departmentId])) return null;
    const end = (): void => {
      act(
        callApi('DELETE /api/qualifications/agents/:agentId/overrides/:departmentId', {
          params: { agentId, departmentId },
        }),
      );
    };
    if (overrideOf(departmentId) !== undefined)
      return (
        <Button size="small" onClick={end}>
          {t('override.end')}
        </Button>
      );
    return isBarred ? (
      <Button size="small" onClick={() => setOverridden(departmentId)}>
        {t('override.grant')}
      </Button>
    ) : null;
  };
  const columns = [
    column<QueueStanding>(t('qualifications.queue'), ({ departmentId }) =>
      departmentName(directory, departmentId, language),
    ),
    column<QueueStanding>(t('qualifications.routing'), ({ isBarred, exemption }) => (
      <Tag color={isBarred ? 'red' : exemption === null ? 'green' : 'gold'}>
        {t(isBarred ? 'qualifications.barred' : 'qualifications.eligible')}
      </Tag>
    )),
    column<QueueStanding>(t('qualifications.why'), (queue) => {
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
    <Card size="small" title={t('qualifications.queues')}>
      <Table
        size="small"
        rowKey="departmentId"
        pagination={false}
        columns={columns}
        dataSource={queues}
        locale={{ emptyText: t('qualifications.noQueues') }}
      />
      {overridden === undefined ? null : (
        <OverrideDialog agentId={agentId} departmentId={overridden} close={() => setOverridden(undefined)} />
      )}
    </Card>
  );
}

function Licences({ agent: { agentId, licences }, overview }: DetailProps): ReactNode {
  const t = useTexts();
  const [isUploading, setUploading] = useState(false);
  const [openedId, setOpenedId] = useState<string>();
  const opened = licences.find(({ licenceId }) => licenceId === openedId);
  const columns = [
    column<LicenceView>(t('licence.number'), ({ licenceId, number }) => (
      <Button
        size="small"
        aria-label={`${t('licence.title')} ${number}`}
        onClick={() => setOpenedId(licenceId)}
      >
        {number}
      </Button>
    )),
    column<LicenceView>(t('licence.scope'), ({ scope }) => t(`licenceScope.${scope}`)),
    column<LicenceView>(t('licence.expiresOn'), ({ expiresOn }) => expiresOn),
    column<LicenceView>(t('licence.state'), (licence) => (
      <>
        <LicenceTag licence={licence} /> <span className="hint">{licence.comment}</span>
      </>
    )),
  ];
  const upload = (
    <Button size="small" type="primary" icon={<UploadOutlined />} onClick={() => setUploading(true)}>
      {t('licence.upload')}
    </Button>
  );
  return (
    <Card size="small" title={t('licence.title')} extra={upload}>
      <Table
        size="small"
        rowKey="licenceId"
        pagination={false}
        columns={columns}
        dataSource={licences}
        locale={{ emptyText: t('licence.none') }}
      />
      {isUploading ? <UploadDialog agentId={agentId} close={() => setUploading(false)} /> : null}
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
  const act = useAction();
  const query = useQuery({
    queryKey: ['qualifications', 'attempts', agentId],
    queryFn: () => callApi('GET /api/qualifications/agents/:agentId/attempts', { params: { agentId } }),
  });
  const withdraw = (attemptId: string): void => {
    act(
      callApi('DELETE /api/qualifications/agents/:agentId/attempts/:attemptId', {
        params: { agentId, attemptId },
      }),
    );
  };
  const columns = [
    column<Attempt>(t('course.date'), ({ wallMs }) => dateText(wallMs, settings.zone)),
    column<Attempt>(
      t('course.title'),
      ({ courseId }) => overview.courses.find((one) => one.courseId === courseId)?.title,
    ),
    column<Attempt>(t('course.result'), ({ attemptId, percent, isPassed, recordedBy }) => {
      if (percent !== null) return t(isPassed ? 'course.passed' : 'course.failed', { percent });
      if (!isPassed) return t('course.withdrawn');
      return (
        <Flex justify="space-between" gap={8}>
          {t('course.recordedBy', { name: recordedBy })}
          {isOwn ? null : (
            <Button size="small" onClick={() => withdraw(attemptId)}>
              {t('course.withdraw')}
            </Button>
          )}
        </Flex>
      );
    }),
  ];
  return (
    <QueryResult query={query} isEmpty={({ length }) => length === 0}>
      {(attempts) => (
        <Table
          size="small"
          rowKey="attemptId"
          pagination={{ hideOnSinglePage: true, showSizeChanger: false }}
          columns={columns}
          dataSource={attempts}
        />
      )}
    </QueryResult>
  );
}

function Courses({ agent, overview }: DetailProps): ReactNode {
  const { agentId, isOwn, queues, completions } = agent;
  const { t, language } = useI18n();
  const { directory, settings } = useSite();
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
    const date = dateText(validUntilWallMs, settings.zone);
    return (
      <Tag color={isValid ? 'green' : 'red'}>
        {t(isValid ? 'course.validUntil' : 'course.expiredOn', { date })}
      </Tag>
    );
  };
  const label = t(isOwn ? 'course.take' : 'course.record');
  const columns = [
    column<Course>(t('course.title'), ({ title }) => title),
    column<Course>(t('course.requiredBy'), ({ courseId }) =>
      ownRules
        .filter(({ courseIds }) => courseIds.includes(courseId))
        .map(({ departmentId }) => departmentName(directory, departmentId, language))
        .join(' · '),
    ),
    column<Course>(t('licence.state'), (course) => (
      <Flex justify="space-between" align="center" gap={8}>
        {state(course)}
        <Button
          size="small"
          aria-label={`${label} ${course.title}`}
          onClick={() => setOpenedId(course.courseId)}
        >
          {label}
        </Button>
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
      <Table
        size="small"
        rowKey="courseId"
        pagination={false}
        columns={columns}
        dataSource={overview.courses.filter(({ isArchived }) => !isArchived)}
        locale={{ emptyText: t('course.none') }}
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
