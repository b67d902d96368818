/** The table of campaigns, and the counts of their recipients. */
import type {
  Campaign,
  CampaignProgress,
  CampaignSettings,
  Selection,
} from '#cluster/contracts/campaigns.js';
import type { Row, Statement } from '#cluster/store/store-port.js';
import type { CampaignState } from '#firmware-config/schema/campaign-states.js';
import type { FeatureContext } from '../../base/feature.js';
import { businessErrors } from '../../errors.js';
import { followsHis, validMsOf } from './campaign-rules.js';

export interface StoredCampaign extends Campaign {
  /** `afterRef` is the last patient that the selection has examined. */
  readonly selection: (Selection & { readonly afterRef: string }) | null;
  readonly changedWallMs: number;
  /** When the recipients without an appointment expire. Null for a campaign that follows the HIS. */
  readonly endsWallMs: number | null;
}

const TRANSITIONS = {
  start: { from: ['draft'], to: 'running' },
  pause: { from: ['running'], to: 'paused' },
  resume: { from: ['paused'], to: 'running' },
  stop: { from: ['preparing', 'draft', 'running', 'paused'], to: 'stopped' },
} as const;

const IN_LIST = 'IN (SELECT value FROM json_each(?))';
const CONTROL = `UPDATE campaigns SET state = ?, changed_wall_ms = ? WHERE id = ? AND state ${IN_LIST}`;
const START = `UPDATE campaigns SET started_wall_ms = ?, ends_wall_ms = ?, approved_by = ? WHERE id = ? AND state = 'draft'`;

function campaignOf(row: Row): StoredCampaign {
  return {
    id: String(row['id']),
    state: row['state'] as CampaignState,
    settings: JSON.parse(String(row['settings'])) as CampaignSettings,
    selection: JSON.parse(String(row['selection'])) as StoredCampaign['selection'],
    createdBy: String(row['created_by']),
    approvedBy: row['approved_by'] as string | null,
    createdWallMs: Number(row['created_wall_ms']),
    changedWallMs: Number(row['changed_wall_ms']),
    startedWallMs: row['started_wall_ms'] as number | null,
    endsWallMs: row['ends_wall_ms'] as number | null,
  };
}

export class CampaignStore {
  readonly #context: FeatureContext;

  constructor(context: FeatureContext) {
    this.#context = context;
  }

  /** @throws CAMPAIGN_NOT_FOUND */
  async get(id: string): Promise<StoredCampaign> {
    const [row] = await this.#context.store.readLatest(['SELECT * FROM campaigns WHERE id = ?', id]);
    if (row === undefined) throw businessErrors.CAMPAIGN_NOT_FOUND();
    return campaignOf(row);
  }

  async listInState(state: CampaignState): Promise<readonly StoredCampaign[]> {
    const sql = 'SELECT * FROM campaigns WHERE state = ? ORDER BY created_wall_ms';
    return (await this.#context.store.readLatest([sql, state])).map(campaignOf);
  }

  async listRecent(): Promise<readonly StoredCampaign[]> {
    const sql =
      "SELECT * FROM campaigns ORDER BY state IN ('stopped', 'finished'), created_wall_ms DESC LIMIT 200";
    return (await this.#context.store.readLatest([sql])).map(campaignOf);
  }

  /** @returns A function that gives the counts of one of the campaigns. */
  async readCounts(ids: readonly string[]): Promise<(id: string) => CampaignProgress['counts']> {
    const sql = `SELECT campaign_id, channel, state, NULLIF(result, '') AS result, count FROM campaign_counts
      WHERE campaign_id ${IN_LIST} AND count > 0`;
    const rows = await this.#context.store.readLatest([sql, JSON.stringify(ids)]);
    return (id) =>
      rows.flatMap(({ campaign_id: owner, ...count }) =>
        owner === id ? [count as CampaignProgress['counts'][number]] : [],
      );
  }

  /** Adds a campaign in the state `preparing`. */
  add(id: string, settings: CampaignSettings, by: string): Promise<void> {
    const sql = `INSERT INTO campaigns (id, kind, state, settings, created_by, created_wall_ms, changed_wall_ms)
      VALUES (?, ?, 'preparing', ?, ?, ?, ?) ON CONFLICT DO NOTHING`;
    const now = this.#nowWallMs();
    return this.#context.store.write([[sql, id, settings.kind, JSON.stringify(settings), by, now, now]]);
  }

  /** Records the progress of a preparation, unless another node has got further. */
  planPrepared(id: string, isComplete: boolean, selection: StoredCampaign['selection'] = null): Statement {
    const sql = `UPDATE campaigns SET state = ?, selection = ?, changed_wall_ms = ?
      WHERE id = ? AND state = 'preparing' AND COALESCE(json_extract(selection, '$.afterRef'), '') <= ?`;
    const state = isComplete ? 'draft' : 'preparing';
    return [sql, state, JSON.stringify(selection), this.#nowWallMs(), id, selection?.afterRef ?? ''];
  }

  saveSettings(id: string, settings: CampaignSettings, effects: readonly Statement[]): Promise<void> {
    const sql = 'UPDATE campaigns SET settings = ?, changed_wall_ms = ? WHERE id = ?';
    return this.#context.store.write([[sql, JSON.stringify(settings), this.#nowWallMs(), id], ...effects]);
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
  ): Promise<void> {
    const { from, to } = TRANSITIONS[action];
    const now = this.#nowWallMs();
    const start: Statement = [
      START,
      now,
      followsHis(settings) ? null : now + validMsOf(settings),
      approvedBy,
      id,
    ];
    await this.#context.store.write([
      ...(action === 'start' ? [start] : []),
      [CONTROL, to, now, id, JSON.stringify(from)],
      ...effects,
    ]);
    const { state } = await this.get(id);
    // A short campaign may finish at once.
    if (state !== to && state !== 'finished') throw businessErrors.CAMPAIGN_WRONG_STATE({ state });
  }

  #nowWallMs(): number {
    return Math.floor(this.#context.clock.wallMs());
  }
}
