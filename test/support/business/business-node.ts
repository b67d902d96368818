/** Runs the features of the business process in the test's own process, on a test store. */
import type { BusinessClientContext } from '#appliance/business/base/context.js';
import type { Feature } from '#appliance/business/base/feature.js';
import type { ChangeSignal } from '#appliance/business/channels/conversations/change-signal.js';
import { composeBusiness, type Business } from '#appliance/business/compose.js';
import { createFeatures, type FeatureOptions } from '#appliance/business/features.js';
import { HisFeature, type HisOptions } from '#appliance/business/patients/his/feature.js';
import { RealClock } from '#cluster/base/clock.js';
import { createClient, type Client, type Contract } from '#cluster/base/contract.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { RpcMethods } from '#cluster/base/local-rpc.js';
import { openLog } from '#cluster/base/log.js';
import type { BusinessContract, SelfServiceContract } from '#cluster/contracts/business.js';
import { clusterErrors } from '#cluster/errors.js';
import { ChangeFeed } from '#cluster/store/changes.js';
import { confirmClock } from '#cluster/store/clock-guard.js';
import { RqliteConfigVersions } from '#cluster/store/config/rqlite-config-versions.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import { withSettings } from './data-context.js';
import { connector } from '../loopback-connector.js';
import type { TestContext } from '../spec.js';
import { dataKey } from '../store/test-data-key.js';
import { proveRows } from '../store/prove-rows.js';

const DEADLINE_MS = 10_000;
const RETENTION_INTERVAL_MS = 300_000;

function ignoreOutage(error: unknown): void {
  if (!isOperatingError(error) || error.code === 'STORE_REFUSED') throw error;
}

class ShiftedClock extends RealClock {
  shiftMs = 0;
  #skippedMs = 0;

  /** Moves the time of day and the monotonic time forward. Timers are not affected. */
  skipMs(ms: number): void {
    this.shiftMs += ms;
    this.#skippedMs += ms;
  }

  override monotonicMs(): number {
    return super.monotonicMs() + this.#skippedMs;
  }

  override wallMs(): number {
    return super.wallMs() + this.shiftMs;
  }
}

/** Creates the tables, or empties them. */
export async function resetStore(store: StorePort): Promise<void> {
  await applyMigrations(store, { nowWallMs: 0, deadlineMs: DEADLINE_MS });
  const tables = [
    'assistant_facts',
    'bookings',
    'emergencies',
    'call_patients',
    'code_requests',
    'code_guesses',
    'report_links',
    'phone_bookings',
    'desk_identity_checks',
    'conversations',
    'chat_key_removals',
    'campaign_recipients',
    'campaign_counts',
    'campaigns',
    'consent_documents',
    'consent_links',
    'consent_templates',
    'consents',
    'counted_contacts',
    'follow_up_plans',
    'follow_up_versions',
    'follow_up_enrolments',
    'follow_up_contacts',
    'follow_up_checks',
    'callee_reports',
    'programme_figures',
    'programme_untallied',
    'his_patients',
    'his_lookup',
    'his_items',
    'his_conflicts',
    'his_cursors',
    'his_polled',
    'his_polls',
    'his_poll_lease',
    'his_queue',
    'his_queue_cursors',
    'his_removals',
    'his_reviews',
    'his_review_parts',
    'his_files',
    'his_file_parts',
    'his_input_counts',
    'his_messages',
    'his_identity_checks',
    'his_outbox',
    'reminder_answers',
    'sms_messages',
    'sms_opt_outs',
    'sms_parts',
    'sms_submissions',
    'sms_unmatched_receipts',
    'outbound_calls',
    'surges',
    'survey_links',
    'survey_responses',
    'triage_cases',
    'triage_examples',
    'triage_versions',
  ];
  await store.execute(
    [...tables, 'config_versions'].map((table) => [`DELETE FROM ${table}`]),
    DEADLINE_MS,
  );
  const versions = new RqliteConfigVersions({ store, clock: new RealClock(), deadlineMs: DEADLINE_MS });
  await versions.addFirst('routing', withChecksum('routing', parseRouting(exampleRouting)), 'test');
}

/** Raises a matched caller to `verified`, for tests that are not about the SMS code. */
export async function skipCode(store: StorePort, callId: string): Promise<void> {
  const sql = "UPDATE his_identity_checks SET level = 'verified' WHERE call_id = ? AND level = 'matched'";
  await store.execute([[sql, callId]], DEADLINE_MS);
  await proveRows(store, dataKey, 'his_identity_checks');
}

export function clientOf<C extends Contract>(methods: RpcMethods): Client<C> {
  return createClient<C>(
    async (name, params) => JSON.parse(JSON.stringify(await methods[name]?.(params))) as unknown,
  );
}

export class BusinessNode {
  readonly clock = new ShiftedClock();
  readonly call: Client<SelfServiceContract>;
  readonly panel: Client<BusinessContract>;
  /** What this node's panel would give a service. */
  readonly admin: BusinessClientContext;
  readonly business: Business;
  readonly features: readonly Feature[];
  readonly changes: ChangeFeed;
  readonly #ranWallMs = new Map<string, number>();
  /** What each job saw before its last successful run, and when it asked to run next. */
  readonly #lastRuns = new Map<string, { readonly inputs: string; readonly dueWallMs: number }>();
  readonly #healthyStore: Store;
  isServing = true;
  /** `replicaOnly` is a store without a leader. `lost` also stands for a node that has died. */
  storeState: 'up' | 'replicaOnly' | 'lost' = 'up';
  transactions = 0;
  /** Lets a test act between what the node has read and what it then writes. */
  beforeWrite: ((statements: readonly Statement[]) => Promise<void> | undefined) | undefined;

  constructor(
    t: Pick<TestContext, 'defer'>,
    store: StorePort,
    his: HisOptions['createAdapter'] | (Omit<HisOptions, 'breakerOpenMs'> & Pick<FeatureOptions, 'triage'>),
    key: DataKeyPort = dataKey,
    signal?: ChangeSignal,
  ) {
    this.#healthyStore = new Store(store, this.clock);
    // This error is not retried, which keeps the tests short.
    const fail = (): Promise<never> => Promise.reject(clusterErrors.STORE_CLOSED());
    const faulty: StorePort = {
      ...(store.archive && { archive: store.archive }),
      execute: async (...request) => {
        this.transactions += 1;
        await this.beforeWrite?.(request[0]);
        return this.storeState === 'up' ? store.execute(...request) : fail();
      },
      query: (statement, level, deadlineMs) =>
        this.storeState === 'up' || (this.storeState === 'replicaOnly' && level === 'none')
          ? store.query(statement, level, deadlineMs)
          : fail(),
    };
    const context = withSettings({
      nodeId: 'a',
      timeZone: 'Asia/Shanghai',
      store: new Store(faulty, this.clock),
      dataKey: key,
      isServing: () => this.isServing,
      connector,
      clock: this.clock,
      log: openLog({ name: 'business', level: 'silent' }),
    });
    this.features = createFeatures(context, {
      his: { ...(typeof his === 'function' ? { createAdapter: his } : his), breakerOpenMs: 300 },
      ...(signal && { signal }),
      ...(typeof his === 'object' && his.triage && { triage: his.triage }),
    });
    this.changes = new ChangeFeed(faulty);
    this.business = composeBusiness(context, this.features, this.changes);
    this.call = clientOf(this.business.callMethods);
    this.panel = clientOf(this.business.panelMethods);
    this.admin = withSettings({ ...context, business: this.panel });
    t.defer(() => this.business.stop());
  }

  /** Indexes the acknowledged HL7 messages now, instead of within a second. */
  async indexMessages(): Promise<void> {
    await this.features.find((one) => one instanceof HisFeature)!.parts.queue.drain();
  }

  /**
   * Runs the jobs once, in place of the scheduler. Like the scheduler, it leaves out a job that is not due and whose topics
   * have not changed. Infrequent work runs only if the clock has moved on far enough.
   */
  async tick(): Promise<void> {
    let revisions = await this.#readRevisions();
    const runJobs = async (feature: Feature): Promise<void> => {
      for (const { name, scope, topics, pauseMs = 0, run } of feature.jobs ?? []) {
        const isRetention = name === 'retention';
        if (scope === 'site' && !this.isServing) continue;
        const inputs = this.#inputsOf(topics, revisions);
        const last = this.#lastRuns.get(name);
        if (last !== undefined && last.inputs === inputs && last.dueWallMs > this.clock.wallMs()) continue;
        if (!this.#isDue(name, isRetention ? RETENTION_INTERVAL_MS : pauseMs)) continue;
        // A shifted clock stands for time that has really passed.
        if (isRetention) await confirmClock(this.#healthyStore, this.clock).catch(ignoreOutage);
        const { transactions } = this;
        this.#lastRuns.delete(name);
        await run().then((dueWallMs) => {
          if (inputs !== undefined) this.#lastRuns.set(name, { inputs, dueWallMs: dueWallMs ?? Infinity });
        }, ignoreOutage);
        if (this.transactions !== transactions) revisions = await this.#readRevisions();
      }
      feature.checkConnections?.();
    };
    await Promise.all(this.features.map(runJobs));
  }

  async #readRevisions(): Promise<ReadonlyMap<string, number>> {
    const rows = await this.#healthyStore
      .readReplica(['SELECT topic, revision FROM change_revisions'])
      .catch(() => []);
    return new Map(rows.map(({ topic, revision }) => [topic, revision]));
  }

  /** Returns undefined if a change could go unnoticed. */
  #inputsOf(
    topics: readonly string[] | undefined,
    revisions: ReadonlyMap<string, number>,
  ): string | undefined {
    const seen = topics?.map((topic) => revisions.get(topic)) ?? [];
    if (seen.length === 0 || seen.includes(undefined)) return undefined;
    return [this.clock.shiftMs, this.isServing, this.storeState, ...seen].join();
  }

  #isDue(work: string, pauseMs: number): boolean {
    const isDue = Math.abs(this.clock.wallMs() - (this.#ranWallMs.get(work) ?? 0)) >= pauseMs;
    if (isDue) this.#ranWallMs.set(work, this.clock.wallMs());
    return isDue;
  }

  /** Makes the next transaction that contains this SQL fail, as if the store were unreachable. */
  failNextWrite(sql: string): void {
    this.beforeWrite = (statements) => {
      if (!statements.some(([text]) => text.includes(sql))) return undefined;
      this.beforeWrite = undefined;
      return Promise.reject(clusterErrors.STORE_CLOSED());
    };
  }
}
