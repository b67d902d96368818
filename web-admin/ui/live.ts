/** Connects the page to the live site snapshot (web-admin/site-state/model/page-link.ts). */
import { useSyncExternalStore } from 'react';
import { PageLink, type PageState } from '../site-state/model/page-link.ts';

const POLL_INTERVAL_MS = 500;

/**
 * Pages that keep their stream while hidden: a wall board's browser cannot tell whether it is being watched, and the
 * seat page waits for calls in the background.
 */
const BACKGROUND_ROUTES = new Set(['wall', 'seat']);

const listeners = new Set<() => void>();
let watch: number | undefined;

const link = new PageLink({
  open: (onEvent) => {
    const source = new EventSource('/api/stream');
    for (const name of ['snapshot', 'heartbeat', 'over'] as const)
      source.addEventListener(name, (event: MessageEvent<string>) => {
        // Close the source, or the browser would reconnect automatically.
        if (name === 'over') source.close();
        onEvent(name, event.data);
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
  isSeen: () => !document.hidden || BACKGROUND_ROUTES.has(window.location.hash.replace(/^#\/?/, '')),
  onChange: () => {
    for (const listener of listeners) listener();
  },
});

const poll = (): void => {
  link.poll();
};

/** Reopens a rejected stream after the session has been found valid. */
export function reopenLive(): void {
  link.reopen();
}

export function startLive(): void {
  if (watch !== undefined) return;
  link.start();
  watch = window.setInterval(poll, POLL_INTERVAL_MS);
  document.addEventListener('visibilitychange', poll);
}

export function stopLive(): void {
  document.removeEventListener('visibilitychange', poll);
  window.clearInterval(watch);
  watch = undefined;
  link.stop();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Returns the live state. The component re-renders on every heartbeat, so do not use this in one that wraps a page. */
export function useLive(): PageState {
  return useLivePart((state) => state);
}

/**
 * Returns part of the live state and re-renders only when that part changes.
 * @param part Selects a value that changes rarely.
 */
export function useLivePart<T>(part: (state: PageState) => T): T {
  return useSyncExternalStore(subscribe, () => part(link.state));
}

/** Returns the current time by the nodes' clock rather than the browser's. */
export function nodeNowMs(): number {
  return Date.now() + link.state.skewMs;
}
