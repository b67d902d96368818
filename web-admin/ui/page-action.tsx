/**
 * Lets Ctrl-K and the to-do list start something on a page. The action travels in the history entry and not in the URL,
 * so a link from outside cannot trigger it.
 */
import { Button, type ButtonProps } from 'antd';
import { useEffect, type ReactNode } from 'react';
import { useTexts } from './i18n.tsx';
import type { TextKey } from './messages.ts';

/** Calls `run` once if the user has come to the page for this action. */
export function usePageAction(action: string, run: () => void, isEnabled = true): void {
  useEffect(() => {
    const check = (): void => {
      if (!isEnabled || window.history.state !== action) return;
      window.history.replaceState(null, '');
      run();
    };
    check();
    window.addEventListener('hashchange', check);
    return () => window.removeEventListener('hashchange', check);
  });
}

interface ActionButtonProps extends ButtonProps {
  /** The button's text, and the `title` of the action in the page's manifest. */
  readonly action: TextKey;
  /** Opens a form. It must not change anything yet, because a search result is easily chosen by mistake. */
  readonly onClick: () => void;
}

/** A button that Ctrl-K can press. */
export function ActionButton({ action, ...button }: ActionButtonProps): ReactNode {
  const t = useTexts();
  usePageAction(action, button.onClick, button.disabled !== true);
  return <Button {...button}>{t(action)}</Button>;
}
