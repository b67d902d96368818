/** The expiry job and the legal holds on real SQL, with two vaults and two recorders that exist only in memory. */
import { randomBytes } from 'node:crypto';
import { FakeClock } from '#cluster/base/clock.js';
import type { RetentionClass } from '#cluster/contracts/recorder.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { ExpiryJob } from '#web-admin/features/recording/retention/expiry-job.js';
import { ExpiryLedger } from '#web-admin/features/recording/retention/expiry-ledger.js';
import { Holds } from '#web-admin/features/recording/retention/holds.js';
import type { NewHold } from '#web-admin/features/recording/retention/schemas.js';
import type { PanelDependencies } from '#web-admin/http/route-registry.js';
import { watchArchives, watchVaults } from '#web-admin/site-state/service-group.js';
import type { TestContext } from '../spec.js';
import { createSeals } from '../store/test-seals.js';
import { openTables, putRows } from '../store/test-tables.js';

export const NOW = Date.parse('2050-06-01T00:00:00Z');
export const YEARS = { emergency: 2, outpatient: 15, inpatient: 30 };
/** The default times of a recording. By `NOW` it has expired only in the emergency class. */
export const END = Date.parse('2048-02-10T00:00:00Z');
export const START = END - 60_000;

const TABLES = [
  'recording_parts',
  'recording_keys',
  'legal_holds',
  'raised_classes',
  'rewrapped_calls',
  'key_destructions',
  'key_destruction_calls',
  'expired_recordings',
  'backup_settings',
  'site_merges',
  'clock_guard',
  'sealed_rows',
];

interface Packet {
  readonly vaultId: string;
  readonly fingerprint: string;
}

/** Has one key, whose period has just ended. */
class FakeVault {
  readonly id: string;
  readonly key;
  state = 'unsealed';
  years = YEARS;

  constructor(id: string) {
    this.id = id;
    this.key = {
      vaultId: id,
      fingerprint: `${id} due`,
      retentionClass: 'emergency' as const,
      period: '2048Q1',
      createdWallMs: 1,
      expiresWallMs: 2,
      destroyableWallMs: NOW,
      destroyedWallMs: null as number | null,
    };
  }

  readonly methods = {
    status: () => ({ state: this.state, retentionYears: this.years, keys: [this.key] }),
    certificates: () => ({ destruction: `certificate of ${this.id}` }),
    rewrap: ({
      toVaultId,
      retentionClass,
      period = 'newest',
    }: {
      toVaultId: string;
      retentionClass: string;
      period?: string;
    }) => ({
      vaultId: toVaultId,
      fingerprint: `${toVaultId} ${retentionClass} ${period}`,
    }),
    destroyKey: (request: object) => {
      this.key.destroyedWallMs = NOW;
      return { statement: JSON.stringify(request) };
    },
  };
}

class FakeRecorder {
  readonly id: string;
  alarms = [{ code: 'anotherAlarm' }];
  parts: { manifest: { callId: string; partId: string }; keyPackets: Packet[] }[] = [];

  constructor(id: string) {
    this.id = id;
  }

  readonly methods = {
    status: () => ({ alarms: this.alarms }),
    parts: ({ callId }: { callId: string }) => ({
      parts: this.parts.filter(({ manifest }) => manifest.callId === callId),
    }),
    putKeyPacket: ({ partId, keyPacket }: { partId: string; keyPacket: Packet }) => {
      const part = this.parts.find(({ manifest }) => manifest.partId === partId)!;
      part.keyPackets = part.keyPackets.map((old) => (old.vaultId === keyPacket.vaultId ? keyPacket : old));
    },
    erase: ({ callId }: { callId: string }) => {
      this.parts = this.parts.filter(({ manifest }) => manifest.callId !== callId);
    },
  };
}

export class RetentionScene {
  readonly clock = new FakeClock({ wallMs: NOW });
  readonly vaults = [new FakeVault('v'), new FakeVault('w')] as const;
  readonly recorders = [new FakeRecorder('a'), new FakeRecorder('b')] as const;
  /** Runs before a request such as `w destroyKey`, `b status` or `backup`, which fails if the hook throws. */
  readonly hooks = new Map<string, () => unknown>();
  readonly audited: unknown[][] = [];
  readonly readLevels: string[] = [];
  readonly approvals: object[] = [];
  readonly port: StorePort;
  readonly deps: PanelDependencies;
  readonly ledger: ExpiryLedger;
  readonly holds: Holds;
  readonly job: ExpiryJob;
  isTaskRunner = true;

  static async open(t: TestContext): Promise<RetentionScene> {
    const scene = new RetentionScene(await openTables(t, TABLES));
    await scene.deps.vaults.refresh();
    return scene;
  }

  private constructor(port: StorePort) {
    const { clock, approvals } = this;
    const hostOf = ({ id, methods }: FakeVault | FakeRecorder) => {
      const ask = async (method: string, params: never) => {
        await this.hooks.get(`${id} ${method}`)?.();
        return structuredClone((methods as Record<string, (params: never) => unknown>)[method]!(params));
      };
      return { id, location: 'primary', ask: ask as never };
    };
    const query = port.query.bind(port);
    port.query = (statement, level, deadlineMs) => {
      this.readLevels.push(level);
      return query(statement, level, deadlineMs);
    };
    this.port = port;
    this.deps = {
      clock,
      store: new Store(port, clock),
      seals: createSeals(port, { clock }),
      vaults: watchVaults(this.vaults.map(hostOf), clock),
      archives: watchArchives(this.recorders.map(hostOf), clock),
      isTaskRunner: () => this.isTaskRunner,
      identity: {
        audit: (...entry: unknown[]) => this.audited.push(entry),
        options: {
          rng: { bytes: randomBytes },
          cache: { approvals, nameOf: (id: string) => id.toUpperCase() },
        },
      },
    } as unknown as PanelDependencies;
    this.ledger = new ExpiryLedger(this.deps.store);
    this.holds = new Holds(this.deps);
    this.job = new ExpiryJob(this.deps, async () => {
      await this.hooks.get('backup')?.();
    });
  }

  /** Adds a part of one minute to the index and to both recorders. */
  async record(
    callId: string,
    part: { endWallMs?: number; retentionClass?: RetentionClass; key?: string } = {},
  ): Promise<void> {
    const { endWallMs = END, retentionClass = 'emergency', key = 'due' } = part;
    const partId = `part-${this.recorders[0].parts.length}`;
    const segments = [60_000, 30_000].map((agoMs) => ({
      startWallMs: endWallMs - agoMs,
      durationMs: 30_000,
    }));
    const manifest = { callId, partId, segments };
    const keyPackets = this.vaults.map(({ id }) => ({ vaultId: id, fingerprint: `${id} ${key}` }));
    for (const { parts } of this.recorders) parts.push({ manifest, keyPackets });
    await putRows(this.port, 'recording_parts', {
      part_id: partId,
      call_id: callId,
      retention_class: retentionClass,
      started_wall_ms: endWallMs - 60_000,
      ended_wall_ms: endWallMs,
    });
    await putRows(
      this.port,
      'recording_keys',
      ...keyPackets.map(({ vaultId, fingerprint }) => ({ part_id: partId, vault_id: vaultId, fingerprint })),
    );
  }

  /** Returns the ID of the hold. */
  async hold(scope: Partial<NewHold>): Promise<string> {
    return (await this.holds.place('li', { reason: 'lawsuit', caseNumber: 'C-1', ...scope })).holdId;
  }

  raise(callId: string, retentionClass: RetentionClass): Promise<void> {
    return this.holds.raiseClass('li', callId, { retentionClass, reason: 'admitted' });
  }

  fail(request: string): void {
    this.hooks.set(request, () => Promise.reject(new Error('unreachable')));
  }
}
