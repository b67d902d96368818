/** Gives the demo hospital 90 days of confirmed bookings. Their IDs start with `demo-`. */
import { addDays, dayOf, listDays, periodOf, weekdayOf } from '#cluster/base/calendar.js';
import { seededRng } from '#cluster/base/rng.js';
import type { DemoContext } from './context.js';

const DAYS = 90;
/** The bookings and moves of a working day. */
const PER_DAY = { call: 42, ivr: 16, chat: 11, sms: 2 };

const INSERT = `INSERT OR IGNORE INTO bookings (id, day, channel, is_move, wall_ms)
  SELECT value ->> 0, value ->> 1, value ->> 2, value ->> 3, value ->> 4 FROM json_each(?)`;

export async function addDemoBookings({
  store,
  timeZone,
  clock,
}: Pick<DemoContext, 'store' | 'timeZone' | 'clock'>): Promise<void> {
  if ((await store.readOnce(["SELECT 1 FROM bookings WHERE id GLOB 'demo-*' LIMIT 1"])).length > 0) return;
  const today = dayOf(clock.wallMs(), timeZone);
  const rng = seededRng('bookings');
  const draw = (): number => Buffer.from(rng.bytes(2)).readUInt16BE() / 65_536;
  const rows = listDays([addDays(today, -DAYS), addDays(today, -1)]).flatMap((day) => {
    const { from } = periodOf([day, day], timeZone);
    const share = weekdayOf(day) < 5 ? 1 : 0.4;
    return Object.entries(PER_DAY).flatMap(([channel, usual]) =>
      Array.from({ length: Math.round(usual * share * (0.7 + 0.6 * draw())) }, (_, index) => {
        const isMove = channel !== 'ivr' && draw() < 0.15;
        return [`demo-${day}-${channel}-${String(index)}`, day, channel, Number(isMove), from];
      }),
    );
  });
  await store.writeOnce([[INSERT, JSON.stringify(rows)]]);
}
