/**
 * Moves the oldest queued messages into the patient index or the review list. The same transaction deletes them from the
 * queue, and fails if one of them is gone. Any node may therefore do this at any time, and each message has one effect.
 */
import { randomUUID } from 'node:crypto';
import { isOperatingError } from '#cluster/base/errors.js';
import { isOutage } from '#cluster/jobs/attempts.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED, type Store } from '#cluster/store/store.js';
import type { FeatureContext } from '../../../base/feature.js';
import { businessErrors } from '../../../errors.js';
import { HisError, IdentityError } from '../../connectors/his-adapter.js';
import { describeRefusal } from '../../connectors/hl7/refusals.js';
import type { MessageEntry, MessageLog } from '../../connectors/interfaces/message-log.js';
import type { IndexIngest, Planned, Submission } from '../index-ingest.js';
import type { IndexKeys } from '../index-keys.js';
import type { HeldMessage, ReviewStore } from '../review/review-store.js';
import { READ_CURSORS, type QueueCursors } from './queue-cursors.js';
import { findMessage, type QueuedMessage } from './queued-message.js';

export interface IndexerParts {
  readonly keys: IndexKeys;
  readonly ingest: IndexIngest;
  readonly messages: MessageLog;
  readonly reviews: ReviewStore;
}

export interface Progress {
  /** The last position in the queue when the step began, or 0. */
  readonly head: number;
  /** Nothing up to this position is left. */
  readonly position: number;
  readonly count: number;
}

type QueueRow = ResultRow<typeof PAGE>;

interface Entry extends Submission {
  readonly position: number;
  readonly message: QueuedMessage;
  readonly isGenuine: boolean;
}

const PAGE_MESSAGES = 128;
const PAGE_CHARACTERS = 512 * 1024;
const DEADLINE_MS = 5000;
/** Each failure halves the page, so the last three attempts are of the first message alone. */
const FAILURES_MAX = 10;
/** The node that has written a message under a key that this one lacks gets this long to index it. */
const UNKNOWN_KEY_MS = 60_000;

const PAGE =
  `SELECT position /* number */, wall_ms /* number */, sealed /* string */, (SELECT MAX(position) FROM his_queue) AS head /* number */
  FROM (SELECT *, SUM(length(sealed)) OVER (ORDER BY position) - length(sealed) AS preceding_length
    FROM (SELECT * FROM his_queue ORDER BY position LIMIT ?))
  WHERE preceding_length < ${String(PAGE_CHARACTERS)} ORDER BY position` as const;
const REMOVE = `DELETE FROM his_queue WHERE position IN ${LISTED}`;
/** Violates NOT NULL, and so fails the transaction, unless `REMOVE` has found every row. */
const ASSERT_REMOVED = 'INSERT INTO his_queue (sealed) SELECT NULL WHERE changes() <> ?';

const FORGED = 'a queued message was not written by Wardline, or was changed; check the store integrity page';
const OUT_OF_TURN =
  'the message reappeared in the queue after later ones were indexed, as after a restore; replay it if it is still valid';
const FAILED = 'the message could not be indexed; replay it, and report the fault if it is refused again';

const keyOf = ({ position }: QueueRow): string => `hl7Queue ${String(position)}`;

function describeFailure(error: unknown): Pick<HeldMessage, 'reason' | 'problem'> {
  if (!(error instanceof IdentityError))
    return { reason: 'unapplied', problem: error instanceof HisError ? error.message : FAILED };
  // An `invalid` entry raises no lasting alarm, because its sender has been told.
  const reason = error.reason === 'invalid' ? 'unapplied' : error.reason;
  return { reason, problem: describeRefusal(error).error.message };
}

export class QueueIndexer {
  readonly #context: FeatureContext;
  readonly #store: Store;
  readonly #parts: IndexerParts;
  readonly #cursors: QueueCursors;
  /** How often in a row a page that begins at this position has failed for a reason other than an outage. */
  #failures = { position: 0, count: 0 };

  constructor(context: FeatureContext, parts: IndexerParts, cursors: QueueCursors) {
    this.#context = context;
    this.#store = context.store.within(DEADLINE_MS);
    this.#parts = parts;
    this.#cursors = cursors;
  }

  /**
   * Makes one attempt at one transaction. Calls must not overlap.
   * @param mayWrite If false, it only confirms that the queue is empty.
   * @throws HIS_INDEX_BEHIND, and the errors of the store and the data key.
   */
  async step(mayWrite: boolean): Promise<Progress> {
    const [rows, cursors] = await Promise.all([
      this.#store.read([PAGE, Math.max(1, PAGE_MESSAGES >> this.#failures.count)]),
      this.#store.read(READ_CURSORS),
    ]);
    const [first] = rows;
    if (first?.position !== this.#failures.position)
      this.#failures = { position: first?.position ?? 0, count: 0 };
    if (first === undefined) return { head: 0, position: 0, count: 0 };
    if (!mayWrite) throw businessErrors.HIS_INDEX_BEHIND();
    this.#cursors.follow(cursors);
    const { attempts } = this.#context;
    // After a crash, the messages that were in progress are indexed one by one, still in their order.
    const suspect = rows.findIndex((row) => attempts.isSuspect(keyOf(row)));
    const page = suspect < 0 ? rows : rows.slice(0, Math.max(1, suspect));
    const isFatal = attempts.isExhausted(keyOf(first));
    if (isFatal) this.#noteFailure(new Error('the process has died twice while it indexed the message'));
    const isHopeless = isFatal || this.#failures.count >= FAILURES_MAX;
    return attempts.run(page.map(keyOf), () => this.#attempt(first, page, isHopeless));
  }

  /** A refused transaction has its own, higher limit, because it is usually no fault of a message. */
  async #attempt(first: QueueRow, rows: readonly QueueRow[], isHopeless: boolean): Promise<Progress> {
    try {
      const positions = await this.#index(rows.map((row) => this.#entryOf(row, isHopeless)));
      this.#failures = { position: 0, count: 0 };
      return { head: first.head, position: Math.max(...positions), count: positions.length };
    } catch (error) {
      if (isHopeless || isOutage(error)) throw error;
      // Usually the other node was faster, or has changed a patient since the read.
      if (++this.#failures.count === FAILURES_MAX) this.#noteFailure(error);
      return { head: first.head, position: first.position - 1, count: 0 };
    }
  }

  /** @returns The positions of the entries that fitted into the transaction. */
  async #index(entries: readonly Entry[]): Promise<readonly number[]> {
    const { ingest } = this.#parts;
    const planned = await ingest.plan(entries);
    const done = planned.map(({ submission }) => submission);
    const positions = done.map(({ position }) => position);
    const genuine = done.flatMap(({ position, isGenuine }) => (isGenuine ? position : []));
    await this.#store.write([
      [REMOVE, JSON.stringify(positions)],
      [ASSERT_REMOVED, positions.length],
      ...planned.flatMap((one) => [...one.statements, ...this.#planRecord(one)]),
      ...this.#cursors.planAdvance(genuine),
    ]);
    this.#cursors.advance(genuine);
    ingest.tally(planned);
    for (const { position, isGenuine } of done)
      if (!isGenuine) this.#context.dataKey.noteRefusal({ table: 'his_queue', id: String(position) });
    return positions;
  }

  #entryOf(row: QueueRow, isHopeless: boolean): Entry {
    const { position } = row;
    const genuine = this.#findGenuine(row);
    const message = genuine ?? this.#describeForged(position);
    const { interfaceId, digest, events, eventWallMs, receivedWallMs } = message;
    const entry = { interfaceId, digest, position, message, isGenuine: genuine !== undefined };
    const refuse = (obstacle: string): Entry => ({ ...entry, events: [], obstacle });
    if (genuine === undefined) return refuse(FORGED);
    if (this.#cursors.hasPassed(position)) return refuse(OUT_OF_TURN);
    if (isHopeless) return refuse(FAILED);
    return { ...entry, events, eventWallMs, receivedWallMs, statements: [this.#planLog(message, 'ok')] };
  }

  #findGenuine({ position, wall_ms: wallMs, sealed }: QueueRow): QueuedMessage | undefined {
    const { dataKey, clock } = this.#context;
    try {
      return findMessage(dataKey, position, sealed);
    } catch (error) {
      const isRecent = Math.abs(clock.wallMs() - wallMs) < UNKNOWN_KEY_MS;
      if (isRecent || !isOperatingError(error, 'DATA_KEY_WRONG')) throw error;
      return undefined;
    }
  }

  /** The row may have replaced a real message, so it leaves an entry in the review list. */
  #describeForged(position: number): QueuedMessage {
    const { nodeId, clock } = this.#context;
    const wallMs = Math.floor(clock.wallMs());
    return {
      interfaceId: '',
      digest: this.#parts.keys.hash('forged', String(position)),
      nodeId,
      type: 'unknown',
      text: '',
      events: [],
      receivedWallMs: wallMs,
      eventWallMs: wallMs,
    };
  }

  /** Plans the record of a message that has not changed the index. */
  #planRecord({ submission, result, error }: Planned<Entry>): readonly Statement[] {
    const { message, obstacle } = submission;
    if (result === 'stored') return [];
    if (result === 'duplicate') return [this.#planLog(message, result)];
    if (!(error instanceof HisError)) this.#noteFailure(error);
    const { digest, interfaceId, type, text, events, eventWallMs, receivedWallMs, hl7 } = message;
    const failure = describeFailure(error);
    const source = hl7 === undefined ? { events, eventWallMs } : { hl7 };
    const held: HeldMessage = {
      ...failure,
      id: digest,
      interfaceId,
      type,
      wallMs: receivedWallMs,
      content: { text, ...(error instanceof IdentityError && error.patients) },
      source: submission.isGenuine ? source : undefined,
    };
    return [
      // A message that reappears must not reopen an entry that a reviewer has closed.
      this.#parts.reviews.planPut(held, obstacle === OUT_OF_TURN ? 'IGNORE' : 'REPLACE'),
      this.#planLog(message, 'held', failure.problem),
    ];
  }

  /** Only a stored message is logged under its digest, which makes a later one a duplicate. */
  #planLog(message: QueuedMessage, outcome: MessageEntry['outcome'], problem?: string): Statement {
    const { digest, interfaceId, nodeId, type, text, receivedWallMs } = message;
    return this.#parts.messages.planInsert(outcome === 'ok' ? digest : randomUUID(), {
      interfaceId,
      nodeId,
      wallMs: receivedWallMs,
      direction: 'in',
      type,
      outcome,
      content: { request: text, problem },
    });
  }

  #noteFailure(error: unknown): void {
    this.#context.log.error({ err: error }, 'cannot index a queued message; moving it to the review list');
  }
}
