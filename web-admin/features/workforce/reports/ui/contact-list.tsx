/** Lists and exports the contacts behind a figure. */
import { useInfiniteQuery } from '@tanstack/react-query';
import { Button, Drawer, Space, Tag } from 'antd';
import { type ReactNode } from 'react';
import { TICKET_READERS } from '#appliance/business/patients/tickets/model/ticket-rules.ts';
import type { Contact, Drill, Report } from '#appliance/business/workforce/reports/schemas.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, download } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, QueryTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { numberText } from '#cluster/base/formats.ts';
import { ContactLink } from '../../../telephony/calls/ui/contact-link.tsx';
import { secondsOf } from '../model/sheets.ts';
import { useWords } from './selection.tsx';

export interface DrillDown {
  readonly title: string;
  /** These apply in addition to the report's filter. */
  readonly conditions: Partial<Drill>;
}

export interface SectionProps {
  readonly report: Report;
  readonly drill: (drillDown: DrillDown) => void;
}

function ContactTime({ contact }: { readonly contact: Contact }): ReactNode {
  const { account, settings } = useSite();
  const { contactId, kind, channel, isDemo, canOpen, wallMs } = contact;
  const time = timeText(wallMs, settings.zone, true);
  if (isDemo || !canOpen) return time;
  if (kind === 'ticket')
    return hasRole(account, ...TICKET_READERS) ? <a href={`#/tickets/${contactId}`}>{time}</a> : time;
  return (
    <ContactLink contactId={contactId} channel={channel} isNewTab>
      {time}
    </ContactLink>
  );
}

export function ContactList({
  title,
  drill,
  close,
}: {
  readonly title: string;
  readonly drill: Drill;
  readonly close: () => void;
}): ReactNode {
  const { phone } = useTranslator();
  const words = useWords();
  const { t, language } = words;
  const query = useInfiniteQuery({
    queryKey: ['report contacts', drill],
    queryFn: ({ pageParam: cursor }) =>
      callApi('GET /api/reports/contacts', { query: cursor === '' ? drill : { ...drill, cursor } }),
    initialPageParam: '',
    getNextPageParam: ({ cursor }) => cursor,
    select: ({ pages }) => pages.flatMap(({ contacts }) => contacts),
  });
  const { isBusy, notice, send } = useSubmission();
  const exportAs = (format: 'xlsx' | 'csv'): void => {
    const name = `${t('reports.contacts')} ${drill.first} ${drill.last}.${format}`;
    const body = { ...drill, format, language };
    send(() => download('POST /api/reports/contacts/export', { body }, name));
  };
  const seconds = (ms: number | null): string => words.value(secondsOf(ms), 'seconds');
  const columns: Column<Contact>[] = [
    column(t('reportColumn.time'), (contact) => <ContactTime contact={contact} />),
    column(t('reportColumn.channels'), ({ channel }) => words.channel(channel)),
    column(t('reportColumn.number'), ({ number, isDemo }) =>
      isDemo ? <Tag>{t('reports.demo')}</Tag> : phone(number),
    ),
    column(t('reportColumn.departments'), ({ department }) => words.department(department)),
    column(t('reportColumn.agents'), ({ agent }) => words.agent(agent)),
    column(t('reportColumn.outcome'), (contact) => {
      const parts = [
        contact.kind === 'queue' ? '' : t(`reportKind.${contact.kind}`),
        contact.score ?? words.outcome(contact),
      ];
      return parts.filter((part) => part !== '').join(' · ');
    }),
    column(t('reportColumn.enquiry'), ({ enquiry }) => (enquiry === null ? '' : words.enquiry(enquiry))),
    column(t('reportColumn.wait'), ({ waitMs }) => seconds(waitMs)),
    column(t('reportColumn.talk'), ({ talkMs }) => seconds(talkMs)),
    column(t('reportColumn.mos'), ({ mos }) => (mos === null ? '' : numberText(mos, 1))),
  ];
  const exports = (['xlsx', 'csv'] as const).map((format) => (
    <Button key={format} loading={isBusy} onClick={() => exportAs(format)}>
      {t('reports.export')} {format.toUpperCase()}
    </Button>
  ));
  return (
    <Drawer open onClose={close} title={title} size="min(1140px, 94vw)" extra={<Space>{exports}</Space>}>
      {notice}
      <QueryTable
        query={query}
        emptyText={t('reports.noContacts')}
        rowKey={({ contactId, kind, part }) => `${contactId} ${kind} ${String(part)}`}
        columns={columns}
      />
      {query.hasNextPage ? (
        <Button
          className="gap-above"
          loading={query.isFetchingNextPage}
          onClick={() => void query.fetchNextPage()}
        >
          {t('common.loadMore')}
        </Button>
      ) : null}
    </Drawer>
  );
}
