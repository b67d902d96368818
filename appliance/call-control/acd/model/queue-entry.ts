/** A caller in a queue. Facts only, as JSON: they live in live state, and a partner goes on from them. */

export interface Offer {
  /** `<call id>:<count>`: whoever hears of it twice knows that it is the same. */
  readonly offerId: string;
  /** Seats that ring for it now. */
  readonly seatIds: readonly string[];
  readonly sinceWallMs: number;
  /** It rings no longer than this; an emergency rings everywhere from then on, and has none any more. */
  readonly deadlineWallMs: number | undefined;
}

/** Why a call counts as an emergency. */
export interface EmergencyMark {
  readonly sinceWallMs: number;
  /** As the trigger names itself: `number`, `key 1`, `word 胸痛`, `hot key`. */
  readonly trigger: string;
  readonly isOutsideRung: boolean;
  /** It has not taken the call, and is not rung again before. */
  readonly outsideAgainWallMs?: number;
  /** No phone rings for it: none is free, or nobody is there. */
  readonly unrungSinceWallMs?: number | undefined;
}

/** Nobody is on the line: when it is his turn, a seat rings, and then he is called. */
export interface Callback {
  /** As the trunk knows it. */
  readonly number: string;
  /** By which he called. */
  readonly trunkId: string;
  /** asked: he pressed the key; lost: his line was cut, or he is an emergency and hung up before anybody answered. */
  readonly reason: 'asked' | 'lost';
  /** His call. */
  readonly ofCallId: string;
  /** The service address that it came to: with it the place goes to the partner. */
  readonly home: string;
  /** Calls that were made to him, and not answered. */
  readonly attempts: number;
  /** Not sooner. */
  readonly dueWallMs: number;
  /** An emergency that was not reached: never due any more, it keeps its place until somebody takes care of it. */
  readonly isGivenUp?: true;
}

export interface QueueEntry {
  /** Of a place of a callback: an id of its own. */
  readonly callId: string;
  readonly departmentId: string;
  /** Larger goes first; 0 is ordinary. */
  readonly priority: number;
  /** All of them are needed. */
  readonly skills: readonly string[];
  /** The waiting clock: it goes on when the call changes its department, its node, or is put back. */
  readonly arrivedWallMs: number;
  /** Of the department it is in now: its maximum wait counts from here. */
  readonly enteredWallMs: number;
  /** Which node has the caller's media. */
  readonly mediaNode: string;
  readonly emergency: EmergencyMark | undefined;
  readonly offer: Offer | undefined;
  /** Offers that were made, for the next id. */
  readonly offersMade: number;
  /** Seats that did not take it, and until when they are passed over. */
  readonly passedOver: Readonly<Record<string, number>>;
  readonly isCallbackOffered: boolean;
  /** Undefined before the first announcement. */
  readonly announcedWallMs: number | undefined;
  /** Only of who is to be called back. */
  readonly callback?: Callback;
}

/** Who is called back waits for that before he waits for a seat. */
export function isDue({ callback }: QueueEntry, nowWallMs: number): boolean {
  return callback === undefined || callback.dueWallMs <= nowWallMs;
}

/** When an emergency begins to ring: who hears it, and when, counts from there. */
export function ringsSince({ sinceWallMs }: EmergencyMark, { callback }: QueueEntry): number {
  return Math.max(sinceWallMs, callback?.dueWallMs ?? 0);
}

/** What has to be said of a caller; the rest begins empty. */
export type NewEntry = Pick<
  QueueEntry,
  'callId' | 'departmentId' | 'priority' | 'skills' | 'arrivedWallMs' | 'mediaNode' | 'callback'
>;

export function openEntry(entry: NewEntry, nowWallMs: number): QueueEntry {
  return {
    ...entry,
    enteredWallMs: nowWallMs,
    emergency: undefined,
    offer: undefined,
    offersMade: 0,
    passedOver: {},
    isCallbackOffered: false,
    announcedWallMs: undefined,
  };
}
