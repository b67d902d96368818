/**
 * The table of outgoing messages. A message is sent only by the process that has read its own claim back from the leader.
 * A claim that expires makes the outcome unknown; it never makes the message due again.
 */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { CountedContact } from '#cluster/contracts/sms.js';
import { claimDue, planExpiry, type AtMostOnce } from '#cluster/store/claim.js';
import { IDLE } from '#cluster/jobs/job.js';
import { SMS_PURPOSES, type SmsPurpose } from '#cluster/schema/sms-states.js';
import type { Statement } from '#cluster/store/store-port.js';
import { openGenuine } from '#cluster/store/data-key-port.js';
import type { FeatureContext } from '../../base/feature.js';
import type { SendBar } from '../../base/send-check.js';
import { findRetryPauseMs } from './delivery-rules.js';
import type { SubmitResult } from './gateways/sms-gateway.js';
import { normaliseId } from './match-receipt.js';
import type { SmsContent } from './model/sms-draft.js';
import { HAS_NO_BUDGET, idOf, OPTIONAL_PRIORITY, SMS_FIELD } from './sms-rows.js';

export interface OutgoingSms {
  readonly id: string;
  readonly content: SmsContent & {
    readonly contact?: CountedContact | undefined;
    readonly about?: string | undefined;
    readonly isResentBySender?: boolean | undefined;
  };
  /** The account whose limit of recipients the message counts towards. */
  readonly authorId?: string | undefined;
}

export interface Claim {
  readonly token: string;
  readonly messages: readonly (OutgoingSms & {
    /** False for alerts and for what the patient has asked for. */
    readonly isOptional: boolean;
    readonly isReply: boolean;
    /** Includes this one. */
    readonly attempts: number;
    /** The ID that the gateway is given. It is new once it has been accepted, so that no old receipt fits it. */
    readonly requestId: string;
  })[];
}

export type SendResult = SubmitResult | { readonly outcome: 'barred'; readonly problem: SendBar };

export interface Backlog {
  readonly waiting: number;
  readonly oldestWallMs: number | null;
  readonly hasDue: boolean;
  /** Whether a message or a claim has expired. */
  readonly hasExpired: boolean;
  /** When the first of the two becomes true. */
  readonly dueWallMs: number;
}

/** The daily limit of a number guards these against abuse. Outreach has the patient's contact limit instead. */
const LIMITED: readonly SmsPurpose[] = ['code', 'notice'];
const CLAIM_MS = 120_000;
const CLOCK_MARGIN_MS = 100;

const OF_NUMBER = 'number_hash IN (SELECT value FROM json_each(?2))';
const ADD = `INSERT INTO sms_messages (id, number_hash, purpose, priority, created_wall_ms, expires_wall_ms, sealed, author_id, state)
  VALUES (?1, ?2 ->> 0, ?3, ?4, ?5, ?6, ?7, ?10, CASE
    WHEN ?4 >= ${String(OPTIONAL_PRIORITY)}
      AND (SELECT is_opted_out FROM sms_opt_outs WHERE ${OF_NUMBER} ORDER BY wall_ms DESC) THEN 'optedOut'
    WHEN ?3 = 'code' AND EXISTS (SELECT 1 FROM code_requests WHERE id = ?1) THEN ?9
    WHEN ?8 <= (SELECT COUNT(*) FROM sms_messages INDEXED BY sms_messages_number
      WHERE ${OF_NUMBER} AND created_wall_ms > ?5 - ${String(DAY_MS)} AND purpose IN ('${LIMITED.join("', '")}')
      AND state IN ('waiting', 'sending', 'sent', 'delivered', 'unknown') AND ${HAS_NO_BUDGET}) THEN 'limited'
    ELSE ?9 END)
  ON CONFLICT (id) DO NOTHING`;
/** The limit counts the claims of all nodes in the last second. */
const RATE_LIMIT = 'MIN(?, ? - (SELECT COUNT(*) FROM sms_messages WHERE claimed_wall_ms BETWEEN ? AND ?))';
const WORK: AtMostOnce<'sms_messages'> = {
  table: 'sms_messages',
  onExpiry: 'markUnknown',
  claimedState: 'sending',
  expiry: `claimed_wall_ms + ${String(CLAIM_MS)}`,
};
// The next two statements take their rows as JSON. Every node parses and compiles each statement, with its triggers, so
// one statement for a batch costs much less than one for each message.
/** The sender knows the outcome better than the expiry of its claim. */
const END = `UPDATE sms_messages SET problem = given.value ->> 'problem', parts = MAX(parts, given.value ->> 'parts'),
    due_wall_ms = ? + IFNULL(given.value ->> 'pauseMs', 0),
    state = iif(given.value ->> 'state' = 'waiting' AND priority >= ${String(OPTIONAL_PRIORITY)}
      AND (SELECT is_opted_out FROM sms_opt_outs o WHERE o.number_hash = sms_messages.number_hash),
      'optedOut', given.value ->> 'state')
  FROM json_each(?) given
  WHERE sms_messages.id = given.value ->> 'id' AND claim IS ? AND +state IN ('sending', 'unknown')`;
const LINK = `INSERT OR IGNORE INTO sms_submissions (message_id, gateway_id, wall_ms)
  SELECT m.id, given.value ->> 'gatewayId', m.claimed_wall_ms
  FROM json_each(?) given CROSS JOIN sms_messages m ON m.id = given.value ->> 'id'`;
const BACKLOG = `SELECT COUNT(*) AS waiting, MIN(created_wall_ms) AS oldest /* number | null */,
    MIN(iif(state = 'waiting', due_wall_ms, NULL)) AS due /* number | null */,
    MIN(iif(state = 'waiting', expires_wall_ms, ${WORK.expiry})) AS expiry /* number | null */
  FROM sms_messages WHERE state IN ('waiting', 'sending')` as const;
const OTHER_RECIPIENTS = `SELECT COUNT(DISTINCT number_hash) AS count FROM sms_messages
  WHERE author_id = ?1 AND NOT ${OF_NUMBER} AND created_wall_ms > ?3`;
/** Has no row unless the number has written since `?1`. */
const ANSWERS = `SELECT (SELECT COUNT(*) FROM sms_messages INDEXED BY sms_messages_number
    WHERE ${OF_NUMBER} AND created_wall_ms >= last.wall_ms AND purpose = 'reply' AND state NOT IN ('waiting', 'failed')) AS count
  FROM (SELECT MAX(created_wall_ms) AS wall_ms FROM sms_messages INDEXED BY sms_messages_number
    WHERE ${OF_NUMBER} AND state = 'received') last
  WHERE last.wall_ms > ?1`;

/** @param attempts Undefined for a message that is never retried. */
function decideEnd(result: SendResult, attempts: number | undefined) {
  if (result.outcome === 'sent') return { state: 'sent' };
  const { outcome, problem } = result;
  if (outcome === 'unknown') return { state: 'unknown', problem };
  if (outcome === 'barred')
    return problem === 'doNotContact' ? { state: 'optedOut' } : { state: 'cancelled', problem };
  const pauseMs = attempts === undefined ? undefined : findRetryPauseMs(outcome, problem, attempts);
  return { state: pauseMs === undefined ? 'failed' : 'waiting', problem, pauseMs };
}

export class SmsOutbox {
  readonly #context: FeatureContext;

  constructor(context: FeatureContext) {
    this.#context = context;
  }

  /** Adds the messages whose IDs are new. */
  planQueue(
    messages: readonly OutgoingSms[],
    purpose: SmsPurpose,
    validMs: number,
    perDay: number,
  ): readonly Statement[] {
    const limit = LIMITED.includes(purpose) ? perDay : null;
    return messages.map((one) => this.#planAdd(one, { purpose, validMs, limit, state: 'waiting' }));
  }

  /** Counts the numbers besides this one to which an account has written in the last 24 hours. */
  async countOtherRecipients(authorId: string, number: string): Promise<number> {
    const { store, dataKey, clock } = this.#context;
    const hashes = JSON.stringify(dataKey.hashes(number));
    const [row] = await store.read([OTHER_RECIPIENTS, authorId, hashes, nowOf(clock) - DAY_MS]);
    return Number(row?.count);
  }

  /** Counts the answers to a number's last message, with those being sent. Undefined if it has not written for 24 hours. */
  async countAnswers(number: string): Promise<number | undefined> {
    const { store, dataKey, clock } = this.#context;
    const [row] = await store.read([ANSWERS, nowOf(clock) - DAY_MS, JSON.stringify(dataKey.hashes(number))]);
    return row && Number(row.count);
  }

  /** Records a message that was sent without the queue. It is never retried. */
  addSent(
    message: OutgoingSms,
    purpose: SmsPurpose,
    result: SubmitResult,
    startedWallMs: number,
  ): Promise<void> {
    return this.#context.store.write([
      this.#planAdd(message, { purpose, validMs: 0, limit: null, state: 'sending' }),
      // The other node may already have stored the receipt, with the time of its own clock.
      [
        'UPDATE sms_messages SET claimed_wall_ms = ? WHERE id = ?',
        startedWallMs - CLOCK_MARGIN_MS,
        message.id,
      ],
      ...this.#planEnd(undefined, new Map([[message.id, result]])),
    ]);
  }

  /** Claims the most urgent messages that are due, within the site's rate. */
  async claim(countMax: number, perSecond: number): Promise<Claim> {
    const { store, dataKey } = this.#context;
    const now = nowOf(this.#context.clock);
    const { claim: token, rows } = await claimDue(store, WORK, now, {
      selections: [
        {
          where: ['due_wall_ms <= ? AND expires_wall_ms > ?', now, now],
          // The upper bound keeps a clock that was set back from stopping the queue.
          limit: [RATE_LIMIT, countMax, perSecond, now - 999, now + 1000],
        },
      ],
      orderBy: 'priority, created_wall_ms',
      set: ['claimed_wall_ms = ?, attempts = attempts + 1', now],
    });
    const messages = openGenuine(rows, ({ id, priority, attempts, parts, sealed }) => ({
      id,
      attempts,
      requestId: parts === 0 ? id : idOf(`${id} ${String(attempts)}`),
      isOptional: priority >= OPTIONAL_PRIORITY,
      isReply: SMS_PURPOSES[priority] === 'reply',
      content: JSON.parse(dataKey.decrypt(SMS_FIELD, sealed)) as OutgoingSms['content'],
    }));
    return { token, messages };
  }

  end(claim: Claim, results: ReadonlyMap<string, SendResult>): Promise<void> {
    return this.#context.store.write(this.#planEnd(claim, results));
  }

  expire(): Promise<void> {
    const now = nowOf(this.#context.clock);
    return this.#context.store.write([
      ["UPDATE sms_messages SET state = 'expired' WHERE state = 'waiting' AND expires_wall_ms <= ?", now],
      planExpiry(WORK, now),
    ]);
  }

  async readBacklog(): Promise<Backlog> {
    const now = nowOf(this.#context.clock);
    const [row] = await this.#context.store.readReplica([BACKLOG]);
    const [due, expiry] = [row?.due ?? IDLE, row?.expiry ?? IDLE];
    return {
      waiting: row?.waiting ?? 0,
      oldestWallMs: row?.oldest ?? null,
      hasDue: due <= now,
      hasExpired: expiry <= now,
      dueWallMs: Math.min(due, expiry),
    };
  }

  #planAdd(
    { id, content, authorId }: OutgoingSms,
    options: {
      readonly purpose: SmsPurpose;
      readonly validMs: number;
      readonly limit: number | null;
      readonly state: string;
    },
  ): Statement {
    const { purpose, validMs, limit, state } = options;
    const { dataKey } = this.#context;
    const hashes = JSON.stringify(dataKey.hashes(content.number));
    const [priority, now] = [SMS_PURPOSES.indexOf(purpose), nowOf(this.#context.clock)];
    const encrypted = dataKey.encrypt(SMS_FIELD, JSON.stringify(content));
    return [
      ADD,
      id,
      hashes,
      purpose,
      priority,
      now,
      now + validMs,
      encrypted,
      limit,
      state,
      authorId ?? null,
    ];
  }

  #planEnd(claim: Claim | undefined, results: ReadonlyMap<string, SendResult>): readonly Statement[] {
    const now = nowOf(this.#context.clock);
    const ends = [...results].map(([id, result]) => {
      const gatewayIds = result.outcome === 'sent' ? result.gatewayIds : [];
      const attempts = claim?.messages.find((one) => one.id === id)?.attempts;
      return { id, ...decideEnd(result, attempts), parts: gatewayIds.length, gatewayIds };
    });
    const links = JSON.stringify(
      ends.flatMap(({ id, gatewayIds }) =>
        gatewayIds.map((gatewayId) => ({ gatewayId: normaliseId(gatewayId), id })),
      ),
    );
    return [
      [END, now, JSON.stringify(ends, ['id', 'state', 'problem', 'parts', 'pauseMs']), claim?.token ?? null],
      [LINK, links],
    ];
  }
}
