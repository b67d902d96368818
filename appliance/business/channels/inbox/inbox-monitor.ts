/**
 * Keeps the queued, active and recently ended conversations in memory, so that a new message costs this node one query,
 * however many pages are open.
 */
import { nowOf } from '#cluster/base/clock.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { DepartmentSetting, type Revised } from '../../base/department-settings.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { ServiceContext } from '../../base/context.js';
import { listConversations, WRAP_UP_MS, type TrackedConversation } from './conversation-store.js';
import { DEFAULT_LIMIT } from './model/limits.js';

/** The agents who have the workspace open, at any panel. */
interface Workspaces {
  readonly all: readonly string[];
  absentMsOf(agentId: string): number;
}

/** While conversations are queued, the ACD is asked this often whether an agent has become ready. */
const QUEUED_WAIT_MS = 1000;
const IDLE_WAIT_MS = 5000;
/** The changes of this interval share one query. */
const PAUSE_MS = 30;

/** The latest row is included for its revision. */
const CURRENT = `state IN ('queued', 'active') OR (state = 'ended' AND changed_wall_ms > ?)
  OR revision = (SELECT MAX(revision) FROM conversations)`;

export class InboxMonitor {
  /** The limits on concurrent conversations. They are keyed by agent ID instead of by department. */
  readonly limitSetting: DepartmentSetting<number>;
  readonly workspaces: Workspaces;
  readonly #context: ServiceContext;
  readonly #waiters = new Set<() => void>();
  #conversations = new Map<string, TrackedConversation>();
  #limits: ReadonlyMap<string, Revised<number>> = new Map();
  #revision = 0;
  #reloadedMs = -Infinity;
  /** Reads run one at a time, so that an older result never replaces a newer one. */
  readonly #inTurn = createSerialQueue();
  #loading: Promise<void> | undefined;
  /** The read of changes that has not started yet, and so will see every write until now. */
  #nextRead: Promise<void> | undefined;
  #isFollowing = false;

  constructor(context: ServiceContext, workspaces: Workspaces) {
    this.workspaces = workspaces;
    this.#context = context;
    this.limitSetting = new DepartmentSetting(context.store, 'conversationLimit');
  }

  /** In the order in which they were queued. */
  get conversations(): readonly TrackedConversation[] {
    return [...this.#conversations.values()].sort((a, b) => (a.queuedWallMs ?? 0) - (b.queuedWallMs ?? 0));
  }

  /** False while no agent has the workspace open and there is no conversation. */
  get isInUse(): boolean {
    return this.#conversations.size > 0 || this.workspaces.all.length > 0;
  }

  /** The result may lack the latest change, so it must not decide who reads a conversation. */
  find(id: string): TrackedConversation | undefined {
    return this.#conversations.get(id);
  }

  limitOf(agentId: string): Revised<number> {
    return this.#limits.get(agentId) ?? { revision: 0, value: DEFAULT_LIMIT };
  }

  countActive(agentId: string): number {
    return [...this.#conversations.values()].filter(
      ({ state, agent }) => state === 'active' && agent === agentId,
    ).length;
  }

  /** Reads everything again, which also corrects what a restore or a DR promotion has changed. */
  reload(): Promise<void> {
    return this.#inTurn(async () => {
      const { clock } = this.#context;
      // An idle site asks only the local replica.
      const read = this.isInUse ? 'readLatest' : 'readReplica';
      const conversations = await listConversations(
        this.#context,
        [CURRENT, nowOf(clock) - WRAP_UP_MS],
        read,
      );
      this.#conversations = new Map();
      this.#revision = 0;
      this.#apply(conversations);
      this.#reloadedMs = clock.monotonicMs();
      if (this.isInUse) await this.reloadLimits();
    });
  }

  /** Reloads unless the scheduled task has done so recently. Concurrent requests share the reload. */
  async ensureLoaded(): Promise<void> {
    if (this.#context.clock.monotonicMs() - this.#reloadedMs <= 2 * IDLE_WAIT_MS) return;
    this.#loading ??= this.reload().finally(() => (this.#loading = undefined));
    await this.#loading;
  }

  async reloadLimits(): Promise<void> {
    this.#limits = await this.limitSetting.readAll();
  }

  /** Executes a transaction, announces it to the patients' side and to the other nodes, and reads its effect. */
  async write(statements: readonly Statement[]): Promise<void> {
    const { store, business } = this.#context;
    await store.write(statements);
    // Without the announcement, the change is found within five seconds.
    business('announceConversations').catch(() => undefined);
    await this.#readChanges();
  }

  /** Resolves when a conversation has changed, or after `waitMs`. */
  waitForChange(waitMs: number): Promise<void> {
    return new Promise((resolve) => {
      const finish = (): void => {
        timer.cancel();
        this.#waiters.delete(finish);
        resolve();
      };
      const timer = this.#context.clock.schedule(waitMs, finish);
      this.#waiters.add(finish);
    });
  }

  /** Follows the changes for as long as the inbox is in use, and calls `onRead` after each read. */
  async follow(onRead: () => void): Promise<void> {
    if (this.#isFollowing) return;
    this.#isFollowing = true;
    for (let revision = 0; this.isInUse;) {
      revision = await this.#waitForBusiness(revision);
      await this.#readChanges();
      onRead();
      await this.#context.clock.sleep(PAUSE_MS);
    }
    this.#isFollowing = false;
  }

  /** While the business process is down, the store is polled instead. */
  async #waitForBusiness(revision: number): Promise<number> {
    const { business, clock } = this.#context;
    const waitMs = this.conversations.some(({ state }) => state === 'queued') ? QUEUED_WAIT_MS : IDLE_WAIT_MS;
    try {
      return (await business('waitForConversations', { revision, waitMs })).revision;
    } catch {
      await clock.sleep(QUEUED_WAIT_MS);
      return revision;
    }
  }

  /** Never rejects: the next reload makes up for a failed read, and the store has its own alarms. */
  #readChanges(): Promise<void> {
    this.#nextRead ??= this.#inTurn(async () => {
      this.#nextRead = undefined;
      if (this.#reloadedMs === -Infinity) return;
      const changed = await listConversations(this.#context, ['revision > ?', this.#revision]);
      if (changed.length > 0) this.#apply(changed);
    }).catch((error: unknown) => {
      this.#context.log.debug({ err: error }, 'cannot read the changed conversations');
    });
    return this.#nextRead;
  }

  #apply(changed: readonly TrackedConversation[]): void {
    const sinceWallMs = this.#context.clock.wallMs() - WRAP_UP_MS;
    for (const conversation of changed) {
      const { id, revision, queuedWallMs, endedWallMs } = conversation;
      this.#revision = Math.max(this.#revision, revision);
      if (queuedWallMs !== null && (endedWallMs ?? Infinity) > sinceWallMs)
        this.#conversations.set(id, conversation);
    }
    for (const finish of [...this.#waiters]) finish();
  }
}
