import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { Todo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';

export function CalendarTodo(): ReactNode {
  const t = useTexts();
  const { data } = useApi('GET /api/calendar', {
    enabled: useHasRole(...OPERATOR_ROLES),
    refetchInterval: TODO_REFRESH_MS,
  });
  const year = data?.missingYear ?? null;
  return year !== null && <Todo path="calendar" text={t('calendar.missing', { year: String(year) })} />;
}
