/**
 * Periodically compares actual and expected state and repairs the differences: rtpengine sessions, their replicas on
 * the partner, dialogs and seats. It is not on the call path; it cleans up after node failures, partitions and lost
 * messages. The panel shows the result of the last check.
 *
 * It never ends anything on the basis of a single check, or before the previous process's calls have resumed.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { RelayRecords } from '#cluster/live-state/relay-records.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { Partner } from '../replication/partner-sync.js';
import type { SrtpCounterSync } from '../replication/srtp-counter-sync.js';
import type { MediaPort } from '../ports/media-port.js';
import {
  findStaleReplicas,
  findUnreplicated,
  findUnknown,
  NO_MISMATCHES,
  type MediaMismatches,
  type Repairs,
} from './model/decide-media-repairs.js';
import type { RelaySessions } from '../media/model/relay-sessions.js';
import type { ReplicaMessage } from '../replication/partner-messages.js';

/**
 * What is checked.
 *
 * - relay: rtpengine sessions that belong to no call.
 * - replicas: local calls that the partner's rtpengine has no replica of, and stale replicas.
 * - dialogs: SIP dialogs that belong to no call.
 * - seats: agents who are ready but whose phone is not registered.
 */
export type Reconciled = 'relay' | 'replicas' | 'dialogs' | 'seats';

export interface Finding {
  readonly what: Reconciled;
  /** Mismatches found by the last check. */
  readonly wrong: number;
  /** Repairs since the process started. */
  readonly repaired: number;
  /** Time of the last successful check; undefined if there has been none. */
  readonly atWallMs: number | undefined;
}

export interface ReconcilerOptions {
  readonly control: {
    readonly calls: Pick<CallRegistry, 'states'>;
    readonly partner: Pick<Partner, 'isSynced' | 'isUp' | 'send'>;
    readonly seats: Pick<SeatRegistry, 'list'>;
  };
  readonly media: Pick<MediaPort, 'close' | 'findLost' | 'giveBack' | 'persistCall'> & {
    readonly openCalls: ReadonlySet<string>;
    sessions(): Promise<RelaySessions>;
  };
  /**
   * Ends orphaned SIP dialogs.
   * @returns How many there were.
   */
  readonly endOrphanedDialogs: () => Promise<number>;
  readonly relayRecords: Pick<RelayRecords, 'renotify' | 'close'>;
  readonly counters: Pick<SrtpCounterSync, 'catchUp'>;
  /** Resolves when all calls to be adopted from a previous process or the partner have resumed. */
  readonly settled: () => Promise<unknown>;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * An orphaned session occupies ports, and an unreplicated call is lost if this node fails. Both can wait a few seconds.
 */
const POLL_INTERVAL_MS = 10_000;
/** The partner may need a node that has just returned before the first regular check. */
const STARTUP_POLL_MS = 1000;
const LINK_TIMEOUT_MS = 3000;
const LINK_POLL_INTERVAL_MS = 100;
/** The link drops a failed partner after four missed heartbeats (node-link.ts). */
const FAILURE_DETECTION_POLLS = 6;

export class Reconciler {
  readonly #options: ReconcilerOptions;
  readonly #findings = new Map<Reconciled, Finding>(
    (['relay', 'replicas', 'dialogs', 'seats'] as const).map((what) => [
      what,
      { what, wrong: 0, repaired: 0, atWallMs: undefined },
    ]),
  );
  #mismatches: MediaMismatches = NO_MISMATCHES;
  /** Until this is true, some active calls may not be known yet. */
  #isSettled = false;
  #areReplicasReported = false;
  #isStopped = false;
  #timer: Timer | undefined;

  constructor(options: ReconcilerOptions) {
    this.#options = options;
  }

  get findings(): readonly Finding[] {
    return [...this.#findings.values()];
  }

  /** Whether the partner has received the list of local replicas and has published the missing ones. */
  get areReplicasReported(): boolean {
    return this.#areReplicasReported;
  }

  start(): void {
    void this.#reportReplicasAtStartup();
    this.#scheduleCheck();
  }

  #scheduleCheck(): void {
    this.#timer = this.#options.clock.schedule(POLL_INTERVAL_MS, () => void this.#check());
  }

  /**
   * Reports the replicas soon after start-up. A starting rtpengine loads the saved calls but misses any written while
   * it loads.
   */
  async #reportReplicasAtStartup(): Promise<void> {
    const { control, settled, clock } = this.#options;
    for (let waitedMs = 0; waitedMs < POLL_INTERVAL_MS && !this.#isStopped; waitedMs += STARTUP_POLL_MS) {
      await clock.sleep(STARTUP_POLL_MS);
      await settled();
      this.#isSettled = true;
      if (!control.partner.isSynced || this.#areReplicasReported) continue;
      await this.#try('replicas', async () => {
        this.#reportReplicas(await this.#options.media.sessions());
        return { wrong: 0, repaired: 0 };
      });
    }
  }

  #reportReplicas({ replicas, own }: RelaySessions): void {
    const { control, media } = this.#options;
    // A partner's call that a takeover turned into a local session (ADR 16) still counts as a replica.
    const held = [...replicas, ...own.filter((id) => !media.openCalls.has(id))];
    if (control.partner.isSynced) control.partner.send({ kind: 'replicas', mediaCallIds: held });
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
    this.#options.relayRecords.close();
  }

  /**
   * Turns sessions back into replicas, one at a time. A takeover makes rtpengine own all its replicas (ADR 16), so
   * those of calls that are still on a live partner would miss updates such as a new party. The calls of a failed
   * partner are left alone, because they are about to arrive with its other address. Never rejects.
   */
  async shed(): Promise<void> {
    const { control, media, settled, clock } = this.#options;
    // Sleep in steps like the link's heartbeat, so that both are delayed equally on a busy machine.
    for (let polls = 0; polls < FAILURE_DETECTION_POLLS; polls += 1) await clock.sleep(LINK_POLL_INTERVAL_MS);
    // After a power-on the link takes a moment to come up.
    for (
      let waitedMs = 0;
      !control.partner.isUp && waitedMs < LINK_TIMEOUT_MS;
      waitedMs += LINK_POLL_INTERVAL_MS
    )
      await clock.sleep(LINK_POLL_INTERVAL_MS);
    await this.#try('relay', async () => {
      const { own } = await media.sessions();
      for (const id of own) {
        await settled();
        // If the partner is down, its calls are about to move here.
        if (!control.partner.isUp) break;
        if (!media.openCalls.has(id) && !(await media.giveBack(id)))
          control.partner.send({ kind: 'replicasWanted', mediaCallIds: [id] });
      }
      control.partner.send({ kind: 'replicasWanted', mediaCallIds: [] });
      return { wrong: 0, repaired: 0 };
    });
  }

  /**
   * Handles the partner's messages about replicas of local calls and about local replicas of its calls. Never rejects.
   */
  async onPartner(message: ReplicaMessage): Promise<void> {
    const { media, control, relayRecords, counters } = this.#options;
    const { mediaCallIds } = message;
    if (message.kind === 'replicasWanted') {
      const due = mediaCallIds.filter((id) => media.openCalls.has(id));
      await this.#try('replicas', async () => ({ wrong: 0, repaired: await relayRecords.renotify(due) }));
      // The partner has just deleted its sessions, which may also have deleted the local session of a call without
      // media.
      await media.findLost();
      return;
    }
    if (!this.#isSettled) return;
    if (message.kind === 'replicasEnded') {
      this.#areReplicasReported = true;
      await this.#try('replicas', async () =>
        // A call that moved here and has had no media since is still listed as a replica.
        this.#drop(
          findStaleReplicas(
            this.#mismatches,
            mediaCallIds.filter((id) => !media.openCalls.has(id)),
            await media.sessions(),
          ),
        ),
      );
      return;
    }
    const open = media.openCalls;
    const isRepublished = await this.#try('replicas', async () => {
      const { doubts, due } = findUnreplicated(this.#mismatches, mediaCallIds, open);
      this.#mismatches = doubts;
      // Republishing is harmless if the replica is merely in transit.
      if (doubts.unreplicated.size > 0) await relayRecords.renotify([...doubts.unreplicated]);
      // A call that has no record yet must be saved before it can be published.
      for (const { mediaCallId } of control.calls.states)
        if (due.includes(mediaCallId)) await media.persistCall(mediaCallId);
      await counters.catchUp();
      return { wrong: due.length, repaired: due.length };
    });
    // Send this last, because the partner may be given our calls from then on.
    if (isRepublished)
      control.partner.send({
        kind: 'replicasEnded',
        mediaCallIds: mediaCallIds.filter((id) => !open.has(id)),
      });
  }

  async #check(): Promise<void> {
    const { control, media, endOrphanedDialogs, settled } = this.#options;
    await settled();
    this.#isSettled = true;
    await this.#try('relay', async () => {
      const sessions = await media.sessions();
      this.#reportReplicas(sessions);
      const repairs = findUnknown(this.#mismatches, sessions, media.openCalls);
      const found = await this.#drop(repairs);
      // Some of these were replicas that a takeover turned into local sessions (ADR 16); they must be published again.
      if (repairs.due.length > 0) control.partner.send({ kind: 'replicasWanted', mediaCallIds: repairs.due });
      return found;
    });
    await this.#try('dialogs', async () => {
      const orphans = await endOrphanedDialogs();
      return { wrong: orphans, repaired: orphans };
    });
    await this.#try('seats', () => {
      const silent = control.seats
        .list()
        .filter(({ state, isReachable }) => state === 'ready' && !isReachable);
      return Promise.resolve({ wrong: silent.length, repaired: 0 });
    });
    if (!this.#isStopped) this.#scheduleCheck();
  }

  async #drop({ doubts, due }: Repairs): Promise<{ readonly wrong: number; readonly repaired: number }> {
    this.#mismatches = doubts;
    const { media } = this.#options;
    // A call may have moved here from the partner since the check.
    for (const mediaCallId of due) if (!media.openCalls.has(mediaCallId)) await media.close(mediaCallId);
    return { wrong: due.length, repaired: due.length };
  }

  /**
   * Runs one check. A failing component is retried next time and reports its own error.
   * @returns Whether the check succeeded.
   */
  async #try(
    what: Reconciled,
    act: () => Promise<{ readonly wrong: number; readonly repaired: number }>,
  ): Promise<boolean> {
    const { clock, log } = this.#options;
    try {
      const { wrong, repaired } = await act();
      const before = this.#findings.get(what)?.repaired ?? 0;
      this.#findings.set(what, { what, wrong, repaired: before + repaired, atWallMs: clock.wallMs() });
      if (repaired > 0) log.warn({ what, repaired }, 'reconciler repaired inconsistencies');
      return true;
    } catch (error) {
      log.debug({ err: error, what }, 'consistency check failed');
      return false;
    }
  }
}
