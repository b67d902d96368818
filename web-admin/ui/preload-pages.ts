/** Fetches the code of a page before it is needed. */
import { getInstalled } from './installed-features.ts';
import { preload } from './page-guard.tsx';

function preloadRoute(hash: string): void {
  const page = getInstalled().pages.find(({ route }) => route === hash.split('/')[1]);
  if (page !== undefined) preload(page.component);
}

/** Loads the first page while the session is checked, and any other when the user points at its link. */
export function preloadPages(): void {
  preloadRoute(window.location.hash);
  // This fetches the chunk with the components that most pages share. A page reports a failure by itself.
  import('./table.tsx').catch(() => undefined);
  for (const name of ['pointerover', 'focusin'])
    document.addEventListener(name, ({ target }) => {
      const link = target instanceof Element ? target.closest('a') : null;
      if (link !== null) preloadRoute(link.hash);
    });
}
