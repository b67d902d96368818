/** Restart recovery: resumes or closes what the previous process left in this node's live state. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { LiveRecordsPort } from '#cluster/live-state/live-records-port.js';
import type { OutboxCdrs } from '../cdr/outbox-cdrs.js';
import type { RedisLiveRecords } from '#cluster/live-state/redis-live-records.js';
import { adoptCalls, readPastCalls, type AdoptCallsOptions, type PastCalls } from './adopt-calls.js';
import type { Acd } from '../acd/acd.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { Admission } from '../inbound/admission.js';
import type { Partner } from '../replication/partner-sync.js';
import type { CallRecovery } from './call-recovery.js';
import type { SignallingListener } from '../ports/signalling-port.js';
import type { CallState } from '../calls/model/call-types.js';
import type { Holding } from '../replication/address-ownership.js';
import type { QueueEntry } from '../acd/model/queue-entry.js';
import { readPinAttempts, readSeat } from '../replication/model/decode-live-records.js';
import type { TakeoverRecord, Takeover } from './takeover.js';
import type { DrachtioSignalling } from '../signalling/drachtio-signalling.js';

const POLL_INTERVAL_MS = 200;
const PARTNER_SYNC_TIMEOUT_MS = 2000;
/** By this time it is known which addresses this node holds. */
const OUTDATED_CLEANUP_DELAY_MS = 5000;
/**
 * If live state was killed together with this process for lack of memory, it is back within a second. New calls wait no
 * longer than this.
 */
const LIVE_STATE_TIMEOUT_MS = 1500;

export interface LeftCalls extends PastCalls {
  /** Calls that the partner has held in the meantime. Its state is authoritative and the local records are stale. */
  readonly outdated: PastCalls;
  /** Home node IDs of the addresses that this node has held throughout; undefined if ownership is unknown. */
  readonly homeNodeIds: ReadonlySet<string> | undefined;
  /** Live state held nothing of an earlier process, so the machine has just booted. */
  readonly wasEmpty: boolean;
}

export interface RestoreOptions {
  readonly node: string;
  readonly liveRecords: Pick<LiveRecordsPort, 'all'>;
  readonly control: {
    readonly seats: Pick<SeatRegistry, 'batch' | 'callBegan' | 'nodes' | 'pins' | 'restore'>;
    readonly admission: Pick<Admission, 'drain'>;
  };
  /**
   * Reads the current holder of each service address.
   * @throws LIVE_STATE_UNAVAILABLE if live state is unavailable.
   */
  readonly holdings: () => Promise<readonly Holding[]>;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * Whether the partner has held the address since the previous process. Such an address returns two generations later;
 * one that was released and held by neither node returns in the next generation (takeover.ts).
 */
function wasOnPartner(
  homeNodeId: string,
  node: string,
  holdings: readonly Holding[],
  taken: unknown,
): boolean {
  const known = (taken as TakeoverRecord | undefined)?.generation;
  const now = holdings.find((one) => one.homeNodeId === homeNodeId);
  if (now === undefined) return false;
  // The previous process crashed during its first takeover of this address, so the takeover must be repeated.
  if (known === undefined) return now.generation > 1;
  return now.holder !== node || (now.ownedFrom ?? now.generation) > known + 1;
}

/**
 * Marks the call's seats busy. The partner may query them before the engine has confirmed the dialogs and would ring
 * agents who are talking.
 */
function occupySeats(
  { seats }: RestoreOptions['control'],
  { callId, name, caller, other, joining }: CallState,
): void {
  // An unanswered INVITE is redelivered, possibly as a different call.
  if (name === 'ended' || !caller.isAnswered) return;
  for (const leg of [caller, other, joining?.leg])
    if (leg?.party.kind === 'seat') seats.callBegan(leg.party.seatId, callId);
}

/**
 * Restores the previous process's registrations and logins. Waits indefinitely for live state, because nothing else
 * maps the remaining dialogs to calls; those calls stay connected meanwhile. Never rejects.
 * @returns The previous process's calls, to be resumed once the SIP engine is connected.
 */
export async function restoreLiveState(options: RestoreOptions): Promise<LeftCalls> {
  const { node, liveRecords, control, clock, log } = options;
  for (let hasLogged = false; ; hasLogged = true) {
    try {
      const [seats, pins, drained, taken, { calls, entries }, holdings] = await Promise.all([
        liveRecords.all('seat'),
        liveRecords.all('pinAttempts'),
        liveRecords.all('drain'),
        liveRecords.all('takeover'),
        readPastCalls(liveRecords),
        options.holdings(),
      ]);
      control.seats.batch(() => {
        for (const [seatId, record] of seats) control.seats.restore(seatId, readSeat(seatId, record));
      });
      for (const [id, record] of pins) control.seats.pins.learn(id, readPinAttempts(record));
      if (drained.size > 0) control.admission.drain(true);
      const isUnavailable = (homeNodeId: string): boolean =>
        wasOnPartner(homeNodeId, node, holdings, taken.get(homeNodeId));
      for (const call of calls) if (!isUnavailable(call.homeNodeId)) occupySeats(control, call);
      const homeNodeIds = holdings.filter(
        ({ homeNodeId, holder }) => holder === node && !isUnavailable(homeNodeId),
      );
      const gone = new Set(
        calls.filter(({ homeNodeId }) => isUnavailable(homeNodeId)).map(({ callId }) => callId),
      );
      // A callback request belongs to no call. One of a removed node comes back from the store (site-recovery.ts).
      const isOutdated = ([id, { callback }]: readonly [string, QueueEntry]): boolean =>
        callback === undefined
          ? gone.has(id)
          : isUnavailable(callback.homeNodeId) || !control.seats.nodes.includes(callback.homeNodeId);
      return {
        homeNodeIds:
          holdings.length === 0 ? undefined : new Set(homeNodeIds.map(({ homeNodeId }) => homeNodeId)),
        wasEmpty: seats.size === 0 && taken.size === 0,
        calls: calls.filter(({ callId }) => !gone.has(callId)),
        entries: new Map([...entries].filter((entry) => !isOutdated(entry))),
        outdated: {
          calls: calls.filter(({ callId }) => gone.has(callId)),
          entries: new Map([...entries].filter(isOutdated)),
        },
      };
    } catch (error) {
      const text =
        'live state is unavailable; calls of the previous process cannot be resumed until it returns';
      if (!hasLogged) log.warn({ err: error }, text);
      await clock.sleep(POLL_INTERVAL_MS);
    }
  }
}

export interface RestartRecoveryOptions extends RestoreOptions {
  readonly control: RestoreOptions['control'] &
    AdoptCallsOptions['control'] & {
      readonly recovery: Pick<CallRecovery, 'holdSeats' | 'rekey' | 'releaseSeats'>;
      readonly partner: Pick<Partner, 'publishAll'>;
      readonly sip: SignallingListener;
    };
  readonly liveRecords: Pick<RedisLiveRecords, 'all' | 'holdUntil'>;
  readonly signalling: Pick<DrachtioSignalling, 'start' | 'adoptLegs'>;
  readonly partner: { start(): void } | undefined;
}

/**
 * Starts accepting calls and resumes the previous process's calls as soon as live state has been read. The partner link
 * starts without waiting for that, so that the partner's seats can ring for emergencies while local logins are unknown.
 */
export async function recoverAfterRestart(
  options: RestartRecoveryOptions,
): Promise<Pick<RestartRecoveryParts, 'past' | 'adopted'>> {
  const { liveRecords, control, signalling, partner, clock, log } = options;
  const past = restoreLiveState(options);
  liveRecords.holdUntil(past);
  await Promise.race([past, clock.sleep(LIVE_STATE_TIMEOUT_MS)]);
  partner?.start();
  signalling.start(control.sip);
  const adopted = past.then(async (known) => {
    // If live state was late, the partner was informed that no agent is logged in here.
    control.partner.publishAll();
    const { homeNodeIds, outdated, calls } = known;
    // The queued callers resume in no particular order.
    if (known.entries.size > 1) control.recovery.holdSeats('restart');
    await adoptCalls(known, { control, signalling, clock, log, homeNodeIds, moved: outdated.calls });
    control.recovery.releaseSeats('restart');
    // The previous process may have crashed after a phone answered an SRTP rekey but before that was recorded.
    void control.recovery.rekey(new Set(calls.map(({ mediaCallId }) => mediaCallId)));
  });
  return { past, adopted };
}

export interface RestartRecoveryParts {
  readonly past: Promise<LeftCalls>;
  /** Resolves when the previous process's calls have resumed. */
  readonly adopted: Promise<unknown>;
  readonly control: {
    readonly calls: Pick<CallRegistry, 'states'>;
    readonly acd: Pick<Acd, 'state'>;
    readonly partner: Pick<Partner, 'isSynced'>;
    readonly recovery: Pick<CallRecovery, 'settleSeats'>;
  };
  readonly takeover: Pick<Takeover, 'untilHandedOff'>;
  readonly liveRecords: Pick<LiveRecordsPort, 'remove'>;
  readonly records: Pick<OutboxCdrs, 'closeOrphans' | 'leave'>;
  readonly clock: Clock;
}

/** Closes whatever the previous process left that could not be resumed. */
export async function closeLeftOver({
  past,
  adopted,
  control,
  takeover,
  liveRecords,
  records,
  clock,
}: RestartRecoveryParts): Promise<void> {
  const { calls, entries, outdated } = await past;
  await adopted;
  const live = new Set(control.calls.states.map(({ callId }) => callId));
  for (const { callId } of calls) if (!live.has(callId)) liveRecords.remove('call', callId);
  // The ACD also holds the partner's entries, which the partner stores itself.
  const hasLocalEntry = (id: string): boolean =>
    control.acd.state.entries[id]?.mediaNode === control.acd.state.node;
  for (const id of entries.keys()) if (!hasLocalEntry(id)) liveRecords.remove('queueEntry', id);
  // The node that holds these calls writes their CDRs. Otherwise the next process would close calls that the partner
  // has already ended.
  for (const { callId } of outdated.calls) if (!live.has(callId)) records.leave(callId);
  records.closeOrphans('processDied', live);
  // Seats may be in the partner's calls, which it reports once the link is up.
  const untilMs = clock.monotonicMs() + PARTNER_SYNC_TIMEOUT_MS;
  while (!control.partner.isSynced && clock.monotonicMs() < untilMs) await clock.sleep(POLL_INTERVAL_MS);
  control.recovery.settleSeats();
  // Until the partner has taken these calls over, the local records are the only ones.
  await clock.sleep(OUTDATED_CLEANUP_DELAY_MS);
  const homeNodeIds = new Set(outdated.calls.map(({ homeNodeId }) => homeNodeId));
  for (const { callback } of outdated.entries.values())
    if (callback !== undefined) homeNodeIds.add(callback.homeNodeId);
  for (const homeNodeId of homeNodeIds) await takeover.untilHandedOff(homeNodeId);
  const isHere = new Set(control.calls.states.map(({ callId }) => callId));
  for (const { callId } of outdated.calls) if (!isHere.has(callId)) liveRecords.remove('call', callId);
  for (const id of outdated.entries.keys()) if (!hasLocalEntry(id)) liveRecords.remove('queueEntry', id);
}
