/**
 * State machine that decides whether calls wait for replication to the partner (continuity rule 12). Pure.
 *
 *             resumed             probed in < 10 ms
 *     away -------------> alone ---------------------> paired(0) <--- acked ---+
 *      ^                  |  ^                           |   missed            |
 *      +------- lost -----+  |                           +------------> paired(1)
 *      |                     +------------- missed ------------------------+   |
 *      +------------------------- lost (from either) --------------------------+
 * - unavailable: the local Redis is down, hung or rejecting writes. Calls do not wait, and changes are buffered.
 * - alone: the local Redis accepts writes, but no partner acknowledges them in time. Calls do not wait; only probes
 *   test the partner.
 * - paired: the partner acknowledges writes, and calls wait for it. `misses` counts the deadlines missed since its last
 *   timely acknowledgement.
 *
 * A single miss may be a pause on either machine. After two, a third wait would only delay callers.
 */

export type PairState =
  | { readonly name: 'unavailable' }
  | { readonly name: 'alone' }
  | { readonly name: 'paired'; readonly misses: 0 | 1 };

export type PairEvent =
  /** The local Redis does not respond, or responds with an error. */
  | { readonly kind: 'lost' }
  /** The local Redis accepted a write. */
  | { readonly kind: 'resumed' }
  /** The partner acknowledged all requested writes in time. */
  | { readonly kind: 'acked' }
  /** The acknowledgement timed out. */
  | { readonly kind: 'missed' }
  /** A probe finished. `ackMs` is its acknowledgement latency, or undefined if it was not acknowledged. */
  | { readonly kind: 'probed'; readonly ackMs: number | undefined };

/** A slower partner would bring back the delays that caused the switch to `alone`. */
const PROBE_ACK_MS_MAX = 10;

export function nextPairState(state: PairState, event: PairEvent): PairState {
  if (event.kind === 'lost') return { name: 'unavailable' };
  switch (state.name) {
    case 'unavailable':
      return event.kind === 'resumed' ? { name: 'alone' } : state;
    case 'alone':
      // Ignore late results of waits that began while paired. Only a probe can restore pairing.
      return event.kind === 'probed' && isInTime(event.ackMs) ? { name: 'paired', misses: 0 } : state;
    case 'paired':
      return nextOfPaired(state, event);
  }
}

function isInTime(ackMs: number | undefined): boolean {
  return ackMs !== undefined && ackMs < PROBE_ACK_MS_MAX;
}

function nextOfPaired(state: PairState & { readonly name: 'paired' }, event: PairEvent): PairState {
  if (event.kind === 'acked') return { name: 'paired', misses: 0 };
  if (event.kind !== 'missed') return state;
  return state.misses === 0 ? { name: 'paired', misses: 1 } : { name: 'alone' };
}
