/**
 * Fails a node repeatedly (power loss, unplugged cable or stall) while it has calls in every state. Measures how many
 * calls are lost, how much audio is lost, and whether the calls can still be operated afterwards. Only calls owned by
 * the failed node count. Packets are counted by sequence number, never by time.
 */
import type { Box } from '#ops/tooling/lab/box.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import { withBenchBox } from '#test/support/box/bench-box.js';
import { CARRIER_HZ, hears, SEAT_HZ, type Sound } from '#test/support/box/hearing.js';
import { clock, isEverythingInSync, SITE_NODES } from '#test/support/box/test-box.js';
import {
  ownedBy,
  sendsAll,
  SPARSE_INTERVAL_MS,
  Ward,
  type Scene,
  type Waiting,
} from '#test/support/box/ward.js';
import { inGroups } from '#test/support/sip/in-groups.js';
import { notYet, waitFor } from '#test/support/wait.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

const OF_20_MS = 'only parties that send a packet every 20 ms; the others send every 100 ms to save CPU';

export const name = 'takeover';
export const metrics: Metrics = {
  lostEstablished: {
    unit: 'calls',
    help: 'connected calls without two-way audio after the failure',
  },
  lostHeld: { unit: 'calls', help: 'held calls without music on hold after the failure' },
  lostQueued: {
    unit: 'calls',
    help: 'queued calls that lost their queue position or waiting time',
  },
  lostRinging: {
    unit: 'calls',
    help: 'ringing calls for which no seat rings again within 1.5 s of the failure',
  },
  ringAgainMs: {
    unit: 'ms',
    help: 'time from the failure until a seat rings again for a call that was ringing; its max is the slowest',
  },
  ownedCalls: { unit: 'calls', help: 'calls on the failed node, in all states' },
  queueTau: {
    unit: '',
    help: "Kendall's tau of the queue order before and after the failure; 1 means unchanged",
  },
  mediaGapPackets: {
    unit: 'packets',
    help: `RTP packets lost per direction of each connected call; ${OF_20_MS}`,
  },
  srtpAgedGapMs: {
    unit: 'ms',
    help: 'longest silence in either direction of a steady call with one SRTP party, after 0 to 2 rollovers',
  },
  srtpJumpedGapMs: {
    unit: 'ms',
    help: 'the same if the sequence numbers jumped seconds before the failure; up to 200 ms too high, because packets are sparse',
  },
  mediaGapPlannedPackets: {
    unit: 'packets',
    help: 'RTP packets lost or duplicated per direction by a planned move and failback, without transcoding',
  },
  inviteDelayMs: {
    unit: 'ms',
    help: 'added response delay for a UDP INVITE first sent within 150 ms of the failure',
  },
  inviteDelayLaterMs: {
    unit: 'ms',
    help: 'added response delay for a UDP INVITE sent later, within 1 s of the failure',
  },
  inviteDelayStreamMs: {
    unit: 'ms',
    help: 'added response delay for a TCP or TLS INVITE sent within 1 s of the failure',
  },
  unansweredInvites: {
    unit: 'calls',
    help: 'INVITEs sent during the failure that have no final response after 8 s',
  },
  answeredUnprotected: {
    unit: 'answers',
    help: "100 and 2xx responses sent before the failure without the partner's acknowledgement",
  },
  failedOperations: {
    unit: 'operations',
    help: 'operations that were rejected or left the wrong audio; two per surviving call, rotating through all pairs',
  },
  dyingMs: {
    unit: 'ms',
    help: 'time from the kill command until the node is confirmed silent, which counts as the time of failure',
  },
  knownAfterMs: {
    unit: 'ms',
    help: 'time from the kill command until the surviving node has all calls',
  },
};
export const trials = { full: 20, quick: 5 };
export const deadlineMs = 90 * 60_000;
export const quickMs = 8 * 60_000;

const SIZES = {
  full: { talking: 100, held: 20, ringing: 10, queued: 20 },
  quick: { talking: 36, held: 8, ringing: 4, queued: 8 },
};
const TRIAL_MS_MAX = 100_000;
/** The counters are saved within 10 s (ADR 40). From then on, a call that has skipped ahead is like one that is that old. */
const AGEING_MS = 10_000;
const RING_MS_MAX = 1500;
const HEARD_MS = 2500;
const GAP_MS = 150;
/** Slower probes are logged, to tell a phone's timers (500 and 1,500 ms over UDP, RFC 3261 17.1.1.2) from our own delay. */
const SLOW_INVITE_MS = 50;
const PROBE_INTERVAL_MS = 40;
const PROBE_DURATION_MS = 1000;
const ANSWER_MS_MAX = 8000;
/** Poll slowly, because each request loads the node that is being measured. */
const POLL_INTERVAL_MS = 100;
const AT_ONCE = 10;

type FailureMode = 'power' | 'cable' | 'frozen';
const FAILURE_MODES: readonly FailureMode[] = ['power', 'cable', 'frozen'];

function isUpWith(call: CallReport | undefined, sound: Sound): boolean {
  return call?.progress === 'up' && hears(call, sound);
}

/**
 * Checks for music on hold. There is only one snapshot, and notes fade for up to 220 ms, so a rest may fall into the
 * last half second; slightly earlier windows are accepted too.
 */
function hasMusic(call: CallReport | undefined): boolean {
  if (call === undefined) return false;
  const { audio } = call;
  const until = (ago: number): CallReport => ({
    ...call,
    audio: { ...audio, heard: audio.heard.slice(0, Math.max(0, audio.heard.length - ago)) },
  });
  const isTalkedOver = audio.heard.slice(-3).some(({ hz }) => hz >= CARRIER_HZ);
  return !isTalkedOver && [0, 1, 2, 3, 4].some((ago) => isUpWith(until(ago), 'music'));
}

/**
 * Computes Kendall's tau: concordant minus discordant pairs, divided by all pairs. 1 means that the order is unchanged.
 */
export function kendallTau(before: readonly string[], after: readonly string[]): number {
  const position = new Map(after.map((one, index) => [one, index]));
  const kept = before.filter((one) => position.has(one));
  let sum = 0;
  for (const [index, one] of kept.entries())
    for (const other of kept.slice(index + 1))
      sum += (position.get(one) ?? 0) < (position.get(other) ?? 0) ? 1 : -1;
  const pairs = (kept.length * (kept.length - 1)) / 2;
  return pairs === 0 ? 1 : sum / pairs;
}

interface CallSnapshot {
  readonly patients: ReadonlyMap<string, CallReport>;
  readonly seats: ReadonlyMap<string, CallReport>;
}

/** Yields the missing and duplicated packets for each direction of each call that appears in both snapshots. */
function* directions(
  numbers: readonly string[],
  before: CallSnapshot,
  after: CallSnapshot,
): Iterable<{
  readonly number: string;
  /** The receiving side. */
  readonly to: keyof CallSnapshot;
  readonly missing: number;
  readonly doubled: number;
}> {
  for (const number of numbers)
    for (const [side, other] of [
      ['patients', 'seats'],
      ['seats', 'patients'],
    ] as const) {
      const [was, is] = [before[side].get(number)?.audio, after[side].get(number)?.audio];
      const [sender, sent] = [before[other].get(number)?.audio.sent, after[other].get(number)?.audio.sent];
      if (was === undefined || is === undefined || sender === undefined || sent === undefined) continue;
      // The rtpengine replica of a call may start a new stream, whose sequence numbers are unrelated to the old one.
      const isNewStream = is.sources > was.sources;
      const missing = isNewStream
        ? Math.max(0, sent - sender - (is.received - was.received))
        : is.lost - was.lost;
      yield { number, to: side, missing, doubled: is.duplicates - was.duplicates };
    }
}

class TakeoverBench {
  readonly #context: BenchContext;
  readonly #box: Box;
  readonly #ward: Ward;
  #operations = 0;
  #unprotected = 0;

  constructor(context: BenchContext, box: Box, ward: Ward) {
    this.#context = context;
    this.#box = box;
    this.#ward = ward;
  }

  async trial(failure: FailureMode): Promise<void> {
    const { add } = this.#context;
    const usualMs = await this.#usualAnswerMs();
    // Discard the unprotected responses from the previous trial, sent while the partner was down.
    await this.#countUnprotected();
    const scene = await this.#ward.arrange(AGEING_MS);
    add('answeredUnprotected', await this.#countUnprotected());
    const before = await this.#snapshot();
    const queue = await this.#ward.queue('b');
    const all = (await this.#ward.callCount('a')) + (await this.#ward.callCount('b'));
    await this.#ward.resetAudio();
    const orderedMs = await this.#ward.nowMs();
    const asked = this.#ward.probe(PROBE_DURATION_MS, PROBE_INTERVAL_MS, ANSWER_MS_MAX);
    const failedMs = await this.#failNode(failure);
    add('dyingMs', failedMs - orderedMs);
    await this.#waitUntilKnown(all);
    add('knownAfterMs', (await this.#ward.nowMs()) - orderedMs);
    await clock.sleep(RING_MS_MAX + HEARD_MS);
    const gap = await this.#snapshot();
    await this.#ward.resetAudio();
    await clock.sleep(RING_MS_MAX);
    const held = scene.held.map((one) => (hasMusic(before.patients.get(one)) ? one : ''));
    const missing = held.filter((one) => one === '').length;
    if (missing > 0) this.#context.log(`${String(missing)} were not on hold yet when the node failed`);
    this.#judge({ ...scene, held }, await this.#snapshot(), queue, await this.#ward.queue('b'));
    await this.#judgeRinging(scene, before, orderedMs, failedMs);
    this.#judgeMedia(scene, before, gap);
    this.#judgeSrtp(scene, before, gap);
    this.#judgeInvites(await asked, failedMs, usualMs);
    add('failedOperations', await this.#operate(scene.talking));
    if (failure !== 'power') await this.#box.kill('a');
    await this.#ward.bringBack('a');
    await this.#moveThereAndBack(scene.talking);
    await this.#ward.clear();
  }

  /**
   * Fails node a.
   * @returns When the node went silent, which on a busy machine is long after the command.
   */
  async #failNode(failure: FailureMode): Promise<number> {
    await (failure === 'frozen' ? this.#box.hang('a') : this.#box.unplug('a'));
    const failedMs = await this.#ward.nowMs();
    if (failure === 'power') await this.#box.kill('a');
    return failedMs;
  }

  async #snapshot(): Promise<CallSnapshot> {
    return {
      patients: await this.#ward.patients(),
      seats: await this.#ward.seats(),
    };
  }

  async #usualAnswerMs(): Promise<number> {
    const answers = await this.#ward.probe(400, PROBE_INTERVAL_MS, ANSWER_MS_MAX);
    const tookMs = answers.flatMap(({ tookMs: one }) => one ?? []).toSorted((one, other) => one - other);
    return tookMs[Math.floor(tookMs.length / 2)] ?? 0;
  }

  /** Returns the number of unprotected responses since the previous call of this method. */
  async #countUnprotected(): Promise<number> {
    const counts = await Promise.all(SITE_NODES.map((node) => this.#ward.unprotectedAt(node)));
    const now = counts.reduce((sum, one) => sum + one, 0);
    const more = now - this.#unprotected;
    this.#unprotected = now;
    // The counter of the failed node restarts at zero, so the difference can be negative.
    return Math.max(0, more);
  }

  async #waitUntilKnown(all: number): Promise<void> {
    await waitFor(
      'the surviving node has all calls',
      async () => {
        const count = await this.#ward.callCount('b');
        return count >= all || notYet(`${String(count)} of ${String(all)}`);
      },
      { intervalMs: POLL_INTERVAL_MS },
    ).catch((error: unknown) => {
      this.#context.log(String(error));
    });
  }

  #judge(scene: Scene, after: CallSnapshot, queue: readonly Waiting[], queueAfter: readonly Waiting[]): void {
    const { add } = this.#context;
    const count = (metric: string, numbers: readonly string[], isKept: (number: string) => boolean): void => {
      const lost = ownedBy('a', numbers).filter((number) => number !== '' && !isKept(number));
      add(metric, lost.length);
      for (const number of lost) this.#printDiagnostics(metric, number, after);
    };
    const isHeard = (one: string): boolean =>
      isUpWith(after.patients.get(one), SEAT_HZ) && isUpWith(after.seats.get(one), CARRIER_HZ);
    count('lostEstablished', scene.talking, isHeard);
    count('lostHeld', scene.held, (one) => hasMusic(after.patients.get(one)));
    const positions = new Map(queueAfter.map((entry) => [entry.callId, entry.arrivedWallMs]));
    const ours = queue.filter(({ mediaNode }) => mediaNode === 'a');
    add(
      'lostQueued',
      ours.filter(({ callId, arrivedWallMs }) => positions.get(callId) !== arrivedWallMs).length,
    );
    const order = (entries: readonly Waiting[]): readonly string[] => entries.map(({ callId }) => callId);
    add('queueTau', kendallTau(order(queue), order(queueAfter)));
    const owned = [scene.talking, scene.held, scene.ringing, scene.queued].flatMap((some) =>
      ownedBy('a', some),
    );
    add('ownedCalls', owned.length);
  }

  /** Only a new INVITE counts. The failed node's may still ring, but answering it would connect no call. */
  async #judgeRinging(
    scene: Scene,
    before: CallSnapshot,
    orderedMs: number,
    failedMs: number,
  ): Promise<void> {
    const { add, log } = this.#context;
    const [rings, nowMs] = [await this.#ward.ringsSince(orderedMs), await this.#ward.nowMs()];
    const delaysMs = ownedBy('a', scene.ringing).flatMap((number) => {
      // A call that had not been offered to a seat yet cannot count as a lost ringing call.
      if (before.seats.get(number)?.progress !== 'ringing') return [];
      const ring = rings.find(({ caller }) => caller === number);
      const delayMs = (ring?.times.ringing ?? nowMs) - failedMs;
      if (delayMs > RING_MS_MAX) {
        const seat = ring === undefined ? 'no seat' : this.#ward.describe(ring.agent);
        log(`lostRinging: ${number} rang ${seat} after ${delayMs.toFixed(0)} ms`);
      }
      return delayMs;
    });
    for (const delayMs of delaysMs) add('ringAgainMs', delayMs);
    add('lostRinging', delaysMs.filter((delayMs) => delayMs > RING_MS_MAX).length);
  }

  /**
   * Prints diagnostics for a call. Rejected packets point to an SRTP counter mismatch, lost packets to a missing media
   * relay.
   */
  #printDiagnostics(what: string, number: string, { patients, seats }: CallSnapshot): void {
    const [patient, seat] = [patients.get(number), seats.get(number)];
    const heard = [patient, seat].map((call) => {
      const { received = 0, lost = 0, refused = 0, heard: tones = [] } = call?.audio ?? {};
      const packets = `${String(received)} packets, ${String(lost)} lost, ${String(refused)} refused`;
      return `${call?.progress ?? 'no call'}, ${packets}, hears ${tones
        .map(({ hz }) => hz)
        .slice(-5)
        .join(' ')}`;
    });
    this.#context.log(`${what}: ${number} with ${this.#ward.describe(seat?.agent)}: ${heard.join(' and ')}`);
  }

  #judgeMedia({ talking }: Scene, before: CallSnapshot, after: CallSnapshot): void {
    const owned = ownedBy('a', talking);
    for (const { number, to, missing } of directions(owned, before, after)) {
      const seat = before.seats.get(number)?.agent;
      // Skip transcoded streams, whose sequence numbers are generated by rtpengine.
      if (!this.#ward.isPlain(seat)) continue;
      const isDense = to === 'seats' ? sendsAll(talking.indexOf(number)) : this.#ward.sendsAll(seat);
      if (isDense) this.#context.add('mediaGapPackets', missing);
    }
  }

  #judgeSrtp({ talking, aged, jumped }: Scene, before: CallSnapshot, after: CallSnapshot): void {
    const { add } = this.#context;
    for (const number of ownedBy('a', talking)) {
      const gapMsAt = (side: keyof CallSnapshot): number => {
        const audio = after[side].get(number)?.audio;
        return Math.max(audio?.longestGapMs ?? HEARD_MS, audio?.quietMs ?? HEARD_MS);
      };
      if (jumped.includes(number)) add('srtpJumpedGapMs', Math.max(gapMsAt('patients'), gapMsAt('seats')));
      if (!aged.includes(number)) continue;
      // One direction is exact. A sparse sender's own pauses, before and after the outage, are not part of the gap.
      const pausesMs = (isDense: boolean): number => (isDense ? 0 : 2 * SPARSE_INTERVAL_MS);
      const atSeatMs = gapMsAt('seats') - pausesMs(sendsAll(talking.indexOf(number)));
      const atPatientMs =
        gapMsAt('patients') - pausesMs(this.#ward.sendsAll(before.seats.get(number)?.agent));
      add('srtpAgedGapMs', Math.max(atSeatMs, atPatientMs));
    }
  }

  #judgeInvites(asked: Awaited<ReturnType<Ward['probe']>>, failedMs: number, usualMs: number): void {
    const { add } = this.#context;
    for (const { protocol, sentMs, tookMs } of asked) {
      if (tookMs === undefined) {
        this.#context.log(
          `no response: ${protocol}, sent ${(sentMs - failedMs).toFixed(0)} ms after the failure`,
        );
        continue;
      }
      if (sentMs + tookMs < failedMs) continue;
      const isFirst = sentMs - failedMs <= GAP_MS;
      const metric =
        protocol !== 'udp' ? 'inviteDelayStreamMs' : isFirst ? 'inviteDelayMs' : 'inviteDelayLaterMs';
      add(metric, Math.max(0, tookMs - usualMs));
      if (tookMs - usualMs < SLOW_INVITE_MS) continue;
      const afterMs = (sentMs - failedMs).toFixed(0);
      this.#context.log(
        `slow: ${protocol}, sent ${afterMs} ms after the failure, took ${tookMs.toFixed(0)} ms`,
      );
    }
    add('unansweredInvites', asked.filter(({ tookMs }) => tookMs === undefined).length);
  }

  /**
   * Performs two operations on each call, rotating through all pairs of operations.
   * @returns The number of failures.
   */
  async #operate(numbers: readonly string[]): Promise<number> {
    const work = numbers.map((number) => ({
      number,
      pair: (this.#operations += 1),
    }));
    const { failures } = await inGroups(work, AT_ONCE, ({ number, pair }) =>
      this.#ward.operate(number, pair),
    );
    for (const failure of failures.slice(0, 3)) this.#context.log(failure);
    return failures.length;
  }

  async #moveThereAndBack(numbers: readonly string[]): Promise<void> {
    const before = await this.#snapshot();
    await this.#box.move('a', 'a');
    await clock.sleep(RING_MS_MAX);
    await this.#box.move('a', 'b');
    await clock.sleep(RING_MS_MAX);
    const after = await this.#snapshot();
    // Skip calls that the operations left on hold or transferred: their music on hold restarts on the other node.
    const isSending = (number: string): boolean =>
      (['patients', 'seats'] as const).every(
        (side) => (after[side].get(number)?.audio.sent ?? 0) > (before[side].get(number)?.audio.sent ?? 0),
      );
    const talking = ownedBy('a', numbers).filter(isSending);
    for (const { number, missing, doubled } of directions(talking, before, after)) {
      const seat = before.seats.get(number)?.agent;
      // Skip transcoded streams, for which each rtpengine generates its own sequence numbers.
      if (!this.#ward.isPlain(seat) && !this.#ward.usesSrtp(seat)) continue;
      this.#context.add('mediaGapPlannedPackets', missing + doubled);
      if (missing + doubled > 0) this.#printDiagnostics('disturbed by a planned move', number, after);
    }
    await waitFor('everything is in sync', () => isEverythingInSync(this.#box), { deadlineMs: 30_000 });
  }
}

export async function run(context: BenchContext): Promise<void> {
  const size = context.quick ? SIZES.quick : SIZES.full;
  await withBenchBox(Ward.hospital(size), async (box, phones, trunk) => {
    const ward = new Ward(box, phones, trunk, size);
    await ward.open();
    context.log('all agents are logged in');
    const bench = new TakeoverBench(context, box, ward);
    for (let count = 1; count <= context.trials; count += 1) {
      if (context.signal.aborted || context.remainingMs() < TRIAL_MS_MAX) return;
      const failure = FAILURE_MODES[(count - 1) % FAILURE_MODES.length] ?? 'power';
      await bench.trial(failure);
      context.log(`node failure ${String(count)} of ${String(context.trials)}: ${failure}`);
    }
  });
}
