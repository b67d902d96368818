/** Stores one row for each agent and week, so that the supervisors of different teams never conflict. */
import { addDays } from '#cluster/base/calendar.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { Store } from '#cluster/store/store.js';
import type { DataContext } from '../../base/context.js';
import type { Shift } from './model/shifts.js';

export interface RosterRow {
  readonly week: string;
  readonly agentId: string;
  readonly revision: number;
  readonly draft: readonly Shift[];
  readonly published: readonly Shift[];
  readonly publishedWallMs: number | null;
}

export type RosterChange = Omit<RosterRow, 'week' | 'revision'>;

/** Revisions only grow, so their sum changes whenever one of the rows does. */
const SAVE = `INSERT INTO rosters (week, agent, revision, draft, published, published_wall_ms, changed_wall_ms)
  SELECT ?1, value ->> 'agentId', 1, value ->> 'draft', value ->> 'published', value ->> 'publishedWallMs', ?4
  FROM json_each(?2)
  WHERE ?3 = (SELECT TOTAL(revision) FROM rosters
    WHERE week = ?1 AND agent IN (SELECT value ->> 'agentId' FROM json_each(?2)))
  ON CONFLICT DO UPDATE SET revision = revision + 1, draft = excluded.draft, published = excluded.published,
    published_wall_ms = excluded.published_wall_ms, changed_wall_ms = excluded.changed_wall_ms`;

/** Returns the rows of a week and of the weeks before and after it, which the rest rules depend on. */
export async function readRosters(store: Store, week: string): Promise<readonly RosterRow[]> {
  const sql = `SELECT week, agent AS agentId, revision, draft, published, published_wall_ms AS publishedWallMs
    FROM rosters WHERE week BETWEEN ? AND ? ORDER BY week`;
  const rows = await store.readLatest([sql, addDays(week, -7), addDays(week, 7)]);
  const parse = (json: string) => JSON.parse(json) as Shift[];
  return rows.map((row) => ({ ...row, draft: parse(row.draft), published: parse(row.published) }));
}

/**
 * Saves all of the changes or none.
 * @param revision The sum of the revisions of the agents' rows, as the user read them.
 * @throws PANEL_CONFLICT
 */
export async function saveRosters(
  { store, clock }: DataContext,
  week: string,
  changes: readonly RosterChange[],
  revision: number,
): Promise<void> {
  await store.writeOnce([[SAVE, week, JSON.stringify(changes), revision, clock.wallMs()]]);
  const contentOf = (row: RosterChange | undefined): string => JSON.stringify([row?.draft, row?.published]);
  const stored = (await readRosters(store, week)).filter((row) => row.week === week);
  const isSaved = (change: RosterChange): boolean =>
    contentOf(change) === contentOf(stored.find(({ agentId }) => agentId === change.agentId));
  if (!changes.every(isSaved)) throw requestErrors.PANEL_CONFLICT({ what: 'the roster' });
}
