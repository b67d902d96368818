/** A site's work on the backup target, with a real store, a real vault and real recorders, but without a panel. */
import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { VaultStatus } from '#cluster/contracts/key-vault.js';
import type { DataKey } from '#cluster/store/data-key.js';
import { Store } from '#cluster/store/store.js';
import { backupPlan } from '#ops/backup/backup-plans.js';
import type { KitFiles } from '#ops/backup/contract.js';
import type { Retention } from '#ops/backup/decide-kept.js';
import { kitKeysOf } from '#ops/backup/recovery-kit.js';
import { continueHistory } from '#ops/backup/target/history.js';
import type { ImmutableFile, ImmutableFiles } from '#ops/backup/target/immutable-files-port.js';
import { rebuildPlan } from '#ops/backup/target/target-plans.js';
import type { TargetServices } from '#ops/backup/target/target-services.js';
import { saveLocation, type TargetLocation } from '#ops/backup/target/target-setting.js';
import { findProgress, type HistoryStatus, type TargetStatus } from '#ops/backup/target/target-status.js';
import { TargetSync } from '#ops/backup/target/target-sync.js';
import { archiveForBackup } from '#web-admin/features/platform/archive/backup-files.js';
import { connector } from '../loopback-connector.js';
import { withRetiredCas } from '../pki/test-credentials.js';
import { ArchiveSite, issue, type TestPart as ArchivedPart } from '../recording/archive-site.js';
import { assert, type TestContext } from '../spec.js';
import { ArchiveNodes } from '../store/archive-nodes.js';
import type { TestVault } from '../vault/test-vault.js';
import { DAY_MS, VaultScene, type TestPart } from '../vault/vault-scene.js';
import { openBackupNode, openCopies, runPlan, type BackupNodeOptions } from './backup-node.js';

export const CUSTODIANS = ['Li', 'Wang'];

export interface Recording extends TestPart {
  readonly stored: ArchivedPart;
}

interface TargetSiteOptions extends BackupNodeOptions {
  /** The vault has had no ceremony. */
  readonly isBare?: boolean;
  readonly scene?: VaultScene | undefined;
  /** The CAs of the site that this one replaces. */
  readonly retiredCas?: string;
}

class JumpingClock extends RealClock {
  offsetMs = 0;

  override wallMs(): number {
    return super.wallMs() + this.offsetMs;
  }

  override monotonicMs(): number {
    return super.monotonicMs() + this.offsetMs;
  }
}

/** Stands for a feature's files. `rows` is what its table would say. */
class MemoryFiles implements ImmutableFiles {
  readonly kind = 'attachments';
  readonly contents = new Map<string, Buffer>();
  rows: ImmutableFile[] = [];

  create(content: Buffer = randomBytes(5000)): string {
    const sha256 = sha256Of(content);
    this.contents.set(sha256, content);
    this.rows.push({ sha256, bytes: content.length, addedWallMs: Date.now(), removedWallMs: null });
    return sha256;
  }

  async list(firstDigit: string): Promise<readonly ImmutableFile[]> {
    return this.rows.filter(({ sha256 }) => sha256.startsWith(firstDigit));
  }

  async listLocal(): Promise<ReadonlySet<string>> {
    return new Set(this.contents.keys());
  }

  async open(sha256: string): Promise<readonly Buffer[] | undefined> {
    const content = this.contents.get(sha256);
    return content && [content];
  }

  async has(sha256: string): Promise<boolean> {
    return this.contents.has(sha256);
  }

  async add(sha256: string, path: string): Promise<void> {
    this.contents.set(sha256, await readFile(path));
  }
}

export class TargetSite {
  readonly clock = new JumpingClock();
  readonly files = new MemoryFiles();
  scene!: VaultScene;
  vault!: TestVault;
  archives!: ArchiveSite;
  /** The archive of closed records, with the node `a`. */
  records!: ArchiveNodes;
  services!: TargetServices & { readonly dataKey: DataKey };
  retention: Pick<Retention, 'keepDays' | 'keepMonths'> = { keepDays: 7, keepMonths: 0 };
  #status: VaultStatus | undefined;
  #sync!: TargetSync;

  /** @param lost Makes this the bare site that replaces a lost one: its vault has had no ceremony. */
  static open(t: TestContext, location: TargetLocation, lost?: TargetSite): Promise<TargetSite> {
    return TargetSite.openWith(t, location, { isBare: lost !== undefined, scene: lost?.scene });
  }

  static async openWith(
    t: TestContext,
    location: TargetLocation,
    options: TargetSiteOptions,
  ): Promise<TargetSite> {
    const { isBare = false, scene = new VaultScene(), retiredCas = '' } = options;
    const site = new TargetSite();
    const node = await openBackupNode(t, options);
    site.scene = scene;
    site.vault = await scene.startVault(t, {
      isAutoInit: !isBare,
      issue: withRetiredCas(scene.issue, retiredCas),
    });
    site.archives = await ArchiveSite.open(t, ['a', 'b'], node.store, withRetiredCas(issue, retiredCas));
    site.records = new ArchiveNodes(t, node.store, ['a'], {
      dataKey: node.dataKey,
      getCredentials: async () => withRetiredCas(site.records.issue, retiredCas)('admin.a'),
    });
    const archive = site.records.node('a');
    site.services = {
      ...node,
      clock: site.clock,
      store: archive.store,
      tables: new Store(archive.store, node.clock),
      connector,
      recorders: () => site.archives.nodes,
      vaults: () => [{ id: 'v', ask: site.vault.panel, status: site.#status }],
      collections: [site.files, archiveForBackup(archive)],
      findRetention: async () => ({ ...site.retention, keyId: (await node.keyring.findOwnState())?.keyId }),
    };
    site.#sync = new TargetSync(site.services);
    await saveLocation(site.services, location);
    return site;
  }

  /** Copies everything, as the next comparison would. */
  async sync(): Promise<TargetStatus> {
    this.#status = await this.vault.panel('status');
    this.clock.offsetMs += 601_000;
    while (await this.#sync.run());
    return (await findProgress(this.services.tables, 'status'))!;
  }

  /** Forgets what the panel holds in memory. */
  restartPanel(): void {
    this.#sync = new TargetSync({ ...this.services, copies: openCopies(this.services) });
  }

  /** Asserts that the target lacks nothing. */
  async syncAll(): Promise<TargetStatus> {
    const status = await this.sync();
    assert.equal([status.failure, status.kinds.filter(({ pending }) => pending > 0)], [null, []]);
    return status;
  }

  /** @returns The backup's ID. */
  async backUp(): Promise<string> {
    return String((await runPlan(backupPlan(this.services)))['makeBackup']?.['backupId']);
  }

  async record(): Promise<Recording> {
    const recorded = await this.scene.record([this.vault], 'call-1', 'inpatient');
    const stored = this.archives.node('a').record({ keyPackets: recorded.keyPackets });
    for (const text of recorded.segments) stored.append(1, () => Buffer.from(text, 'base64'));
    await this.archives.node('b').waitForPart(stored.end());
    return { ...recorded, stored };
  }

  /** Lets three years pass for the vault, and destroys its first emergency key. @returns The fingerprint. */
  async destroyOldKey(): Promise<string> {
    this.scene.clock.jumpWall(3 * 365 * DAY_MS);
    await this.vault.maintain();
    const { keys } = await this.vault.panel('status');
    const { fingerprint } = keys.find(({ retentionClass }) => retentionClass === 'emergency')!;
    await this.vault.panel('destroyKey', { fingerprint, recordings: { count: 0, sha256: sha256Of('') } });
    return fingerprint;
  }

  /** Does what the administrator and the custodians do, with nothing but the lost site's kit, code and PIN. */
  async rebuild(lost: TargetSite, backupId: string): Promise<HistoryStatus> {
    this.files.rows = lost.files.rows;
    return this.rebuildFrom(await lost.services.keyring.readKitFiles(), lost.vault.folder, backupId);
  }

  /** @param vaultFolder Has the lost vault's recovery code and PIN. */
  async rebuildFrom(kit: KitFiles, vaultFolder: string, backupId: string): Promise<HistoryStatus> {
    await this.services.keyring.importKit(kitKeysOf(kit));
    const findings = await runPlan(rebuildPlan(this.services), { backupId });
    assert.equal(findings['offerKeys'], { waitingVaults: 'V' });
    const code = await readFile(`${vaultFolder}/recovery-code`, 'utf8');
    await this.vault.console('restore', { custodians: CUSTODIANS, code, isGivingUpKeys: false });
    await this.vault.console('unseal', { pin: await readFile(`${vaultFolder}/pin`, 'utf8') });
    return this.restoreHistory();
  }

  async restoreHistory(): Promise<HistoryStatus> {
    await continueHistory(this.services, () => true);
    return (await findProgress(this.services.tables, 'history'))!;
  }

  /** Plays a recording from the node that has not received it from the target itself. */
  async assertPlays(recording: Recording): Promise<void> {
    const node = this.archives.node('b');
    const { keyPackets } = await node.waitForPart(recording.stored);
    const { segments } = await node.ask('segments', { ...recording.stored.ids, fromSeq: 0, count: 60 });
    await this.scene.assertPlays(this.vault, { ...recording, segments }, keyPackets[0]!);
  }
}
