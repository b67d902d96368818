/** The table of campaigns, and the counts of their recipients. */
import { nowOf } from '#cluster/base/clock.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { CampaignSettings, CancelledSession, StoppedSession } from '#cluster/contracts/campaigns.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import { isProven, prove } from '#cluster/store/proofs.js';
import type { CampaignState } from '#cluster/schema/campaign-states.js';
import type { DataContext } from '../../base/context.js';
import { businessErrors } from '../../errors.js';
import { validMsOf } from './campaign-rules.js';
import { followsHis } from './model/settings.js';
import type { Campaign, CampaignProgress, Selection } from './schemas.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'campaigns.state': CampaignState;
    'campaign_counts.channel': CampaignProgress['counts'][number]['channel'];
    'campaign_counts.state': CampaignProgress['counts'][number]['state'];
  }
}

export interface StoredCampaign extends Campaign {
  /** `afterRef` is the last patient that the selection has examined. */
  readonly selection: (Selection & { readonly afterRef: string }) | null;
  /** When the recipients without an appointment expire. Null for a campaign that follows the HIS. */
  readonly endsWallMs: number | null;
}

export interface StoredSession extends CancelledSession {
  readonly campaignId: string;
}

const TRANSITIONS = {
  start: { from: ['draft'], to: 'running' },
  pause: { from: ['running'], to: 'paused' },
  resume: { from: ['paused'], to: 'running' },
  stop: { from: ['preparing', 'draft', 'running', 'paused'], to: 'stopped' },
} as const;

const SELECT = `SELECT id, state, settings, selection /* string */, created_by AS createdBy, approved_by AS approvedBy,
  created_wall_ms AS createdWallMs, changed_wall_ms AS changedWallMs, started_wall_ms AS startedWallMs,
  ends_wall_ms AS endsWallMs, proof /* string */ FROM campaigns`;
const IS_AS_READ = 'changed_wall_ms = COALESCE(?, changed_wall_ms)';
const CONTROL = `UPDATE campaigns SET state = ?, changed_wall_ms = ? WHERE id = ? AND state IN ${LISTED} AND ${IS_AS_READ}`;
const START = `UPDATE campaigns SET started_wall_ms = ?, ends_wall_ms = ?, approved_by = ? WHERE id = ? AND state = 'draft' AND ${IS_AS_READ}`;

/** Stopping a clinic cancellation withdraws it. `?1` is a time before the end of the session. */
const CANCELLED_SESSIONS = `SELECT json_set(settings ->> 'session', '$.campaignId', id) AS session /* string */, id, settings, proof
  FROM campaigns WHERE kind = 'clinic' AND state <> 'stopped' AND settings ->> '$.session.toWallMs' > ?1`;

/** Selects the lists that have been sent, and whose appointments are still ahead. It takes the time. */
export const IS_WATCHED_LIST = `state = 'finished' AND kind = 'list'
  AND changed_wall_ms + IFNULL(settings ->> 'offsetHours', 24) * 3600000 > ?`;

export class CampaignStore {
  readonly #context: DataContext;

  constructor(context: DataContext) {
    this.#context = context;
  }

  /** @throws CAMPAIGN_NOT_FOUND */
  async get(id: string): Promise<StoredCampaign> {
    const [campaign] = await this.#list('WHERE id = ?', id);
    if (campaign === undefined) throw businessErrors.CAMPAIGN_NOT_FOUND();
    return campaign;
  }

  listInState(state: CampaignState): Promise<readonly StoredCampaign[]> {
    return this.#list('WHERE state = ? ORDER BY created_wall_ms', state);
  }

  listWatchedLists(): Promise<readonly StoredCampaign[]> {
    return this.#list(`WHERE ${IS_WATCHED_LIST}`, nowOf(this.#context.clock));
  }

  /** Returns the drafts of clinic cancellations, which ask the staff about a session that is still ahead. */
  listProposed(): Promise<readonly StoredCampaign[]> {
    return this.#list(
      "WHERE state = 'draft' AND kind = 'clinic' AND ends_wall_ms > ?",
      nowOf(this.#context.clock),
    );
  }

  listRecent(): Promise<readonly StoredCampaign[]> {
    return this.#list("ORDER BY state IN ('stopped', 'finished'), created_wall_ms DESC LIMIT 200");
  }

  /** @returns A function that gives the counts of one of the campaigns. */
  async readCounts(ids: readonly string[]): Promise<(id: string) => CampaignProgress['counts']> {
    const sql = `SELECT campaign_id, channel, state,
        iif(state = 'cancelled' AND result = '', 'withheld', NULLIF(result, '')) AS result /* campaign_recipients.result | null */, count FROM campaign_counts
      WHERE campaign_id IN ${LISTED} AND count > 0`;
    const rows = await this.#context.store.readLatest([sql, JSON.stringify(ids)]);
    return (id) => rows.flatMap(({ campaign_id: owner, ...count }) => (owner === id ? [count] : []));
  }

  /** Adds a campaign in the state `preparing`. */
  add(id: string, settings: CampaignSettings, by: string): Promise<void> {
    const sql = `INSERT INTO campaigns (id, kind, state, settings, created_by, created_wall_ms, changed_wall_ms, proof)
      VALUES (?, ?, 'preparing', ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`;
    const now = nowOf(this.#context.clock);
    return this.#context.store.write([
      [sql, id, settings.kind, JSON.stringify(settings), by, now, now, this.#prove(id, settings)],
    ]);
  }

  /** Returns the cancelled sessions that end after a time. By default it asks the leader, because a reminder may be about to go out. */
  async listCancelledSessions(
    afterWallMs: number,
    from: 'leader' | 'replica' = 'leader',
  ): Promise<readonly StoredSession[]> {
    const { store, dataKey } = this.#context;
    const rows =
      from === 'leader'
        ? await store.read([CANCELLED_SESSIONS, afterWallMs])
        : await store.readReplica([CANCELLED_SESSIONS, afterWallMs]);
    return rows
      .filter((row) => isProven(dataKey, 'campaigns', row))
      .map(({ session }) => JSON.parse(session) as StoredSession);
  }

  /**
   * Adds a running clinic cancellation, unless the doctor has one that overlaps it.
   * @param besideIds The cancellations that it may overlap, because it has other patients.
   */
  planAddClinic(
    id: string,
    settings: CampaignSettings & { readonly session: CancelledSession },
    by: string,
    besideIds: readonly string[],
  ): Statement {
    const { fromWallMs, toWallMs, departmentCode, doctor, doctorId = '' } = settings.session;
    const sql = `INSERT INTO campaigns (id, kind, state, settings, created_by, created_wall_ms, changed_wall_ms, started_wall_ms, proof)
      SELECT ?6, 'clinic', 'running', ?7, ?8, ?9, ?9, ?9, ?11 WHERE NOT EXISTS (SELECT 1 FROM (${CANCELLED_SESSIONS})
        WHERE session ->> 'fromWallMs' < ?2 AND session ->> 'departmentCode' = ?3 AND IFNULL(session ->> 'doctorId', ?5) = ?5
          AND (session ->> 'doctorId' <> '' OR session ->> 'doctor' = ?4)
          AND session ->> 'campaignId' NOT IN (SELECT value FROM json_each(?10)))
      ON CONFLICT DO NOTHING`;
    const session = [fromWallMs, toWallMs, departmentCode, doctor, doctorId];
    const now = nowOf(this.#context.clock);
    return [
      sql,
      ...session,
      id,
      JSON.stringify(settings),
      by,
      now,
      JSON.stringify(besideIds),
      this.#prove(id, settings),
    ];
  }

  planAddProposed(id: string, settings: CampaignSettings, endsWallMs: number): Statement {
    const sql = `INSERT INTO campaigns (id, kind, state, settings, created_by, created_wall_ms, changed_wall_ms, ends_wall_ms, proof)
      VALUES (?, 'clinic', 'draft', ?, '', ?, ?, ?, ?) ON CONFLICT DO NOTHING`;
    const now = nowOf(this.#context.clock);
    return [sql, id, JSON.stringify(settings), now, now, endsWallMs, this.#prove(id, settings)];
  }

  /** Closes the draft that has asked about a session, once a cancellation of exactly that session exists. */
  planCloseProposed(cancellationId: string, session: StoppedSession): Statement {
    const sql = `UPDATE campaigns SET state = 'stopped', changed_wall_ms = ? WHERE state = 'draft' AND kind = 'clinic'
      AND settings -> 'stopped' = json(?) AND EXISTS (SELECT 1 FROM campaigns c WHERE c.id = ?)`;
    const { day, part, departmentCode, doctor, doctorId } = session;
    const json = JSON.stringify({ day, part, departmentCode, doctor, doctorId });
    return [sql, nowOf(this.#context.clock), json, cancellationId];
  }

  /** Records the progress of a preparation, unless another node has got further. */
  planPrepared(id: string, isComplete: boolean, selection: StoredCampaign['selection'] = null): Statement {
    const sql = `UPDATE campaigns SET state = ?, selection = ?, changed_wall_ms = ?
      WHERE id = ? AND state = 'preparing' AND COALESCE(json_extract(selection, '$.afterRef'), '') <= ?`;
    const state = isComplete ? 'draft' : 'preparing';
    return [sql, state, JSON.stringify(selection), nowOf(this.#context.clock), id, selection?.afterRef ?? ''];
  }

  planAddEditor(id: string, accountId: string): Statement {
    const sql = `UPDATE campaigns SET editors = json_insert(editors, '$[#]', ?2)
      WHERE id = ?1 AND state IN ('preparing', 'draft') AND ?2 NOT IN (SELECT value FROM json_each(editors))`;
    return [sql, id, accountId];
  }

  /** Returns the IDs of the accounts that have edited a campaign before its start. */
  async listEditors(id: string): Promise<readonly string[]> {
    const [row] = await this.#context.store.readLatest(['SELECT editors FROM campaigns WHERE id = ?', id]);
    return JSON.parse(row?.editors ?? '[]') as string[];
  }

  /** @throws PANEL_CONFLICT */
  async saveSettings(
    id: string,
    settings: CampaignSettings,
    effects: readonly Statement[],
    readWallMs: number | null,
  ): Promise<void> {
    const sql = `UPDATE campaigns SET settings = ?, proof = ?, changed_wall_ms = MAX(?, changed_wall_ms + 1) WHERE id = ? AND ${IS_AS_READ}`;
    const json = JSON.stringify(settings);
    await this.#context.store.write([
      [sql, json, this.#prove(id, settings), nowOf(this.#context.clock), id, readWallMs],
      ...effects,
    ]);
    if (JSON.stringify((await this.get(id)).settings) !== json)
      throw requestErrors.PANEL_CONFLICT({ what: 'the campaign' });
  }

  /**
   * @param effects Run in the same transaction, after the change.
   * @throws CAMPAIGN_WRONG_STATE
   */
  async control(
    { id, settings }: Campaign,
    action: keyof typeof TRANSITIONS,
    approvedBy: string | null,
    effects: readonly Statement[],
    readWallMs: number | null = null,
  ): Promise<void> {
    const { from, to } = TRANSITIONS[action];
    const now = nowOf(this.#context.clock);
    const endsWallMs = followsHis(settings) ? null : now + validMsOf(settings);
    const start: Statement = [START, now, endsWallMs, approvedBy, id, readWallMs];
    await this.#context.store.write([
      ...(action === 'start' ? [start] : []),
      [CONTROL, to, now, id, JSON.stringify(from), readWallMs],
      ...effects,
    ]);
    const { state } = await this.get(id);
    // A short campaign may finish at once.
    if (state !== to && state !== 'finished') throw businessErrors.CAMPAIGN_WRONG_STATE({ state });
  }

  #prove(id: string, settings: CampaignSettings): string {
    return prove(this.#context.dataKey, 'campaigns', { id, settings: JSON.stringify(settings) });
  }

  async #list(...[clauses, ...values]: Statement): Promise<readonly StoredCampaign[]> {
    const rows = await this.#context.store.readLatest([`${SELECT} ${clauses}`, ...values]);
    return rows
      .filter((row) => isProven(this.#context.dataKey, 'campaigns', row))
      .map(({ proof, ...row }) => ({
        ...row,
        settings: JSON.parse(row.settings) as CampaignSettings,
        selection: JSON.parse(row.selection) as StoredCampaign['selection'],
      }));
  }
}
