/** The latest responses, with their comments and tickets. */
import { Tag } from 'antd';
import type { ReactNode } from 'react';
import type { SurveyFilter, SurveyResponse } from '#appliance/business/channels/surveys/schemas.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, QueryTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ContactLink } from '../../../telephony/calls/ui/contact-link.tsx';

export function Responses({ filter }: { readonly filter: SurveyFilter }): ReactNode {
  const { t, dateTime, department, agent } = useTranslator();
  const query = useApi('GET /api/surveys/responses', { query: filter });
  const columns: Column<SurveyResponse>[] = [
    column(t('surveys.time'), (one) => (
      <ContactLink contactId={one.contactId} channel={one.channel}>
        {dateTime(one.answeredWallMs)}
      </ContactLink>
    )),
    column(t('surveys.channel'), (one) => t(`surveyChannel.${one.channel}`)),
    column(t('surveys.department'), (one) => department(one.department)),
    column(t('common.agent'), (one) => agent(one.agent)),
    column(t('surveys.score'), ({ score }) => <Tag>{score} / 5</Tag>, {
      sorter: (a: SurveyResponse, b: SurveyResponse) => a.score - b.score,
    }),
    column(t('questionKind.comment'), 'comment', { width: '35%' }),
    column(t('surveys.ticket'), ({ ticketId }) =>
      ticketId === null ? null : <a href={`#/tickets/${ticketId}`}>{t('surveys.openTicket')}</a>,
    ),
  ];
  return (
    <QueryTable
      query={query}
      emptyText={t('surveys.noResults')}
      rowKey="contactId"
      columns={columns}
      pageSize={20}
    />
  );
}
