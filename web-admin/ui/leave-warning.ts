/** Asks before the user leaves changes that are not live: by a link, Ctrl-K, Back, a reload or logging out. */
import { useLayoutEffect } from 'react';
import { useTexts } from './i18n.tsx';
import { hasInputAtRisk } from './unsaved-input.ts';

interface Warning {
  readonly question: string;
  readonly keptOn: readonly string[];
}

const NO_ROUTES: readonly string[] = [];
const warnings = new Set<Warning>();
let shownUrl = '';

function mayLeaveFor(route: string): boolean {
  const warning = [...warnings].find(({ keptOn }) => !keptOn.includes(route));
  // The browser's own dialog is used because the answer is needed before the router handles the same event.
  return warning === undefined || window.confirm(warning.question);
}

/** Returns whether the user gives up all changes, if there are any. */
export function confirmLeaving(): boolean {
  if (!mayLeaveFor('')) return false;
  warnings.clear();
  return true;
}

/** Call this before the router starts, so that a declined navigation is undone before the router reads the URL. */
export function watchLeaving(): void {
  const check = (): void => {
    const { href, hash } = window.location;
    if (href === shownUrl || mayLeaveFor(hash.split('/')[1] ?? '')) shownUrl = href;
    else window.history.pushState(null, '', shownUrl);
  };
  for (const name of ['popstate', 'hashchange']) window.addEventListener(name, check);
  window.addEventListener('beforeunload', (event) => {
    if (warnings.size === 0 && !hasInputAtRisk()) return;
    event.preventDefault();
    // Chrome before 119 asks only if this is set.
    Reflect.set(event, 'returnValue', true);
  });
}

/** @param keptOn A constant list of the routes that show the same changes. */
export function useLeaveWarning(hasChanges: boolean, keptOn = NO_ROUTES): void {
  const question = useTexts()('common.leaveSure');
  useLayoutEffect(() => {
    if (!hasChanges) return undefined;
    const warning = { question, keptOn };
    shownUrl = window.location.href;
    warnings.add(warning);
    return () => void warnings.delete(warning);
  }, [hasChanges, keptOn, question]);
}
