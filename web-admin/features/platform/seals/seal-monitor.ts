/** Checks the sealed rows regularly, and raises the alarms. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { method, type ParamsOf } from '#cluster/base/contract.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { batchesOf } from '#cluster/base/lists.js';
import { array, boolean, object, optional, string } from '#cluster/base/params.js';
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
import type { NodeSealsView } from './schemas.js';

export const PEER_CONTRACT = {
  exchangeSeals: method({
    isCleared: optional(boolean),
    withheld: optional(array(object({ body: string, seal: string }))),
  }).returns<NodeSealsView>(),
};

type PeerMessage = ParamsOf<typeof PEER_CONTRACT.exchangeSeals>;

const FINDINGS_MAX = 100;
const VERSIONS_PER_REQUEST = 200;

export class SealMonitor {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  alarms(): readonly FeatureAlarm[] {
    const { node, key, ledger } = this.#parts.seals.options;
    if (key.problem !== undefined)
      return [{ code: 'sealKeyMissing', severity: 'critical', params: { node, detail: key.problem } }];
    const [first] = ledger.state.findings;
    return first === undefined
      ? []
      : [{ code: 'sealBroken', severity: 'critical', sinceWallMs: first.wallMs }];
  }

  /** A step that fails does not stop the others. An unavailable store has its own alarm. */
  async tick(): Promise<void> {
    const { seals, log } = this.#parts;
    let sending = Promise.resolve();
    const steps = [
      () => this.#followEpoch(),
      () => this.#collectRefusals(),
      () =>
        checkSeals(seals, (result) => {
          for (const finding of result.findings) this.#note(finding);
          sending = this.#sendWithheld(result);
        }),
      () =>
        checkSettings(seals, (finding) => {
          this.#note(finding);
        }),
      () => this.#protectTotpSecrets(),
    ];
    for (const step of steps)
      await step().catch((error: unknown) => {
        if (!isOperatingError(error)) throw error;
        log.debug({ err: error }, 'cannot check the sealed rows now');
      });
    await sending;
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
    const { findings } = ledger.state;
    return {
      node,
      findings,
      keyId: key.problem === undefined ? (key.cipher.ids[0] ?? '') : '',
    };
  }

  /** Sends a message to all panels, including this one. */
  async broadcast(
    message: PeerMessage = {},
  ): Promise<{ readonly nodes: readonly NodeSealsView[]; readonly silentNodes: readonly string[] }> {
    const { peers, backupHost } = this.#parts;
    const ask = (nodeId: string): Promise<readonly NodeSealsView[]> =>
      peers.command(nodeId, 'admin', 'exchangeSeals', message).then(
        (view) => [view],
        () => [],
      );
    const nodes = [this.receive(message), ...(await Promise.all(backupHost.peerIds.map(ask))).flat()];
    return { nodes, silentNodes: backupHost.peerIds.filter((id) => !nodes.some(({ node }) => node === id)) };
  }

  /** @throws SEAL_KEYS_DIFFER, SEAL_NOT_REPAIRED, STORE_... */
  async clear(): Promise<void> {
    const keyIds = (await this.broadcast()).nodes.map(({ keyId }) => keyId);
    const { seals } = this.#parts;
    await removeForgeries(seals, keyIds);
    await removeForgedRows(seals);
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

  /** Turns the values that this node's panel and business process have refused into findings. */
  async #collectRefusals(): Promise<void> {
    const { seals, commands } = this.#parts;
    // A business process that is down has its own alarm.
    const { refusals } = await commands.ask('business', 'takeRefusals').catch(() => ({ refusals: [] }));
    for (const { table, id } of [...refusals, ...seals.options.dataKey.takeRefusals()])
      this.#note({ table, id, problem: 'forged' });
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

declare module '#web-admin/site-state/commands-port.js' {
  interface FeatureCommands extends Readonly<typeof PEER_CONTRACT> {}
}
