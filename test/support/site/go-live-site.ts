/** A simulated site that passes the go-live check until a test breaks a part of it. Its key vault is real. */
import type { Clock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { BlockedAudio, DeviceAnswer } from '#cluster/contracts/call-control-devices.js';
import type { ControlDirectory } from '#cluster/contracts/call-control-config.js';
import type { ControlTest } from '#cluster/contracts/call-control-status.js';
import type { HostInspection } from '#cluster/contracts/host.js';
import type { VaultStatus } from '#cluster/contracts/key-vault.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { Store } from '#cluster/store/store.js';
import { devicesOf, optionsOf } from '#firmware-config/derive/devices.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { TargetStatus, TrialStatus } from '#ops/backup/target/target-status.js';
import type { GoLiveLine } from '#ops/drill/go-live-contract.js';
import { Execution } from '#ops/runner/execution.js';
import type { Operation, Plan } from '#ops/runner/plan.js';
import type { GoLiveSite } from '#web-admin/features/console/go-live/checks/check.js';
import { describeLines, GO_LIVE_KIND } from '#web-admin/features/console/go-live/model/lines.js';
import { goLivePlan } from '#web-admin/features/console/go-live/plan.js';
import type { DeliveryProblem } from '#web-admin/features/platform/alerts/schemas.js';
import { textsOf } from '#web-admin/features/platform/operations/texts.js';
import type { BackupsView } from '#web-admin/features/site/backups/schemas.js';
import { commandsOver } from '#web-admin/site-state/local-commands.js';
import type { SiteSnapshot, SnapshotNode } from '#web-admin/site-state/site-snapshot.js';
import { exampleSeats, exampleSnapshot } from '../browser/example-snapshot.js';
import { parseExampleCalls } from '../example-calls.js';
import { FakeOperationLog } from '../fakes/fake-operation-log.js';
import type { TestVault } from '../vault/test-vault.js';

export const NOW = Date.UTC(2027, 0, 10);
export const NUMBER = '+861065129120';
const NEXT_YEAR = NOW + 365 * DAY_MS;
const { routing, telephony } = parseExampleCalls(parseSite(exampleSite()));

type Fields = Readonly<Record<string, unknown>>;

/** Time passes only while the check sleeps, so that real I/O with the vault never meets a deadline. */
class SleepClock implements Clock {
  elapsedMs = 0;
  readonly monotonicMs = (): number => this.elapsedMs;
  readonly wallMs = (): number => NOW + this.elapsedMs;
  readonly schedule = () => ({ cancel: () => undefined });
  readonly sleep = async (delayMs: number): Promise<void> => {
    this.elapsedMs += delayMs;
  };
}

function healthySnapshot(): SiteSnapshot {
  const example = exampleSnapshot(NOW);
  const certificates = (['panel', 'phones'] as const).map((of) => ({ of, expiresWallMs: NEXT_YEAR }));
  const [first] = exampleSeats({ '8001': '1001' });
  return {
    ...example,
    nodes: example.nodes.map((node) => ({ ...node, certificates, speech: 'ready' as const })),
    seats: [{ ...first!, takesEmergencies: true, departmentIds: ['emergency'] }],
  };
}

export class SimulatedGoLiveSite {
  readonly clock = new SleepClock();
  snapshot = healthySnapshot();
  config = {
    realm: telephony.realm,
    routing,
    phones: telephony.seats,
    trunks: telephony.trunks,
    options: optionsOf(devicesOf(telephony)),
  };
  /** Keyed by node ID. */
  readonly blockedAudio = new Map<string, readonly BlockedAudio[]>();
  /** SIP statuses, keyed by seat ID or by `<node> <trunk>`. The default is 200, and null means not registered. */
  readonly statuses = new Map<string, number | null>();
  /** Keyed by seat ID. The default is a model that has passed its check. */
  readonly userAgents = new Map<string, string>();
  /** Errors that requests fail with, keyed by `<node> <method>`, or by the ID of an inspected machine. */
  readonly errors = new Map<string, Error>();
  readonly machines = new Map<string, Partial<HostInspection>>();
  readonly clockOffsetsMs = new Map<string, number>();
  readonly staleReplicas = new Set<string>();
  /** The test calls that the check has placed, as `<node> <trunk>`. */
  readonly dialled: string[] = [];
  /** The time that an answer of another machine takes. */
  delayMs = 0;
  oneSided: ControlDirectory['oneSided'] = [];
  lastTest: Partial<ControlTest> = { outcome: 'ok', atWallMs: NOW };
  testOutcome = 'ok';
  /** Whose calls the carrier takes in a line test. */
  carrierAccepts: 'both' | 'lastRegistered' | 'neither' = 'both';
  #lastRegistered = '';
  /** The result of the emergency key in every queue. */
  keyOutcome = 'ok';
  isSpeechDeclined = false;
  isTheftRiskAccepted = false;
  /** The node that mishears the test call. */
  deafNode = '';
  mayLackEmergencyKey = false;
  mediaFault: string | undefined;
  usedChannels = 0;
  recordingWaitMs = 0;
  vault: Partial<VaultStatus> = {};
  hasVault = true;
  roles: Readonly<Record<string, readonly string[]>> = { li: ['supervisor'], wang: ['dutyManager'] };
  backups: BackupsView = {
    revision: '',
    backups: [
      {
        backupId: 'last-night',
        origin: 'scheduled',
        createdWallMs: NOW - DAY_MS,
        release: '1.3.0',
        keyId: 'k',
        calls: 1,
        bytes: 1,
        sha256: '',
        nodeIds: ['a', 'b', 'd'],
      },
    ],
    schedule: { every: 'day', time: '01:30', keepDays: 7, keepMonths: 3 },
    nextWallMs: null,
    kitWallMs: NOW,
  };
  target: TargetStatus | undefined = {
    checkedWallMs: NOW,
    copiedWallMs: NOW,
    failure: null,
    kinds: [{ kind: 'recordings', pending: 3, pendingBytes: 0, oldestWallMs: NOW, problem: null }],
    storeWallMs: NOW - DAY_MS,
    destroyedKeysWallMs: null,
  };
  targetTrial: TrialStatus | undefined;
  channels = [{ name: 'Duty phone', isEnabled: true }];
  readonly deliveryProblems = new Map<string, DeliveryProblem>();
  /** Newest first. */
  drills = ['nodeFailover', 'shadow'].map((kind) => ({
    kind,
    params: { node: 'a' },
    state: 'passed',
    startedWallMs: NOW - DAY_MS,
  }));
  readonly #vault: TestVault;
  #marker: unknown;

  constructor(vault: TestVault) {
    this.#vault = vault;
  }

  changeNode(nodeId: string, change: Partial<SnapshotNode>): void {
    const nodes = this.snapshot.nodes.map((node) => (node.nodeId === nodeId ? { ...node, ...change } : node));
    this.snapshot = { ...this.snapshot, nodes };
  }

  plan(): Plan {
    return goLivePlan(this.open());
  }

  async run(): Promise<Operation> {
    const plan = this.plan();
    const operation: Operation = {
      operationId: 'check',
      kind: GO_LIVE_KIND,
      params: {},
      participants: ['Li Na (li.na)'],
      state: 'running',
      nodeId: 'a',
      term: 1,
      revision: 0,
      startedWallMs: NOW,
      steps: plan.steps({}).map(({ id }) => ({ id, state: 'pending' })),
    };
    const log = openLog({ name: 'test', level: 'silent' });
    return (await new Execution(operation, plan, {
      operations: new FakeOperationLog(),
      clock: this.clock,
      log,
    }).run())!;
  }

  #answersOf(key: string): readonly DeviceAnswer[] {
    const status = this.statuses.get(key);
    const userAgent = this.userAgents.get(key) ?? 'Yealink SIP-T31P 124.86.0.40';
    return status === null ? [] : [{ target: key, status: status ?? 200, ms: 1, userAgent }];
  }

  #inspect(hostId: string): HostInspection {
    this.#throwFor(hostId);
    const wallMs = this.clock.wallMs() + (this.clockOffsetsMs.get(hostId) ?? 0);
    if (hostId === 'd') this.clock.elapsedMs += this.delayMs;
    return {
      startedWallMs: wallMs,
      endedWallMs: wallMs,
      isClockSynchronised: true,
      firewall: { problem: null, repairedWallMs: null },
      certificates: [{ name: 'ca.pem', expiresWallMs: NEXT_YEAR }],
      store: hostId === 'v' ? null : { version: 'v8.43.4', isQualified: true },
      unlocking: 'tangUnlocks',
      ...this.machines.get(hostId),
    };
  }

  #throwFor(key: string): void {
    const error = this.errors.get(key);
    if (error !== undefined) throw error;
  }

  #answer(node: string, method: string, params: Fields): unknown {
    this.#throwFor(`${node} ${method}`);
    const {
      routing: { numbers },
      trunks,
    } = this.config;
    const answers: Readonly<Record<string, () => unknown>> = {
      exportConfig: () => this.config,
      directory: () => ({ oneSided: this.oneSided }),
      testDevice: () => this.#answersOf(`${node} ${String(params['id'])}`),
      testPhones: () =>
        Object.fromEntries(
          (params['ids'] as string[]).map((id) => [id, node === 'a' ? this.#answersOf(id) : []]),
        ),
      deviceStatus: () => ({ channels: { main: this.usedChannels / 2 } }),
      blockedAudio: () => this.blockedAudio.get(node) ?? [],
      testEmergencyKey: () => [{ place: 'queue', outcome: this.keyOutcome }],
      testSpeech: () => ({ heard: '孩子今天', isEmergency: node !== this.deafNode }),
      selfTest: () => ({ fault: this.mediaFault }),
      testCalls: () => ({
        tests: numbers.some(({ number }) => number === NUMBER)
          ? trunks.map(({ id }) => ({ number: NUMBER, trunkId: id, ...this.lastTest }))
          : [],
      }),
      runTestCall: () => {
        this.dialled.push(`${node} ${String(params['trunk'])}`);
        return { outcome: this.testOutcome };
      },
      testLine: () => {
        if (params['stage'] === 'registration') this.#lastRegistered = node;
        else this.dialled.push(`${node} line`);
        const isAccepted = { both: true, lastRegistered: node === this.#lastRegistered, neither: false };
        return isAccepted[this.carrierAccepts]
          ? [{ step: 'callIn', state: 'passed' }]
          : [{ step: 'callOut', state: 'failed', status: 403 }];
      },
      inspectHost: () => this.#inspect(String(params['hostId'])),
      clusterCertificate: () => ({ expiresWallMs: NEXT_YEAR }),
      readMarker: () => ({ marker: this.staleReplicas.has(node) ? '' : this.#marker }),
    };
    return answers[method]!();
  }

  open(): GoLiveSite {
    const { clock } = this;
    const { panel: ask } = this.#vault;
    const vault = {
      id: 'v',
      hostId: 'v',
      location: 'site',
      ask,
      status: undefined,
      problem: undefined,
      sinceWallMs: NOW,
    };
    const vaults = this.hasVault ? [vault] : [];
    const backlog = [{ target: 'b', parts: 1, oldestAgeMs: this.recordingWaitMs }];
    const query = async ([, name]: readonly unknown[]) => {
      const progress = name === 'status' ? this.target : this.targetTrial;
      return progress === undefined ? [] : [{ value: JSON.stringify(progress) }];
    };
    const execute = async (statements: readonly (readonly unknown[])[]): Promise<void> => {
      this.#marker = statements[0]?.[1];
    };
    return {
      node: 'a',
      clock,
      snapshot: () => this.snapshot,
      poll: async () => this.snapshot,
      command: (node, ...request) =>
        commandsOver(async (_service, method, params) => this.#answer(node, method, params)).ask(...request),
      store: new Store({ query, execute }, clock),
      archives: { refresh: async () => [{ id: 'a', status: { backlog } }] as never },
      vaults: {
        all: vaults,
        refresh: async () => {
          const status = { ...(await ask('status')), ...this.vault };
          return vaults.map((one) => ({ ...one, status }));
        },
      },
      alerts: {
        channels: { all: this.channels as never, refresh: async () => undefined },
        testFromEveryPanel: async () =>
          ['a', 'b', 'd'].map((nodeId) => ({ nodeId, problem: this.deliveryProblems.get(nodeId) ?? null })),
      },
      operations: {
        listCompleted: async (...kinds) => this.drills.filter(({ kind }) => kinds.includes(kind)) as never,
      },
      backups: {
        describe: async () => this.backups,
        verify: async () => {
          this.#throwFor('a verify');
          return {};
        },
      },
      listCheckedModels: async () => ['Yealink SIP-T31P'],
      isTheftRiskAccepted: async () => this.isTheftRiskAccepted,
      isSpeechDeclined: async () => this.isSpeechDeclined,
      prompts: {
        speak: async () => ({ wav: Buffer.alloc(800), readings: [] }),
        list: async () =>
          [{ language: 'en', name: 'ivrKeys', mayLackEmergencyKey: this.mayLackEmergencyKey }] as never,
      },
      rolesOf: (accountId) => this.roles[accountId] ?? [],
    };
  }
}

export function linesOf(
  operation: Operation,
  texts: Readonly<Record<string, string>>,
): readonly GoLiveLine[] {
  return describeLines(operation, textsOf(texts, 'Asia/Shanghai'));
}
