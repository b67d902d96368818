/** An error boundary that keeps navigation and site status working when a page fails. */
import { Alert, Button, Spin } from 'antd';
import { Component, useEffect, useState, type ComponentType, type ReactNode } from 'react';
import { hasUnsavedInput } from './unsaved-input.ts';
import { useTexts } from './i18n.tsx';
import type { TextKey } from './messages.ts';

const POLL_INTERVAL_MS = 2000;

class NotFetched extends Error {}

const loaders = new WeakMap<object, () => Promise<unknown>>();

/**
 * Wraps a page or component that is loaded on first use. React's `lazy` is not used, because React shows its fallback for
 * at least 300 ms, and only then does the page request its data.
 */
export function lazyPage<P extends object>(
  load: () => Promise<{ readonly default: ComponentType<P> }>,
  placeholder: (props: P) => ReactNode = () => <Spin />,
): ComponentType<P> {
  let loaded: Awaited<ReturnType<typeof load>> | NotFetched | undefined;
  let loading: Promise<typeof loaded> | undefined;
  const fetchOnce = async (): Promise<typeof loaded> => {
    loading ??= load().catch((cause: unknown) => new NotFetched('a page could not be fetched', { cause }));
    loaded = await loading;
    return loaded;
  };
  function LazyPage(props: P): ReactNode {
    const [page, setPage] = useState(loaded);
    useEffect(() => void fetchOnce().then(setPage), []);
    if (page instanceof NotFetched) throw page;
    return page === undefined ? placeholder(props) : <page.default {...props} />;
  }
  loaders.set(LazyPage, fetchOnce);
  return LazyPage;
}

/** Starts to load a component of `lazyPage`. */
export function preload(component: object): void {
  void loaders.get(component)?.();
}

function reload(): void {
  window.location.reload();
}

/**
 * Shows the failure and offers a reload. A reload is needed because the browser does not retry a failed module, and an
 * upgrade changes module names.
 */
function Failed({ isFetched, text, reloadMs }: FallbackProps & { readonly isFetched: boolean }): ReactNode {
  const t = useTexts();
  const [isLoss] = useState(hasUnsavedInput);
  const intervalMs = reloadMs ?? (isFetched ? undefined : POLL_INTERVAL_MS);
  useEffect(() => {
    if (intervalMs === undefined) return undefined;
    const timer = window.setInterval(() => {
      fetch('/healthz').then(
        ({ ok }) => {
          if (ok && !hasUnsavedInput()) reload();
        },
        () => undefined,
      );
    }, intervalMs);
    return () => {
      window.clearInterval(timer);
    };
  }, [intervalMs]);
  return (
    <Alert
      showIcon
      type="error"
      role="alert"
      title={t(text ?? (isFetched ? 'page.failed' : isLoss ? 'page.notFetchedBegun' : 'page.notFetched'))}
      action={<Button onClick={reload}>{t('common.again')}</Button>}
    />
  );
}

interface FallbackProps {
  /** The message for a failed component. Without it, the message for a whole page is shown. */
  readonly text?: TextKey;
  /** Delay before an automatic reload. Without it, a rendering error waits for the user. */
  readonly reloadMs?: number;
}

interface Props extends FallbackProps {
  readonly children: ReactNode;
}

/** The error boundary. Give it a different `key` for each page to reset it. */
export class PageGuard extends Component<Props, { readonly error?: unknown }> {
  override state: { readonly error?: unknown } = {};

  static getDerivedStateFromError(error: unknown): { readonly error: unknown } {
    return { error };
  }

  override render(): ReactNode {
    const { error } = this.state;
    const { children, ...fallback } = this.props;
    return error === undefined ? (
      children
    ) : (
      <Failed {...fallback} isFetched={!(error instanceof NotFetched)} />
    );
  }
}
