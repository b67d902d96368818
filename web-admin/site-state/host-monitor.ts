/** Polls this node's host service, and raises the alarms for what it has found. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { HostStatus } from '#cluster/contracts/host.js';

export interface HostMonitorOptions {
  readonly node: string;
  readonly ask: () => Promise<HostStatus>;
  readonly clock: Clock;
}

const POLL_INTERVAL_MS = 5000;
/** Long enough for the host service to restart on a busy machine. */
const MISSES_MAX = 6;
/** A repair needs no urgent action, but an operator should still find out why it was necessary. */
export const REPAIR_SHOWN_MS = 3_600_000;

export class HostMonitor {
  readonly #options: HostMonitorOptions;
  #status: HostStatus | undefined;
  #misses = 0;

  constructor(options: HostMonitorOptions) {
    this.#options = options;
  }

  /** The last answer. */
  get status(): HostStatus | undefined {
    return this.#status;
  }

  start(signal: AbortSignal): void {
    const { ask, clock } = this.#options;
    every(POLL_INTERVAL_MS, { clock, signal, startsNow: true }, async () => {
      const status = await ask().catch(() => undefined);
      this.#misses = status === undefined ? this.#misses + 1 : 0;
      this.#status = status ?? this.#status;
    });
  }

  alarms(): readonly FeatureAlarm[] {
    const { node, clock } = this.#options;
    if (this.#misses > MISSES_MAX)
      return [{ code: 'hostServiceDown', severity: 'warning', params: { node } }];
    if (this.#status === undefined) return [];
    const { firewall, frozen, isRestartDue } = this.#status;
    const recent = (code: string, sinceWallMs: number | null, params = {}): FeatureAlarm[] =>
      sinceWallMs !== null && Math.abs(clock.wallMs() - sinceWallMs) < REPAIR_SHOWN_MS
        ? [{ code, severity: 'warning', params: { node, ...params }, sinceWallMs }]
        : [];
    return [
      ...(firewall.problem === null
        ? recent('firewallReloaded', firewall.repairedWallMs)
        : [
            {
              code: 'firewallFailed',
              severity: 'critical' as const,
              params: { node, detail: firewall.problem },
            },
          ]),
      ...(isRestartDue === true
        ? [{ code: 'restartDue', severity: 'warning' as const, params: { node } }]
        : []),
      ...frozen.flatMap(({ service, restartedWallMs }) =>
        recent('serviceFrozen', restartedWallMs, { service }),
      ),
    ];
  }
}
