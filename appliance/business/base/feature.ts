/** What the business process gives each of its features, and what it expects of them. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Connector } from '#cluster/outbound/connector.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { BusinessStore } from './business-store.js';

export interface FeatureContext {
  readonly nodeId: string;
  /** The hospital's IANA time zone. */
  readonly timeZone: string;
  readonly store: BusinessStore;
  readonly dataKey: DataKeyPort;
  /**
   * False at a DR site that is on standby or in a drill, and on an isolated or fenced node. A feature must then neither
   * write nor contact another system on its own. It changes while the process runs.
   */
  readonly isServing: () => boolean;
  readonly connector: Connector;
  readonly clock: Clock;
  readonly log: Log;
}

export interface Feature {
  /** Applies configuration changes and starts background work. Called every 5 s, never concurrently. May reject. */
  tick(): Promise<void>;
  /** Finishes what must not be interrupted. */
  stop(): Promise<void>;
}
