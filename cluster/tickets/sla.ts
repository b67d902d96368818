/** Calculates when a ticket is due. The panel and the business process share it. */
import {
  DEFAULT_SLA_TARGETS,
  TICKET_PRIORITIES,
  type SlaTarget,
  type TicketPriority,
} from '#firmware-config/schema/tickets.js';
import type { Routing } from '#firmware-config/schema/routing.js';
import { addBusinessMinutes } from '../base/business-hours.js';
import type { Row, Statement } from '../store/store-port.js';

export type ReadRows = (statement: Statement) => Promise<readonly Row[]>;

export interface DueTimes {
  readonly responseDueWallMs: number;
  readonly resolutionDueWallMs: number;
}

export type FindDueTimes = (department: string, priority: TicketPriority, createdWallMs: number) => DueTimes;

const DEPARTMENTS = `SELECT COALESCE(json_extract(json, '$.config.departments'), json_extract(json, '$.departments'))
  AS departments FROM config_versions WHERE kind = 'routing' AND is_active = 1`;

/** Returns the target of every priority, highest first. */
export async function readSlaTargets(read: ReadRows): Promise<readonly SlaTarget[]> {
  const rows = await read(['SELECT * FROM ticket_targets']);
  return TICKET_PRIORITIES.map((priority) => {
    const row = rows.find((one) => one['priority'] === priority);
    if (row === undefined) return { priority, ...DEFAULT_SLA_TARGETS[priority] };
    return {
      priority,
      responseMinutes: Number(row['response_minutes']),
      resolutionMinutes: Number(row['resolution_minutes']),
    };
  });
}

/** Reads the targets and the business hours. Only an urgent ticket's time also runs while its department is closed. */
export async function loadSla(read: ReadRows, timeZone: string): Promise<FindDueTimes> {
  const [targets, [routing]] = await Promise.all([readSlaTargets(read), read([DEPARTMENTS])]);
  const json = routing?.['departments'];
  const departments = typeof json === 'string' ? (JSON.parse(json) as Routing['departments']) : [];
  return (department, priority, createdWallMs) => {
    const target = targets.find((one) => one.priority === priority) ?? DEFAULT_SLA_TARGETS.normal;
    const hours = priority === 'urgent' ? undefined : departments.find(({ id }) => id === department)?.hours;
    const after = (minutes: number): number => addBusinessMinutes(hours, createdWallMs, minutes, timeZone);
    return {
      responseDueWallMs: after(target.responseMinutes),
      resolutionDueWallMs: after(target.resolutionMinutes),
    };
  };
}
