/** The tickets of the user's departments, as a list, a board or totals. `#/tickets/<ID>` also opens one of them. */
import { Button, Checkbox, Empty, Input, Segmented, Select } from 'antd';
import { useState, type ReactNode } from 'react';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import { isTicketStaff } from '#appliance/business/patients/tickets/model/ticket-access.ts';
import {
  SLA_EDITORS,
  TICKET_IMPORTERS,
  TICKET_REPORTERS,
} from '#appliance/business/patients/tickets/model/ticket-rules.ts';
import type { TicketFilter, TicketSummary } from '#appliance/business/patients/tickets/schemas.ts';
import { TICKET_PRIORITIES, TICKET_STATUSES, type TicketStatus } from '#cluster/schema/tickets.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi, download } from '#web-admin/ui/api.ts';
import { BulkTable } from '#web-admin/ui/bulk-table.tsx';
import { OptionalDaysPicker } from '#web-admin/ui/days-picker.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { IMPORT_TIMEOUT_MS, ImportButton } from '#web-admin/ui/import-dialog.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions, namedOptions } from '#web-admin/ui/options.ts';
import { useShortcut } from '#web-admin/ui/shortcuts.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { minuteText } from '#cluster/base/formats.ts';
import { ActionButton, usePageAction } from '#web-admin/ui/page-action.tsx';
import { FormsDialog } from './forms-dialog.tsx';
import { HandlerList } from './handler-list.tsx';
import { OfficeNotice } from './office-notices.tsx';
import { SearchCoverage } from './search-coverage.tsx';
import { SlaDialog } from './sla-dialog.tsx';
import { RoutedTicket } from './ticket-drawer.tsx';
import { NewTicket } from './ticket-forms.tsx';
import {
  Due,
  PriorityTag,
  StatusTag,
  TicketCard,
  Title,
  TypeName,
  useReloadTickets,
  useTicketForms,
  useTicketSearch,
} from './ticket-parts.tsx';
import { Totals } from './ticket-totals.tsx';
import { UNRESOLVED } from './todo.tsx';
import { useBulkActions } from './use-bulk-actions.tsx';

const PAGE_SIZE = 20;
const UNCLOSED: TicketStatus[] = ['open', 'inProgress', 'resolved'];

type View = 'list' | 'board' | 'totals';

/** Only the list has a status and a search. */
function filterOfView(view: View, filter: TicketFilter): TicketFilter {
  const { statuses, search, searchesText, after, ...shared } = filter;
  return view === 'list' ? filter : shared;
}

interface FiltersProps {
  readonly filter: TicketFilter;
  readonly onChange: (filter: TicketFilter) => void;
}

function Filters({ filter, view, onChange }: FiltersProps & { readonly view: View }): ReactNode {
  const { t, language } = useI18n();
  const { account, directory } = useSite();
  const { types, sources, causes } = useTicketForms().forms;
  const set = (change: Partial<Record<keyof TicketFilter, unknown>>): void => {
    const entries = Object.entries({ ...filter, after: undefined, ...change }).filter(
      ([, value]) => value !== undefined,
    );
    onChange(Object.fromEntries(entries));
  };
  const select = (
    name: 'type' | 'priority' | 'department' | 'assignee' | 'source' | 'cause' | 'concerned',
    options: { value: string; label: string }[],
  ) => (
    <Select<string>
      key={name}
      allowClear
      aria-label={t(`ticketField.${name}`)}
      placeholder={t(`ticketField.${name}`)}
      popupMatchSelectWidth={false}
      showSearch={{ optionFilterProp: 'label' }}
      options={options}
      value={filter[name] ?? null}
      onChange={(value) => {
        set({ [name]: value });
      }}
    />
  );
  // A ticket that the user's department has sent out may be with any other.
  const departments = namedOptions(directory.departments, language);
  const none = { value: '', label: t('tickets.notRecorded') };
  const isComplaint = types.some((type) => type.id === filter.type && type.isComplaint === true);
  const complaintLists = { source: sources, cause: causes, concerned: directory.departments };
  const statusOptions = [
    { value: UNCLOSED.join(), label: t('tickets.unclosed') },
    { value: UNRESOLVED.statuses.join(), label: t('tickets.unresolved') },
    ...codeOptions(t, 'ticketStatus', TICKET_STATUSES),
    { value: '', label: t('tickets.anyStatus') },
  ];
  return (
    <div className="ticket-filters">
      {view === 'list' && (
        <Input.Search
          allowClear
          defaultValue={filter.search}
          maxLength={40}
          aria-label={t('tickets.search')}
          placeholder={t('tickets.search')}
          onSearch={(text) => {
            // A search also finds closed tickets.
            set(
              text.trim() === ''
                ? { search: undefined, searchesText: undefined, statuses: UNCLOSED }
                : { search: text, searchesText: true, statuses: undefined },
            );
          }}
        />
      )}
      {view === 'list' ? (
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
      {select('department', departments)}
      {select('assignee', [
        { value: account.accountId, label: t('tickets.mine') },
        { value: '', label: t('tickets.unassigned') },
      ])}
      {select('type', namedOptions(types, language))}
      {(['source', 'cause', 'concerned'] as const)
        .filter((name) => isComplaint || name in filter)
        .map((name) => select(name, [...namedOptions(complaintLists[name], language), none]))}
      {select('priority', codeOptions(t, 'ticketPriority', TICKET_PRIORITIES))}
      <OptionalDaysPicker
        aria-label={t('tickets.created')}
        value={filter.first === undefined ? undefined : [filter.first, filter.last ?? filter.first]}
        onChange={(days) => set({ first: days?.[0], last: days?.[1] })}
      />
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

function List({ filter, onChange }: FiltersProps): ReactNode {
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
      <a className="wrap-anywhere" href={`#/tickets/${ticket.ticketId}`}>
        <Title ticket={ticket} />
      </a>
    )),
    column(t('ticketField.type'), (ticket) => <TypeName ticket={ticket} />, { width: 100 }),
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
      {({ tickets, total, textSearch }) => (
        <>
          <SearchCoverage textSearch={textSearch} filter={filter} onChange={onChange} />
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
        </>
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
  const t = useTexts();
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
              <TicketCard key={ticket.ticketId} ticket={ticket} />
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

function StaffTickets(): ReactNode {
  const { t, language } = useI18n();
  const { account } = useSite();
  const reload = useReloadTickets();
  const { isBusy, send } = useAction();
  const [view, setView] = useState<View>('list');
  const [filter, setFilter] = useState<TicketFilter>({ statuses: UNCLOSED });
  const [dialog, setDialog] = useState<'new' | 'sla' | 'forms'>();
  const show = (name?: typeof dialog) => () => {
    setDialog(name);
  };
  const showList = (wanted: TicketFilter): void => {
    setView('list');
    setFilter(wanted);
  };
  const mayOpen = hasRole(account, ...AGENT_ROLES);
  const mayReport = hasRole(account, ...TICKET_REPORTERS);
  const views: readonly View[] = mayReport ? ['list', 'board', 'totals'] : ['list', 'board'];
  const shown = filterOfView(view, filter);
  const exportAll = (): void => {
    const { after, ...body } = { ...shown, language };
    send(() => download('POST /api/tickets/export', { body }, `${t('nav.tickets')}.xlsx`));
  };
  usePageAction('todo.ownTickets', () => showList({ ...UNRESOLVED, assignee: account.accountId }));
  usePageAction('todo.overdueTickets', () => showList({ ...UNRESOLVED, isOverdue: true }));
  useShortcut('Alt+T', t('tickets.new'), show('new'), mayOpen);
  return (
    <>
      <PageHead title={t('nav.tickets')}>
        <span className="row-acts">
          <Segmented
            aria-label={t('tickets.view')}
            value={view}
            onChange={setView}
            options={views.map((value) => ({ value, label: t(`tickets.${value}`) }))}
          />
          {hasRole(account, ...SLA_EDITORS) && (
            <>
              <ActionButton action="tickets.forms" onClick={show('forms')} />
              <ActionButton action="tickets.sla" onClick={show('sla')} />
            </>
          )}
          {hasRole(account, ...TICKET_IMPORTERS) && (
            <ImportButton
              title={t('tickets.import')}
              help={t('tickets.importHelp')}
              send={(body) => callApi('POST /api/tickets/import', { body }, IMPORT_TIMEOUT_MS)}
              onImported={() => reload()}
            />
          )}
          {mayReport && (
            <Button loading={isBusy} onClick={exportAll}>
              {t('common.export')}
            </Button>
          )}
          {mayOpen ? <ActionButton action="tickets.new" type="primary" onClick={show('new')} /> : null}
        </span>
      </PageHead>
      <OfficeNotice choose={show('forms')} />
      <Filters filter={filter} view={view} onChange={setFilter} />
      {view === 'list' && <List key={JSON.stringify(filter)} filter={filter} onChange={setFilter} />}
      {view === 'board' && (
        <div className="ticket-board">
          {TICKET_STATUSES.map((status) => (
            <BoardColumn key={status} filter={shown} status={status} />
          ))}
        </div>
      )}
      {view === 'totals' && <Totals filter={shown} showTickets={showList} />}
      <RoutedTicket />
      {dialog === 'new' ? <NewTicket close={show()} /> : null}
      {dialog === 'sla' ? <SlaDialog close={show()} /> : null}
      {dialog === 'forms' ? <FormsDialog close={show()} /> : null}
    </>
  );
}

/** A handler who has another role too, such as a clinician, gets the handler's list inside the ordinary panel. */
export default function TicketsPage(): ReactNode {
  const t = useTexts();
  if (isTicketStaff(useSite().account)) return <StaffTickets />;
  return (
    <>
      <PageHead title={t('tickets.handled')} />
      <HandlerList />
    </>
  );
}
