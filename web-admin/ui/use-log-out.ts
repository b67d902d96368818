/** Logout, shared by all pages. */
import { App } from 'antd';
import { useLeavePhone } from './own-phone.ts';
import type { SessionView } from '../auth/session-view.ts';
import { callApi, toApiError } from './api.ts';
import { keepUnsavedInput } from './unsaved-input.ts';
import { useTexts } from './i18n.tsx';
import { confirmLeaving } from './leave-warning.ts';
import { useSite } from './site-context.ts';

/**
 * Shows the login page after a session ends. It fetches the session state, which lists the login options such as single
 * sign-on.
 */
export function showLogin(setSession: (session: SessionView) => void): void {
  callApi('GET /api/session').then(setSession, () => {
    setSession({ state: 'none', isFirst: false, node: '' });
  });
}

export function useLogOut(): () => void {
  const t = useTexts();
  const { account, setSession } = useSite();
  const { message } = App.useApp();
  const leavePhone = useLeavePhone();
  return () => {
    if (!confirmLeaving()) return;
    leavePhone()
      .then((hasLeft) => {
        if (!hasLeft) void message.warning(t('seatPage.notLeft'));
        return callApi('DELETE /api/session');
      })
      .catch((error: unknown) => {
        // A 401 means that the session had already ended.
        if (toApiError(error).status !== 401) throw error;
      })
      .then(
        () => {
          // The next user at this desk must not see the patient's symptoms.
          keepUnsavedInput('complaint', account.accountId, undefined);
          showLogin((session) => {
            // The next user starts on the home of their own role. With an event, this user's home would open first.
            window.history.replaceState(null, '', '#/');
            setSession(session);
          });
        },
        // The node may be failing. Warn the user, because the session is still open to the next person at this desk.
        () => void message.error(t('head.notLoggedOut')),
      );
  };
}
