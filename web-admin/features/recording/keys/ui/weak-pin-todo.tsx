import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { QueryTodo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';

export function WeakPinTodo(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/vaults', {
    refetchInterval: TODO_REFRESH_MS,
    select: (all) => all.filter(({ hasWeakPin }) => hasWeakPin).length,
  });
  return <QueryTodo path="keys/vaults" text={t('vault.weakPin')} query={query} />;
}
