/** Client-side routing. The route is kept in the URL fragment, which never reaches a server or its logs. */
import { useSyncExternalStore } from 'react';

function subscribe(listener: () => void): () => void {
  window.addEventListener('hashchange', listener);
  return () => {
    window.removeEventListener('hashchange', listener);
  };
}

export function currentRoute(): string {
  return window.location.hash.replace(/^#\/?/, '') || 'overview';
}

export function useRoute(): string {
  return useSyncExternalStore(subscribe, currentRoute);
}

export function goTo(route: string): void {
  window.location.hash = `/${route}`;
}
