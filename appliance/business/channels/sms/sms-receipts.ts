/**
 * Applies delivery receipts to messages. A receipt is stored first and matched later, because it may arrive before the
 * response that gives its message an ID, and at another node.
 */
import { randomUUID } from 'node:crypto';
import { nowOf } from '#cluster/base/clock.js';
import { IDLE } from '#cluster/jobs/job.js';
import { openGenuine } from '#cluster/store/data-key-port.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { FeatureContext } from '../../base/feature.js';
import { findRetryPauseMs } from './delivery-rules.js';
import { DELIVERED } from './gateways/sms-gateway.js';
import { listReadings, matchReceipt, normaliseId, type Spelling, type Submission } from './match-receipt.js';
import type { OutgoingSms } from './sms-outbox.js';
import { openContent } from './sms-rows.js';

export interface Receipt {
  readonly gatewayId: string;
  readonly status: string;
  readonly numberHashes: readonly string[];
}

const BATCH = 500;
/** How long the receipt of a message whose response was lost is expected. */
const STRAY_RECEIPT_MS = 86_400_000;

/** The time is not before any claim so far, even if the clock of the claiming node is ahead. */
const ADD = `INSERT OR IGNORE INTO sms_unmatched_receipts (id, gateway_id, status, number_hashes, wall_ms)
  SELECT value ->> 'id', value ->> 'gatewayId', value ->> 'status', value -> 'numberHashes',
    MAX(?, IFNULL((SELECT MAX(claimed_wall_ms) FROM sms_messages), 0)) FROM json_each(?)`;
/** A receipt waits while a message that it may refer to has no ID yet. */
const DUE = `SELECT * FROM sms_unmatched_receipts r WHERE due_wall_ms <= ? AND NOT EXISTS (
    SELECT 1 FROM sms_messages INDEXED BY sms_messages_state WHERE state = 'sending' AND claimed_wall_ms <= r.wall_ms
      AND (r.number_hashes = '[]' OR instr(r.number_hashes, number_hash)))
  ORDER BY due_wall_ms, rowid LIMIT ?`;
/** The spelling is learnt again after each change of the settings, which may name another centre. */
const SUBMISSIONS = `SELECT message_id AS messageId, gateway_id AS gatewayId, number_hash AS numberHash, wall_ms AS wallMs, status,
    IFNULL((SELECT spelling FROM sms_submissions WHERE spelling IS NOT NULL
        AND wall_ms >= (SELECT activated_wall_ms FROM config_versions WHERE kind = 'sms' AND is_active)
        ORDER BY wall_ms DESC LIMIT 1),
      (SELECT 'unproven' FROM sms_messages WHERE state = 'unknown' AND claimed_wall_ms > ?)) AS usual
  FROM sms_submissions JOIN sms_messages ON id = message_id WHERE gateway_id IN ${LISTED}`;
/** The other node may have applied the receipt in the meantime. */
const APPLY = `UPDATE sms_submissions SET status = r.status, spelling = given.value ->> 'spelling'
  FROM json_each(?) given CROSS JOIN sms_unmatched_receipts r ON r.id = given.value ->> 'id'
  WHERE message_id = given.value ->> 'messageId' AND sms_submissions.gateway_id = given.value ->> 'gatewayId'
    AND sms_submissions.status IS NULL`;
const FAILED = `SELECT id, sealed, expires_wall_ms,
    (SELECT COUNT(DISTINCT wall_ms) FROM sms_submissions WHERE message_id = id) AS sendings
  FROM sms_messages WHERE id IN ${LISTED}` as const;
/** A late receipt for a part of an earlier attempt has another time, and changes nothing. */
const RETRY = `UPDATE sms_messages SET state = 'waiting', problem = given.value ->> 'status', due_wall_ms = given.value ->> 'dueWallMs'
  FROM json_each(?) given
  WHERE sms_messages.id = given.value ->> 'messageId' AND +state = 'sent' AND +claimed_wall_ms = given.value ->> 'wallMs'`;
/** A message has failed if one part of its last attempt has, and is delivered when all those parts are. */
const SETTLE = `UPDATE sms_messages SET state = iif(failure IS NULL, 'delivered', 'failed'), problem = failure
  FROM (SELECT message_id, wall_ms, SUM(status IS NULL) AS open, MAX(NULLIF(status, '${DELIVERED}')) AS failure FROM sms_submissions
    WHERE message_id IN (SELECT value ->> 'messageId' FROM json_each(?)) GROUP BY message_id, wall_ms)
  WHERE id = message_id AND +state = 'sent' AND +claimed_wall_ms <= wall_ms AND (failure IS NOT NULL OR open = 0)`;
const REMOVE = "DELETE FROM sms_unmatched_receipts WHERE id IN (SELECT value ->> 'id' FROM json_each(?))";
/** A later receipt may show the spelling, and a merge may bring the message. The pause doubles with each attempt. */
const POSTPONE = `UPDATE sms_unmatched_receipts SET due_wall_ms = ? + MAX(200, ? - wall_ms)
  WHERE id IN ${LISTED}`;

export function planReceipts(receipts: readonly Receipt[], nowWallMs: number): readonly Statement[] {
  const rows = receipts.map((one) => ({ ...one, id: randomUUID(), gatewayId: normaliseId(one.gatewayId) }));
  return rows.length === 0 ? [] : [[ADD, nowWallMs, JSON.stringify(rows)]];
}

export async function hasDueReceipts({ store, clock }: FeatureContext): Promise<boolean> {
  return (await store.readReplica([DUE, nowOf(clock), 1])).length > 0;
}

export async function readNextReceiptWallMs({ store }: FeatureContext): Promise<number> {
  const [row] = await store.readReplica([
    'SELECT MIN(due_wall_ms) AS due /* number | null */ FROM sms_unmatched_receipts',
  ]);
  return row?.due ?? IDLE;
}

/** Returns the failed submissions whose messages can be sent again before they expire, with the time for that. */
async function listRetries(context: FeatureContext, matched: readonly Submission[]) {
  const failed = matched.filter(({ status }) => status !== DELIVERED);
  if (failed.length === 0) return [];
  const rows = await context.store.read([FAILED, JSON.stringify(failed.map(({ messageId }) => messageId))]);
  const messages = openGenuine(rows, (row) => ({
    ...row,
    ...(openContent(context, row.sealed) as OutgoingSms['content']),
  }));
  return failed.flatMap(({ messageId, wallMs, status }) => {
    const message = messages.find(({ id }) => id === messageId);
    if (message === undefined || message.isResentBySender === true) return [];
    const pauseMs = findRetryPauseMs('undelivered', status ?? '', Number(message.sendings));
    const dueWallMs = nowOf(context.clock) + (pauseMs ?? Infinity);
    return dueWallMs < message.expires_wall_ms ? { messageId, wallMs, status, dueWallMs } : [];
  });
}

export async function applyReceipts(context: FeatureContext): Promise<void> {
  const { store, clock, isServing } = context;
  const now = nowOf(clock);
  for (let count = BATCH; count === BATCH && isServing();) {
    const receipts = (await store.read([DUE, now, BATCH])).map((row) => ({
      id: row.id,
      gatewayId: row.gateway_id,
      status: row.status,
      numberHashes: JSON.parse(row.number_hashes) as string[],
      wallMs: row.wall_ms,
    }));
    count = receipts.length;
    if (count === 0) return;
    const ids = receipts.flatMap(({ gatewayId }) => [...listReadings(gatewayId).values()]);
    const submissions = await store.read([SUBMISSIONS, now - STRAY_RECEIPT_MS, JSON.stringify(ids)]);
    const usual = (submissions[0]?.usual ?? undefined) as Spelling | 'unproven' | undefined;
    const matches = new Map<Submission, Submission & { id: string; spelling: unknown }>();
    for (const receipt of receipts) {
      const { submission, spelling } = matchReceipt(receipt, submissions, usual) ?? {};
      if (submission !== undefined && !matches.has(submission))
        matches.set(submission, { ...submission, id: receipt.id, status: receipt.status, spelling });
    }
    const matched = JSON.stringify([...matches.values()], ['id', 'messageId', 'gatewayId', 'spelling']);
    const retries = await listRetries(context, [...matches.values()]);
    await store.write([
      [APPLY, matched],
      [RETRY, JSON.stringify(retries)],
      [SETTLE, matched],
      [REMOVE, matched],
      [POSTPONE, now, now, JSON.stringify(receipts.map(({ id }) => id))],
    ]);
  }
}
