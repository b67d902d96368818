/** Calculates when a ticket is due. */
import { badField } from '#cluster/base/request-errors.js';
import {
  DEFAULT_SLA_TARGETS,
  TICKET_PRIORITIES,
  type SlaTarget,
  type TicketPriority,
} from '#cluster/schema/tickets.js';
import { departmentHours, type Hospital } from '#cluster/base/hospital-calendar.js';
import { addBusinessMinutes } from '#cluster/base/business-hours.js';
import type { DataContext } from '../../base/context.js';
import { ticketHints } from './model/hints.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'ticket_targets.priority': TicketPriority;
  }
}

export interface DueTimes {
  readonly responseDueWallMs: number;
  readonly resolutionDueWallMs: number;
}

export type FindDueTimes = (department: string, priority: TicketPriority, fromWallMs: number) => DueTimes;

/** Leaves out the longest lists, which have no bearing on the hours. */
const HOSPITAL = `SELECT json_remove(COALESCE(json_extract(json, '$.config'), json), '$.callers', '$.keywords')
  AS hospital /* string */ FROM config_versions WHERE kind = 'routing' AND is_active = 1`;

const TARGETS = `SELECT priority, response_minutes AS responseMinutes, resolution_minutes AS resolutionMinutes
  FROM ticket_targets`;

/** Returns the target of every priority, highest first. */
export async function readSlaTargets({ store }: DataContext): Promise<readonly SlaTarget[]> {
  const saved = await store.readLatest([TARGETS]);
  return TICKET_PRIORITIES.map(
    (priority) =>
      saved.find((one) => one.priority === priority) ?? { priority, ...DEFAULT_SLA_TARGETS[priority] },
  );
}

/** @throws PANEL_BAD_REQUEST */
export async function saveSlaTargets({ store }: DataContext, targets: readonly SlaTarget[]): Promise<void> {
  const index = targets.findIndex((one) => one.resolutionMinutes < one.responseMinutes);
  if (index >= 0) {
    const fix = ticketHints.slaOrder.en;
    throw badField(`targets.${String(index)}.resolutionMinutes`, 'it is less than the response time', fix);
  }
  const sql = 'REPLACE INTO ticket_targets VALUES (?, ?, ?)';
  if (targets.length > 0)
    await store.write(targets.map((one) => [sql, one.priority, one.responseMinutes, one.resolutionMinutes]));
}

/** @param read A user's request must see what was saved a moment ago. */
export async function readHospital(
  { store }: DataContext,
  read: 'readReplica' | 'readLatest',
): Promise<Hospital> {
  const [routing] = await store[read]([HOSPITAL]);
  return { departments: [], numbers: [], ...(JSON.parse(routing?.hospital ?? '{}') as Partial<Hospital>) };
}

/**
 * Reads the targets and the business hours. Only an urgent ticket's time also runs while its department is closed.
 * @param read A user's request must see targets that were saved a moment ago.
 */
export async function loadSla(
  context: DataContext,
  read: 'readReplica' | 'readLatest' = 'readReplica',
): Promise<FindDueTimes> {
  const { store, timeZone } = context;
  const [targets, hospital] = await Promise.all([store[read]([TARGETS]), readHospital(context, read)]);
  return (department, priority, fromWallMs) => {
    const target = targets.find((one) => one.priority === priority) ?? DEFAULT_SLA_TARGETS[priority];
    const hours = priority === 'urgent' ? undefined : departmentHours(hospital, department);
    const after = (minutes: number): number => addBusinessMinutes(hours, fromWallMs, minutes, timeZone);
    return {
      responseDueWallMs: after(target.responseMinutes),
      resolutionDueWallMs: after(target.resolutionMinutes),
    };
  };
}
