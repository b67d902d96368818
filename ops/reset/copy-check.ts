/** Finds out whether a machine has the only copy of a recording, file or key. Whatever cannot be read counts as the only copy. */
import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { createClient, socketClient, type Client, type Contract } from '#cluster/base/contract.js';
import { findFileText, ifMissing } from '#cluster/base/durable-file.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { fieldsOf, findJson } from '#cluster/base/json.js';
import type { FileCopiesContract } from '#cluster/contracts/file-copies.js';
import { readCredentials } from '#cluster/pki/credentials.js';
import { mtlsClient } from '#cluster/pki/mtls-rpc.js';
import { openStoreNode } from '#cluster/store/open-store.js';
import { dataPath } from '#firmware-config/paths/data-folders.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { pkiFiles, recorderFiles, vaultFiles } from '#firmware-config/paths/recording-files.js';
import { storeLogin } from '#firmware-config/paths/store-files.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import type { SiteNode } from '#firmware-config/schema/site.js';
import type { TargetStatus } from '../backup/target/target-status.js';
import type { PeerContract } from '../membership/contract.js';
import { digestOf } from '../membership/rotate-keys.js';
import { outcomeFile, revokedFile, stateFile, type SiteState } from '../membership/state-files.js';
import { resetErrors } from './errors.js';
import { assertKeysAreCopied, type KeyFacts } from './key-copies.js';
import { RecordingCopies, type RecorderPeer } from './recording-copies.js';

const DEADLINE_MS = 10_000;
const FILES_DEADLINE_MS = 120_000;
/** Their files are encrypted with the site's keys, and may have copies that outlive this machine. */
const HISTORY_FOLDERS = ['admin/attachments', 'admin/backups', 'archive'] as const;

async function hasFiles(folder: string): Promise<boolean> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true }).catch(ifMissing);
  return entries?.some((entry) => !entry.isDirectory()) === true;
}

/** Returns when the vault last gained a key, or undefined if it has none. */
async function findVaultKeysWallMs(node: NodeConfig): Promise<number | undefined> {
  const { folder } = vaultFiles(node);
  const lines = ((await findFileText(`${folder}/journal.jsonl`)) ?? '').split('\n');
  const added = lines.findLast((line) => line.includes('"type":"keyAdded"'));
  if (added === undefined && !(await hasFiles(`${folder}/tokens`))) return undefined;
  const { wallMs } = fieldsOf(findJson(added ?? ''));
  // No backup is known to be newer than keys whose journal is lost.
  return typeof wallMs === 'number' ? wallMs : Infinity;
}

export class CopyCheck {
  readonly #node: NodeConfig;
  readonly #clock: Clock;
  readonly #onProgress: (done: number, days: number) => void;
  #recordings: RecordingCopies | undefined;
  #areFilesCopied = false;

  constructor(node: NodeConfig, clock: Clock, onProgress: (done: number, days: number) => void) {
    this.#node = node;
    this.#clock = clock;
    this.#onProgress = onProgress;
  }

  /**
   * A second run asks the other nodes only about the days whose recordings have changed.
   * @throws RESET_ONLY_RECORDING, RESET_ONLY_FILES, RESET_ONLY_SITE_KEYS, RESET_ONLY_VAULT_KEYS, RESET_CANNOT_TELL
   */
  async run(): Promise<void> {
    try {
      await this.#check();
    } catch (error) {
      if (isOperatingError(error) && error.code.startsWith('RESET_')) throw error;
      throw resetErrors.RESET_CANNOT_TELL({ problem: describeErrorChain(error) }, error);
    }
  }

  async #check(): Promise<void> {
    const node = this.#node;
    const state = await stateFile(node).find();
    if (state === undefined && existsSync(`${node.paths.config}/site.json`))
      throw resetErrors.RESET_CANNOT_TELL({
        problem: 'it was configured by hand, or has lost its membership',
      });
    const others = state?.site.nodes.filter(({ id, role }) => id !== node.nodeId && role === 'full') ?? [];
    const recorderOf = (other: SiteNode): RecorderPeer => ({
      nodeId: other.id,
      request: this.#connect('recorder', other, state?.site.ports.recorder ?? 0),
    });
    this.#recordings ??= new RecordingCopies(recorderFiles(node).folder, others.map(recorderOf));
    const partCount = await this.#recordings.check(this.#onProgress);
    if (others.length > 0) await this.#checkFiles();
    const history = await Promise.all(HISTORY_FOLDERS.map((name) => hasFiles(dataPath(node.paths, name))));
    const vaultKeysWallMs = await findVaultKeysWallMs(node);
    const isUnusedSite = others.length === 0 && partCount === 0 && !history.includes(true);
    const needsTarget = state !== undefined && vaultKeysWallMs !== undefined && !isUnusedSite;
    assertKeysAreCopied({
      isUnusedSite,
      siteKeys: state === undefined ? 'none' : await this.#findSiteKeys(state, others),
      vaultKeysWallMs,
      target: needsTarget ? await this.#readTarget(state) : 'this machine belongs to no site',
      nowWallMs: this.#clock.wallMs(),
    });
  }

  /** Only the panel can ask the other panels. It has stopped before the second run, so its first answer stands. */
  async #checkFiles(): Promise<void> {
    const node = this.#node;
    const folders = [dataPath(node.paths, 'archive'), dataPath(node.paths, 'admin/attachments')];
    if (this.#areFilesCopied || !(await Promise.all(folders.map(hasFiles))).includes(true)) return;
    const panel = socketClient<FileCopiesContract>({
      path: panelFiles(node).socket,
      deadlineMs: FILES_DEADLINE_MS,
      clock: this.#clock,
    });
    const list = (await panel('countUncopiedFiles')).map(({ kind, count }) => `${kind} (${String(count)})`);
    if (list.length > 0) throw resetErrors.RESET_ONLY_FILES({ list: list.join(', ') });
    this.#areFilesCopied = true;
  }

  async #findSiteKeys(state: SiteState, others: readonly SiteNode[]): Promise<KeyFacts['siteKeys']> {
    const node = this.#node;
    if (state.secrets === undefined || (await revokedFile(node).find()) === true) return 'none';
    // A machine whose join was interrupted has just received the keys, and may have no certificate to ask with.
    const hasJustJoined = others.length > 0 && (await outcomeFile(node).find()) === undefined;
    if (hasJustJoined && !existsSync(dataPath(node.paths, 'rqlite'))) return 'none';
    for (const other of others) {
      const peer = this.#connect<PeerContract>('host', other, state.site.ports.host);
      if ((await peer('appliedDigest').catch(() => null)) === digestOf(state)) return 'confirmed';
    }
    return 'unconfirmed';
  }

  /** Any replica will do, because the status says how old it is. */
  async #readTarget({ site }: SiteState): Promise<KeyFacts['target']> {
    const options = { site, login: storeLogin(this.#node, 'operator'), clock: this.#clock };
    let problem = '';
    for (const replica of site.nodes) {
      try {
        const sql = "SELECT value FROM backup_progress WHERE name = 'status'";
        const [row] = await openStoreNode(replica, options).query([sql], 'none', DEADLINE_MS);
        if (row === undefined) return 'the site has no backup target';
        return JSON.parse(String(row['value'])) as TargetStatus;
      } catch (error) {
        problem = `the state of the backup target cannot be read: ${describeErrorChain(error)}`;
      }
    }
    return problem;
  }

  /** Reads the certificate at the first request, because a machine without recordings may have none. */
  #connect<C extends Contract>(service: 'host' | 'recorder', other: SiteNode, port: number): Client<C> {
    const target = { peer: { service, hostId: other.id }, address: other.address, port };
    let opened: Promise<Client<Contract>> | undefined;
    return createClient<C>(async (method, params) => {
      opened ??= readCredentials(pkiFiles(this.#node, service)).then((credentials) =>
        mtlsClient<Contract>({ ...target, credentials, deadlineMs: DEADLINE_MS }),
      );
      return (await opened)(method, params);
    });
  }
}
