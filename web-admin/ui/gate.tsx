/** Shows the login page until there is a session, and the application afterwards. */
import { useQuery } from '@tanstack/react-query';
import { Spin } from 'antd';
import { useCallback, useEffect, useMemo, useState, type ReactNode } from 'react';
import type { SessionView } from '../features/platform/login/api.ts';
import { isWallBoard } from '#appliance/business/base/model/roles.ts';
import { callApi, toApiError, type ApiError } from './api.ts';
import { reopenLive, startLive, stopLive, useLivePart } from './live.ts';
import { ErrorNotice } from './notice.tsx';
import { QueryProvider, useQueryError } from './queries.tsx';
import { Site } from './site-context.ts';
import { Frame } from './frame.tsx';
import { noteNewLogin } from './own-phone.ts';
import { GivenPasswordPage, LoginPage, UnconfirmedPage } from '../features/platform/login/ui/login-page.tsx';
import { openSession } from '../features/platform/login/ui/demo-login.tsx';
import { showLogin } from '../features/platform/login/ui/use-log-out.ts';

export interface GateProps {
  readonly isDark: boolean;
  readonly setDark: (isDark: boolean) => void;
}

const RETRY_MS = 2000;
const RENEW_INTERVAL_MS = 60_000;
const CONFIRMATION_INTERVAL_MS = 5000;
/** The stream announces changes. This makes up for a failed read. */
const DIRECTORY_INTERVAL_MS = 60_000;

/** Renews the session while the user is active. A wall board renews it unconditionally. */
function useRenewal(isWall: boolean, over: () => void): void {
  useEffect(() => {
    let isActive = false;
    const note = (): void => {
      isActive = true;
    };
    for (const name of ['pointerdown', 'keydown'] as const) window.addEventListener(name, note);
    const timer = window.setInterval(() => {
      if (!isActive && !isWall) return;
      isActive = false;
      callApi('POST /api/session/renew').catch((error: unknown) => {
        if (toApiError(error).status === 401) over();
      });
    }, RENEW_INTERVAL_MS);
    return () => {
      window.clearInterval(timer);
      for (const name of ['pointerdown', 'keydown'] as const) window.removeEventListener(name, note);
    };
  }, [isWall, over]);
}

function AuthenticatedApp({
  session,
  setSession,
  isDark,
  setDark,
}: GateProps & AuthenticatedAppProps): ReactNode {
  const query = useQuery({
    queryKey: ['site'],
    queryFn: () => Promise.all([callApi('GET /api/settings'), callApi('GET /api/directory')]),
    // Departments appear once call control responds.
    refetchInterval: ({ state }) =>
      state.data?.[1].departments.length === 0 ? RETRY_MS : DIRECTORY_INTERVAL_MS,
    refetchIntervalInBackground: true,
    // Every page depends on this value, and would otherwise be rendered again after each poll.
    structuralSharing: true,
  });
  const { data: value, refetch } = query;
  const error = useQueryError(query);
  const again = useCallback(() => void refetch(), [refetch]);
  // Another node has other settings.
  const revision = useLivePart(
    ({ snapshot }) => snapshot && [snapshot.node, snapshot.directoryRevision].join(),
  );
  useEffect(() => {
    if (revision !== undefined) again();
  }, [revision, again]);
  const isRefused = useLivePart((state) => state.isRefused);
  const leave = useCallback(() => {
    showLogin(setSession);
  }, [setSession]);
  useRenewal(isWallBoard(session.account?.roles ?? []), leave);
  useEffect(() => {
    startLive();
    return stopLive;
  }, []);
  useEffect(() => {
    if (!isRefused) return;
    // The stream ends when the token that opened it expires, but the session may have been renewed since.
    callApi('GET /api/session').then((found) => {
      setSession(found);
      if (found.state === 'open') reopenLive();
    }, reopenLive);
  }, [isRefused, setSession]);
  const { account } = session;
  const site = useMemo(() => {
    if (account === undefined || value === undefined) return undefined;
    const [settings, directory] = value;
    return { account, settings, directory, setSession, refresh: again, isDark };
  }, [account, value, setSession, again, isDark]);
  if (account === undefined) return null;
  if (site === undefined)
    return error === undefined ? <Spin fullscreen /> : <ErrorNotice error={error} again={again} />;
  return (
    <Site value={site}>
      <Frame isDark={isDark} setDark={setDark} />
    </Site>
  );
}

interface AuthenticatedAppProps {
  readonly session: SessionView;
  readonly setSession: (session: SessionView) => void;
}

export function Gate({ isDark, setDark }: GateProps): ReactNode {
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
      <AuthenticatedApp session={session} setSession={setSession} isDark={isDark} setDark={setDark} />
    </QueryProvider>
  );
}
