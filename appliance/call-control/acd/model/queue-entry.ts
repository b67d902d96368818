/** A caller in a queue. Plain JSON that is stored in live state, from which the partner can resume it. */

export interface Offer {
  /** `<call id>:<count>`, so that a duplicate can be recognised. */
  readonly offerId: string;
  /** The seats that are currently ringing. */
  readonly seatIds: readonly string[];
  readonly sinceWallMs: number;
  /** The ring timeout. When it expires an emergency rings all seats and has no further deadline. */
  readonly deadlineWallMs: number | undefined;
}

/** Why a call counts as an emergency. */
export interface EmergencyMark {
  readonly sinceWallMs: number;
  /** The trigger's description: `number`, `key 1`, `word 胸痛`, `hot key`. */
  readonly trigger: string;
  /** The external number is ringing, or will once it has a free line. */
  readonly isExternalRinging: boolean;
  /** The earliest time to retry the external number after it failed to answer. */
  readonly externalRetryWallMs?: number;
  /** Since when no phone has been ringing, because none is free or no agent is logged in. */
  readonly unrungSinceWallMs?: number | undefined;
  /** Set while the call also waits for the agents of another node: `free` if one of them is not in a call. */
  readonly agentsElsewhere?: 'free' | 'busy' | undefined;
}

/**
 * A callback request. The caller is not on the line; when the entry's turn comes a seat rings, and then the caller is
 * dialled.
 */
export interface Callback {
  /** The caller's number in the trunk's format. */
  readonly number: string;
  /** The trunk on which the original call arrived. */
  readonly trunkId: string;
  /**
   * `requested`: the patient requested it by DTMF or in a conversation. `lost`: the call was dropped. `abandoned`: an
   * emergency caller hung up before being answered.
   */
  readonly reason: 'requested' | 'lost' | 'abandoned';
  /** The original call. */
  readonly ofCallId: string;
  /** The home node of the service address on which the call arrived. The entry moves with that address. */
  readonly homeNodeId: string;
  /** Number of unanswered attempts. */
  readonly attempts: number;
  /** The earliest time for the next attempt. */
  readonly dueWallMs: number;
  /**
   * Set on an emergency whose attempts are exhausted, or whose number the outbound rules forbid. It is never due but
   * stays queued until a user handles it.
   */
  readonly isGivenUp?: true;
  /** The emergency has had a conversation that may have been cut. It is dialled once, and then left to a person. */
  readonly isLast?: true;
  /** The call of the latest attempt, so that the outcome which its agent enters finds this request on either node. */
  readonly attemptCallId?: string;
}

export interface QueueEntry {
  /** The call ID; a callback entry has an ID of its own. */
  readonly callId: string;
  readonly departmentId: string;
  /** Higher goes first; 0 is normal. */
  readonly priority: number;
  /** Skills that a seat must all have. */
  readonly skills: readonly string[];
  /**
   * When the caller started waiting. Unchanged when the call moves to another department or node, or is re-enqueued.
   */
  readonly arrivedWallMs: number;
  /** When the call entered its current department; the maximum wait counts from here. */
  readonly enteredWallMs: number;
  /** Which node has the caller's media. */
  readonly mediaNode: string;
  readonly emergency: EmergencyMark | undefined;
  readonly offer: Offer | undefined;
  /** Number of offers made, used for the next offer ID. */
  readonly offersMade: number;
  /** The time until which each seat that did not take the call is skipped, keyed by seat ID. */
  readonly skippedUntil: Readonly<Record<string, number>>;
  readonly isCallbackOffered: boolean;
  /** Undefined before the first announcement. */
  readonly announcedWallMs: number | undefined;
  /** Set only on a callback request. */
  readonly callback?: Callback;
}

/** Whether the entry may be offered a seat. A callback must reach its due time first. */
export function isDue({ callback }: QueueEntry, nowWallMs: number): boolean {
  return callback === undefined || callback.dueWallMs <= nowWallMs;
}

/** Whether the seat counts as one that may answer this call. It does not for a while after it has failed to. */
export function isAnswering({ skippedUntil }: QueueEntry, seatId: string, nowWallMs: number): boolean {
  return (skippedUntil[seatId] ?? -Infinity) <= nowWallMs;
}

export function isLiveEmergency({ emergency, callback }: QueueEntry): boolean {
  return emergency !== undefined && callback === undefined;
}

/** Whether this is an emergency callback that anyone can cause, and whose seats are therefore limited. */
export function isCapped({ emergency, callback }: QueueEntry): boolean {
  return emergency !== undefined && callback !== undefined && callback.reason !== 'lost';
}

/** Returns the entry's class in the queue order, starting at 0. It may take a seat that rings for a higher rank. */
export function rankOf(entry: QueueEntry): number {
  if (entry.emergency === undefined) return 3;
  if (entry.callback === undefined) return 0;
  return isCapped(entry) ? 2 : 1;
}

/** Returns when an emergency starts ringing; the escalation stages count from then. */
export function ringsSince({ sinceWallMs }: EmergencyMark, { callback }: QueueEntry): number {
  return Math.max(sinceWallMs, callback?.dueWallMs ?? 0);
}

/** The fields required to create an entry; the others start empty. */
export type NewEntry = Pick<
  QueueEntry,
  'callId' | 'departmentId' | 'priority' | 'skills' | 'arrivedWallMs' | 'mediaNode' | 'callback'
> &
  Partial<Pick<QueueEntry, 'skippedUntil'>>;

export function openEntry(entry: NewEntry, nowWallMs: number): QueueEntry {
  return {
    ...entry,
    enteredWallMs: nowWallMs,
    emergency: undefined,
    offer: undefined,
    offersMade: 0,
    skippedUntil: entry.skippedUntil ?? {},
    isCallbackOffered: false,
    announcedWallMs: undefined,
  };
}
