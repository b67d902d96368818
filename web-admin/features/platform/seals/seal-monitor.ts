/** Checks the sealed rows regularly, raises the alarms, and ends the open phase after an upgrade from release 1.0. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { batchesOf } from '#cluster/base/lists.js';
import type { RowVersion } from '#cluster/store/seals/row-version.js';
import {
  checkSeals,
  reencryptSealed,
  removeForgeries,
  sealPlainRows,
  type CheckResult,
} from '#cluster/store/seals/seal-upkeep.js';
import { isSealedTable } from '#cluster/store/seals/sealed-tables.js';
import { ifDropped } from '#cluster/store/seals/seals.js';
import type { Body } from '#web-admin/http/contract.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { NodeSealsView } from './api.js';

type PeerMessage = Body<'POST /api/peer/seals'>;

const TIMEOUT_MS = 3000;
const FINDINGS_MAX = 100;
const VERSIONS_PER_REQUEST = 200;
/** Longer than a rolling upgrade. */
const OPEN_WARNING_MS = 2 * 3_600_000;

export class SealMonitor {
  readonly #parts: RouteParts;
  readonly #startedMs: number;

  constructor(parts: RouteParts) {
    this.#parts = parts;
    this.#startedMs = parts.clock.monotonicMs();
  }

  alarms(): readonly FeatureAlarm[] {
    const { seals, clock } = this.#parts;
    const { node, key, ledger } = seals.options;
    if (key.problem !== undefined)
      return [{ code: 'sealKeyMissing', severity: 'critical', params: { node, detail: key.problem } }];
    if (seals.isOpen && clock.monotonicMs() - this.#startedMs > OPEN_WARNING_MS)
      return [{ code: 'sealsOpen', severity: 'warning' }];
    const [first] = ledger.state.findings;
    return first === undefined
      ? []
      : [{ code: 'sealBroken', severity: 'critical', sinceWallMs: first.wallMs }];
  }

  /** Does nothing while the store is unavailable, which has its own alarm. */
  async tick(): Promise<void> {
    const { seals, log } = this.#parts;
    let sending = Promise.resolve();
    try {
      await this.#followEpoch();
      if (seals.isOpen) await this.#finishUpgrade();
      await checkSeals(seals, (result) => {
        this.#note(result);
        sending = this.#sendWithheld(result);
      });
      await this.#protectTotpSecrets();
    } catch (error) {
      if (!isOperatingError(error)) throw error;
      log.debug({ err: error }, 'cannot check the sealed rows now');
    }
    await sending;
  }

  /** Applies another panel's message, and returns this panel's state. */
  receive({ isUpgraded, isCleared, withheld = [] }: PeerMessage): NodeSealsView {
    const { seals } = this.#parts;
    const { node, key, ledger } = seals.options;
    if (isUpgraded && seals.isOpen) ledger.change({ phase: 'upgraded' });
    if (isCleared === true) ledger.change({ findings: [] });
    for (const { body } of withheld.filter((one) => key.verify(one.body, one.seal) === 'valid')) {
      const version = JSON.parse(body) as RowVersion;
      if (isSealedTable(version.table)) ledger.accept(version);
    }
    const { phase, findings } = ledger.state;
    return { node, phase, findings, keyId: key.problem === undefined ? (key.cipher.ids[0] ?? '') : '' };
  }

  /** Sends a message to all panels, including this one. A panel of release 1.0 counts as silent. */
  async broadcast(
    message: Omit<PeerMessage, 'isUpgraded'> = {},
  ): Promise<{ readonly nodes: readonly NodeSealsView[]; readonly silentNodes: readonly string[] }> {
    const { seals, peers, backupHost } = this.#parts;
    const body = { ...message, isUpgraded: seals.options.ledger.state.phase === 'upgraded' };
    const ask = (nodeId: string): Promise<readonly NodeSealsView[]> =>
      peers.request({ nodeId, method: 'POST', path: '/api/peer/seals', body, timeoutMs: TIMEOUT_MS }).then(
        (view) => [view as NodeSealsView],
        () => [],
      );
    const nodes = [this.receive(body), ...(await Promise.all(backupHost.peerIds.map(ask))).flat()];
    return { nodes, silentNodes: backupHost.peerIds.filter((id) => !nodes.some(({ node }) => node === id)) };
  }

  /** @throws SEAL_KEYS_DIFFER, SEAL_NOT_REPAIRED, STORE_... */
  async clear(): Promise<void> {
    const keyIds = (await this.broadcast()).nodes.map(({ keyId }) => keyId);
    await removeForgeries(this.#parts.seals, keyIds);
    await this.broadcast({ isCleared: true });
  }

  /**
   * A promotion loses the last writes, so rows that the next epoch lacks are written back without an alarm. The store can
   * be one epoch ahead of a node that has just returned, but a writer must not be able to claim one promotion after another.
   */
  async #followEpoch(): Promise<void> {
    const { seals, store, commands } = this.#parts;
    const { ledger } = seals.options;
    const select = ['SELECT MAX(epoch) AS epoch FROM site_merges'] as const;
    const [row] = await store.readOnce(select).catch(ifDropped);
    const stored = Number(row?.['epoch']);
    if (!(stored > ledger.state.epoch)) return;
    const { own } = await commands.ask('node', 'drStatus').catch(() => ({ own: ledger.state }));
    const epoch = Math.min(Math.floor(stored), own.epoch + 1);
    if (epoch > ledger.state.epoch) ledger.change({ epoch });
  }

  async #finishUpgrade(): Promise<void> {
    const { seals, identity } = this.#parts;
    const { nodes, silentNodes } = await this.broadcast();
    const own = this.receive({ isUpgraded: nodes.some(({ phase }) => phase === 'upgraded') });
    const areAllReady =
      silentNodes.length === 0 && nodes.every(({ keyId }) => keyId !== '' && keyId === own.keyId);
    if (own.phase !== 'open' || !areAllReady) return;
    // An unfinished upgrade can still return every node to release 1.0. Only the leader is sure to know of it.
    const operations = await seals.read('operations', 'strong');
    if (
      operations.some(({ kind, state }) => kind === 'upgrade' && (state === 'running' || state === 'undoing'))
    )
      return;
    await sealPlainRows(seals);
    identity.audit('', 'rowsSealed', '', 'done', {});
    await this.broadcast();
  }

  #note({ findings }: CheckResult): void {
    const { seals, identity, log } = this.#parts;
    const { ledger } = seals.options;
    for (const finding of findings) {
      const { table, id, problem } = finding;
      const known = ledger.state.findings;
      if (known.length >= FINDINGS_MAX) return;
      if (known.some((one) => one.table === table && one.id === id && one.problem === problem)) continue;
      ledger.change({ findings: [...known, finding] });
      log.warn({ table, problem }, 'a sealed row was changed outside the panel; ignoring the change');
      identity.audit('', 'sealBroken', `${table} ${id}`, 'refused', { reason: problem });
    }
  }

  /** A writer can keep a revocation out of the store, so it also goes to the other panels directly. */
  async #sendWithheld({ withheld: versions }: CheckResult): Promise<void> {
    const { key } = this.#parts.seals.options;
    const all = versions
      .map((version) => JSON.stringify(version))
      .map((body) => ({ body, seal: key.seal(body) }));
    for (const batch of batchesOf(all, VERSIONS_PER_REQUEST)) await this.broadcast({ withheld: batch });
  }

  /** Moves the TOTP secrets of release 1.0 from the site data key, which other processes hold, to the seal key. */
  async #protectTotpSecrets(): Promise<void> {
    const { seals, identity, isTaskRunner } = this.#parts;
    const { ids } = seals.options.key.cipher;
    const isExposed = (stored: string): boolean => !ids.some((id) => stored.startsWith(`enc:${id}:`));
    const isDue = identity.options.cache.accounts.some(
      ({ totpKey }) => totpKey !== undefined && isExposed(totpKey),
    );
    if (isDue && !seals.isOpen && isTaskRunner())
      await reencryptSealed(seals, (field, stored) => field === 'accounts.totpKey' && isExposed(stored));
  }
}
