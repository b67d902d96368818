/** A page that cannot be shown takes neither the way to the others nor the news of the site with it. */
import { Alert, Button } from 'antd';
import { Component, lazy, useEffect, useState, type ComponentType, type ReactNode } from 'react';
import { hasBegun } from './unsaved-input.ts';
import { useTexts } from './i18n.tsx';
import type { TextKey } from './messages.ts';

const LOOK_MS = 2000;

class NotFetched extends Error {}

/** A page, or a part of one, that is fetched when somebody goes there. */
export function fetched<P extends object>(
  load: () => Promise<{ readonly default: ComponentType<P> }>,
): ComponentType<P> {
  return lazy(() =>
    load().catch((cause: unknown) => {
      throw new NotFetched('a page could not be fetched', { cause });
    }),
  );
}

function reload(): void {
  window.location.reload();
}

/** The browser does not ask again for what it did not get; and after an upgrade its name is another one. */
function Failed({ isFetched, text, reloadMs }: Look & { readonly isFetched: boolean }): ReactNode {
  const t = useTexts();
  const [isLoss] = useState(hasBegun);
  const lookMs = reloadMs ?? (isFetched ? undefined : LOOK_MS);
  useEffect(() => {
    if (lookMs === undefined) return undefined;
    const timer = window.setInterval(() => {
      fetch('/healthz').then(
        ({ ok }) => {
          if (ok && !hasBegun()) reload();
        },
        () => undefined,
      );
    }, lookMs);
    return () => {
      window.clearInterval(timer);
    };
  }, [lookMs]);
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

interface Look {
  /** What is said of a part of a page; without it, of the whole. */
  readonly text?: TextKey;
  /** After which all is loaded anew by itself. Without it, what has failed while it was drawn waits for somebody. */
  readonly reloadMs?: number;
}

interface Props extends Look {
  readonly children: ReactNode;
}

/** Give it another `key` for another page. */
export class PageGuard extends Component<Props, { readonly error?: unknown }> {
  override state: { readonly error?: unknown } = {};

  static getDerivedStateFromError(error: unknown): { readonly error: unknown } {
    return { error };
  }

  override render(): ReactNode {
    const { error } = this.state;
    const { children, ...look } = this.props;
    return error === undefined ? children : <Failed {...look} isFetched={!(error instanceof NotFetched)} />;
  }
}
