/** Journals every refused request, and limits how fast a peer can cause refusals. */
import type { Clock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { RpcMethod, RpcParams } from '#cluster/base/local-rpc.js';
import { vaultErrors } from '../errors.js';
import type { Journal } from '../journal/journal.js';

const BURST = 100;
const REFILL_MS = 1000;
const ID_LENGTH_MAX = 64;
const JOURNALLED_CODES = new Set(['VAULT_REFUSED', 'VAULT_BAD_REQUEST', 'VAULT_ACCESS_UNKNOWN']);

function fieldOf(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null ? (value as RpcParams)[name] : undefined;
}

/** The parameters may have any shape, because a malformed request is journalled too. */
function subjectOf(params: unknown): Readonly<Record<string, string>> {
  const grant = fieldOf(params, 'grant');
  const fields = [
    ...['grantId', 'requesterId'].map((name) => [name, fieldOf(grant, name)] as const),
    ...['callId', 'accessId', 'fingerprint'].map((name) => [name, fieldOf(params, name)] as const),
  ];
  return Object.fromEntries(
    fields.flatMap(([name, value]) =>
      typeof value === 'string' ? [[name, value.slice(0, ID_LENGTH_MAX)]] : [],
    ),
  );
}

export class Refusals {
  readonly #journal: Journal;
  readonly #clock: Clock;
  /** For each peer, the time at which its allowance of refusals is full again. */
  readonly #fullAtMs = new Map<string, number>();

  constructor(journal: Journal, clock: Clock) {
    this.#journal = journal;
    this.#clock = clock;
  }

  /** A peer that has used up its allowance is turned away unexamined, so it can neither probe nor fill the disk. */
  guard(peer: string, method: string, handle: RpcMethod): RpcMethod {
    return async (params) => {
      if (this.#debtMs(peer) > (BURST - 1) * REFILL_MS) throw vaultErrors.VAULT_RATE_LIMITED({ peer });
      try {
        return await handle(params);
      } catch (error) {
        if (isOperatingError(error) && JOURNALLED_CODES.has(error.code)) {
          this.#fullAtMs.set(peer, this.#clock.monotonicMs() + this.#debtMs(peer) + REFILL_MS);
          const { reason } = error.details;
          this.#journal.append({
            type: 'refused',
            peer,
            method,
            reason: typeof reason === 'string' ? reason : error.message,
            subject: subjectOf(params),
          });
        }
        throw error;
      }
    };
  }

  #debtMs(peer: string): number {
    return Math.max(0, (this.#fullAtMs.get(peer) ?? 0) - this.#clock.monotonicMs());
  }
}
