/**
 * Gives every vault a key packet for every recording. One is missing if the recorder did not know the vault's
 * certificate at the time, or if the vault's token has been replaced.
 */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import type { VaultKey } from '#cluster/contracts/key-vault.js';
import type { KeyPacket } from '#cluster/contracts/recorder.js';
import type { ArchiveManifest } from '#cluster/store/archive/archive-port.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED, type Store } from '#cluster/store/store.js';
import { findProgress } from '#ops/backup/target/target-status.js';
import type { PanelDependencies } from '#web-admin/http/route-registry.js';
import type { Vaults } from '#web-admin/site-state/service-group.js';
import { haveCopiesFollowed } from './model/copies-follow.js';

type Deps = Pick<PanelDependencies, 'vaults' | 'archives' | 'identity' | 'isTaskRunner' | 'store' | 'clock'>;
type Vault = Vaults['all'][number];

interface PartId {
  readonly callId: string;
  readonly partId: string;
}

/** The queries scan the whole index. */
const TIMEOUT_MS = 60_000;
const PAGE_SIZE = 200;
/** Ends a run in which the vaults refuse everything, because each refusal is written to their journal. */
const FAILURES_MAX = 50;

/** Updates the index, which the recorder also does, but later. */
export function planIndexUpdate(partId: string, { vaultId, fingerprint }: KeyPacket): Statement {
  const sql = `INSERT OR REPLACE INTO recording_keys (part_id, vault_id, fingerprint)
    SELECT part_id, ?, ? FROM recording_parts WHERE part_id = ?`;
  return [sql, vaultId, fingerprint, partId];
}

function liveKeysOf({ status }: Vault): readonly VaultKey[] {
  return status?.keys.filter(({ destroyedWallMs }) => destroyedWallMs === null) ?? [];
}

/** Returns the keys in a vault's present token. */
function fingerprintsOf(vault: Vault): readonly string[] {
  return liveKeysOf(vault).flatMap((key) => (key.isInFormerToken === true ? [] : key.fingerprint));
}

/** Counts the parts in an archive file that a vault's present token cannot decrypt. */
function countLacking({ tallies }: ArchiveManifest, vault: Vault): number {
  return fingerprintsOf(vault).reduce(
    (left, fingerprint) => left - (tallies[fingerprint] ?? 0),
    tallies['parts'] ?? 0,
  );
}

export class KeyPacketJob {
  readonly #deps: Deps;
  readonly #store: Store;
  /** The first failure of the last run, by vault ID. */
  readonly #problems = new Map<string, string>();
  /** Since when each vault has lacked no packet. */
  readonly #completeWallMs = new Map<string, number>();

  constructor(deps: Deps) {
    this.#deps = deps;
    this.#store = deps.store.within(TIMEOUT_MS);
  }

  alarms(): readonly FeatureAlarm[] {
    if (!this.#deps.isTaskRunner()) return [];
    return [...this.#problems].map(([node, detail]) => ({
      code: 'keyPacketsMissing',
      severity: 'warning',
      params: { node, detail },
    }));
  }

  /** Counts the parts that each vault's present token cannot decrypt. Omits vaults whose keys are unknown. */
  async backlog(): Promise<readonly { readonly vaultId: string; readonly parts: number }[]> {
    const sql = `SELECT (SELECT COUNT(*) FROM recording_parts)
      - (SELECT COUNT(*) FROM recording_keys WHERE fingerprint IN ${LISTED}) AS parts /* number */`;
    const known = this.#deps.vaults.all.filter((vault) => liveKeysOf(vault).length > 0);
    const files = (await this.#store.port.archive?.list({ series: 'calls' })) ?? [];
    return Promise.all(
      known.map(async (vault) => {
        const [row] = await this.#store.readReplica([sql, JSON.stringify(fingerprintsOf(vault))]);
        const archived = files.reduce((sum, file) => sum + countLacking(file, vault), 0);
        return { vaultId: vault.id, parts: Math.max(0, row?.parts ?? 0) + archived };
      }),
    );
  }

  async run(): Promise<void> {
    const vaults = await this.#deps.vaults.refresh();
    const backlog = await this.backlog();
    for (const target of vaults) {
      const hasMoved = target.status?.keys.some(({ isInFormerToken }) => isInFormerToken) === true;
      const sources = [...(hasMoved ? [target] : []), ...vaults.filter((vault) => vault !== target)].filter(
        ({ status }) => status?.state === 'unsealed',
      );
      const isBehind = backlog.some(({ vaultId, parts }) => vaultId === target.id && parts > 0);
      const problem = isBehind && sources.length > 0 ? await this.#fill(target, sources) : undefined;
      if (problem === undefined) this.#problems.delete(target.id);
      else this.#problems.set(target.id, problem);
      if (isBehind || target.status?.replacedTokens === undefined) this.#completeWallMs.delete(target.id);
      else await this.#confirmIfUnused(target);
    }
  }

  /** Tells a vault that lacks no packet when the other nodes and the backup target have the same ones. */
  async #confirmIfUnused(vault: Vault): Promise<void> {
    const { archives, clock } = this.#deps;
    const nowWallMs = clock.wallMs();
    const sinceWallMs = this.#completeWallMs.get(vault.id) ?? nowWallMs;
    this.#completeWallMs.set(vault.id, sinceWallMs);
    const facts = {
      recorders: (await archives.refresh()).map(({ status }) => status),
      target: await findProgress(this.#store, 'status'),
      sinceWallMs,
      nowWallMs,
    };
    if (haveCopiesFollowed(facts))
      await vault.ask('confirmReplacedUnused', { fingerprints: fingerprintsOf(vault) });
  }

  /** Yields the parts that a vault cannot decrypt. An archived one stays among them until its file has been rewritten. */
  async *#readLacking(target: Vault): AsyncGenerator<PartId> {
    const { archive } = this.#store.port;
    const sql = `SELECT part_id AS partId, call_id AS callId FROM recording_parts part WHERE part_id > ?
      AND NOT EXISTS (SELECT 1 FROM recording_keys WHERE part_id = part.part_id AND +fingerprint IN ${LISTED})
      AND NOT EXISTS (SELECT 1 FROM expired_recordings WHERE call_id = part.call_id)
      ORDER BY part_id LIMIT ?`;
    const live = JSON.stringify(fingerprintsOf(target));
    for (let after: string | undefined = ''; after !== undefined;) {
      const parts: readonly PartId[] = await this.#store.readOnce([sql, after, live, PAGE_SIZE]);
      yield* parts;
      after = parts.at(-1)?.partId;
    }
    const files = await archive?.list({
      series: 'calls',
      isWanted: (file) => countLacking(file, target) > 0,
    });
    for (const file of files ?? []) {
      const rows = (await archive?.query(file, [sql, '', live, -1])) ?? [];
      const settled = await this.#store.readOnce([
        `SELECT part_id AS id FROM recording_keys WHERE part_id IN ${LISTED} AND +fingerprint IN ${LISTED}
          UNION ALL SELECT call_id FROM expired_recordings WHERE call_id IN ${LISTED}`,
        JSON.stringify(rows.map(({ partId }) => partId)),
        live,
        JSON.stringify(rows.map(({ callId }) => callId)),
      ]);
      const ids = new Set<unknown>(settled.map(({ id }) => id));
      for (const { partId, callId } of rows)
        if (!ids.has(partId) && !ids.has(callId)) yield { partId: String(partId), callId: String(callId) };
    }
  }

  /** @returns The first failure. */
  async #fill(target: Vault, sources: readonly Vault[]): Promise<string | undefined> {
    const { identity, isTaskRunner } = this.#deps;
    const problems: string[] = [];
    let added = 0;
    for await (const part of this.#readLacking(target)) {
      if (problems.length >= FAILURES_MAX || !isTaskRunner()) break;
      const problem = await this.#add(part, target, sources).catch(describeErrorChain);
      if (problem === undefined) added += 1;
      else problems.push(`call ${part.callId}: ${problem}`);
    }
    if (added > 0) identity.audit('', 'keyPacketsAdded', target.id, 'done', { parts: String(added) });
    return problems[0];
  }

  /** @returns Why the packet cannot be made, or undefined once a recorder has it. That recorder replicates it. */
  async #add(
    { callId, partId }: PartId,
    target: Vault,
    sources: readonly Vault[],
  ): Promise<string | undefined> {
    for (const archive of this.#deps.archives.preferred) {
      const found = await archive.ask('parts', { callId }).catch((error: unknown) => {
        if (isOperatingError(error, 'PKI_PEER_UNREACHABLE')) return { parts: [] };
        throw error;
      });
      const packets = found.parts.find(({ manifest }) => manifest.partId === partId)?.keyPackets ?? [];
      for (const source of sources) {
        const packet = packets.find(({ vaultId }) => vaultId === source.id);
        const key = liveKeysOf(source).find(({ fingerprint }) => fingerprint === packet?.fingerprint);
        if (packet === undefined || key === undefined) continue;
        const { retentionClass, period } = key;
        const keyPacket = await source.ask('rewrap', {
          keyPacket: packet,
          toVaultId: target.id,
          retentionClass,
          period,
        });
        if (!fingerprintsOf(target).includes(keyPacket.fingerprint))
          return `vault ${source.id} has an outdated certificate of vault ${target.id}`;
        await archive.ask('putKeyPacket', { callId, partId, keyPacket });
        await this.#store.writeOnce([planIndexUpdate(partId, keyPacket)]);
        return undefined;
      }
    }
    return 'no responding recorder has a key packet that another vault can decrypt';
  }
}
