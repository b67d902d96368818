/**
 * A lab site for promotion and failback. The carrier and the phones are configured once with the addresses of both sites,
 * and are told nothing afterwards. The phones answer by themselves.
 */
import { mkdtemp, chmod, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import type { DrAction } from '#ops/dr/contract.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import type { Operation } from '#ops/runner/plan.js';
import type { ApprovalView } from '#web-admin/features/platform/accounts/schemas.js';
import type { PromotionView } from '#web-admin/features/site/promotion/schemas.js';
import { parseExampleCalls, plainTelephony } from '../example-calls.js';
import { RecordingClient } from '../panel/recording-client.js';
import { notYet, waitFor } from '../wait.js';
import { CallLab } from './call-lab.js';
import { CARRIER_HZ, hears, SEAT_HZ } from './hearing.js';
import { findClosedRecords, queryStore, type Rows } from './store-query.js';
import {
  clock,
  isEverythingInSync,
  makeTestBox,
  RELAXED_TIMERS,
  SERVICE_ADDRESSES,
  SITE_NODES,
  type SiteNodeId,
  type TestBoxOptions,
} from './test-box.js';

export const SLOW = { deadlineMs: 60_000, intervalMs: 400 };
const BOOT = { deadlineMs: 120_000, intervalMs: 2000 };
export const DR_ADDRESS = '10.78.0.11';
const MAIN = '01065129000';
/** The numbers of all callers start with these digits. */
const CALLERS = '13800136';
const SUBSCRIBER = { username: '861065129000', password: 'of the carrier', expiresSeconds: 20 };
/** A phone refreshes its registration after half of this, which is how it finds a site that has restarted. */
const EXPIRES_SECONDS = 60;

export interface DrSiteOptions {
  readonly layout?: 'pair+dr' | 'two-two-one';
  /** The main trunk registers, and the carrier calls only the registered addresses. Otherwise it overflows. */
  readonly isRegistering?: boolean;
  /** The intervals at which the main and the backup trunk are probed; 0 for never. */
  readonly trunkProbeSeconds?: readonly [main: number, backup: number];
  readonly hasRecordingPolicy?: boolean;
  readonly hasRelaxedTimers?: boolean;
  readonly extensions?: readonly string[];
  readonly box?: Pick<
    TestBoxOptions,
    'hasPublicListener' | 'hasSteppedClock' | 'logArchive' | 'existingData'
  >;
}

export interface Call {
  readonly id: string;
  readonly caller: string;
  /** When the caller first heard an agent, on the monotonic clock. */
  readonly heardMs: number;
}

export const failuresOf = ({ steps }: Operation): readonly string[] =>
  steps.flatMap(({ id, failure }) => (failure === undefined ? [] : `${id}: ${failure.message}`));

export const findingOf = ({ steps }: Operation, name: string): unknown =>
  steps.map(({ findings }) => findings?.[name]).find((value) => value !== undefined);

export class DrSite {
  readonly box: Box;
  /** What the lab site has reported, such as a service that crashed. */
  readonly warnings: readonly string[];
  readonly #options: Required<DrSiteOptions>;
  readonly #folder: string;
  #lab: CallLab | undefined;
  #calls = 0;

  private constructor(options: Required<DrSiteOptions>, folder: string) {
    // Five nodes overload two cores, which would cause elections.
    const site = {
      ...labSite(options.layout),
      ...(options.layout === 'pair+dr' && !options.hasRelaxedTimers ? {} : RELAXED_TIMERS),
    };
    const { routing } = parseExampleCalls(parseSite(site), true, options.hasRecordingPolicy);
    const example = plainTelephony() as { readonly trunks: readonly object[] };
    const [main, backup] = example.trunks;
    const passwordFile = `${folder}/carrier.password`;
    const registering = { kind: 'registering', drWay: 'registers', user: SUBSCRIBER.username, passwordFile };
    const trunks = [{ ...main, ...(options.isRegistering ? registering : {}) }, backup].map(
      (trunk, index) => ({ ...trunk, optionsEverySeconds: options.trunkProbeSeconds[index] }),
    );
    const changed = { ...example, trunks, testCallsEverySeconds: 0, wrapUpMs: 100 };
    const telephony = parseTelephony(changed, { routing, site: parseSite(site) });
    const made = makeTestBox({ ...options.box, site, calls: { routing, telephony }, hasDemoLogin: true });
    this.box = made.box;
    this.warnings = made.warnings;
    this.#options = options;
    this.#folder = folder;
  }

  /** The caller must call `start` and `stop`. */
  static async create(options: DrSiteOptions = {}): Promise<DrSite> {
    const folder = await mkdtemp(`${tmpdir()}/wardline-test-`);
    await chmod(folder, 0o755);
    await writeFile(`${folder}/carrier.password`, `${SUBSCRIBER.password}\n`, { mode: 0o644 });
    return new DrSite(
      {
        layout: 'pair+dr',
        isRegistering: false,
        trunkProbeSeconds: [30, 30],
        hasRecordingPolicy: false,
        hasRelaxedTimers: false,
        extensions: ['8005'],
        box: {},
        ...options,
      },
      folder,
    );
  }

  get lab(): CallLab {
    if (this.#lab === undefined) throw new Error('the site has not started');
    return this.#lab;
  }

  async start(): Promise<void> {
    const { layout, isRegistering, extensions } = this.#options;
    await this.box.start();
    await waitFor('everything is in sync', () => isEverythingInSync(this.box), BOOT);
    const lab = (this.#lab = await CallLab.open(this.box));
    const others = [SERVICE_ADDRESSES.b, DR_ADDRESS, ...(layout === 'pair+dr' ? [] : ['10.78.0.12'])];
    const fallbacks = others.map((address) => ({ address, port: 5060 }));
    await lab.openCarrier({
      ...(isRegistering ? { subscriber: SUBSCRIBER, fallbacks: [] } : { fallbacks }),
      policy: { kind: 'return', prefix: '+861065129' },
    });
    for (const extension of extensions) {
      const phone = await lab.plugIn(extension, {
        fallbacks,
        hz: SEAT_HZ,
        policy: { kind: 'answer', afterMs: 0 },
      });
      await lab.logIn(phone, `1${extension.slice(1)}`);
    }
    await this.registerPhones();
  }

  async stop(): Promise<void> {
    await this.#lab?.close();
    await this.box.stop();
    await rm(this.#folder, { recursive: true, force: true });
  }

  /** Stands for the phones' next refresh. */
  async registerPhones(): Promise<void> {
    for (const extension of this.#options.extensions)
      await this.lab.phones.register(extension, EXPIRES_SECONDS);
  }

  /**
   * Calls the hospital and waits until the caller and an agent hear each other.
   * @throws Error if the call is rejected.
   */
  async connect(number = MAIN): Promise<Call> {
    const { trunk, phones } = this.lab;
    this.#calls += 1;
    const caller = `${CALLERS}${String(this.#calls).padStart(3, '0')}`;
    const id = await trunk.call('carrier', number, caller);
    const { progress, status } = await waitFor(
      `${caller} hears an agent`,
      async () => {
        const report = await trunk.report(id);
        return report.progress === 'over' || hears(report, SEAT_HZ) ? report : notYet(report);
      },
      { deadlineMs: 30_000, intervalMs: 100 },
    );
    const heardMs = clock.monotonicMs();
    if (progress === 'over') throw new Error(`the call from ${caller} ended with status ${String(status)}`);
    await waitFor(`an agent hears ${caller}`, async () =>
      (await phones.allCalls()).some((call) => call.caller.endsWith(caller) && hears(call, CARRIER_HZ)),
    );
    return { id, caller, heardMs };
  }

  /** Like `connect`, and hangs up. */
  async talk(number?: string): Promise<Call> {
    const call = await this.connect(number);
    await this.lab.trunk.command({ do: 'hangUp', call: call.id });
    return call;
  }

  query(sql: string, node = 'd'): Promise<Rows> {
    return queryStore(this.box, sql, node as SiteNodeId);
  }

  /** Asserts that each call so far has exactly one CDR, which is closed. Returns their end reasons, without repetition. */
  async endReasons(node: string): Promise<readonly unknown[]> {
    const inbound = (sql: string): Promise<Rows> =>
      this.query(sql.replace('WHERE', "WHERE direction = 'inbound' AND"), node);
    const rows = await findClosedRecords(inbound, CALLERS, this.#calls);
    if (new Set(rows.map(([caller]) => caller)).size < rows.length) throw new Error('a call has two CDRs');
    return [...new Set(rows.map(([, reason]) => reason))].toSorted();
  }

  async cutPower(): Promise<void> {
    await Promise.all(SITE_NODES.map((id) => this.box.kill(id)));
  }

  async untilSiteIsSilent(): Promise<void> {
    await waitFor(
      'the primary site is silent',
      async () => (await this.box.requestNode('d', 'drStatus')).peers.every(({ report }) => report === null),
      SLOW,
    );
  }

  /** Runs a `wardline` command on a node, and returns its output whatever its exit code. */
  async run(node: string, ...args: readonly string[]): Promise<string> {
    const command = [...(await this.box.wardlineCommand(node)), ...args];
    return run(diesWithParent(['sh', '-c', '"$@" 2>&1 || true', 'sh', ...command]), {
      clock,
      deadlineMs: 240_000,
    });
  }

  /** Runs a command as one person with a witness, on the DR node. */
  wardline(...args: readonly string[]): Promise<string> {
    return this.run('d', ...args, '--by', 'Wang', '--confirmed-by', 'Li');
  }

  /** Like `wardline`, and returns the finished operation. */
  async operate(...args: readonly string[]): Promise<Operation> {
    if (args[0] === 'failback') await this.#untilPhonesAreBack();
    const output = await this.wardline(...args, '--json');
    if (!output.startsWith('{')) throw new Error(output);
    return JSON.parse(output) as Operation;
  }

  /** The lab's phones refresh their registrations only when they are told to. */
  async #untilPhonesAreBack(): Promise<void> {
    const panel = await this.openPanel();
    const probe = async () => {
      const { refusal } = await panel.call<PromotionView>('promotion');
      if (refusal?.code !== 'DR_FAILBACK_NO_PHONES') return true;
      await this.registerPhones();
      return notYet(refusal);
    };
    await waitFor('the phones are back at the primary site', probe, BOOT);
  }

  /** Logs two people in at a node's panel. */
  async openPanel(address = DR_ADDRESS): Promise<DrPanel> {
    const client = await RecordingClient.logIn(this.box, address);
    await client.call('operations', 'session/demo', { role: 'operations' });
    return new DrPanel(client);
  }
}

export class DrPanel {
  readonly #client: RecordingClient;

  constructor(client: RecordingClient) {
    this.#client = client;
  }

  call<T>(path: string, body?: object): Promise<T> {
    return this.#client.call<T>('dutyManager', path, body);
  }

  /** One person requests the action. Returns the second person's approval. */
  async request(kind: DrAction): Promise<() => Promise<unknown>> {
    const request = { kind, subject: 'd', reason: 'test', hours: 1 };
    const { approvalId } = await this.#client.call<ApprovalView>('operations', 'approvals', request);
    return () => this.call(`approvals/${approvalId}/decision`, { decision: 'approve' });
  }

  /** Waits until the latest promotion, failback or full-site drill fits. */
  until(what: string, fits: (operation: Operation) => boolean, deadlineMs = 120_000): Promise<Operation> {
    return waitFor(
      what,
      async () => {
        const { operationId } = await this.call<PromotionView>('promotion');
        const operation = await this.call<Operation>(`operations/${operationId ?? ''}`);
        return fits(operation)
          ? operation
          : notYet(operation.steps.filter(({ state }) => state !== 'pending').slice(-3));
      },
      { deadlineMs, intervalMs: 700 },
    );
  }
}
