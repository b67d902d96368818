/** Puts a service address on a named node. */
import { isOperatingError } from '#cluster/base/errors.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { findPartner } from '#web-admin/site-state/model/decide-failure-impact.js';
import type { Parts } from './feature.js';

/** A move takes well under a second. The rest is for the next polls of both nodes. */
const ARRIVAL_MS_MAX = 4000;
const CHECK_INTERVAL_MS = 250;

/**
 * Safe to repeat. A move resets the connections to the address, and a browser then sends its request again, to the new
 * holder. The command always goes to the partner of `to`, which refuses it if the address has already left. That refusal
 * counts as a success once the address is seen on `to`.
 * @returns The node that gave the address up, or undefined if this request has moved nothing.
 * @throws PANEL_NOT_FOUND, or the node service's reason for refusing the move.
 */
export async function moveAddress(
  { live, settings, commands, peers, clock }: Parts,
  homeNodeId: string,
  to: string,
): Promise<string | undefined> {
  const snapshot = live.siteSnapshot();
  const target = snapshot.nodes.find(({ nodeId, role }) => nodeId === to && role === 'full');
  const from = target && findPartner(target, snapshot)?.nodeId;
  if (from === undefined || ![from, to].includes(homeNodeId))
    throw requestErrors.PANEL_NOT_FOUND({ what: 'pair of the nodes', id: `${homeNodeId}, ${to}` });
  const hasArrived = (): boolean =>
    live.siteSnapshot().addresses.some((one) => one.homeNodeId === homeNodeId && one.holder === to);
  try {
    await (from === settings.node
      ? commands.ask('node', 'move', { homeNodeId })
      : peers.command(from, 'node', 'move', { homeNodeId }));
    return from;
  } catch (error) {
    if (!isOperatingError(error)) throw error;
    for (const endMs = clock.monotonicMs() + ARRIVAL_MS_MAX; !hasArrived();) {
      if (clock.monotonicMs() >= endMs) throw error;
      await clock.sleep(CHECK_INTERVAL_MS);
    }
    return undefined;
  }
}
