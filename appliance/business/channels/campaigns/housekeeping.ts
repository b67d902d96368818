/** The changes that time or a campaign's state make due. One query of the local replica finds them all. */
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { CampaignParts } from './campaign-parts.js';
import { IS_WITHHELD, isWaitingFor, OUTBOX_TABLES, WITHDRAW } from './recipient-store.js';

type Rule = readonly [table: string, condition: string, assignments: string];

/** A large change would hold up every other write. */
const ROWS_MAX = 1000;
const DRAFT_MS = 30 * DAY_MS;
/** An import is one request, so no node continues it. */
const IMPORT_MS = 5 * MINUTE_MS;

const ofCampaigns = (condition: string): string =>
  `campaign_id IN (SELECT id FROM campaigns WHERE ${condition})`;

function listRules(nowWallMs: number): readonly Rule[] {
  const ago = (ms: number): string => String(nowWallMs - ms);
  const now = ago(0);
  const recipients = (condition: string, state: string, result: string): Rule => [
    'campaign_recipients',
    condition,
    `state = '${state}', result = ${result}, attempts = attempts + (result IS 'dialled'),
      revision = revision + 1, changed_wall_ms = ${now}`,
  ];
  const campaigns = (condition: string, state: string): Rule => [
    'campaigns',
    condition,
    `state = '${state}', changed_wall_ms = ${now}`,
  ];
  const isAbandoned = `state = 'queued' AND channel = 'agent' AND due_wall_ms <= ${now}`;
  const isUnwanted = `(${ofCampaigns("state <> 'running'")}
    OR number_hash IN (SELECT number_hash FROM sms_opt_outs WHERE is_opted_out))`;
  const hasEnded = ofCampaigns(`state IN ('running', 'paused') AND ends_wall_ms <= ${now}`);
  const hasCount = 'EXISTS (SELECT 1 FROM campaign_counts n WHERE campaign_id = campaigns.id AND count > 0';
  const countsWithheld = "n.state = 'cancelled' AND n.result = ''";
  return [
    // This also catches a message that was being sent during a pause, and that the gateway has refused for now.
    ...Object.values(OUTBOX_TABLES).map((outbox): Rule => [outbox, isWaitingFor(isUnwanted), WITHDRAW]),
    recipients(`state = 'sent' AND due_wall_ms <= ${now} AND news IS NULL`, 'unknown', "'noReceipt'"),
    recipients(
      `${isAbandoned} AND result = 'dialled' AND ${ofCampaigns("kind = 'clinic'")}`,
      'waiting',
      "'noOutcome'",
    ),
    recipients(`${isAbandoned} AND result = 'dialled'`, 'unknown', "'noOutcome'"),
    recipients(`${isAbandoned} AND result IS NULL`, 'waiting', 'NULL'),
    recipients(
      `state = 'waiting' AND ${ofCampaigns("state IN ('stopped', 'finished')")}`,
      'cancelled',
      "'stopped'",
    ),
    recipients(`state = 'waiting' AND expires_wall_ms <= ${now}`, 'failed', "'expired'"),
    recipients(`state = 'waiting' AND +expires_wall_ms IS NULL AND ${hasEnded}`, 'failed', "'expired'"),
    recipients(
      `result = 'held' AND news IS NULL AND (IFNULL(expires_wall_ms <= ${now}, ${hasEnded})
        OR +${ofCampaigns("state IN ('stopped', 'finished')")})`,
      'unknown',
      "'noOutcome'",
    ),
    // The counts spare a scan of every cancelled recipient.
    recipients(
      `${IS_WITHHELD} AND campaign_id IN (SELECT campaign_id FROM campaign_counts n WHERE ${countsWithheld} AND count > 0)
        AND (+expires_wall_ms <= ${now} OR +${ofCampaigns("state IN ('stopped', 'finished')")})`,
      'cancelled',
      "'expired'",
    ),
    campaigns(
      `state IN ('running', 'paused') AND (ends_wall_ms IS NOT NULL OR settings ->> '$.session.toWallMs' <= ${now})
        AND NOT ${hasCount} AND (n.state IN ('waiting', 'queued', 'sent') OR n.result = 'held' OR ${countsWithheld}))`,
      'finished',
    ),
    campaigns(
      `state = 'preparing' AND kind <> 'broadcast' AND changed_wall_ms < ${ago(IMPORT_MS)}`,
      'stopped',
    ),
    campaigns(
      `state = 'draft' AND IFNULL(ends_wall_ms <= ${now}, changed_wall_ms < ${ago(DRAFT_MS)})`,
      'stopped',
    ),
  ];
}

function planRule([table, condition, assignments]: Rule): Statement {
  return [
    `UPDATE ${table} SET ${assignments} WHERE rowid IN (SELECT rowid FROM ${table} WHERE ${condition} LIMIT ?)`,
    ROWS_MAX,
  ];
}

/** Applies one batch of each rule that is due. @returns Whether anything was due. */
export async function keepHouse({ store, nowWallMs }: CampaignParts): Promise<boolean> {
  const rules = listRules(nowWallMs());
  const tests = rules.map(([table, condition]) => `EXISTS (SELECT 1 FROM ${table} WHERE ${condition})`);
  const [row] = await store.readReplica([`SELECT '' || ${tests.join(' || ')} AS flags`]);
  const flags = String(row?.flags);
  const due = rules.filter((_, index) => flags[index] === '1');
  if (due.length > 0) await store.write(due.map(planRule));
  return due.length > 0;
}
