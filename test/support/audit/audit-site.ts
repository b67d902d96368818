/** The audit logs of several nodes in one process, with real files and a real store. */
import { join } from 'node:path';
import { AuditLog } from '#cluster/audit/audit-log.js';
import type { LogProblem } from '#cluster/audit/audit-port.js';
import { LocalLog } from '#cluster/audit/local-log.js';
import { AUDIT_PEER_CONTRACT, type AuditPeerContract } from '#cluster/audit/peer-contract.js';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { systemRng } from '#cluster/base/rng.js';
import { createClient, implement } from '#cluster/base/contract.js';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { VaultStatus } from '#cluster/contracts/key-vault.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { createTestCa } from '../pki/test-credentials.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';
import { waitFor } from '../wait.js';

const NODES = ['a', 'b'];
const clock = new RealClock();
const log = openLog({ name: 'admin', destination: { write: () => undefined } });
const overTheWire = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

export const issue = createTestCa();

export function exampleEntry(subject: string, action = 'recordingAccessed'): AuditEntry {
  return {
    entryId: `id-${subject}`,
    node: 'a',
    wallMs: 1000,
    actor: 'wang',
    action,
    subject,
    outcome: 'done',
    detail: {},
  };
}

export class AuditSite {
  readonly folder: string;
  vaultHeads: VaultStatus['auditHeads'] = [];
  isStoreDown = false;
  isSm = false;
  /** Issues the certificates of the nodes that start from now on. */
  issue = issue;
  readonly #store: StorePort;
  readonly #nodes = new Map<string, AuditLog>();

  constructor(t: TestContext, store: StorePort) {
    this.folder = makeFolder(t);
    this.#store = store;
    t.defer(() => Promise.all(NODES.map((id) => this.stop(id))));
  }

  /** @throws If the node is stopped. */
  node(id: string): AuditLog {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`node ${id} is down`);
    return node;
  }

  async start(id: string): Promise<AuditLog> {
    const folder = join(this.folder, id);
    const credentials = this.issue(`admin.${id}`);
    const node = new AuditLog({
      siteId: 'test',
      node: id,
      folder,
      local: await LocalLog.open({ folder: join(folder, 'log'), node: id, clock, rng: systemRng(), log }),
      peers: NODES.filter((other) => other !== id).map((other) => ({
        id: other,
        ask: createClient<AuditPeerContract>(async (method, params) =>
          overTheWire(
            await implement(
              AUDIT_PEER_CONTRACT,
              this.node(other).peerHandlers,
              ({ field }) => new Error(field),
            )[method]!(overTheWire(params)),
          ),
        ),
      })),
      vaults: [{ id: 'v', readHeads: async () => this.vaultHeads }],
      store: {
        execute: (...args) =>
          this.isStoreDown ? Promise.reject(new Error('no quorum')) : this.#store.execute(...args),
        query: (...args) => this.#store.query(...args),
      },
      getCredentials: async () => credentials,
      isSm: () => this.isSm,
      clock,
      log,
    });
    this.#nodes.set(id, node);
    node.start();
    return node;
  }

  async stop(id: string): Promise<void> {
    const node = this.#nodes.get(id);
    this.#nodes.delete(id);
    await node?.stop();
  }

  /** Appends accesses to the log of node a, one head each, and waits until they and their last co-signature are stored. */
  async append(...subjects: readonly string[]): Promise<void> {
    for (const subject of subjects) {
      const { head, cosignatures } = (await this.node('a').appendProven(exampleEntry(subject), 0)).signedHead;
      if (subject !== subjects.at(-1)) continue;
      const sql = 'SELECT 1 AS found FROM audit_heads WHERE root_hash = ? AND cosignatures = ?';
      const find = () => this.#store.query([sql, head.rootHash, cosignatures.length], 'none', 5000);
      await waitFor('the entries are stored', async () => (await find()).length > 0, { intervalMs: 10 });
    }
  }

  /** Verifies on a node, and returns the problem of one log as text, such as `edited 3`. */
  async verify(id: string, logId: string): Promise<string> {
    await this.node(id).verify();
    const { report, failure } = this.node(id).verification;
    return failure ?? describeProblem(report?.logs.find((one) => one.logId === logId)?.problem);
  }
}

export function describeProblem(problem: LogProblem | null | undefined): string {
  if (problem === undefined) return 'not listed';
  if (problem === null) return 'intact';
  return `${problem.kind} ${[...new Set([problem.index, problem.lastIndex])].join('-')}`;
}
