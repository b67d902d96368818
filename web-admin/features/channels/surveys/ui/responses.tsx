/** The latest responses, with their comments and tickets. */
import { useQuery } from '@tanstack/react-query';
import { Table, Tag } from 'antd';
import type { ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { agentName, departmentName, useSite } from '#web-admin/ui/site-context.ts';
import type { SurveyFilter, SurveyResponse } from '../api.ts';

export function Responses({ filter }: { readonly filter: SurveyFilter }): ReactNode {
  const { t, language } = useI18n();
  const { directory, settings } = useSite();
  const query = useQuery({
    queryKey: ['surveys', 'responses', filter],
    queryFn: () => callApi('GET /api/surveys/responses', { query: filter }),
  });
  const columns = [
    {
      title: t('surveys.time'),
      render: (one: SurveyResponse) => timeText(one.answeredWallMs, settings.zone, true),
    },
    { title: t('surveys.channel'), render: (one: SurveyResponse) => t(`surveyChannel.${one.channel}`) },
    {
      title: t('surveys.department'),
      render: (one: SurveyResponse) => departmentName(directory, one.department, language),
    },
    { title: t('records.agent'), render: (one: SurveyResponse) => agentName(directory, one.agent) },
    {
      title: t('surveys.score'),
      sorter: (a: SurveyResponse, b: SurveyResponse) => a.score - b.score,
      render: ({ score }: SurveyResponse) => <Tag>{score} / 5</Tag>,
    },
    { title: t('questionKind.comment'), width: '35%', dataIndex: 'comment' },
    {
      title: t('surveys.ticket'),
      render: ({ ticketId }: SurveyResponse) =>
        ticketId === null ? null : <a href={`#/tickets/${ticketId}`}>{t('surveys.openTicket')}</a>,
    },
  ];
  return (
    <QueryResult query={query} isEmpty={({ length }) => length === 0} emptyText={t('surveys.noResults')}>
      {(responses) => (
        <Table
          size="small"
          rowKey="contactId"
          columns={columns}
          dataSource={responses}
          pagination={{ pageSize: 20, hideOnSinglePage: true, showSizeChanger: false }}
        />
      )}
    </QueryResult>
  );
}
