/** Fills a store with invented tickets, for tests and benchmarks. */
import type { TicketFilter } from '#appliance/business/patients/tickets/schemas.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { StorePort } from '#cluster/store/store-port.js';

const BATCH = 10_000;
const DEADLINE_MS = 120_000;
const INTERVAL_MS = 10 * 60_000;
/** The newest tickets are not closed. */
const UNCLOSED = 3000;

/** What the list and the board ask for, as bodies of `POST /api/tickets/search`. */
export const TICKET_LIST_QUERIES: readonly TicketFilter[] = [
  { statuses: ['open', 'inProgress', 'resolved'], order: 'due' },
  { statuses: ['open'], order: 'due', department: 'reception' },
  { statuses: ['closed'], order: 'due' },
  { order: 'due', offset: 200 },
  { order: 'due', isOverdue: true },
  { order: 'due', assignee: 'account-7', type: 'complaint', priority: 'high' },
  { order: 'newest' },
  { search: '100123' },
  { search: '13800138000' },
];

const pick = (...values: readonly string[]): string =>
  `json_extract('${JSON.stringify(values)}', '$[' || (i % ${String(values.length)}) || ']')`;

/** The tickets are marked as escalated, so that the business process leaves them alone. */
const INSERT = `WITH RECURSIVE numbers(i) AS (SELECT CAST(?1 AS INTEGER) UNION ALL SELECT i + 1 FROM numbers WHERE i < ?2),
  seeds AS (SELECT i, CAST(?4 - (?3 - i) * ${String(INTERVAL_MS)} AS INTEGER) AS at, i <= ?3 - ${String(UNCLOSED)} AS is_closed FROM numbers)
  INSERT INTO tickets (ticket_id, number, type, priority, status, department, assignee, channel, contact_id, patient_ref,
    phone_hash, created_by, created_wall_ms, changed_wall_ms, response_due_wall_ms, resolution_due_wall_ms,
    resolved_wall_ms, escalation, phone, subject, description)
  SELECT 'seed-' || i, 100000 + i, ${pick('enquiry', 'request', 'complaint', 'suggestion', 'praise')},
    ${pick('normal', 'normal', 'high', 'low', 'normal', 'urgent', 'normal')},
    iif(is_closed, 'closed', ${pick('open', 'inProgress', 'inProgress', 'resolved')}),
    ${pick('reception', 'appointments', 'complaints', 'reception', 'pharmacy', 'fever-clinic', 'emergency', 'reception', 'complaints')},
    'account-' || (i % 41), 'call', 'call-' || i, 'patient-' || (i % 30011), 'phone-' || (i % 30011), '', at, at,
    at + 14400000, at + 86400000, iif(is_closed OR i % 4 = 3, at + 3600000, NULL), 2, ?5, ?6, ?7 FROM seeds`;

/** Adds `count` tickets of the demo hospital's departments, one every ten minutes until now. */
export async function seedTickets(
  store: Pick<StorePort, 'execute'>,
  dataKey: DataKeyPort,
  count: number,
  nowWallMs: number,
): Promise<void> {
  const texts = [
    dataKey.encrypt('tickets.phone', '+8613800138000'),
    dataKey.encrypt('tickets.subject', '申请邮寄住院病历复印件'),
    dataKey.encrypt('tickets.description', '患者在外地，申请邮寄住院病历复印件，用于保险理赔。'.repeat(4)),
  ];
  for (let first = 1; first <= count; first += BATCH) {
    const last = Math.min(count, first + BATCH - 1);
    await store.execute([[INSERT, first, last, count, Math.floor(nowWallMs), ...texts]], DEADLINE_MS);
  }
}
