/** The way out, which is the same from every page. */
import { App } from 'antd';
import type { SessionView } from '../api.ts';
import { ask } from '../../../ui/api.ts';
import { keepBegun } from '../../../ui/unsaved-input.ts';
import { useTexts } from '../../../ui/i18n.tsx';
import { useSite } from '../../../ui/site-context.ts';
import { toApiError } from '../../../ui/use-query.ts';

/** After the end of a session: what the login page offers, such as the button of the hospital, stands in the answer. */
export function showLogin(setSession: (session: SessionView) => void): void {
  ask('GET /api/session').then(setSession, () => {
    setSession({ state: 'none', isFirst: false, node: '' });
  });
}

export function useLogOut(): () => void {
  const t = useTexts();
  const { account, setSession } = useSite();
  const { message } = App.useApp();
  return () => {
    ask('DELETE /api/session')
      .catch((error: unknown) => {
        // It was over already.
        if (toApiError(error).status !== 401) throw error;
      })
      .then(
        () => {
          // Words of a patient are not for whoever sits here next.
          keepBegun('complaint', account.accountId, undefined);
          showLogin(setSession);
        },
        // The node may be dying: the session would still be there for whoever comes next.
        () => void message.error(t('head.notLoggedOut')),
      );
  };
}
