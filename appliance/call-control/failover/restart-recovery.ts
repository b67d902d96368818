/** What the process before this one has left in the live state of its node: taken up, or closed. */
import type { Clock } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { LiveFactsPort } from '../../../cluster/live-state/live-records-port.js';
import type { OutboxCallRecords } from '../../../cluster/store/cdr/outbox-cdrs.js';
import type { RedisLiveFacts } from '../../../cluster/live-state/redis-live-records.js';
import { adoptCalls, readPastCalls, type PastCalls } from './adopt-calls.js';
import type { CallControl } from '../call-control.js';
import type { CallState } from '../calls/model/call-types.js';
import type { Holding } from '../replication/address-ownership.js';
import type { QueueEntry } from '../acd/model/queue-entry.js';
import { readPinAttempts, readSeat } from '../replication/model/decode-live-records.js';
import type { Taken, Takeover } from './takeover.js';
import type { DrachtioSignalling } from '../signalling/drachtio-signalling.js';

const LOOK_EVERY_MS = 200;
const PARTNER_MS_MAX = 2000;
/** Whether an address is here is known by then. */
const OUTDATED_MS = 5000;
/** Live state that has ended with this process, for want of memory, is back within a second. New calls wait no longer. */
const LIVE_STATE_MS_MAX = 1500;

export interface LeftCalls extends PastCalls {
  /** What the partner has had since: what it says of that counts, here it is history. */
  readonly outdated: PastCalls;
  /** Whose service addresses it had, and still has; undefined: nobody says who has them. */
  readonly homes: ReadonlySet<string> | undefined;
}

export interface RestoreOptions {
  readonly node: string;
  readonly facts: Pick<LiveFactsPort, 'all'>;
  readonly control: CallControl;
  /** Who has which service address now. @throws LIVE_STATE_AWAY */
  readonly holdings: () => Promise<readonly Holding[]>;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * An address that the partner had in between comes back two generations later. One that was let go and had by nobody is here
 * again in the next (takeover.ts).
 */
function hasBeenAway(home: string, node: string, holdings: readonly Holding[], taken: unknown): boolean {
  const known = (taken as Taken | undefined)?.generation;
  const now = holdings.find((one) => one.home === home);
  if (now === undefined) return false;
  // The process before has died while it took over the first calls that came here: that is to be done once more.
  if (known === undefined) return now.generation > 1;
  return now.holder !== node || (now.ownedFrom ?? now.generation) > known + 1;
}

/** The partner may ask who is busy before SIP has said who is on the line: free seats would be rung while people talk there. */
function occupySeats({ seats }: CallControl, { callId, name, caller, other, joining }: CallState): void {
  // Without an answer his INVITE comes again, perhaps as another call.
  if (name === 'ended' || !caller.isAnswered) return;
  for (const leg of [caller, other, joining?.leg])
    if (leg?.party.kind === 'seat') seats.callBegan(leg.party.seatId, callId);
}

/**
 * Registrations and logins of the process before. Live state that is away is waited for, however long: nobody else knows
 * whose the dialogs are that SIP still has, and they talk on meanwhile. Never rejects.
 * @returns its calls, which go on when SIP is there
 */
export async function restoreFacts(options: RestoreOptions): Promise<LeftCalls> {
  const { node, facts, control, clock, log } = options;
  for (let isTold = false; ; isTold = true) {
    try {
      const [seats, pins, drained, taken, { calls, entries }, holdings] = await Promise.all([
        facts.all('seat'),
        facts.all('pinAttempts'),
        facts.all('drain'),
        facts.all('takeover'),
        readPastCalls(facts),
        options.holdings(),
      ]);
      control.seats.together(() => {
        for (const [seatId, fact] of seats) control.seats.restore(seatId, readSeat(seatId, fact));
      });
      for (const [id, fact] of pins) control.seats.pins.learn(id, readPinAttempts(fact));
      if (drained.size > 0) control.drain(true);
      const isAway = (home: string): boolean => hasBeenAway(home, node, holdings, taken.get(home));
      for (const call of calls) if (!isAway(call.home)) occupySeats(control, call);
      const homes = holdings.filter(({ home, holder }) => holder === node && !isAway(home));
      const gone = new Set(calls.filter(({ home }) => isAway(home)).map(({ callId }) => callId));
      // A place that is kept for a call back belongs to no call.
      const isOutdated = ([id, { callback }]: readonly [string, QueueEntry]): boolean =>
        callback === undefined ? gone.has(id) : isAway(callback.home);
      return {
        homes: holdings.length === 0 ? undefined : new Set(homes.map(({ home }) => home)),
        calls: calls.filter(({ callId }) => !gone.has(callId)),
        entries: new Map([...entries].filter((entry) => !isOutdated(entry))),
        outdated: {
          calls: calls.filter(({ callId }) => gone.has(callId)),
          entries: new Map([...entries].filter(isOutdated)),
        },
      };
    } catch (error) {
      const text = 'live state is away: until it is back nothing can be done with the calls of before';
      if (!isTold) log.warn({ err: error }, text);
      await clock.sleep(LOOK_EVERY_MS);
    }
  }
}

export interface TakeUpOptions extends RestoreOptions {
  readonly facts: Pick<RedisLiveFacts, 'all' | 'holdUntil'>;
  readonly signalling: Pick<DrachtioSignalling, 'start' | 'adoptLegs'>;
  readonly partner: { start(): void } | undefined;
}

/**
 * Begins to take calls, and goes on with those of before as soon as live state says what they were. The partner is there from the
 * beginning: its seats ring for emergencies while nobody knows who is logged in here.
 */
export async function takeUpPast(options: TakeUpOptions): Promise<Pick<Inheritance, 'past' | 'adopted'>> {
  const { facts, control, signalling, partner, clock, log } = options;
  const past = restoreFacts(options);
  facts.holdUntil(past);
  await Promise.race([past, clock.sleep(LIVE_STATE_MS_MAX)]);
  partner?.start();
  signalling.start(control);
  const adopted = past.then(async (known) => {
    // When it was late, the partner has heard that nobody is logged in here.
    control.partner.tellAll();
    const { homes, outdated, calls } = known;
    await adoptCalls(known, { control, signalling, clock, log, homes, moved: outdated.calls });
    // The process before may have died between the phone's answer to fresh keys and its note of them.
    void control.rekey(new Set(calls.map(({ mediaCallId }) => mediaCallId)));
  });
  return { past, adopted };
}

export interface Inheritance {
  readonly past: Promise<LeftCalls>;
  /** Its calls go on. */
  readonly adopted: Promise<unknown>;
  readonly control: CallControl;
  readonly takeover: Pick<Takeover, 'untilLeft'>;
  readonly facts: Pick<LiveFactsPort, 'remove'>;
  readonly records: Pick<OutboxCallRecords, 'closeOrphans' | 'leave'>;
  readonly clock: Clock;
}

/** What is left over of the process before is closed. */
export async function closeLeftOver({
  past,
  adopted,
  control,
  takeover,
  facts,
  records,
  clock,
}: Inheritance): Promise<void> {
  const { calls, entries, outdated } = await past;
  await adopted;
  const live = new Set(control.calls.map(({ callId }) => callId));
  for (const { callId } of calls) if (!live.has(callId)) facts.remove('call', callId);
  // The queue knows the partner's callers too, who have their places there.
  const hasPlace = (id: string): boolean => control.queue.entries[id]?.mediaNode === control.queue.node;
  for (const id of entries.keys()) if (!hasPlace(id)) facts.remove('queueEntry', id);
  // Whoever has those writes their records: the process after this one would close what the partner has ended.
  for (const { callId } of outdated.calls) if (!live.has(callId)) records.leave(callId);
  records.closeOrphans('processDied', live);
  // Seats may be in calls of the partner, which tells them when the link is up.
  const untilMs = clock.monotonicMs() + PARTNER_MS_MAX;
  while (!control.partner.isSynced && clock.monotonicMs() < untilMs) await clock.sleep(LOOK_EVERY_MS);
  control.settleSeats();
  // Until the partner has taken them over they are all that there is of them.
  await clock.sleep(OUTDATED_MS);
  const homes = new Set(outdated.calls.map(({ home }) => home));
  for (const { callback } of outdated.entries.values()) if (callback !== undefined) homes.add(callback.home);
  for (const home of homes) await takeover.untilLeft(home);
  const isHere = new Set(control.calls.map(({ callId }) => callId));
  for (const { callId } of outdated.calls) if (!isHere.has(callId)) facts.remove('call', callId);
  for (const id of outdated.entries.keys()) if (!hasPlace(id)) facts.remove('queueEntry', id);
}
