import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { QueryTodo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';
import { PROVIDERS } from '../model/names.ts';

/** @param isSignIn The login providers have other owners than the rest, and another page. */
function LostTodo({ isSignIn }: { readonly isSignIn: boolean }): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/lost-settings', {
    refetchInterval: TODO_REFRESH_MS,
    select: (all) => all.filter(({ name }) => PROVIDERS.some((one) => one === name) === isSignIn).length,
  });
  return isSignIn ? (
    <QueryTodo path="hospital-login" text={t('siteSettings.todoSignIn')} query={query} />
  ) : (
    <QueryTodo path="backups" text={t('siteSettings.todo')} query={query} />
  );
}

export const LostSettingsTodo = (): ReactNode => <LostTodo isSignIn={false} />;
export const LostSignInTodo = (): ReactNode => <LostTodo isSignIn />;
