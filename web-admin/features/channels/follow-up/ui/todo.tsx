import type { ReactNode } from 'react';
import { PLAN_APPROVERS } from '#appliance/business/channels/follow-up/model/roles.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { QueryTodo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';

export function CallsTodo(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/follow-up/calls', {
    refetchInterval: TODO_REFRESH_MS,
    select: ({ due, isQuiet }) => (isQuiet ? 0 : due),
  });
  return <QueryTodo path="follow-up-calls" text={t('followUp.due')} query={query} />;
}

export function PlansTodo(): ReactNode {
  const t = useTexts();
  const mayApprove = useHasRole(...PLAN_APPROVERS);
  const query = useApi('GET /api/follow-up/plans', {
    enabled: mayApprove,
    refetchInterval: TODO_REFRESH_MS,
    select: (plans) =>
      plans.filter(({ needsApproval, isAuthor, revision }) => needsApproval && !isAuthor && revision > 0)
        .length,
  });
  return mayApprove && <QueryTodo path="follow-up" text={t('followUp.toApprove')} query={query} />;
}
