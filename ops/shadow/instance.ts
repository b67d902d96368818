/** One isolated instance: a DR node that is restored from a backup, promoted and called. */
import { mkdir, rm, symlink } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import { socketClient, type Client, type Contract } from '#cluster/base/contract.js';
import type { NodeServiceContract } from '#cluster/contracts/node-service.js';
import type { ArchiveContract } from '#cluster/contracts/recorder.js';
import { readCredentials } from '#cluster/pki/credentials.js';
import { mtlsClient } from '#cluster/pki/mtls-rpc.js';
import { bootDatabase } from '#cluster/store/database-file.js';
import { openStoreNode, readStoreEndpoint } from '#cluster/store/open-store.js';
import { queryRows } from '#cluster/store/result-rows.js';
import type { RqliteClient } from '#cluster/store/rqlite-client.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { Configs } from '#firmware-config/load/read-config.js';
import { openChecksummed } from '#firmware-config/load/config-checksum.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { pkiFiles } from '#firmware-config/paths/recording-files.js';
import { restartFolder } from '#firmware-config/paths/restart-commands.js';
import { shadowFiles } from '#firmware-config/paths/shadow-files.js';
import { storeLogin } from '#firmware-config/paths/store-files.js';
import { renderNode } from '#firmware-config/render/render-node.js';
import { writeRendered } from '#firmware-config/render/write-rendered.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { promotionPlan } from '../dr/promotion-plan.js';
import type { Findings } from '../runner/plan.js';
import type { DrillKeyContract, ShadowStep } from './contract.js';
import { decryptRecording } from './decrypt-recording.js';
import { DrillPhones, type WaitFor } from './drill-phones.js';
import { shadowErrors } from './errors.js';
import { fetchBackup } from './gateway.js';
import {
  CALL_SERVICES,
  instanceFolders,
  planInstance,
  planInstanceServices,
  renderInstanceKeys,
  STORE_SERVICES,
} from './plan-instance.js';
import { Processes } from './processes.js';
import { readSummary } from './store-summary.js';

export interface InstanceOptions {
  readonly operationId: string;
  /** The configs of the real DR node. */
  readonly configs: Configs;
  readonly clock: Clock;
  readonly log: Log;
}

const REQUEST_TIMEOUT_MS = 15_000;
const START_TIMEOUT_MS = 60_000;
/** For work that takes as long as the store is large. */
const SCAN_TIMEOUT_MS = 600_000;
const POLL_INTERVAL_MS = 100;

/** Deletes the files of the current instance, or of one that a killed process has left. */
export async function removeInstanceFiles({ node }: Configs): Promise<void> {
  for (const folder of Object.values(instanceFolders(node)))
    await rm(folder, { recursive: true, force: true, maxRetries: 3 });
}

/**
 * Prepares the copy for the simulated agents. Their logins are in the store, from which a promotion restores them.
 * Nobody is called back, and the drill's configs become the first versions.
 */
function planSimulation({ seats, agents }: Telephony, nowWallMs: number): readonly Statement[] {
  const login = 'INSERT INTO seat_logins (seat_id, generation, revision, agent_id) VALUES (?, 1, ?, ?)';
  return [
    ['DELETE FROM config_versions'],
    ['DELETE FROM queue_entries'],
    ["UPDATE calls SET caller = '' WHERE ended_wall_ms IS NULL"],
    ['DELETE FROM seat_logins'],
    // The simulated agents have no licences or courses.
    ['DELETE FROM qualification_settings'],
    ...seats.map(({ id }, index): Statement => [login, id, Math.floor(nowWallMs), agents[index]?.id ?? null]),
  ];
}

export class Instance {
  readonly #options: InstanceOptions;
  readonly #configs: Configs;
  /** Aborted when a service fails, and when the instance is removed. */
  readonly #ending = new AbortController();
  readonly #processes: Processes;
  readonly #store: RqliteClient;
  readonly #node: Client<NodeServiceContract>;
  readonly #calls: Client<CallControlContract>;
  readonly #drillKey: Client<DrillKeyContract>;
  #phones: DrillPhones | undefined;
  /** When the backup was requested, which stands for the moment of the disaster. */
  #lostMs = 0;
  #recordedCallId = '';

  constructor(options: InstanceOptions) {
    const { clock, log } = options;
    this.#options = options;
    this.#configs = planInstance(options.configs);
    const { site, node, own } = this.#configs;
    const connect = <C extends Contract>(path: string): Client<C> =>
      socketClient<C>({ path, deadlineMs: REQUEST_TIMEOUT_MS, clock });
    this.#node = connect(`${node.paths.run}/node/admin.sock`);
    this.#calls = connect(`${node.paths.run}/calls/admin.sock`);
    this.#drillKey = connect(shadowFiles(options.configs.node).drillKeySocket);
    this.#store = openStoreNode(own, { site, login: storeLogin(node, 'operator'), clock });
    this.#processes = new Processes({
      services: planInstanceServices(this.#configs),
      timeZone: site.timeZone,
      signal: this.#ending.signal,
      onFailed: (error) => {
        this.#ending.abort(error);
      },
      log,
    });
  }

  /** Runs a step. Steps must run in their order, each once. */
  async run(step: ShadowStep, sinceWallMs: number): Promise<Findings> {
    const { signal } = this.#ending;
    try {
      signal.throwIfAborted();
      return await this.#run(step, sinceWallMs);
    } catch (error) {
      // A service that has exited is the cause of whatever followed.
      signal.throwIfAborted();
      throw error;
    }
  }

  /** Kills the processes, which makes the running step end soon. */
  async stop(): Promise<void> {
    this.#ending.abort(shadowErrors.SHADOW_INSTANCE_LOST());
    this.#phones?.close();
    await this.#processes.killAll();
  }

  #run(step: ShadowStep, sinceWallMs: number): Promise<Findings> {
    switch (step) {
      case 'createInstance':
        return this.#create();
      case 'restoreCopy':
        return this.#restore(sinceWallMs);
      case 'startInstance':
        return this.#start();
      case 'fenceSite':
        return this.#fence();
      case 'recoverStore':
        return this.#recoverStore();
      case 'openCalls':
      case 'placeSiteTestCall':
        return this.#promote(step);
      case 'placeQueueCall':
        return this.#call('ordinary');
      case 'placeEmergencyCall':
        return this.#call('emergency');
      case 'decryptRecording':
        return this.#decrypt();
    }
  }

  readonly #waitFor: WaitFor = async (forMs, findProblem, fail) => {
    const { clock } = this.#options;
    const endMs = clock.monotonicMs() + forMs;
    for (;;) {
      const problem = await findProblem().catch((error: unknown) => {
        if (isOperatingError(error) && error.code.startsWith('SHADOW_')) throw error;
        return describeErrorChain(error);
      });
      if (problem === undefined) return;
      if (clock.monotonicMs() >= endMs) throw fail(problem);
      await clock.sleep(POLL_INTERVAL_MS, this.#ending.signal);
    }
  };

  #waitForService(service: string, findProblem: () => Promise<string | undefined>): Promise<void> {
    return this.#waitFor(START_TIMEOUT_MS, findProblem, (problem) =>
      shadowErrors.SHADOW_SERVICE_FAILED({ service, problem }),
    );
  }

  async #create(): Promise<Findings> {
    const { configs, clock } = this.#options;
    // systemd only warns if it cannot create the namespace.
    const name = Object.keys(networkInterfaces()).find((one) => one !== 'lo');
    if (name !== undefined) throw shadowErrors.SHADOW_NOT_ISOLATED({ name });
    const { certificate } = await this.#drillKey('drillCertificate');
    const directories = planInstanceServices(this.#configs).flatMap((spec) => spec.directories);
    for (const { path } of directories) await mkdir(path, { recursive: true, mode: 0o700 });
    await symlink(panelFiles(configs.node).recordings, panelFiles(this.#configs.node).recordings);
    await writeRendered(renderInstanceKeys(this.#configs, certificate, clock.wallMs()));
    this.#processes.start(...STORE_SERVICES);
    await this.#waitForService('rqlited', async () =>
      (await this.#store.isReady(REQUEST_TIMEOUT_MS)) ? undefined : 'it is not ready',
    );
    return { hasRouteOut: false };
  }

  async #restore(sinceWallMs: number): Promise<Findings> {
    const { operationId, configs, clock } = this.#options;
    const { site, node, own } = this.#configs;
    const { signal } = this.#ending;
    this.#lostMs = clock.monotonicMs();
    try {
      const endpoint = await readStoreEndpoint(own, { site, login: storeLogin(node, 'operator') });
      const backup = await fetchBackup(shadowFiles(configs.node).backupSocket, signal);
      await bootDatabase(endpoint, backup, signal);
      const sql = `SELECT (SELECT quick_check FROM pragma_quick_check(1)) AS verdict,
        (SELECT marker FROM drill_marker) AS marker`;
      const [{ verdict, marker } = {}] = await this.#store.query([sql], 'weak', SCAN_TIMEOUT_MS);
      if (verdict !== 'ok') throw new Error(`the database is damaged: ${String(verdict)}`);
      if (!String(marker).startsWith(operationId)) throw new Error('the copy lacks the latest write');
      return await readSummary(this.#store, sinceWallMs);
    } catch (error) {
      throw shadowErrors.SHADOW_RESTORE_FAILED({ problem: describeErrorChain(error) }, error);
    }
  }

  async #readConfig(kind: 'routing' | 'settings'): Promise<unknown> {
    // Caller rules are encrypted, and no drill call matches one.
    const sql = `SELECT json_replace(json, '$.config.callers', json('[]')) AS json /* string */ FROM config_versions
      WHERE kind = ? AND is_active = 1`;
    const [row] = await queryRows(this.#store, [sql, kind], 'weak', REQUEST_TIMEOUT_MS);
    if (row === undefined) throw shadowErrors.SHADOW_RESTORE_FAILED({ problem: `it has no ${kind} config` });
    return openChecksummed(kind, JSON.parse(row.json)).config;
  }

  async #start(): Promise<Findings> {
    const { clock, log } = this.#options;
    const { site, node } = this.#configs;
    // The validators would double the memory of the idle service.
    const { planDrillCalls } = await import('./plan-calls.js');
    const configs = planDrillCalls(site, {
      routing: await this.#readConfig('routing'),
      settings: (await this.#readConfig('settings')) as Partial<Telephony>,
    });
    await this.#store.execute(planSimulation(configs.telephony, clock.wallMs()), SCAN_TIMEOUT_MS);
    await writeRendered(renderNode(site, node, configs));
    this.#processes.start(...CALL_SERVICES);
    await this.#waitForService('node', () => this.#node('status').then(() => undefined));
    await this.#waitForService('calls', () => this.#calls('status').then(() => undefined));
    await this.#waitForService('rtpengine', async () => (await this.#calls('selfTest')).fault);
    const archive = await this.#openArchive();
    await this.#waitForService('recorder', () => archive('status').then(() => undefined));
    const sipPort = site.ports.sip;
    this.#phones = new DrillPhones({
      configs,
      sipPort,
      calls: this.#calls,
      waitFor: this.#waitFor,
      clock,
      log,
    });
    await this.#phones.open();
    return {
      servicesUp: STORE_SERVICES.length + CALL_SERVICES.length,
      departments: configs.routing.departments.length,
      numberRules: configs.routing.numbers.length,
    };
  }

  /** On a real node the service manager restarts rqlited, which then takes the identity of the new epoch. */
  async #fence(): Promise<Findings> {
    const findings = await this.#promote('fenceSite');
    await this.#processes.stop('rqlited');
    this.#processes.start('rqlited');
    // The node service waits until its restart request is picked up, and that wait would count towards the RTO.
    await rm(`${restartFolder(this.#configs.node)}/rqlited`, { force: true });
    return findings;
  }

  /** A real promotion accepts calls first. The drill waits, because it also tests that the store recovers. */
  async #recoverStore(): Promise<Findings> {
    await this.#waitFor(
      SCAN_TIMEOUT_MS,
      () => this.#promote('recoverStore').then(() => undefined),
      (problem) => shadowErrors.SHADOW_SERVICE_FAILED({ service: 'rqlited', problem }),
    );
    return {};
  }

  #promote(id: ShadowStep): Promise<Findings> {
    const { operationId, clock } = this.#options;
    const plan = promotionPlan({ node: this.#node, calls: this.#calls, readSiteNodes: () => [], clock });
    // The restored store has a leader, which would count as a sign that the primary site is alive.
    const params = { isOverride: 'true' };
    const step = plan.steps(params).find((one) => one.id === id);
    if (step === undefined) throw new TypeError(`the promotion plan has no step "${id}"`);
    return step.run({ operationId, params, findings: {}, signal: this.#ending.signal });
  }

  async #call(kind: 'ordinary' | 'emergency'): Promise<Findings> {
    if (this.#phones === undefined) throw shadowErrors.SHADOW_INSTANCE_LOST();
    const { callId, dialled, departmentId = '', answeredMs } = await this.#phones.call(kind);
    const findings = { dialled, department: departmentId, hasTwoWayAudio: true };
    if (kind === 'ordinary') return { ...findings, rtoMs: Math.round(answeredMs - this.#lostMs) };
    this.#recordedCallId = callId;
    const findRecord = async (): Promise<string | undefined> => {
      const sql = 'SELECT 1 FROM calls WHERE call_id = ? AND ended_wall_ms IS NOT NULL';
      const rows = await this.#store.query([sql, callId], 'weak', REQUEST_TIMEOUT_MS);
      return rows.length === 0 ? 'its CDR did not reach the recovered store' : undefined;
    };
    await this.#waitFor(START_TIMEOUT_MS, findRecord, (problem) =>
      shadowErrors.SHADOW_CALL_FAILED({ number: dialled, problem }),
    );
    return { ...findings, hasCallRecord: true };
  }

  async #decrypt(): Promise<Findings> {
    return decryptRecording({
      callId: this.#recordedCallId,
      archive: await this.#openArchive(),
      drillKey: this.#drillKey,
      waitFor: this.#waitFor,
    });
  }

  async #openArchive(): Promise<Client<ArchiveContract>> {
    const { site, node, own } = this.#configs;
    return mtlsClient({
      credentials: await readCredentials(pkiFiles(node, 'admin')),
      peer: { service: 'recorder', hostId: own.id },
      address: own.address,
      port: site.ports.recorder,
      deadlineMs: REQUEST_TIMEOUT_MS,
    });
  }
}
