import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { QueryTodo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';
import { listSmsTasks } from '../model/tasks.ts';

export function SmsTodo(): ReactNode {
  const t = useTexts();
  const isOperator = useHasRole(...OPERATOR_ROLES);
  const query = useApi('GET /api/sms/settings', {
    enabled: isOperator,
    refetchInterval: TODO_REFRESH_MS,
    select: (view) => listSmsTasks(view).length,
  });
  return isOperator && <QueryTodo path="sms" text={t('sms.todo')} query={query} />;
}
