/** Counts the requests that an overloaded node has refused and that are being repeated. `LinkStrip` shows them. */
import { useSyncExternalStore } from 'react';

let count = 0;
const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function countBusyRequest(change: 1 | -1): void {
  count += change;
  for (const listener of listeners) listener();
}

export function useIsNodeBusy(): boolean {
  return useSyncExternalStore(subscribe, () => count > 0);
}
