/** What the ticket views share: labels, tags and queries. */
import './tickets.css';
import { keepPreviousData, useQueryClient } from '@tanstack/react-query';
import { Tag } from 'antd';
import type { ReactNode } from 'react';
import { INITIAL_FORMS } from '#appliance/business/patients/tickets/model/ticket-forms.ts';
import { findDueWallMs } from '#appliance/business/patients/tickets/model/ticket-rules.ts';
import type {
  TicketFilter,
  TicketForms,
  TicketSummary,
} from '#appliance/business/patients/tickets/schemas.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { StoredText } from '#web-admin/ui/stored-text.tsx';
import { minuteText } from '#cluster/base/formats.ts';
import { valueNamer } from '../model/name-values.ts';

interface TicketProps {
  readonly ticket: TicketSummary;
}

const REFRESH_MS = 15_000;
const PRIORITY_COLOURS = { urgent: 'red', high: 'orange', normal: 'default', low: 'default' } as const;
const STATUS_COLOURS = { open: 'gold', inProgress: 'blue', resolved: 'green', closed: 'default' } as const;

export function useTicketSearch(filter: TicketFilter) {
  return useApi('POST /api/tickets/search', {
    body: filter,
    placeholderData: keepPreviousData,
    // Each search for a patient is audited.
    refetchInterval: filter.search === undefined ? REFRESH_MS : false,
  });
}

export function useTicketSettings() {
  return useApi('GET /api/ticket-settings');
}

/** Many components on a page name types, and share one request. Until its response, the initial names apply. */
export function useTicketForms(): {
  readonly forms: TicketForms;
  readonly nameOf: (field: string, value: string) => string;
} {
  const { language, department } = useTranslator();
  const { data: forms = INITIAL_FORMS } = useApi('GET /api/ticket-forms', { staleTime: REFRESH_MS });
  return { forms, nameOf: valueNamer(forms, language, department) };
}

/** Returns a function that reloads every list and ticket on the page, or with `search` only the lists. */
export function useReloadTickets(): (part?: 'search') => Promise<void> {
  const client = useQueryClient();
  return (part) => client.invalidateQueries({ queryKey: ['tickets', ...(part === undefined ? [] : [part])] });
}

export function TypeName({ ticket: { type } }: TicketProps): ReactNode {
  return useTicketForms().nameOf('type', type);
}

export function Title({ ticket }: TicketProps): ReactNode {
  return (
    <>
      #{ticket.number}{' '}
      {ticket.subject === '' ? <TypeName ticket={ticket} /> : <StoredText text={ticket.subject} />}
    </>
  );
}

export function PriorityTag({ ticket: { priority } }: TicketProps): ReactNode {
  const t = useTexts();
  return <Tag color={PRIORITY_COLOURS[priority]}>{t(`ticketPriority.${priority}`)}</Tag>;
}

export function StatusTag({ ticket: { status } }: TicketProps): ReactNode {
  const t = useTexts();
  return <Tag color={STATUS_COLOURS[status]}>{t(`ticketStatus.${status}`)}</Tag>;
}

export function TicketCard({ ticket }: TicketProps): ReactNode {
  const { t, department } = useTranslator();
  return (
    <a className="ticket-card" href={`#/tickets/${ticket.ticketId}`}>
      <span className="ticket-state">
        <span className="hint">
          <TypeName ticket={ticket} />
        </span>
        <PriorityTag ticket={ticket} />
      </span>
      <b>
        <Title ticket={ticket} />
      </b>
      <span className="hint">
        {department(ticket.department)} ·{' '}
        {ticket.assignee === '' ? t('tickets.unassigned') : ticket.assigneeName}
      </span>
      <Due ticket={ticket} />
    </a>
  );
}

/** The next SLA deadline, or the rating once there is none. */
export function Due({ ticket }: TicketProps): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const dueWallMs = findDueWallMs(ticket);
  if (dueWallMs === undefined)
    return ticket.rating === null ? null : <span>{t('tickets.rated', { rating: ticket.rating })}</span>;
  const time = minuteText(dueWallMs, zone);
  if (dueWallMs <= nodeNowMs())
    return (
      <span className="bad-text">
        {t(ticket.isEscalated ? 'tickets.escalated' : 'tickets.overdue', { time })}
      </span>
    );
  return <span>{t(ticket.status === 'open' ? 'tickets.respondBy' : 'tickets.resolveBy', { time })}</span>;
}
