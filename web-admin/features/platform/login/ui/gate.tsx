/** Shows the login page until there is a session, and the application afterwards. */
import { Spin } from 'antd';
import { useEffect, useState, type ReactNode } from 'react';
import type { SessionView } from '#web-admin/auth/session-view.ts';
import { toApiError, type ApiError } from '#web-admin/ui/api.ts';
import type { ThemeProps } from '#web-admin/ui/feature.ts';
import { LoggedInApp } from '#web-admin/ui/logged-in-app.tsx';
import { ErrorNotice } from '#web-admin/ui/notice.tsx';
import { noteNewLogin } from '#web-admin/ui/own-phone.ts';
import { QueryProvider } from '#web-admin/ui/queries.tsx';
import { openSession } from './demo-login.tsx';
import { GivenPasswordPage, LoginPage, UnconfirmedPage } from './login-page.tsx';

const RETRY_MS = 2000;
const CONFIRMATION_INTERVAL_MS = 5000;

export function Gate({ isDark, setDark }: ThemeProps): ReactNode {
  const [session, setSession] = useState<SessionView>();
  const [error, setError] = useState<ApiError>();
  const [round, setRound] = useState(0);
  useEffect(() => {
    let timer: number | undefined;
    openSession().then(
      (found) => {
        setError(undefined);
        setSession(found);
      },
      (problem: unknown) => {
        setError(toApiError(problem));
        // The node may be failing. Retry, because the host name will soon resolve to another.
        timer = window.setTimeout(() => {
          setRound((before) => before + 1);
        }, RETRY_MS);
      },
    );
    return () => {
      window.clearTimeout(timer);
    };
  }, [round]);
  const isUnconfirmed = ['confirmation', 'patientData'].includes(session?.account?.awaits ?? '');
  useEffect(() => {
    if (!isUnconfirmed) return undefined;
    const timer = window.setInterval(() => setRound((before) => before + 1), CONFIRMATION_INTERVAL_MS);
    return () => {
      window.clearInterval(timer);
    };
  }, [isUnconfirmed]);
  const isLoggingIn = session !== undefined && session.state !== 'open';
  useEffect(() => {
    if (isLoggingIn) noteNewLogin();
  }, [isLoggingIn]);
  if (session === undefined) return error === undefined ? <Spin fullscreen /> : <ErrorNotice error={error} />;
  if (session.state !== 'open')
    return <LoginPage session={session} setSession={setSession} isDark={isDark} setDark={setDark} />;
  if (session.account?.isPasswordGiven === true)
    return <GivenPasswordPage session={session} setSession={setSession} />;
  if (session.account?.roles.length === 0)
    return <UnconfirmedPage session={session} setSession={setSession} />;
  return (
    <QueryProvider>
      <LoggedInApp session={session} setSession={setSession} isDark={isDark} setDark={setDark} />
    </QueryProvider>
  );
}
