/** The rows from which every report figure is counted. Pure. */

export const CHANNELS = ['voice', 'chat', 'sms'] as const;
export type Channel = (typeof CHANNELS)[number];

/**
 * - `queue`: one wait for an agent, and the conversation that followed it.
 * - `direct`: an agent received a department's call without a queue, usually by a transfer.
 * - `unqueued`: an incoming call that reached no queue, or whose first visit differs from it in outcome or quarter hour.
 * - `callback`: one attempt to call a patient back.
 * - `outbound`: any other call to an external number.
 * - `expired`: a missed call that left the task list without a call back, at the time of the call.
 * - `rating`: a survey response, at the time when the survey was offered.
 * - `ticket`: a ticket, at the time of its creation.
 */
export const SEGMENT_KINDS = [
  'queue',
  'direct',
  'unqueued',
  'callback',
  'outbound',
  'expired',
  'rating',
  'ticket',
] as const;

/** One part of a contact. It holds no patient data. The columns of `report_segments` have these names in snake case. */
export interface Segment {
  readonly wallMs: number;
  /** The ID of the call, conversation or ticket. */
  readonly contactId: string;
  readonly kind: (typeof SEGMENT_KINDS)[number];
  /** Counts a contact's segments from 0. Facts about the whole contact are in the first. */
  readonly part: number;
  /** Empty for a ticket that was entered by hand. */
  readonly channel: Channel | '';
  /** Empty if there is none. */
  readonly department: string;
  /** Empty if there is none. */
  readonly agent: string;
  /** A queue visit's outcome. The first segment of an incoming call has that of the whole call (call-outcomes.ts). */
  readonly outcome: string;
  readonly waitMs?: number | undefined;
  /** The department's service level target when the segment was derived. */
  readonly targetMs?: number | undefined;
  /** The wait since the contact became an emergency. Undefined if it was none. */
  readonly emergencyWaitMs?: number | undefined;
  /** Includes hold time. Undefined if no agent handled the segment. */
  readonly talkMs?: number | undefined;
  readonly wrapUpMs?: number | undefined;
  /** The department to which the agent transferred the contact, or empty for a seat or an external number. */
  readonly transferredTo?: string | undefined;
  /** The ID of the keyword rule that recognised the enquiry, or empty if none did. */
  readonly enquiry?: string | undefined;
  readonly disposition?: string | undefined;
  /** Set in the first segment of an incoming call, and in no other. */
  readonly usedIvr?: boolean | undefined;
  /** Undefined if the caller's number is unknown. */
  readonly isRepeat?: boolean | undefined;
  readonly trunk?: string | undefined;
  readonly trunkFromWallMs?: number | undefined;
  readonly trunkMs?: number | undefined;
  readonly mos?: number | undefined;
  /** From 1 to 5. */
  readonly score?: number | undefined;
  /** Undefined while a ticket's deadline is still open. */
  readonly isResponseInTime?: boolean | undefined;
  readonly isResolutionInTime?: boolean | undefined;
}

export const SEGMENT_FIELDS = [
  'wallMs',
  'contactId',
  'kind',
  'part',
  'channel',
  'department',
  'agent',
  'outcome',
  'waitMs',
  'targetMs',
  'emergencyWaitMs',
  'talkMs',
  'wrapUpMs',
  'transferredTo',
  'enquiry',
  'disposition',
  'usedIvr',
  'isRepeat',
  'trunk',
  'trunkFromWallMs',
  'trunkMs',
  'mos',
  'score',
  'isResponseInTime',
  'isResolutionInTime',
] as const satisfies readonly (keyof Segment)[];

export function columnOf(field: string): string {
  return field.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** Converts a nullable flag of the store. */
export const flagOf = (stored: number | null): boolean | null => (stored === null ? null : stored === 1);
