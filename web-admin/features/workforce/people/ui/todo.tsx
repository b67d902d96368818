/** What an import by another role has left for the user. */
import type { ReactNode } from 'react';
import { AGENT_MANAGERS, isOperator } from '#appliance/business/base/model/supervised.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { QueryTodo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';

export function useUnfinished<T>(select: (all: ApiResponse<'GET /api/people/unfinished'>) => T) {
  const enabled = useHasRole(...AGENT_MANAGERS, 'securityAdministrator');
  return useApi('GET /api/people/unfinished', { enabled, refetchInterval: TODO_REFRESH_MS, select });
}

export function PeopleTodo(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const agents = useUnfinished(({ withoutAccount }) => withoutAccount.length);
  const accounts = useUnfinished(({ withoutAgent }) => withoutAgent);
  return (
    <>
      {hasRole(account, 'securityAdministrator') && (
        <QueryTodo
          path="people"
          action="people.createAccounts"
          text={t('people.withoutAccount.todo')}
          query={agents}
        />
      )}
      {isOperator(account) && (
        <QueryTodo
          path="people"
          action="people.import"
          text={t('people.withoutAgent.todo')}
          query={accounts}
        />
      )}
    </>
  );
}
