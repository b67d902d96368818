/**
 * Reads the firewall's per-flow packet counters (firmware-config/render/nftables.ts) and reports the steady flows to
 * call control, which has no privilege to read them.
 */
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { runCommand } from '../base/run-command.js';
import type { CallControlContract, MediaFlow } from '../contracts/call-control.js';
import { socketClient } from '../base/contract.js';

const INTERVAL_MS = 3000;
/** The firewall counts about 30 packets of an audio stream per interval, and at most one of a port sweep. */
const COUNTED_MIN = 6;
/** Keeps the request below the RPC size limit. */
const FLOWS_MAX = 8000;

interface FlowElement {
  readonly elem: {
    readonly val: { readonly concat: readonly [string, number, string, number] };
    readonly counter?: { readonly packets: number };
  };
}

interface Listing {
  readonly nftables: readonly {
    readonly set?: { readonly name: string; readonly elem?: readonly FlowElement[] };
  }[];
}

type FlowCounts = ReadonlyMap<string, { readonly flow: MediaFlow; readonly packets: number }>;

/** @param listing The output of `nft -j list table inet wardline`. */
export function parseFlowCounts(listing: string): FlowCounts {
  const entries = (JSON.parse(listing) as Listing).nftables.flatMap(({ set }) => {
    if (set?.name !== 'media-admitted' && set?.name !== 'media-dropped') return [];
    return (set.elem ?? []).map(({ elem }) => {
      const [sourceAddress, sourcePort, targetAddress, targetPort] = elem.val.concat;
      const flow = {
        source: `${sourceAddress}:${String(sourcePort)}`,
        target: `${targetAddress}:${String(targetPort)}`,
        isAdmitted: set.name === 'media-admitted',
      };
      return [`${flow.source} ${flow.target}`, { flow, packets: elem.counter?.packets ?? 0 }] as const;
    });
  });
  return new Map(entries);
}

export function findSteadyFlows(before: FlowCounts, now: FlowCounts): readonly MediaFlow[] {
  return [...now]
    .filter(([key, { packets }]) => packets - (before.get(key)?.packets ?? 0) >= COUNTED_MIN)
    .map(([, { flow }]) => flow)
    .slice(0, FLOWS_MAX);
}

/** @param path Call control's admin socket. */
export async function reportMediaFlows(path: string, clock: Clock, log: Log): Promise<never> {
  const request = socketClient<CallControlContract>({
    path,
    deadlineMs: INTERVAL_MS,
    clock,
    pool: new Map(),
  });
  let before: FlowCounts = new Map();
  let isFailing = false;
  for (;;) {
    await clock.sleep(INTERVAL_MS);
    try {
      // Starting nft costs far more than asking whether there are calls.
      const status = await request('status').catch(() => undefined);
      if (status?.calls === 0) continue;
      const listing = await runCommand(['/usr/sbin/nft', '-j', 'list', 'table', 'inet', 'wardline'], {
        clock,
      });
      const now = parseFlowCounts(listing);
      const flows = findSteadyFlows(before, now);
      before = now;
      isFailing = false;
      // The health monitor reports a call control that does not respond.
      await request('reportMediaFlows', { flows }).catch(() => undefined);
    } catch (error) {
      if (!isFailing)
        log.warn(
          { err: error },
          'cannot read the packet filter; check that wardline-packet-filter is active',
        );
      isFailing = true;
    }
  }
}
