/** Refreshes the risk lists, and stores the SIP engine's failed logins for the `sipGuessing` detector. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { PersistentErrorLog } from '#cluster/base/persistent-error-log.js';
import type { Client } from '#cluster/base/contract.js';
import { every } from '#cluster/base/every.js';
import type { SipEngineContract } from '#cluster/contracts/sip-engine.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { RiskLists } from './risk-lists.js';

export interface RiskSyncOptions {
  readonly node: string;
  readonly lists: Pick<RiskLists, 'refresh'>;
  readonly engine: Client<SipEngineContract>;
  readonly store: Pick<StorePort, 'execute'>;
  /** False at a DR site on standby and on a fenced node, which must not write. */
  readonly isServing: () => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

const POLL_MS = 5000;
/** An attack costs one write in this many polls. */
const POLLS_PER_REPORT = 6;
const WRITE_DEADLINE_MS = 2000;
const ADD = `INSERT INTO sip_login_failures (wall_ms, node, address, count)
  SELECT ?, ?, key, value FROM json_each(?) WHERE true ON CONFLICT DO NOTHING`;

export class RiskSync {
  readonly #options: RiskSyncOptions;
  readonly #errorLog: PersistentErrorLog;
  #polls = 0;
  readonly #stopping = new AbortController();

  constructor(options: RiskSyncOptions) {
    this.#options = options;
    this.#errorLog = new PersistentErrorLog(options.clock);
  }

  start(): void {
    every(POLL_MS, { clock: this.#options.clock, signal: this.#stopping.signal }, () => this.#poll());
  }

  stop(): void {
    this.#stopping.abort();
  }

  async #poll(): Promise<void> {
    const { lists, isServing, clock, log } = this.#options;
    try {
      await lists.refresh(clock.wallMs());
      this.#polls += 1;
      if (this.#polls % POLLS_PER_REPORT === 0 && isServing()) await this.#storeFailedLogins();
      this.#errorLog.end();
    } catch (error) {
      if (this.#errorLog.isDue())
        log.warn({ err: error }, 'cannot update the risk lists; the last ones stay in use');
    }
  }

  /** Counts that cannot be stored are logged and given up, because an attack that continues produces new ones. */
  async #storeFailedLogins(): Promise<void> {
    const { node, engine, store, clock, log } = this.#options;
    // An engine that is restarting has no counts, and is reported elsewhere.
    const counts = await engine('takeFailedLogins').catch(() => ({}));
    if (Object.keys(counts).length === 0) return;
    await store
      .execute([[ADD, Math.floor(clock.wallMs()), node, JSON.stringify(counts)]], WRITE_DEADLINE_MS)
      .catch((error: unknown) => {
        log.warn({ err: error, counts }, 'cannot store the failed SIP logins');
      });
  }
}
