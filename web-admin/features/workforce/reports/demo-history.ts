/** Gives the demo hospital a history, so that its reports and forecasts have content. Its contacts have no CDRs. */
import { planDay, planSegments, readQueueRules } from '#appliance/business/workforce/reports/index.js';
import { seededRng } from '#cluster/base/rng.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { ensureDemoSurveys } from '../../channels/surveys/demo-surveys.js';
import { DemoDay } from './model/demo-day.js';
import { addDays, dayOf, listDays, periodOf } from '#cluster/base/calendar.js';

const DAYS = 90;
/** Each transaction blocks the other writes for about a tenth of a second. */
const DAYS_PER_WRITE = 3;
const TIMEOUT_MS = 30_000;

const STATES = `INSERT OR IGNORE INTO agent_states (seat, agent, state, reason, from_wall_ms, to_wall_ms)
  SELECT 'demo-' || (value ->> 0), value ->> 0, value ->> 1, iif(value ->> 1 = 'notReady', '1', NULL), value ->> 2, value ->> 3
  FROM json_each(?)`;

const RATINGS = `INSERT OR IGNORE INTO report_segments (wall_ms, contact_id, kind, part, channel, department, agent, outcome, score)
  SELECT offered_wall_ms, contact_id, 'rating', 0, iif(channel = 'call', 'voice', channel), department, agent, 'rated', score
  FROM survey_responses WHERE offered_wall_ms BETWEEN ? AND ? AND contact_id GLOB 'demo-*' AND score IS NOT NULL`;

/** Each day has its own seed, so every node writes the same rows. */
async function addMissingDays(parts: RouteParts): Promise<void> {
  const { store, live, settings, clock } = parts;
  const { zone } = settings;
  if (live.directory.agents.length === 0) await live.refreshDirectory();
  const { agents } = live.directory;
  if (agents.length === 0) throw new Error('call control has not reported its agents yet');
  const today = dayOf(clock.wallMs(), zone);
  const present = await store.scan(['SELECT DISTINCT day FROM report_days WHERE demo_rows > 0']);
  const missing = listDays([addDays(today, -DAYS), addDays(today, -1)]).filter((day) =>
    present.every((row) => row['day'] !== day),
  );
  await ensureDemoSurveys(parts);
  const rules = await readQueueRules(store, live.directory);
  const plan = (day: string): readonly Statement[] => {
    const { from, to } = periodOf([day, day], zone);
    const demo = new DemoDay(day, from, agents, rules, seededRng(day));
    return [
      planSegments(null, demo.segments),
      [STATES, JSON.stringify(demo.states)],
      [RATINGS, from, to],
      ...planDay(day, zone),
    ];
  };
  while (missing.length > 0)
    await store.within(TIMEOUT_MS).writeOnce(missing.splice(-DAYS_PER_WRITE).flatMap(plan));
}

const started = new WeakMap<RouteParts, Promise<void>>();

/**
 * Adds the 90 days before today on first use, newest first, which takes a few seconds. Does nothing outside the demo.
 * Never rejects; after a failure the next call continues.
 */
export function ensureDemoHistory(parts: RouteParts): Promise<void> {
  if (parts.identity.options.hasDemoLogin !== true) return Promise.resolve();
  const adding =
    started.get(parts) ??
    addMissingDays(parts).catch((error: unknown) => {
      started.delete(parts);
      parts.log.warn({ err: error }, 'cannot add the demo history; trying again with the next report');
    });
  started.set(parts, adding);
  return adding;
}
