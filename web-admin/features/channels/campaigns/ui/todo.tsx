import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { QueryTodo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';

/** Only a duty manager can give a campaign of the whole hospital to a department. */
export function UnattendedTodo(): ReactNode {
  const t = useTexts();
  const isShown = useHasRole('dutyManager');
  const query = useApi('GET /api/campaigns', {
    enabled: isShown,
    refetchInterval: TODO_REFRESH_MS,
    select: (all) => all.filter(({ needsDepartment }) => needsDepartment).length,
  });
  return isShown && <QueryTodo path="reminders" text={t('campaign.unattended')} query={query} />;
}
