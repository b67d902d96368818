import type { ReactNode } from 'react';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { QueryTodo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';

export function TasksTodo(): ReactNode {
  const t = useTexts();
  const enabled = useHasRole(...AGENT_ROLES);
  const query = useApi('GET /api/tasks', {
    query: { list: 'head' },
    enabled,
    refetchInterval: TODO_REFRESH_MS,
    select: ({ open, failed }) => {
      // The row then says that the count is unknown, instead of showing too few.
      if (failed.length > 0) throw new Error('a source of tasks cannot be read');
      return open;
    },
  });
  return enabled && <QueryTodo path="tasks" text={t('tasks.todo')} query={query} />;
}
