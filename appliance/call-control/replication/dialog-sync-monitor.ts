/**
 * Monitors whether the partner holds the dialog state of this node's SIP engine (continuity rule 12). It relays the
 * engine's own status to the panel, which cannot query the engine directly.
 */
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { EngineStatus } from '#cluster/contracts/sip-engine.js';

export interface DialogSyncMonitorOptions {
  /** Queries the engine's status. Rejects if the engine does not respond. */
  readonly ask: () => Promise<Pick<EngineStatus, 'continuity'>>;
  readonly clock: Clock;
}

export interface DialogSyncStatus {
  readonly isHeld: boolean;
  readonly sinceWallMs: number;
}

const POLL_INTERVAL_MS = 1000;

/** Returns whether the engine is paired; undefined if it does not replicate dialogs. */
function readHeld({ continuity }: Pick<EngineStatus, 'continuity'>): boolean | undefined {
  return typeof continuity === 'object' ? continuity.state === 'paired' : undefined;
}

export class DialogSyncMonitor {
  readonly #options: DialogSyncMonitorOptions;
  #replicas: DialogSyncStatus | undefined;
  readonly #stopping = new AbortController();

  constructor(options: DialogSyncMonitorOptions) {
    this.#options = options;
  }

  /** The replication status; null if unknown. */
  get replicas(): DialogSyncStatus | null {
    return this.#replicas ?? null;
  }

  start(): void {
    every(
      POLL_INTERVAL_MS,
      { clock: this.#options.clock, signal: this.#stopping.signal, startsNow: true },
      () => this.poll(),
    );
  }

  stop(): void {
    this.#stopping.abort();
  }

  /** Polls the engine once. Never rejects. */
  async poll(): Promise<void> {
    const { ask, clock } = this.#options;
    // An unresponsive engine says nothing about the partner; that condition is reported by `EngineStatus`.
    const isHeld = await ask().then(readHeld, () => undefined);
    if (isHeld === undefined) this.#replicas = undefined;
    else if (isHeld !== this.#replicas?.isHeld) this.#replicas = { isHeld, sinceWallMs: clock.wallMs() };
  }
}
