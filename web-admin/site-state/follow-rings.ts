/** Polls a node as soon as one of its calls rings a seat. This only saves time: the regular polls find the call too. */
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { LiveMonitor } from './live-monitor.js';

interface FollowOptions {
  readonly live: Pick<LiveMonitor, 'pollNow' | 'workspaces'>;
  /** Calls `waitForRing` of the node's call control. */
  readonly wait: (known: { readonly rings: number }) => Promise<{ readonly rings: number }>;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/** Limits the additional polls during a surge. */
const PAUSE_MS = 200;
const RESUME_MS = 5000;

/** Makes no request unless an agent has the workspace open at this panel. */
export function followRings(nodeId: string, { live, wait, clock, signal }: FollowOptions): void {
  let known = { rings: 0 };
  every(RESUME_MS, { clock, signal }, async () => {
    while (live.workspaces.local.length > 0 && !signal.aborted) {
      // The regular polls report a node that is down.
      const next = await wait(known).catch(() => undefined);
      if (next === undefined) return;
      if (next.rings === known.rings) continue;
      known = next;
      live.pollNow(nodeId);
      await clock.sleep(PAUSE_MS);
    }
  });
}
