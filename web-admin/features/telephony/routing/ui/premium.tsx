/** Tells operators that the outbound rules allow premium-rate numbers. */
import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { Todo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';

/** @param version Of the active routing. A new one is checked at once. */
function usePremiumNumbers(version?: number): readonly string[] {
  const { data } = useApi('GET /api/routing/premium-numbers', {
    queryKey: ['routing', 'premium-numbers', version],
    enabled: useHasRole(...OPERATOR_ROLES),
    refetchInterval: TODO_REFRESH_MS,
  });
  return data?.numbers ?? [];
}

export function PremiumTodo(): ReactNode {
  const t = useTexts();
  return usePremiumNumbers().length > 0 && <Todo path="routing" text={t('routing.premiumTodo')} />;
}

export function PremiumNotice({ version }: { readonly version: number }): ReactNode {
  const t = useTexts();
  const numbers = usePremiumNumbers(version).join(', ');
  return numbers !== '' && <Notice type="warning" title={t('routing.premium', { numbers })} />;
}
