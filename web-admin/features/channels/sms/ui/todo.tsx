import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { QueryTodo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';
import { SMS_APPROVALS } from '../model/approvals.ts';
import { listSmsTasks } from '../model/tasks.ts';

export function SmsTodo(): ReactNode {
  const t = useTexts();
  const isOperator = useHasRole(...OPERATOR_ROLES);
  const isConcerned = useHasRole(...OPERATOR_ROLES, ...SMS_APPROVALS.smsToken.approvers);
  const query = useApi('GET /api/sms/settings', {
    enabled: isConcerned,
    refetchInterval: TODO_REFRESH_MS,
    select: (view) =>
      (isOperator ? listSmsTasks(view).length : 0) + Number(view.callback.secondHalf === 'yours'),
  });
  return isConcerned && <QueryTodo path="sms" text={t('sms.todo')} query={query} />;
}
