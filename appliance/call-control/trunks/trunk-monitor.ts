/**
 * Monitors carriers by sending an OPTIONS to each trunk every `optionsEverySeconds` (RFC 3261 11). A trunk is down
 * after two misses and up after one response. A trunk that is down is tried last but never skipped, because its
 * response to an INVITE matters more than its response to a probe.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { LINE_SETUP_MS } from '#firmware-config/derive/carrier-lines.js';
import { planProbe } from '#firmware-config/derive/trunk-requests.js';
import type { ProbeAnswer, SignallingPort } from '../ports/signalling-port.js';

export interface TrunkStatus {
  readonly trunkId: string;
  /** Undefined if the trunk has not been probed yet, probing is disabled, or this node has no service address. */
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
  readonly findServiceRoute?: (trunkId: string) => string | undefined;
  readonly isStandby?: () => boolean;
  /** Whether this node holds a service address. Default: true. */
  readonly hasAddress?: () => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

const MISSES_MAX = 2;

interface Watched {
  status: TrunkStatus;
  misses: number;
  /** What is probed, and how often. */
  readonly probe: ReturnType<typeof planProbe>;
  readonly line: TelephonyTrunk['line'];
  readonly everySeconds: number;
}

/** Any response counts as alive, except 503 Service Unavailable (RFC 3261 21.5.4). */
export function isAlive(status: number): boolean {
  return status !== 408 && status !== 503;
}

export class TrunkMonitor {
  readonly #options: TrunkMonitorOptions;
  #trunks: ReadonlyMap<string, Watched> = new Map();
  #isStarted = false;
  #isStopped = false;

  constructor(options: TrunkMonitorOptions) {
    this.#options = options;
    this.setTrunks(options.trunks);
  }

  /** Replaces the trunks. One whose server and interval are unchanged keeps its status. */
  setTrunks(trunks: readonly TelephonyTrunk[]): void {
    const before = this.#trunks;
    const sinceWallMs = this.#options.clock.wallMs();
    this.#trunks = new Map(
      trunks.map((trunk) => {
        const { id: trunkId, optionsEverySeconds: everySeconds, line } = trunk;
        const [probe, known] = [planProbe(trunk), before.get(trunkId)];
        if (
          known?.everySeconds === everySeconds &&
          isDeepStrictEqual([known.probe, known.line], [probe, line])
        )
          return [trunkId, known];
        const status = { trunkId, isUp: undefined, lastStatus: undefined, isUntrusted: false, sinceWallMs };
        return [trunkId, { status, misses: 0, probe, line, everySeconds }];
      }),
    );
    if (!this.#isStarted) return;
    for (const [id, watched] of this.#trunks) {
      const known = before.get(id);
      if (watched !== known) void this.#watch(watched, !isDeepStrictEqual(watched.line, known?.line));
    }
  }

  start(): void {
    this.#isStarted = true;
    for (const watched of this.#trunks.values()) void this.#watch(watched);
  }

  stop(): void {
    this.#isStopped = true;
  }

  list(): readonly TrunkStatus[] {
    return [...this.#trunks.values()].map(({ status }) => status);
  }

  /** Leaves out a silent trunk whose cable ends at the primary site while this DR node stands by, because that is no fault. */
  listReported(): readonly TrunkStatus[] {
    const isStandby = this.#options.isStandby?.() === true;
    return [...this.#trunks.values()].flatMap(({ status, line }) =>
      isStandby && status.isUp === false && line !== undefined && line.location !== 'dr' ? [] : status,
    );
  }

  /** Moves trunks that are down to the end and otherwise keeps the order. */
  inOrder(trunkIds: readonly string[]): readonly string[] {
    const isDown = (id: string): boolean => this.#trunks.get(id)?.status.isUp === false;
    return [...trunkIds.filter((id) => !isDown(id)), ...trunkIds.filter(isDown)];
  }

  async #watch(watched: Watched, isLineNew = false): Promise<void> {
    const { signalling, findServiceRoute, hasAddress = () => true, clock } = this.#options;
    const { probe, everySeconds, status } = watched;
    if (isLineNew) await clock.sleep(LINE_SETUP_MS);
    while (everySeconds > 0 && !this.#isStopped && this.#trunks.get(status.trunkId) === watched) {
      const route = findServiceRoute?.(status.trunkId) ?? '';
      const hadAddress = hasAddress();
      const answer = await signalling.probe(probe.uri, { ...probe, ...(route !== '' && { route }) });
      // Probes are sent from a service address. Without one they get no response, whatever the state of the carrier.
      if (isAlive(answer.status) || (hadAddress && hasAddress())) this.#note(watched, answer);
      else {
        watched.misses = 0;
        watched.status = { ...watched.status, isUp: undefined, lastStatus: undefined, isUntrusted: false };
      }
      await clock.sleep(everySeconds * 1000);
    }
  }

  #note(watched: Watched, { status: lastStatus, isUntrusted }: ProbeAnswer): void {
    const { trunkId } = watched.status;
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
