/** The live picture in the page (web-admin/site-state/model/page-link.ts). */
import { useSyncExternalStore } from 'react';
import { PageLink, type PageState } from '../site-state/model/page-link.ts';
import { currentRoute } from './route.ts';

const WATCH_MS = 500;

/** A wall board hangs where no browser knows whether somebody looks; behind other pages, that of a phone waits for calls. */
const STAYS = new Set(['wall', 'seat']);

const listeners = new Set<() => void>();
let watch: number | undefined;

const link = new PageLink({
  open: (hear) => {
    const source = new EventSource('/api/stream');
    for (const name of ['picture', 'beat', 'over'] as const)
      source.addEventListener(name, (event: MessageEvent<string>) => {
        // Left open, the browser would connect again by itself.
        if (name === 'over') source.close();
        hear(name, event.data);
      });
    return {
      get isRefused() {
        return source.readyState === EventSource.CLOSED;
      },
      close: () => {
        source.close();
      },
    };
  },
  nowMs: () => Date.now(),
  isSeen: () => !document.hidden || STAYS.has(currentRoute()),
  onChange: () => {
    for (const listener of listeners) listener();
  },
});

const look = (): void => {
  link.look();
};

/** After a refusal, when there is a session all the same. */
export function reopenLive(): void {
  link.reopen();
}

export function startLive(): void {
  if (watch !== undefined) return;
  link.start();
  watch = window.setInterval(look, WATCH_MS);
  document.addEventListener('visibilitychange', look);
}

export function stopLive(): void {
  document.removeEventListener('visibilitychange', look);
  window.clearInterval(watch);
  watch = undefined;
  link.stop();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Whoever uses it is drawn anew with each beat of the stream: never what stands around a page. */
export function useLive(): PageState {
  return useLivePart((state) => state);
}

/** @param part that changes seldom: nothing is drawn anew before it does */
export function useLivePart<T>(part: (state: PageState) => T): T {
  return useSyncExternalStore(subscribe, () => part(link.state));
}

/** The clock of the nodes, not that of this desk. */
export function nodeNowMs(): number {
  return Date.now() + link.state.skewMs;
}
