/**
 * Detects a service that stays down or flaps. A single crash is handled by a local restart, which costs less than
 * moving the addresses. If restarts do not help, the node would hold an address without answering calls
 * (docs/adr/0037).
 */
import type { DaemonHealth } from '../contracts/node-service.js';

/** A node cannot serve calls if any of these is down. */
const SERVICES = ['sip-engine', 'rtpengine', 'calls'] as const;
/** Size of the sliding window. There is one check per second. */
const WINDOW_CHECKS = 30;
/** A restart spans one check, or up to three on a busy machine, so two crashes within 30 s do not cause a failover. */
const DOWN_CHECKS_MAX = 8;
/** After boot, services get as long to start as their supervisor allows them. */
const STARTUP_CHECKS_MAX = 60;

/** Health check history of one service. */
export interface ServiceHistory {
  readonly checks: number;
  readonly hasBeenUp: boolean;
  /** Whether the service was down at each recent check. */
  readonly down: readonly boolean[];
  readonly isFailing: boolean;
}

const UNSEEN: ServiceHistory = { checks: 0, hasBeenUp: false, down: [], isFailing: false };

/** Adds one check to the history. A failing service stays failing until it has been up for a whole window. Pure. */
export function nextServiceHistory(history: ServiceHistory, isDown: boolean): ServiceHistory {
  const hasBeenUp = history.hasBeenUp || !isDown;
  const counts = isDown && (hasBeenUp || history.checks >= STARTUP_CHECKS_MAX);
  const down = [...history.down, counts].slice(-WINDOW_CHECKS);
  const times = down.filter(Boolean).length;
  const isFailing = times >= DOWN_CHECKS_MAX || (history.isFailing && times > 0);
  return { checks: history.checks + 1, hasBeenUp, down, isFailing };
}

export class PersistentFailureDetector {
  readonly #histories = new Map<string, ServiceHistory>();
  #downService: string | undefined;

  /** Records the results of one round of health checks. */
  observe(daemons: readonly DaemonHealth[]): void {
    this.#downService = undefined;
    for (const service of SERVICES) {
      const health = daemons.find(({ name }) => name === service);
      // An unresponsive process does not count: it is either overloaded or about to be killed by its watchdog.
      const isDown = health?.state === 'down' && health.isSilent !== true;
      const history = nextServiceHistory(this.#histories.get(service) ?? UNSEEN, isDown);
      this.#histories.set(service, history);
      if (isDown && history.isFailing) this.#downService ??= service;
    }
  }

  /** A failing service that is down now. This node should then give up its service addresses. */
  get down(): string | undefined {
    return this.#downService;
  }

  /** A failing service, which may be up at the moment. This node should then receive no service address. */
  get failing(): string | undefined {
    return SERVICES.find((service) => this.#histories.get(service)?.isFailing === true);
  }
}
