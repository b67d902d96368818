/** Checks the sealed rows regularly, raises the alarms, and ends the adoption after an upgrade from release 1.1. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { batchesOf } from '#cluster/base/lists.js';
import { adopt, endAdoption, mayBeAdopted } from '#cluster/store/seals/adoption.js';
import { checkSettings, removeForgedRows } from '#cluster/store/seals/check-settings.js';
import type { SealFinding } from '#cluster/store/seals/ledger.js';
import type { RowVersion } from '#cluster/store/seals/row-version.js';
import {
  checkSeals,
  reencryptSealed,
  removeForgeries,
  type CheckResult,
} from '#cluster/store/seals/seal-upkeep.js';
import { isSealedTable } from '#cluster/store/seals/sealed-tables.js';
import { ifDropped } from '#cluster/store/seals/seals.js';
import type { Parts } from './feature.js';
import type { NodeSealsView, PeerMessage } from './schemas.js';

const TIMEOUT_MS = 3000;
const FINDINGS_MAX = 100;
const VERSIONS_PER_REQUEST = 200;
/** Longer than a rolling upgrade. */
const OPEN_WARNING_MS = 2 * 3_600_000;
/** Until the first adoption, the business process refuses valid rows. Those refusals must have been collected. */
const ADOPTION_MS_MIN = 30_000;

export class SealMonitor {
  readonly #parts: Parts;
  readonly #startedMs: number;
  #firstAdoptedMs: number | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#startedMs = parts.clock.monotonicMs();
  }

  alarms(): readonly FeatureAlarm[] {
    const { seals, clock } = this.#parts;
    const { node, key, ledger } = seals.options;
    if (key.problem !== undefined)
      return [{ code: 'sealKeyMissing', severity: 'critical', params: { node, detail: key.problem } }];
    const [first] = ledger.state.findings;
    if (first !== undefined) return [{ code: 'sealBroken', severity: 'critical', sinceWallMs: first.wallMs }];
    const isLate = seals.isAdopting && clock.monotonicMs() - this.#startedMs > OPEN_WARNING_MS;
    return isLate ? [{ code: 'sealsOpen', severity: 'warning' }] : [];
  }

  /** A step that fails does not stop the others. An unavailable store has its own alarm. */
  async tick(): Promise<void> {
    const { seals, log } = this.#parts;
    let sending = Promise.resolve();
    const steps = [
      () => this.#followEpoch(),
      () => this.#collectRefusals(),
      () => this.adopt(),
      () =>
        checkSeals(seals, (result) => {
          for (const finding of result.findings) this.#note(finding);
          sending = this.#sendWithheld(result);
        }),
      () => this.#checkSettings(),
      () => this.#protectTotpSecrets(),
    ];
    for (const step of steps)
      await step().catch((error: unknown) => {
        if (!isOperatingError(error)) throw error;
        log.debug({ err: error }, 'cannot check the sealed rows now');
      });
    await sending;
  }

  /**
   * Adopts the rows of release 1.1, for the last time once no node can write them any more.
   * @throws STORE_..., DATA_KEY_MISSING, SEAL_KEY_MISSING
   */
  async adopt(): Promise<void> {
    const { seals, identity, clock } = this.#parts;
    if (!seals.isAdopting) return;
    const { nodes, silentNodes } = await this.broadcast();
    if (nodes.every(({ phase }) => phase !== 'adopted')) {
      const isLast = silentNodes.length === 0 && (await this.#hasUpgradeEnded(nodes));
      await adopt(seals);
      this.#firstAdoptedMs ??= clock.monotonicMs();
      if (!isLast) return;
      identity.audit('', 'rowsSealed', '', 'done', {});
    } else await this.#collectRefusals();
    await endAdoption(seals);
  }

  /** Applies another panel's message, and returns this panel's state. */
  receive({ isCleared, withheld = [] }: PeerMessage): NodeSealsView {
    const { seals } = this.#parts;
    const { node, key, ledger } = seals.options;
    if (isCleared === true) ledger.change({ findings: [] });
    for (const { body } of withheld.filter((one) => key.verify(one.body, one.seal) === 'valid')) {
      const version = JSON.parse(body) as RowVersion;
      if (isSealedTable(version.table)) ledger.accept(version);
    }
    const { phase, findings } = ledger.state;
    return {
      node,
      phase,
      checksProofs: true,
      findings,
      keyId: key.problem === undefined ? (key.cipher.ids[0] ?? '') : '',
    };
  }

  /** Sends a message to all panels, including this one. */
  async broadcast(
    message: Omit<PeerMessage, 'isUpgraded'> = {},
  ): Promise<{ readonly nodes: readonly NodeSealsView[]; readonly silentNodes: readonly string[] }> {
    const { peers, backupHost } = this.#parts;
    const body = { ...message, isUpgraded: true };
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
    const { seals } = this.#parts;
    await removeForgeries(seals, keyIds);
    // Until then, a row without a proof may be one that release 1.1 has just written.
    if (!seals.isAdopting) await removeForgedRows(seals);
    await this.#collectRefusals();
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
    const stored = Number(row?.epoch);
    if (!(stored > ledger.state.epoch)) return;
    const { own } = await commands.ask('node', 'drStatus').catch(() => ({ own: ledger.state }));
    const epoch = Math.min(Math.floor(stored), own.epoch + 1);
    if (epoch > ledger.state.epoch) ledger.change({ epoch });
  }

  async #hasUpgradeEnded(nodes: readonly NodeSealsView[]): Promise<boolean> {
    const { seals, clock } = this.#parts;
    const [own] = nodes;
    const areAllReady = nodes.every(
      ({ checksProofs, keyId }) => checksProofs === true && keyId !== '' && keyId === own?.keyId,
    );
    if (!areAllReady || clock.monotonicMs() < (this.#firstAdoptedMs ?? Infinity) + ADOPTION_MS_MIN)
      return false;
    // An unfinished upgrade can still return every node to release 1.1. Only the leader is sure to know of it.
    return (await seals.read('operations', 'strong')).every(
      ({ kind, state }) => kind !== 'upgrade' || (state !== 'running' && state !== 'undoing'),
    );
  }

  async #checkSettings(): Promise<void> {
    const { seals } = this.#parts;
    if (seals.isAdopting) return;
    await checkSettings(seals, (finding) => {
      this.#note(finding);
    });
  }

  /** Turns the values that this node's panel and business process have refused into findings. */
  async #collectRefusals(): Promise<void> {
    const { seals, commands } = this.#parts;
    // A business process that is down has its own alarm.
    const { refusals } = await commands.ask('business', 'takeRefusals').catch(() => ({ refusals: [] }));
    for (const { table, id } of [...refusals, ...seals.options.dataKey.takeRefusals()]) {
      if (!mayBeAdopted(seals, table)) this.#note({ table, id, problem: 'forged' });
    }
  }

  #note({ table, id, problem }: Omit<SealFinding, 'wallMs'>): void {
    const { seals, identity, clock, log } = this.#parts;
    const { ledger } = seals.options;
    const known = ledger.state.findings;
    if (known.length >= FINDINGS_MAX) return;
    if (known.some((one) => one.table === table && one.id === id && one.problem === problem)) return;
    ledger.change({ findings: [...known, { table, id, problem, wallMs: Math.floor(clock.wallMs()) }] });
    log.warn({ table, problem }, 'a protected row was changed outside Wardline; ignoring the change');
    identity.audit('', 'sealBroken', `${table} ${id}`, 'refused', { reason: problem });
  }

  /** A writer can keep a revocation out of the store, so it also goes to the other panels directly. */
  async #sendWithheld({ withheld: versions }: CheckResult): Promise<void> {
    const { key } = this.#parts.seals.options;
    const all = versions
      .map((version) => JSON.stringify(version))
      .map((body) => ({ body, seal: key.seal(body) }));
    for (const batch of batchesOf(all, VERSIONS_PER_REQUEST)) await this.broadcast({ withheld: batch });
  }

  /** Moves the TOTP secrets of a restored backup from the site data key, which other processes hold, to the seal key. */
  async #protectTotpSecrets(): Promise<void> {
    const { seals, identity, isTaskRunner } = this.#parts;
    const { ids } = seals.options.key.cipher;
    const isExposed = (stored: string): boolean => !ids.some((id) => stored.startsWith(`enc:${id}:`));
    const isDue = identity.options.cache.accounts.some(
      ({ totpKey }) => totpKey !== undefined && isExposed(totpKey),
    );
    if (isDue && isTaskRunner())
      await reencryptSealed(seals, (field, stored) => field === 'accounts.totpKey' && isExposed(stored));
  }
}
