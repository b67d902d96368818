/**
 * A node that cannot serve calls gives its service addresses to the partner, by a planned move (docs/adr/0037).
 *
 * Invariant: an address goes only to a partner that is there and fit. Where neither is, it stays: a node that is half ill may
 * still do something for its callers, and each move would cost them something.
 */
import type { Log } from '../base/log.js';
import type { LastingFailure } from '../health/persistent-failure.js';
import type { Ownership, OwnershipStatus } from './ownership.js';
import { DEAD_MS_MIN } from './ownership-state.js';

export type HandOverView = Pick<OwnershipStatus, 'state' | 'partnerSilentMs' | 'partnerUnfit'>;

/**
 * Pure.
 * @param away a service without which no call is served, and that does not come back
 * @returns `nothing`: all is well, the address is not ours to give, or it is on its way
 */
export function decideHandOver(
  away: string | undefined,
  { state, partnerSilentMs = Infinity, partnerUnfit }: HandOverView,
): 'nothing' | 'keep' | 'give' {
  if (away === undefined) return 'nothing';
  // The partner has not confirmed that we have it: it has died, or is still starting.
  if (state === 'Taker') return 'keep';
  if (state !== 'Settled') return 'nothing';
  return partnerSilentMs >= DEAD_MS_MIN || partnerUnfit !== undefined ? 'keep' : 'give';
}

export interface HandOverOptions {
  readonly ownership: Pick<Ownership, 'status' | 'move'>;
  readonly newMoveId: () => string;
  readonly log: Log;
}

export class HandOver {
  readonly #options: HandOverOptions;
  #alarms: readonly string[] = [];
  /** Of one failure, each thing is told once. */
  readonly #told = new Set<string>();

  constructor(options: HandOverOptions) {
    this.#options = options;
  }

  /** For people: what is served by nobody. */
  get alarms(): readonly string[] {
    return this.#alarms;
  }

  /** Call at each look at the daemons. */
  look({ away, failing }: Pick<LastingFailure, 'away' | 'failing'>): void {
    if (failing === undefined) this.#told.clear();
    const alarms: string[] = [];
    for (const status of this.#options.ownership.status()) {
      const decision = decideHandOver(away, status);
      if (away === undefined || decision === 'nothing') continue;
      const { address, partnerUnfit: why = 'it does not answer' } = status;
      const fields = { service: away, address };
      if (decision === 'keep') {
        alarms.push(`${away} stays away, and the partner cannot take ${address}: ${why}`);
        this.#tell({ ...fields, why }, 'a service stays away, and the partner cannot take the address');
      } else {
        this.#tell(fields, 'a service stays away: the partner is given the address');
        void this.#give(status);
      }
    }
    this.#alarms = alarms;
  }

  /** Never rejects. What fails is begun again at a later look. */
  async #give({ home, address }: OwnershipStatus): Promise<void> {
    const { ownership, newMoveId, log } = this.#options;
    try {
      const how = await ownership.move(home, newMoveId(), true);
      if (how === 'moved') log.warn({ address }, 'the partner has the address');
      else this.#tell({ address, how }, 'the partner has not taken the address, and is asked again');
    } catch (error) {
      log.debug({ err: error, address }, 'the address cannot be given away any more');
    }
  }

  #tell(fields: Readonly<Record<string, string>>, message: string): void {
    const key = `${fields['address'] ?? ''} ${message}`;
    if (!this.#told.has(key)) this.#options.log.error(fields, message);
    this.#told.add(key);
  }
}
