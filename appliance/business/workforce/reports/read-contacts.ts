/** Lists the segments behind a figure, newest first, from the local replica. */
import { listDays, periodOf, QUARTER_HOUR_MS, slotsOf, weekdayOf } from '#cluster/base/calendar.js';
import { badField } from '#cluster/base/request-errors.js';
import { decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { DataContext } from '../../base/context.js';
import { numberFor, type Actor } from '../../base/model/actor.js';
import { callerScopeOf, membershipsOf } from '../../base/model/roles.js';
import { allOf, checkFilter, conditionsOf, equals } from './filter.js';
import { COUNTS, WAIT_CLASSES } from './model/measures.js';
import { flagOf } from './model/segment.js';
import type { Contact, Drill } from './schemas.js';
import { reportHints } from './model/hints.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'report_segments.kind': Contact['kind'];
  }
}

type ContactRow = ResultRow<typeof SELECT>;
type Key = readonly [wallMs: number, contactId: string, kind: string, part: number];

/** The prefix tells which field the number was encrypted for. */
const NUMBERS = `SELECT call_id AS id, department, iif(direction = 'outbound', '>' || dialled, '<' || caller) AS number /* string */ FROM calls
  WHERE call_id IN ${LISTED}`;
const SELECT = `SELECT wall_ms AS wallMs, contact_id AS contactId, kind, part, channel, department, agent, outcome,
    wait_ms AS waitMs, talk_ms AS talkMs, wrap_up_ms AS wrapUpMs, transferred_to AS transferredTo, enquiry, disposition,
    mos, score, is_response_in_time AS isResponseInTime, is_resolution_in_time AS isResolutionInTime,
    period_wall_ms IS NULL AS isDemo /* number | null */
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

function contactOf(
  { dataKey }: DataContext,
  actor: Actor,
  row: ContactRow,
  call?: ResultRow<typeof NUMBERS>,
): Contact {
  // A call that ended in the IVR counts for the dialled number's department, but its CDR belongs to none.
  const isVisible = call !== undefined && (call.department !== null || callerScopeOf(actor).kind === 'all');
  const canOpen = row.kind !== 'unqueued' || isVisible;
  const number = canOpen ? call?.number : undefined;
  const field = number?.startsWith('>') === true ? 'calls.dialled' : 'calls.caller';
  return {
    ...row,
    number: numberFor(actor, number === undefined ? '' : decryptForDisplay(dataKey, field, number.slice(1))),
    isResponseInTime: flagOf(row.isResponseInTime),
    isResolutionInTime: flagOf(row.isResolutionInTime),
    isDemo: row.isDemo === 1,
    canOpen,
  };
}

/** @throws PANEL_BAD_REQUEST */
function parseCursor(cursor: string): Key {
  const [, wallMs, part, kind, contactId] = /^(\d{1,15}) (\d{1,6}) (\w+) (.+)$/.exec(cursor) ?? [];
  if (kind === undefined || contactId === undefined)
    throw badField('cursor', 'is not valid', reportHints.cursor.en);
  return [Number(wallMs), contactId, kind, Number(part)];
}

function drillConditionsOf(drill: Drill, actor: Actor): readonly Statement[] {
  const fixed = [drill.count && COUNTS[drill.count], WAIT_CLASSES[drill.wait ?? -1]];
  return [
    ...conditionsOf(drill, callerScopeOf(actor)),
    // A department must not learn which caller has given it which rating.
    [`kind <> 'rating' OR department NOT IN ${LISTED}`, JSON.stringify(membershipsOf(actor))],
    ...fixed.flatMap((sql): Statement[] => (sql === undefined ? [] : [[sql]])),
    ...(['enquiry', 'disposition', 'trunk'] as const).flatMap((column) => equals(column, drill[column])),
  ];
}

/** Counts at most `limit` contacts of a filter that `readContacts` has accepted. One that is being archived counts twice. */
export async function countContacts(
  { store, timeZone }: DataContext,
  drill: Drill,
  actor: Actor,
  limit: number,
): Promise<number> {
  const [condition, ...values] = allOf(drillConditionsOf(drill, actor));
  const sql = `SELECT COUNT(*) AS count FROM (SELECT 1 FROM json_each(?) AS span CROSS JOIN report_segments
    WHERE wall_ms BETWEEN span.value ->> 'from' AND span.value ->> 'to' AND ${condition} LIMIT ?)` as const;
  const statement = [sql, JSON.stringify(rangesOf(drill, timeZone)), ...values, limit] as const;
  const { from, to } = periodOf([drill.first, drill.last], timeZone);
  const { archive } = store.port;
  let count = Number((await store.scan(statement))[0]?.count);
  for (const file of (await archive?.list({ series: 'activity', fromWallMs: from, toWallMs: to })) ?? [])
    if (count < limit) count += Number((await archive?.query(file, statement))?.[0]?.['count']);
  return Math.min(count, limit);
}

interface ContactPage {
  readonly contacts: readonly Contact[];
  /** Null after the last page. */
  readonly cursor: string | null;
}

/** @throws PANEL_BAD_REQUEST for an invalid filter or a damaged cursor. */
export async function readContacts(
  context: DataContext,
  drill: Drill,
  actor: Actor,
  { cursor, limit }: { readonly cursor?: string | undefined; readonly limit: number },
): Promise<ContactPage> {
  checkFilter(drill, callerScopeOf(actor));
  const before = cursor === undefined ? undefined : parseCursor(cursor);
  const [condition, ...values] = allOf([
    ...drillConditionsOf(drill, actor),
    ...(before === undefined
      ? []
      : [['(wall_ms, contact_id, kind, part) < (?, ?, ?, ?)', ...before] as const]),
  ]);
  const sql = `${SELECT} WHERE wall_ms BETWEEN ? AND ? AND ${condition} ${ORDER}` as const;
  const rows: ContactRow[] = [];
  for (const { from, to } of rangesOf(drill, context.timeZone)) {
    const end = Math.min(to, before?.[0] ?? to);
    const wanted = limit + 1 - rows.length;
    if (from > end || wanted <= 0) continue;
    const found = await context.store.history([sql, from, end, ...values, wanted], {
      series: 'activity',
      fromWallMs: from,
      toWallMs: end,
      idOf: ({ wallMs, contactId, kind, part }) =>
        [contactId, kind, String(part).padStart(6, '0'), wallMs].join(' '),
      newest: { limit: wanted, timeOf: ({ wallMs }) => wallMs },
    });
    rows.push(...found);
  }
  const keys = rows.map(({ contactId }) => contactId);
  const calls = await context.store.history([NUMBERS, JSON.stringify(keys)], {
    series: 'calls',
    keys,
    idOf: ({ id }) => id,
  });
  const numbers = new Map(calls.map((call) => [call.id, call]));
  const contacts = rows
    .slice(0, limit)
    .map((row) => contactOf(context, actor, row, numbers.get(row.contactId)));
  const last = rows.length > limit ? contacts.at(-1) : undefined;
  return {
    contacts,
    cursor: last === undefined ? null : [last.wallMs, last.part, last.kind, last.contactId].join(' '),
  };
}
