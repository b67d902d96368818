/** A panel with two real vaults, three real archives and a real store. The panel and the vaults share a fake clock. */
import { isOperatingError } from '#cluster/base/errors.js';
import { createClient, type Client, type Contract } from '#cluster/base/contract.js';
import type { ArchiveContract, RetentionClass } from '#cluster/contracts/recorder.js';
import type { KeyVaultContract } from '#cluster/contracts/key-vault.js';
import { pkiErrors } from '#cluster/pki/errors.js';
import { confirmClock } from '#cluster/store/clock-guard.js';
import { Store } from '#cluster/store/store.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { ApiResponse, Body, ContractKey } from '#web-admin/http/contract.js';
import type { ErrorBody } from '#web-admin/http/endpoint.js';
import { findSchemaMismatches } from '../panel/find-schema-mismatches.js';
import { openPanel, type OpenedPanel, type PanelSetup } from '../panel/open-panel.js';
import { assert, type TestContext } from '../spec.js';
import { ArchiveNodes } from '../store/archive-nodes.js';
import { openRqlitedStore } from '../store/test-store.js';
import { createApprover, type TestApprover } from '../vault/test-approver.js';
import { peerVaultOf, type TestVault } from '../vault/test-vault.js';
import { DAY_MS, VaultScene, type TestPart } from '../vault/vault-scene.js';
import { notYet, waitFor } from '../wait.js';
import { ArchiveSite } from './archive-site.js';

export interface RecordedPart extends TestPart {
  readonly callId: string;
  readonly partId: string;
}

interface RequestInput<K extends ContractKey> {
  readonly params?: Readonly<Record<string, string>>;
  readonly body?: Body<K>;
}

/** A user with one role and a browser key, which is not enrolled yet. */
export interface User {
  readonly accountId: string;
  readonly key: TestApprover;
  /** Rejects with the error's code as its message. Checks JSON responses against the API contract. */
  readonly ask: <K extends ContractKey>(key: K, input?: RequestInput<K>) => Promise<ApiResponse<K>>;
  readonly enrol: () => Promise<unknown>;
}

/** Runs around each request of the panel. `target` is a vault ID, a node ID or `store`. */
export type Interceptor = (target: string, method: string, send: () => Promise<unknown>) => Promise<unknown>;

export const PASS: Interceptor = (_target, _method, send) => send();

export function unreachable(peer: string): Error {
  return pkiErrors.PKI_PEER_UNREACHABLE({ peer, address: 'test', problem: 'cut off' });
}

export class CustodySite {
  readonly scene = new VaultScene();
  readonly vaults: TestVault[] = [];
  archives!: ArchiveSite;
  panel!: OpenedPanel;
  intercept = PASS;
  #archiveDays = 60;
  store!: StorePort;
  /** The panel reads the archive of closed records through their node `a`. */
  records!: ArchiveNodes;

  /** @param isDemoLogin Makes the vaults pin every key at once. */
  static async open(
    t: TestContext,
    isDemoLogin = true,
    setup: Pick<PanelSetup, 'dataFolder' | 'archiveFolder' | 'attachmentFolder'> = {},
  ): Promise<CustodySite> {
    const site = new CustodySite();
    const client = await openRqlitedStore(t);
    await applyMigrations(client, { nowWallMs: 0, deadlineMs: 10_000 });
    site.store = client;
    site.records = new ArchiveNodes(t, client, ['a']);
    site.archives = await ArchiveSite.open(t, ['a', 'b', 'd'], client);
    for (const [vaultId, id] of [
      ['v', 'w'],
      ['w', 'v'],
    ] as const) {
      const peerVault = peerVaultOf(id, () => site.vault(id).panel);
      site.vaults.push(await site.scene.startVault(t, { vaultId, siteId: 'box', peerVault, isDemoLogin }));
    }
    site.panel = await openPanel({
      ...setup,
      clock: site.scene.clock,
      database: {
        archive: site.records.node('a').store.archive!,
        execute: (...args) =>
          site.intercept('store', 'execute', () => client.execute(...args)) as Promise<void>,
        query: (...args) => site.intercept('store', args[1], () => client.query(...args)) as Promise<never>,
      },
      vaults: site.vaults.map(({ vaultId, panel }) => site.#host<KeyVaultContract>(vaultId, panel)),
      archives: site.archives.nodes.map(({ id, ask }) => site.#host<ArchiveContract>(id, ask)),
    });
    await site.panel.server.ready();
    return site;
  }

  #host<C extends Contract>(id: string, client: Client<C>) {
    const send = client as Client<Contract>;
    const ask = createClient<C>((method, params) => this.intercept(id, method, () => send(method, params)));
    return { id, location: 'site', ask };
  }

  vault(id: string): TestVault {
    return this.vaults.find(({ vaultId }) => vaultId === id)!;
  }

  /** Makes vaults or nodes unreachable for the panel, and all others reachable. */
  async cutOff(...targets: readonly string[]): Promise<void> {
    this.intercept = (target, _method, send) =>
      targets.includes(target) ? Promise.reject(unreachable(target)) : send();
    await this.panel.vaults.refresh();
  }

  /** Advances the clock, and lets the vaults generate the keys of the new quarter. Sessions expire. */
  async passDays(days: number): Promise<void> {
    this.scene.clock.jumpWall(days * DAY_MS);
    await confirmClock(new Store(this.store, this.scene.clock), this.scene.clock);
    for (const vault of this.vaults) await vault.maintain();
    await this.panel.vaults.refresh();
  }

  /** Moves what is old enough to the archive. The recorders' IDs have the real date, so that must have passed too. */
  async archiveRecords(): Promise<void> {
    // The archiver rests for an hour after a pass, so each one needs a later time.
    this.#archiveDays += 1;
    const wallMs = Math.max(this.scene.clock.wallMs(), Date.now());
    await this.records.travelTo(wallMs + this.#archiveDays * DAY_MS);
    await this.records.settle();
    await this.records.travelTo(this.scene.clock.wallMs());
  }

  runTask(name: string): Promise<unknown> {
    return this.panel.tasks.find((task) => task.name === name)!.run();
  }

  async alarms(): Promise<readonly string[]> {
    const { alarms } = await this.panel.live.snapshot();
    return alarms.map(({ code, params }) => `${code} ${params?.['detail'] ?? ''}`.trim());
  }

  async logIn(role: string): Promise<User> {
    const { server, identity, headers, logIn } = this.panel;
    const cookie = await logIn([role]);
    const { accountId } = (await identity.findSession(cookie.slice(cookie.indexOf('=') + 1)))!.account;
    const key = createApprover(accountId);
    const ask: User['ask'] = async (route, { params = {}, body } = {}) => {
      const [method = '', path = ''] = route.split(' ');
      const response = await server.inject({
        method: method as 'POST',
        url: path.replaceAll(/:(\w+)/g, (_, name: string) => params[name]!),
        headers: headers(cookie),
        ...(body === undefined ? {} : { payload: body as object }),
      });
      if (response.statusCode !== 200) throw new Error(response.json<{ error: ErrorBody }>().error.code);
      if (!String(response.headers['content-type']).includes('json')) return response.body as never;
      assert.equal(findSchemaMismatches(route, response.json()), []);
      return response.json();
    };
    const body = { kind: 'browserKey', key: key.credential.publicKey, label: 'desk' } as const;
    return { accountId, key, ask, enrol: () => ask('POST /api/approval-keys', { body }) };
  }

  /** Records a part now, and waits until every node has it and has indexed it. */
  async record(
    retentionClass: RetentionClass,
    {
      callId = this.archives.nextId(),
      vaults = this.vaults,
    }: { callId?: string; vaults?: readonly TestVault[] } = {},
  ): Promise<RecordedPart> {
    const recorded = await this.scene.record(vaults, 'call-1', retentionClass);
    const part = this.archives.node('a').record({ callId, retentionClass, keyPackets: recorded.keyPackets });
    for (const [seq, segment] of recorded.segments.entries()) {
      const startWallMs = this.scene.clock.wallMs() + 2000 * seq;
      part.writer.append({ seq, startWallMs, durationMs: 2000, data: Buffer.from(segment, 'base64') });
    }
    part.end();
    await waitFor(
      'every node has indexed the part',
      async () => {
        const sql = 'SELECT holder FROM recording_copies WHERE part_id = ?';
        const rows = await this.store.query([sql, part.ids.partId], 'weak', 10_000);
        return rows.length === this.archives.nodes.length || notYet(rows);
      },
      { deadlineMs: 30_000 },
    );
    return { ...recorded, ...part.ids };
  }

  /** Checks that both vaults release the keys for the packets of every node, and that the audio decrypts. */
  async assertPlays(part: RecordedPart): Promise<void> {
    const { callId, partId } = part;
    for (const node of this.archives.nodes) {
      const stored = (await node.ask('parts', { callId })).parts.find(
        ({ manifest }) => manifest.partId === partId,
      );
      const { segments } = await node.ask('segments', { callId, partId, fromSeq: 0, count: 60 });
      for (const vault of this.vaults) {
        const keyPacket = stored!.keyPackets.find(({ vaultId }) => vaultId === vault.vaultId)!;
        await this.scene.assertPlays(vault, { ...part, segments }, keyPacket, { grant: { siteId: 'box' } });
      }
    }
  }

  /** Returns the nodes that still have the call. */
  async holdersOf({ callId }: RecordedPart): Promise<readonly string[]> {
    const found = await Promise.all(this.archives.nodes.map(({ ask }) => ask('parts', { callId })));
    return this.archives.nodes.filter((_, index) => found[index]!.parts.length > 0).map(({ id }) => id);
  }

  /** Returns the vaults that would decrypt a backup of the part as it was recorded. */
  async decryptersOf(part: RecordedPart): Promise<readonly string[]> {
    const decrypters: string[] = [];
    for (const keyPacket of part.keyPackets) {
      try {
        await this.scene.assertPlays(this.vault(keyPacket.vaultId), part, keyPacket, {
          grant: { siteId: 'box' },
        });
        decrypters.push(keyPacket.vaultId);
      } catch (error) {
        if (!isOperatingError(error, 'VAULT_REFUSED')) throw error;
      }
    }
    return decrypters;
  }
}
