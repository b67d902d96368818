/**
 * Monitors carriers by sending an OPTIONS to each trunk every `optionsEverySeconds` (RFC 3261 11). A trunk is down
 * after two misses and up after one response. A trunk that is down is tried last but never skipped, because its
 * response to an INVITE matters more than its response to a probe.
 */
import type { Clock } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { TelephonyTrunk } from '../../../firmware-config/schema/telephony.js';
import type { ProbeAnswer, SignallingPort } from '../ports/signalling-port.js';

export interface TrunkStatus {
  readonly trunkId: string;
  /** Undefined if the trunk has not been probed yet or probing is disabled. */
  readonly isUp: boolean | undefined;
  /** Status of the last response; 408 if there was none. */
  readonly lastStatus: number | undefined;
  /** Whether the trunk is down because its certificate is not trusted. */
  readonly isUntrusted: boolean;
  readonly sinceWallMs: number;
}

export interface TrunkMonitorOptions {
  readonly trunks: readonly TelephonyTrunk[];
  readonly signalling: Pick<SignallingPort, 'probe'>;
  readonly clock: Clock;
  readonly log: Log;
}

const MISSES_MAX = 2;

interface Watched {
  status: TrunkStatus;
  misses: number;
}

/** Any response counts as alive, except 503 Service Unavailable (RFC 3261 21.5.4). */
function isAlive(status: number): boolean {
  return status !== 408 && status !== 503;
}

export class TrunkMonitor {
  readonly #options: TrunkMonitorOptions;
  readonly #trunks: ReadonlyMap<string, Watched>;
  #isStopped = false;

  constructor(options: TrunkMonitorOptions) {
    this.#options = options;
    const sinceWallMs = options.clock.wallMs();
    this.#trunks = new Map(
      options.trunks.map(({ id }) => [
        id,
        {
          status: { trunkId: id, isUp: undefined, lastStatus: undefined, isUntrusted: false, sinceWallMs },
          misses: 0,
        },
      ]),
    );
  }

  start(): void {
    for (const trunk of this.#options.trunks) if (trunk.optionsEverySeconds > 0) void this.#watch(trunk);
  }

  stop(): void {
    this.#isStopped = true;
  }

  list(): readonly TrunkStatus[] {
    return [...this.#trunks.values()].map(({ status }) => status);
  }

  /** Moves trunks that are down to the end and otherwise keeps the order. */
  inOrder(trunkIds: readonly string[]): readonly string[] {
    const isDown = (id: string): boolean => this.#trunks.get(id)?.status.isUp === false;
    return [...trunkIds.filter((id) => !isDown(id)), ...trunkIds.filter(isDown)];
  }

  async #watch({ id, host, port, transport, optionsEverySeconds }: TelephonyTrunk): Promise<void> {
    const { signalling, clock } = this.#options;
    const suffix = transport === 'udp' ? '' : `;transport=${transport}`;
    while (!this.#isStopped) {
      this.#note(id, await signalling.probe(`sip:${host}:${String(port)}${suffix}`));
      await clock.sleep(optionsEverySeconds * 1000);
    }
  }

  #note(trunkId: string, { status: lastStatus, isUntrusted }: ProbeAnswer): void {
    const watched = this.#trunks.get(trunkId);
    if (watched === undefined) return;
    watched.misses = isAlive(lastStatus) ? 0 : watched.misses + 1;
    const before = watched.status.isUp;
    const isUp = watched.misses === 0 ? true : watched.misses >= MISSES_MAX ? false : before;
    const { clock, log } = this.#options;
    const sinceWallMs = isUp === before ? watched.status.sinceWallMs : clock.wallMs();
    watched.status = { trunkId, isUp, lastStatus, isUntrusted, sinceWallMs };
    if (isUp !== before)
      log[isUp === false ? 'error' : 'info']({ trunk: trunkId, lastStatus, isUp, isUntrusted }, 'trunk');
  }
}
