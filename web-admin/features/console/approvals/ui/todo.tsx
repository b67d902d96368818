import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { QueryTodo, Todo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';
import { useApprovalCounts } from './menu-badge.tsx';

export function ApprovalTodos(): ReactNode {
  const t = useTexts();
  const { accountId } = useSite().account;
  const { waiting, reviews, outcomes } = useApprovalCounts(false);
  const isOwn = (one: { readonly accountId: string }): boolean => one.accountId === accountId;
  const accounts = useApi('GET /api/confirmations', {
    refetchInterval: TODO_REFRESH_MS,
    select: (view) =>
      view.confirmers.some(isOwn)
        ? view.waiting.filter(
            ({ account, isEnrolled, voters }) => isEnrolled && ![account, ...voters].some(isOwn),
          ).length
        : 0,
  });
  return (
    <>
      <Todo path="approvals" text={t('todo.approvals')} count={waiting} />
      <Todo path="approvals" text={t('todo.breakGlass')} count={reviews} tone="bad" />
      <QueryTodo path="approvals" text={t('todo.confirmations')} query={accounts} />
      <Todo path="approvals" text={t('todo.outcomes')} count={outcomes} tone="unknown" />
    </>
  );
}
