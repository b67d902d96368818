import type { ReactNode } from 'react';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.ts';
import type { TicketFilter } from '#appliance/business/patients/tickets/schemas.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { QueryTodo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';
import { OfficeTodo } from './office-notices.tsx';

export const UNRESOLVED = { statuses: ['open', 'inProgress'] } satisfies TicketFilter;

function TicketTodo({
  action,
  filter,
}: {
  readonly action: 'todo.ownTickets' | 'todo.overdueTickets';
  readonly filter: TicketFilter;
}): ReactNode {
  const t = useTexts();
  const query = useApi('POST /api/tickets/search', {
    body: { ...UNRESOLVED, ...filter, limit: 1 },
    refetchInterval: TODO_REFRESH_MS,
    select: ({ total }) => total,
  });
  return (
    <QueryTodo
      path="tickets"
      action={action}
      text={t(action)}
      query={query}
      tone={filter.isOverdue === true ? 'bad' : 'warn'}
    />
  );
}

export function TicketTodos(): ReactNode {
  const { account } = useSite();
  return (
    <>
      {hasRole(account, ...SUPERVISOR_ROLES) && (
        <TicketTodo action="todo.overdueTickets" filter={{ isOverdue: true }} />
      )}
      <OfficeTodo />
      <TicketTodo action="todo.ownTickets" filter={{ assignee: account.accountId }} />
    </>
  );
}
