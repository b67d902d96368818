import type { ReactNode } from 'react';
import { DAY_MS } from '#cluster/base/durations.ts';
import { DECIDERS } from '#web-admin/auth/model/approval-actions.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { QueryTodo, Todo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';
import { awaitsConfirmer } from '../../../platform/accounts/model/group.ts';
import { useApprovalCounts } from './menu-badge.tsx';

const RENEWAL_MS = 14 * DAY_MS;

export function ApprovalTodos(): ReactNode {
  const t = useTexts();
  const { accountId } = useSite().account;
  const { waiting, reviews, outcomes } = useApprovalCounts(false);
  const isOwn = (one: { readonly accountId: string }): boolean => one.accountId === accountId;
  const accounts = useApi('GET /api/confirmations', {
    refetchInterval: TODO_REFRESH_MS,
    select: (view) =>
      view.confirmers.some(isOwn) ? view.waiting.filter((one) => awaitsConfirmer(one, accountId)).length : 0,
  });
  const mayRenew = useHasRole(...DECIDERS);
  const ending = useApi('GET /api/standing-grants', {
    enabled: mayRenew,
    refetchInterval: TODO_REFRESH_MS,
    select: (grants) => grants.filter(({ expiresWallMs }) => expiresWallMs - nodeNowMs() < RENEWAL_MS).length,
  });
  return (
    <>
      <Todo path="approvals" text={t('todo.approvals')} count={waiting} />
      <Todo path="approvals" text={t('todo.breakGlass')} count={reviews} tone="bad" />
      <QueryTodo path="approvals" text={t('todo.confirmations')} query={accounts} />
      {mayRenew && <QueryTodo path="approvals" text={t('standingGrant.expiring')} query={ending} />}
      <Todo path="approvals" text={t('todo.outcomes')} count={outcomes} tone="unknown" />
    </>
  );
}
