/** The tickets of the user's departments, as a list or a board. `#/tickets/<ID>` also opens one of them. */
import { Checkbox, Empty, Input, Segmented, Select } from 'antd';
import { useState, type ReactNode } from 'react';
import { useLocation, useRoute } from 'wouter';
import { AGENT_ROLES, callerScopeOf, isInScope } from '#appliance/business/base/model/roles.ts';
import { SLA_EDITORS } from '#appliance/business/patients/tickets/model/ticket-rules.ts';
import type { TicketFilter, TicketSummary } from '#appliance/business/patients/tickets/schemas.ts';
import {
  TICKET_PRIORITIES,
  TICKET_STATUSES,
  TICKET_TYPES,
  type TicketStatus,
} from '#cluster/schema/tickets.ts';
import { BulkTable } from '#web-admin/ui/bulk-table.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions, namedOptions } from '#web-admin/ui/options.ts';
import { useShortcut } from '#web-admin/ui/shortcuts.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { minuteText } from '#cluster/base/formats.ts';
import { ActionButton, usePageAction } from '#web-admin/ui/page-action.tsx';
import { SlaDialog } from './sla-dialog.tsx';
import { TicketDrawer } from './ticket-drawer.tsx';
import { NewTicket } from './ticket-forms.tsx';
import { Due, PriorityTag, StatusTag, titleOf, useReloadTickets, useTicketSearch } from './ticket-parts.tsx';
import { UNRESOLVED } from './todo.tsx';
import { useBulkActions } from './use-bulk-actions.tsx';

const PAGE_SIZE = 20;
const UNCLOSED: TicketStatus[] = ['open', 'inProgress', 'resolved'];

const linkTo = ({ ticketId }: TicketSummary): string => `#/tickets/${ticketId}`;

interface FiltersProps {
  readonly filter: TicketFilter;
  readonly hasStatus: boolean;
  readonly onChange: (filter: TicketFilter) => void;
}

function Filters({ filter, hasStatus, onChange }: FiltersProps): ReactNode {
  const { t, language } = useI18n();
  const { account, directory } = useSite();
  const set = (change: Partial<Record<keyof TicketFilter, unknown>>): void => {
    const entries = Object.entries({ ...filter, ...change }).filter(([, value]) => value !== undefined);
    onChange(Object.fromEntries(entries));
  };
  const select = (
    name: 'type' | 'priority' | 'department' | 'assignee',
    options: { value: string; label: string }[],
  ) => (
    <Select<string>
      allowClear
      aria-label={t(`ticketField.${name}`)}
      placeholder={t(`ticketField.${name}`)}
      popupMatchSelectWidth={false}
      options={options}
      value={filter[name] ?? null}
      onChange={(value) => {
        set({ [name]: value });
      }}
    />
  );
  const scope = callerScopeOf(account);
  const departments = directory.departments.filter(({ id }) => isInScope(scope, id));
  const statusOptions = [
    { value: UNCLOSED.join(), label: t('tickets.unclosed') },
    { value: UNRESOLVED.statuses.join(), label: t('tickets.unresolved') },
    ...codeOptions(t, 'ticketStatus', TICKET_STATUSES),
    { value: '', label: t('tickets.anyStatus') },
  ];
  return (
    <div className="ticket-filters">
      <Input.Search
        allowClear
        maxLength={40}
        aria-label={t('tickets.search')}
        placeholder={t('tickets.search')}
        onSearch={(text) => {
          // A search also finds closed tickets.
          set(
            text.trim() === ''
              ? { search: undefined, statuses: UNCLOSED }
              : { search: text, statuses: undefined },
          );
        }}
      />
      {hasStatus ? (
        <Select
          aria-label={t('ticketField.status')}
          popupMatchSelectWidth={false}
          value={filter.statuses?.join() ?? ''}
          options={statusOptions}
          onChange={(value) => {
            set({ statuses: value === '' ? undefined : value.split(',') });
          }}
        />
      ) : null}
      {select('department', namedOptions(departments, language))}
      {select('assignee', [
        { value: account.accountId, label: t('tickets.mine') },
        { value: '', label: t('tickets.unassigned') },
      ])}
      {select('type', codeOptions(t, 'ticketType', TICKET_TYPES))}
      {select('priority', codeOptions(t, 'ticketPriority', TICKET_PRIORITIES))}
      <Checkbox
        checked={filter.isOverdue === true}
        onChange={({ target }) => {
          set({ isOverdue: target.checked });
        }}
      >
        {t('tickets.onlyOverdue')}
      </Checkbox>
    </div>
  );
}

function List({ filter }: { readonly filter: TicketFilter }): ReactNode {
  const { t, department } = useTranslator();
  const { settings } = useSite();
  const actions = useBulkActions();
  const reload = useReloadTickets();
  const [page, setPage] = useState(1);
  const query = useTicketSearch({
    ...filter,
    order: 'due',
    offset: (page - 1) * PAGE_SIZE,
    limit: PAGE_SIZE,
  });
  const columns: Column<TicketSummary>[] = [
    column(t('ticketField.subject'), (ticket) => (
      <a className="wrap-anywhere" href={linkTo(ticket)}>
        #{ticket.number} {titleOf(t, ticket)}
      </a>
    )),
    column(t('ticketField.type'), ({ type }) => t(`ticketType.${type}`), { width: 100 }),
    column(t('ticketField.priority'), (ticket) => <PriorityTag ticket={ticket} />, { width: 80 }),
    column(t('ticketField.status'), (ticket) => <StatusTag ticket={ticket} />, { width: 100 }),
    column(t('ticketField.department'), (row) => department(row.department), { width: 115 }),
    column(t('ticketField.assignee'), ({ assigneeName }) => assigneeName, { width: 100 }),
    column(t('tickets.created'), ({ createdWallMs }) => minuteText(createdWallMs, settings.zone), {
      width: 146,
    }),
    column(t('tickets.due'), (ticket) => <Due ticket={ticket} />, { width: 146 }),
  ];
  return (
    <QueryResult query={query}>
      {({ tickets, total }) => (
        <BulkTable<TicketSummary>
          idOf={({ ticketId }) => ticketId}
          nameOf={({ number }) => `#${String(number)}`}
          actions={actions}
          reload={() => {
            setPage(1);
            void reload();
          }}
          columns={columns}
          rows={tickets}
          pagination={{
            current: page,
            pageSize: PAGE_SIZE,
            total,
            showSizeChanger: false,
            showTotal: (count) => t('tickets.total', { count }),
            onChange: setPage,
          }}
          emptyText={<Empty description={t('tickets.none')} />}
        />
      )}
    </QueryResult>
  );
}

function BoardColumn({
  filter,
  status,
}: {
  readonly filter: TicketFilter;
  readonly status: TicketStatus;
}): ReactNode {
  const { t, department } = useTranslator();
  const query = useTicketSearch({ ...filter, statuses: [status], order: 'due', limit: PAGE_SIZE });
  return (
    <section aria-label={t(`ticketStatus.${status}`)}>
      <h2>
        {t(`ticketStatus.${status}`)} <span className="hint">{query.data?.total}</span>
      </h2>
      <QueryResult query={query}>
        {({ tickets, total }) => (
          <>
            {tickets.map((ticket) => (
              <a key={ticket.ticketId} className="ticket-card" href={linkTo(ticket)}>
                <span className="ticket-state">
                  <span className="hint">#{ticket.number}</span>
                  <PriorityTag ticket={ticket} />
                </span>
                <b>{titleOf(t, ticket)}</b>
                <span className="hint">
                  {department(ticket.department)} ·{' '}
                  {ticket.assignee === '' ? t('tickets.unassigned') : ticket.assigneeName}
                </span>
                <Due ticket={ticket} />
              </a>
            ))}
            {total > tickets.length ? (
              <p className="hint">{t('tickets.more', { count: total - tickets.length })}</p>
            ) : null}
          </>
        )}
      </QueryResult>
    </section>
  );
}

export default function TicketsPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const [, navigate] = useLocation();
  const ticketId = useRoute('/tickets/:ticketId')[1]?.ticketId;
  const [view, setView] = useState<'list' | 'board'>('list');
  const [filter, setFilter] = useState<TicketFilter>({ statuses: UNCLOSED });
  const [dialog, setDialog] = useState<'new' | 'sla'>();
  const show = (name?: 'new' | 'sla') => () => {
    setDialog(name);
  };
  const mayOpen = hasRole(account, ...AGENT_ROLES);
  usePageAction('todo.ownTickets', () => setFilter({ ...UNRESOLVED, assignee: account.accountId }));
  usePageAction('todo.overdueTickets', () => setFilter({ ...UNRESOLVED, isOverdue: true }));
  useShortcut('Alt+T', t('tickets.new'), show('new'), mayOpen);
  return (
    <>
      <PageHead title={t('nav.tickets')}>
        <span className="row-acts">
          <Segmented
            aria-label={t('tickets.view')}
            value={view}
            onChange={setView}
            options={[
              { value: 'list', label: t('tickets.list') },
              { value: 'board', label: t('tickets.board') },
            ]}
          />
          {hasRole(account, ...SLA_EDITORS) ? (
            <ActionButton action="tickets.sla" onClick={show('sla')} />
          ) : null}
          {mayOpen ? <ActionButton action="tickets.new" type="primary" onClick={show('new')} /> : null}
        </span>
      </PageHead>
      <Filters filter={filter} hasStatus={view === 'list'} onChange={setFilter} />
      {view === 'list' ? (
        <List key={JSON.stringify(filter)} filter={filter} />
      ) : (
        <div className="ticket-board">
          {TICKET_STATUSES.map((status) => (
            <BoardColumn key={status} filter={filter} status={status} />
          ))}
        </div>
      )}
      {ticketId === undefined ? null : (
        <TicketDrawer
          key={ticketId}
          ticketId={ticketId}
          close={() => {
            navigate('/tickets');
          }}
        />
      )}
      {dialog === 'new' ? <NewTicket close={show()} /> : null}
      {dialog === 'sla' ? <SlaDialog close={show()} /> : null}
    </>
  );
}
