/** What the ticket views share: labels, tags and queries. */
import './tickets.css';
import { keepPreviousData, useQueryClient } from '@tanstack/react-query';
import { Tag } from 'antd';
import type { ReactNode } from 'react';
import { findDueWallMs } from '#appliance/business/patients/tickets/model/ticket-rules.ts';
import type { TicketFilter, TicketSummary } from '#appliance/business/patients/tickets/schemas.ts';
import { useTexts, type Texts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { minuteText } from '#cluster/base/formats.ts';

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

/** Returns a function that reloads every list and ticket on the page. */
export function useReloadTickets(): () => Promise<void> {
  const client = useQueryClient();
  return () => client.invalidateQueries({ queryKey: ['tickets'] });
}

export function titleOf(t: Texts, { subject, type }: TicketSummary): string {
  return subject === '' ? t(`ticketType.${type}`) : subject;
}

export function PriorityTag({ ticket: { priority } }: TicketProps): ReactNode {
  const t = useTexts();
  return <Tag color={PRIORITY_COLOURS[priority]}>{t(`ticketPriority.${priority}`)}</Tag>;
}

export function StatusTag({ ticket: { status } }: TicketProps): ReactNode {
  const t = useTexts();
  return <Tag color={STATUS_COLOURS[status]}>{t(`ticketStatus.${status}`)}</Tag>;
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
