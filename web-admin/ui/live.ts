/** Connects the page to the live site snapshot (web-admin/site-state/model/page-link.ts). */
import { useEffect, useSyncExternalStore } from 'react';
import { PageLink, type PageState } from '../site-state/model/page-link.ts';

const POLL_INTERVAL_MS = 500;

/**
 * Pages that keep their stream while hidden: a wall board's browser cannot tell whether it is being watched, and the
 * seat page and the supervisor console wait for calls and alerts in the background.
 */
const BACKGROUND_ROUTES = new Set(['wall', 'seat', 'supervisor']);

/** After rendering a live update, the page stays free for this multiple of the time that the render took. */
const PAUSE_FACTOR = 2;
const PAUSE_MS_MAX = 3000;

/** A browser has at most six connections to a host, and the stream uses one. */
const IDLE_CONNECTIONS_MAX = 5;
const PROBE_TIMEOUT_MS = 1000;

/** A page cannot close a connection, but the browser closes one whose request is aborted. */
function dropIdleConnections(): void {
  const signal = AbortSignal.timeout(PROBE_TIMEOUT_MS);
  for (let count = 0; count < IDLE_CONNECTIONS_MAX; count += 1)
    fetch('/healthz', { cache: 'no-store', signal })
      .then((response) => response.text())
      .catch(() => undefined);
}

const listeners = new Set<() => void>();
let watch: number | undefined;
let pausedUntilMs = 0;
let pendingRender: number | undefined;

const link = new PageLink({
  open: (onEvent, view) => {
    const source = new EventSource(`/api/stream?format=compact${view === 'site' ? '' : `&view=${view}`}`);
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
  dropIdleConnections,
  nowMs: () => Date.now(),
  isSeen: () => !document.hidden || BACKGROUND_ROUTES.has(window.location.hash.replace(/^#\/?/, '')),
  onChange: renderWhenFree,
});

/** The state that the page shows. It lags behind `link.state` during a pause. */
let shown = link.state;

function render(): void {
  window.clearTimeout(pendingRender);
  pendingRender = undefined;
  const startMs = performance.now();
  shown = link.state;
  for (const listener of listeners) listener();
  // React has just queued its own microtask for the render, so this one runs after it.
  queueMicrotask(() => {
    const endMs = performance.now();
    pausedUntilMs = endMs + Math.min((endMs - startMs) * PAUSE_FACTOR, PAUSE_MS_MAX);
  });
}

/**
 * Combines updates that arrive faster than the computer can render them. Live updates have React's highest priority,
 * so without pauses a slow computer would never get to handle input or open another page.
 */
function renderWhenFree(): void {
  const waitMs = pausedUntilMs - performance.now();
  if (waitMs <= 0) render();
  else pendingRender ??= window.setTimeout(render, waitMs);
}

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
  render();
}

/** While the component is shown, the snapshot has only the user's own seat and calls (site-state/model/seat-view.ts). */
export function useSeatView(isWanted: boolean): void {
  useEffect(() => {
    link.setView(isWanted ? 'seat' : 'site');
    return () => link.setView('site');
  }, [isWanted]);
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
  return useSyncExternalStore(subscribe, () => part(shown));
}

/** Returns the current time by the nodes' clock rather than the browser's. */
export function nodeNowMs(): number {
  return Date.now() + link.state.skewMs;
}
