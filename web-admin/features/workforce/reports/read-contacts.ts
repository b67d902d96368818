/** Lists the segments behind a figure, newest first, from the local replica. */
import { seesFullNumbers } from '#appliance/business/base/model/actor.js';
import { listDays, periodOf, QUARTER_HOUR_MS, slotsOf, weekdayOf } from '#cluster/base/calendar.js';
import { maskNumber } from '#cluster/base/masks.js';
import { badField } from '#cluster/base/request-errors.js';
import { showNumber } from '#cluster/store/cdr/call-numbers.js';
import type { Row, Statement } from '#cluster/store/store-port.js';
import { callerScopeOf } from '#appliance/business/base/model/roles.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { CURSOR_FIX, type Contact, type Drill } from './api.js';
import { allOf, conditionsOf, equals } from './filter.js';
import { COUNTS, WAIT_CLASSES } from './model/measures.js';

type Parts = Pick<RouteParts, 'store' | 'dataKey' | 'settings'>;
type Account = Parameters<typeof callerScopeOf>[0];
type Key = readonly [wallMs: number, contactId: string, kind: string, part: number];

/** The prefix tells which field the number was encrypted for. */
const SELECT = `SELECT wall_ms, contact_id, kind, part, period_wall_ms, channel, department, agent, outcome, wait_ms, talk_ms,
    wrap_up_ms, transferred_to, enquiry, disposition, mos, score, is_response_in_time, is_resolution_in_time,
    (SELECT iif(direction = 'outbound', '>' || dialled, '<' || caller) FROM calls WHERE call_id = contact_id) AS number
  FROM report_segments`;
const ORDER = 'ORDER BY wall_ms DESC, contact_id DESC, kind DESC, part DESC LIMIT ?';

/** Returns the time ranges of a drill-down, latest first. */
function rangesOf(
  { first, last, weekday, hour }: Drill,
  zone: string,
): readonly ReturnType<typeof periodOf>[] {
  if (weekday === undefined && hour === undefined) return [periodOf([first, last], zone)];
  const days = listDays([first, last]).filter((day) => weekday === undefined || weekdayOf(day) === weekday);
  return days.toReversed().map((day) => {
    const period = periodOf([day, day], zone);
    if (hour === undefined) return period;
    const hours = slotsOf(day, zone).map((slot) => Math.floor(slot / 2));
    const at = (quarter: number): number => period.from + quarter * QUARTER_HOUR_MS;
    // An hour that the clocks have skipped gives a range before the day, which must stay empty.
    return { from: Math.max(period.from, at(hours.indexOf(hour))), to: at(hours.lastIndexOf(hour) + 1) - 1 };
  });
}

function contactOf({ dataKey }: Parts, row: Row, isMasked: boolean): Contact {
  const stored = row['number'] as string | null;
  const field = stored?.startsWith('>') === true ? 'calls.dialled' : 'calls.caller';
  const number = stored === null ? '' : showNumber(dataKey, field, stored.slice(1));
  const flag = (column: string): boolean | null => (row[column] === null ? null : row[column] === 1);
  return {
    wallMs: Number(row['wall_ms']),
    contactId: String(row['contact_id']),
    kind: row['kind'] as Contact['kind'],
    part: Number(row['part']),
    channel: String(row['channel']),
    number: isMasked ? maskNumber(number) : number,
    department: String(row['department']),
    agent: String(row['agent']),
    outcome: String(row['outcome']),
    waitMs: row['wait_ms'] as number | null,
    talkMs: row['talk_ms'] as number | null,
    wrapUpMs: row['wrap_up_ms'] as number | null,
    transferredTo: row['transferred_to'] as string | null,
    enquiry: row['enquiry'] as string | null,
    disposition: row['disposition'] as string | null,
    mos: row['mos'] as number | null,
    score: row['score'] as number | null,
    isResponseInTime: flag('is_response_in_time'),
    isResolutionInTime: flag('is_resolution_in_time'),
    isDemo: row['period_wall_ms'] === null,
  };
}

/** @throws PANEL_BAD_REQUEST */
function parseCursor(cursor: string): Key {
  const [, wallMs, part, kind, contactId] = /^(\d{1,15}) (\d{1,6}) (\w+) (.+)$/.exec(cursor) ?? [];
  if (kind === undefined || contactId === undefined) throw badField('cursor', 'is not valid', CURSOR_FIX);
  return [Number(wallMs), contactId, kind, Number(part)];
}

interface ContactPage {
  readonly contacts: readonly Contact[];
  /** Null after the last page. */
  readonly cursor: string | null;
}

/**
 * @param drill Must have passed `checkFilter`.
 * @throws PANEL_BAD_REQUEST for a damaged cursor, and the store's errors.
 */
export async function readContacts(
  parts: Parts,
  drill: Drill,
  account: Account,
  { cursor, limit }: { readonly cursor?: string | undefined; readonly limit: number },
): Promise<ContactPage> {
  const before = cursor === undefined ? undefined : parseCursor(cursor);
  const fixed = [drill.count && COUNTS[drill.count], WAIT_CLASSES[drill.wait ?? -1]];
  const [condition, ...values] = allOf([
    ...conditionsOf(drill, callerScopeOf(account)),
    ...fixed.flatMap((sql): Statement[] => (sql === undefined ? [] : [[sql]])),
    ...(['enquiry', 'disposition', 'trunk'] as const).flatMap((column) => equals(column, drill[column])),
    ...(before === undefined
      ? []
      : [['(wall_ms, contact_id, kind, part) < (?, ?, ?, ?)', ...before] as const]),
  ]);
  const sql = `${SELECT} WHERE wall_ms BETWEEN ? AND ? AND ${condition} ${ORDER}`;
  const rows: Row[] = [];
  for (const { from, to } of rangesOf(drill, parts.settings.zone)) {
    const end = Math.min(to, before?.[0] ?? to);
    if (from <= end && rows.length <= limit)
      rows.push(...(await parts.store.scan([sql, from, end, ...values, limit + 1 - rows.length])));
  }
  const contacts = rows.slice(0, limit).map((row) => contactOf(parts, row, !seesFullNumbers(account.roles)));
  const last = rows.length > limit ? contacts.at(-1) : undefined;
  return {
    contacts,
    cursor: last === undefined ? null : [last.wallMs, last.part, last.kind, last.contactId].join(' '),
  };
}
