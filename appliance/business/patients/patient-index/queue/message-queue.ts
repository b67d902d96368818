/** Takes the messages of the feeds, and decides when they are indexed (docs/adr/0104). */
import type { InterfaceStatus } from '#cluster/contracts/business.js';
import { AGAIN, IDLE, JobRunner, type Job } from '#cluster/jobs/job.js';
import { Deadline } from '../../../base/deadline.js';
import type { FeatureContext } from '../../../base/feature.js';
import { businessErrors } from '../../../errors.js';
import type { InboundMessage } from '../../connectors/his-adapter.js';
import { TEXT_CHARACTERS_MAX } from '../../connectors/interfaces/message-log.js';
import { QueueCursors, READ_CURSORS } from './queue-cursors.js';
import { QueueIndexer, type IndexerParts, type Progress } from './queue-indexer.js';
import { QueueWriter } from './queue-writer.js';
import type { SiteLocation } from './queued-message.js';

type Unindexed = NonNullable<InterfaceStatus['unindexed']>;

/** A message after a quiet second is indexed at once. Those that follow it share a transaction. */
const PAUSE_MS = 1000;
/** With this many messages in a round, batching has paid off, and the next round follows sooner. */
const BURST_MESSAGES = 10;
const BURST_PAUSE_MS = 200;
const WATCH_PAUSE_MS = 2000;
/** Less than a caller waits in the IVR. One-time codes and surge calls also wait behind an outbox's check. */
const CATCH_UP_MS = 3000;
const OVERDUE_MS = 60_000;

const BACKLOG = `SELECT interface_id, COUNT(*) AS count, MIN(wall_ms) AS oldest /* number */, MIN(position) AS first_position /* number */
  FROM his_queue GROUP BY interface_id`;

export class MessageQueue {
  readonly #context: FeatureContext;
  readonly #parts: IndexerParts;
  readonly #writer: QueueWriter;
  readonly #cursors: QueueCursors;
  readonly #indexer: QueueIndexer;
  readonly #task: JobRunner;
  #lastStep: Promise<unknown> = Promise.resolve();
  #nextStep: Promise<Progress> | undefined;
  #firstSeen = Infinity;
  #isStopped = false;
  /** The site's waiting messages, keyed by interface, as this node's replica last showed them. */
  backlog: ReadonlyMap<string, Unindexed> = new Map();

  constructor(context: FeatureContext, parts: IndexerParts, location: SiteLocation) {
    this.#context = context;
    this.#parts = parts;
    this.#cursors = new QueueCursors(context.dataKey);
    this.#writer = new QueueWriter(context, location, this.#cursors);
    this.#indexer = new QueueIndexer(context, parts, this.#cursors);
    this.#task = new JobRunner(context, {
      name: 'index-queued-messages',
      pauseMs: PAUSE_MS,
      run: async () => {
        while (this.#mayWrite && (await this.drain()) >= BURST_MESSAGES)
          await context.clock.sleep(BURST_PAUSE_MS);
      },
    });
  }

  get job(): Job {
    return { name: 'his-queue', topics: ['his_queue'], pauseMs: WATCH_PAUSE_MS, run: () => this.#watch() };
  }

  /** The interfaces with a message that has waited for a minute. */
  get overdue(): readonly (readonly [interfaceId: string, Unindexed])[] {
    const nowWallMs = this.#context.clock.wallMs();
    return [...this.backlog].filter(([, { oldestWallMs }]) => nowWallMs - oldestWallMs >= OVERDUE_MS);
  }

  /** See `InboundSink.accept`. */
  async accept(interfaceId: string, message: InboundMessage): Promise<void> {
    const { nodeId, clock } = this.#context;
    const { keys, ingest, messages } = this.#parts;
    const receivedWallMs = Math.floor(clock.wallMs());
    const { messageId, type, text, events, bytes, eventWallMs = receivedWallMs } = message;
    const digest = keys.hash('message', interfaceId, messageId, text);
    const change = { interfaceId, digest, events, eventWallMs };
    const isQueued = await this.#writer.append({
      ...change,
      nodeId,
      receivedWallMs,
      type,
      text: text.slice(0, TEXT_CHARACTERS_MAX),
      hl7: bytes?.toString('base64'),
    });
    if (isQueued) {
      this.#task.trigger();
      return;
    }
    await this.catchUp();
    const entry = { interfaceId, direction: 'in', type, outcome: 'ok', content: { request: text } } as const;
    const outcome = await ingest.submit({ ...change, statements: [messages.planInsert(digest, entry)] });
    if (outcome === 'duplicate') messages.add({ ...entry, outcome });
  }

  /**
   * Resolves once the leader's index has every message that either node acknowledged before this call. It costs one read
   * if none is waiting.
   * @throws HIS_INDEX_BEHIND after three seconds, and the errors of the store and the data key.
   */
  async catchUp(): Promise<void> {
    const count = await new Deadline(this.#context.clock, CATCH_UP_MS).race(this.drain(), undefined);
    if (count === undefined) throw businessErrors.HIS_INDEX_BEHIND();
  }

  /**
   * Like `catchUp`, without the deadline. Messages that arrive meanwhile do not prolong it.
   * @returns How many messages this node has indexed.
   */
  async drain(): Promise<number> {
    const first = await this.#step();
    let { count } = first;
    for (let last = first; last.head !== 0 && last.position < first.head; count += last.count)
      last = await this.#step();
    return count;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all([this.#writer.settle(), this.#task.stop(), this.#lastStep]);
  }

  get #mayWrite(): boolean {
    return !this.#isStopped && this.#context.isServing() && this.#parts.keys.isReady;
  }

  /** Callers share the next step. The current one may have read the queue before their message was in it. */
  #step(): Promise<Progress> {
    this.#nextStep ??= this.#lastStep.then(() => {
      this.#nextStep = undefined;
      return this.#indexer.step(this.#mayWrite);
    });
    this.#lastStep = this.#nextStep.catch(() => undefined);
    return this.#nextStep;
  }

  /**
   * The node that receives a message indexes it. A message that is first in the queue twice in a row has been left by a
   * process that has failed, or has come from a merge or a restore.
   */
  async #watch(): Promise<number> {
    const { store, dataKey } = this.#context;
    const [rows, cursors] = await Promise.all([
      store.readReplica([BACKLOG]),
      store.readReplica(READ_CURSORS),
    ]);
    this.backlog = new Map(
      rows.map(({ interface_id, count, oldest }) => [interface_id, { count, oldestWallMs: oldest }]),
    );
    if (dataKey.isLoaded) this.#cursors.follow(cursors);
    const first = Math.min(...rows.map((row) => row.first_position));
    if (rows.length > 0 && first === this.#firstSeen) void this.#task.run();
    this.#firstSeen = first;
    return rows.length > 0 ? AGAIN : IDLE;
  }
}
