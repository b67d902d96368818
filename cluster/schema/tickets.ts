/** The codes of tickets. They are stored, so never rename one. Pure; the browser code imports it too. */

/** The types that every site has. `unreachable` is the complaint "I could not get through". */
export const TICKET_TYPES = [
  'enquiry',
  'request',
  'complaint',
  'unreachable',
  'suggestion',
  'praise',
  'voicemail',
  'riskCase',
  'regulation',
  'followUp',
] as const;
export type BuiltInType = (typeof TICKET_TYPES)[number];
/** Wardline opens these itself, from a record that a user cannot supply. */
export const SYSTEM_TYPES: readonly string[] = ['voicemail', 'riskCase', 'regulation', 'followUp'];

/** Highest first. */
export const TICKET_PRIORITIES = ['urgent', 'high', 'normal', 'low'] as const;
export type TicketPriority = (typeof TICKET_PRIORITIES)[number];

/** A resolved ticket waits for the follow-up call. */
export const TICKET_STATUSES = ['open', 'inProgress', 'resolved', 'closed'] as const;
export type TicketStatus = (typeof TICKET_STATUSES)[number];

/** The kind of contact from which a ticket was opened. */
export type TicketChannel =
  | 'call'
  | 'chat'
  | 'sms'
  | 'voicemail'
  | 'callSurvey'
  | 'chatSurvey'
  | 'risk'
  | 'followUp'
  | 'import'
  | 'manual';

/** The SLA of one priority, counted from the creation of a ticket and from each hand-over. */
export interface SlaTarget {
  readonly priority: TicketPriority;
  readonly responseMinutes: number;
  readonly resolutionMinutes: number;
}

export const DEFAULT_SLA_TARGETS: Readonly<Record<TicketPriority, Omit<SlaTarget, 'priority'>>> = {
  urgent: { responseMinutes: 15, resolutionMinutes: 4 * 60 },
  high: { responseMinutes: 60, resolutionMinutes: 8 * 60 },
  normal: { responseMinutes: 4 * 60, resolutionMinutes: 24 * 60 },
  low: { responseMinutes: 8 * 60, resolutionMinutes: 40 * 60 },
};

export function voicemailTicketId(callId: string): string {
  return `voicemail-${callId}`;
}
