/**
 * Hands the service addresses to the partner by a planned move when this node cannot serve calls (docs/adr/0037).
 *
 * Invariant: an address moves only to a partner that is alive and ready. Otherwise it stays, because a partly unhealthy
 * node may still serve some callers, and every move disturbs them.
 */
import type { Log } from '../base/log.js';
import type { OwnershipStatus } from '../contracts/node-service.js';
import type { PersistentFailureDetector } from '../health/persistent-failure.js';
import type { Ownership } from './ownership.js';
import { DEAD_MS_MIN } from './ownership-state.js';

export type HandOverView = Pick<OwnershipStatus, 'state' | 'partnerSilentMs' | 'partnerUnreadyReason'>;

/**
 * Decides whether to hand over one address. Pure.
 * @param down An essential service that stays down, if there is one.
 * @returns `nothing` if the node is healthy, does not own the address, or is already moving it.
 */
export function decideHandOver(
  down: string | undefined,
  { state, partnerSilentMs = Infinity, partnerUnreadyReason }: HandOverView,
): 'nothing' | 'keep' | 'give' {
  if (down === undefined) return 'nothing';
  // The partner has not confirmed the ownership, so it has failed or is still starting.
  if (state === 'Taker') return 'keep';
  if (state !== 'Settled') return 'nothing';
  return partnerSilentMs >= DEAD_MS_MIN || partnerUnreadyReason !== undefined ? 'keep' : 'give';
}

export interface HandOverOptions {
  readonly ownership: Pick<Ownership, 'status' | 'move'>;
  readonly newMoveId: () => string;
  readonly log: Log;
}

export class HandOver {
  readonly #options: HandOverOptions;
  #alarms: readonly string[] = [];
  /** Messages already logged for the current failure. Each is logged once. */
  readonly #logged = new Set<string>();

  constructor(options: HandOverOptions) {
    this.#options = options;
  }

  /** Operator alarms for addresses that neither node can serve. */
  get alarms(): readonly string[] {
    return this.#alarms;
  }

  /** Call this after each round of health checks. */
  check({ down, failing }: Pick<PersistentFailureDetector, 'down' | 'failing'>): void {
    if (failing === undefined) this.#logged.clear();
    const alarms: string[] = [];
    for (const status of this.#options.ownership.status()) {
      const decision = decideHandOver(down, status);
      if (down === undefined || decision === 'nothing') continue;
      const { address, partnerUnreadyReason: why = 'it is not responding' } = status;
      const fields = { service: down, address };
      if (decision === 'keep') {
        alarms.push(`${down} is still down, and the partner cannot take ${address}: ${why}`);
        this.#logOnce({ ...fields, why }, 'a service is still down, and the partner cannot take the address');
      } else {
        this.#logOnce(fields, 'a service is still down; moving the address to the partner');
        void this.#give(status);
      }
    }
    this.#alarms = alarms;
  }

  /** Moves one address to the partner. Never rejects; a failed move is retried after a later health check. */
  async #give({ homeNodeId, address }: OwnershipStatus): Promise<void> {
    const { ownership, newMoveId, log } = this.#options;
    try {
      const how = await ownership.move(homeNodeId, newMoveId(), true);
      if (how === 'moved') log.warn({ address }, 'the partner has taken the address');
      else this.#logOnce({ address, how }, 'the partner did not take the address; retrying');
    } catch (error) {
      log.debug({ err: error, address }, 'the address can no longer be moved to the partner');
    }
  }

  #logOnce(fields: Readonly<Record<string, string>>, message: string): void {
    const key = `${fields['address'] ?? ''} ${message}`;
    if (!this.#logged.has(key)) this.#options.log.error(fields, message);
    this.#logged.add(key);
  }
}
