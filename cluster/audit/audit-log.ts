/** A node's part in the audit log: it proves, replicates, co-signs, searches and verifies (ADR 52). */
import { join } from 'node:path';
import { waitAtMost, type Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { every } from '../base/every.js';
import type { Job } from '../jobs/job.js';
import type { Credentials } from '../pki/credentials.js';
import type { StorePort } from '../store/store-port.js';
import type {
  AccessReport,
  AuditFilter,
  AuditPort,
  FoundEntry,
  LogProof,
  VerificationState,
} from './audit-port.js';
import { AuditStore } from './audit-store.js';
import type { AuditEntry, AuditProof, StoredEntry } from '../contracts/audit.js';
import { Auditor, isDamaged, type AuditorOptions } from './auditor.js';
import { collectEvidence } from './collect-evidence.js';
import { Cosigner, EARLIER_ROOTS_MAX } from './cosigner.js';
import { auditErrors } from './errors.js';
import { writeExport } from './export-file.js';
import { toLeafText, type LocalLog } from './local-log.js';
import { hashLeaf, proveConsistency, proveInclusion } from './merkle.js';
import { OwnHeads, type AuditPeer } from './own-heads.js';
import type { KnownHeads } from './peer-contract.js';
import { Replicator } from './replicator.js';
import { EntrySignatureChecker } from './entry-signature.js';
import { ACCESS_ACTIONS, toFoundEntry } from './verify-log.js';
import { findHeadSigners, nodeOfLog } from './verify-proof.js';

export interface AuditLogOptions {
  readonly siteId: string;
  readonly node: string;
  readonly local: LocalLog;
  /** Holds the heads of the other nodes and the replication position. */
  readonly folder: string;
  /** The panels of the other nodes. */
  readonly peers: readonly AuditPeer[];
  readonly vaults: AuditorOptions['vaults'];
  readonly store: StorePort;
  /** @throws PKI_UNREADABLE */
  readonly getCredentials: () => Promise<Credentials>;
  /** Whether heads are also signed with SM2 at the moment. Default: never. */
  readonly isSm?: () => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

export interface AuditAlarm {
  readonly code:
    | 'auditUnwritable'
    | 'auditNotReplicated'
    | 'auditForked'
    | 'auditDamaged'
    | 'auditNotVerified';
  readonly severity: 'critical' | 'warning';
  readonly params: Readonly<Record<string, string>>;
}

const COSIGNATURE_WAIT_MS = 1000;
const LOOKUP_WAIT_MS = 8000;
const ACCESSES_MAX = 500;
const CHECK_INTERVAL_MS = 5 * 60_000;
/** Shorter failures of the store have their own alarms. */
const FAILURE_GRACE_MS = 10 * 60_000;

const toHex = (hashes: readonly Buffer[]): readonly string[] => hashes.map((hash) => hash.toString('hex'));

function verificationAlarms(node: string, state: VerificationState): readonly AuditAlarm[] {
  const { report, acknowledged, failure } = state;
  const damaged = (report?.logs ?? [])
    .filter((log) => isDamaged(log) && !acknowledged.includes(log.logId))
    .map(({ logId, problem }): AuditAlarm => ({
      code: 'auditDamaged',
      severity: 'critical',
      params: { logId, index: String(problem?.index) },
    }));
  if (failure === null) return damaged;
  return [...damaged, { code: 'auditNotVerified', severity: 'warning', params: { node, detail: failure } }];
}

export class AuditLog implements AuditPort {
  readonly peerHandlers: AuditPort['peerHandlers'] = {
    cosignAuditHead: (request) => this.#cosigner.cosign(request),
    auditHeads: () => this.#readKnownHeads(),
    repairAuditLog: ({ logId }) => this.#repairOwn(logId),
  };
  readonly #options: AuditLogOptions;
  readonly #store: AuditStore;
  readonly #heads: OwnHeads;
  readonly #replicator: Replicator;
  readonly #cosigner: Cosigner;
  readonly #sources: AuditorOptions;
  readonly #auditor: Auditor;
  readonly #stopping = new AbortController();

  constructor(options: AuditLogOptions) {
    this.#options = options;
    const { node, local, folder, peers, vaults, getCredentials, isSm = () => false, clock, log } = options;
    const store = new AuditStore(options.store);
    const onCosigned = (): void => void this.#replicator.loop.run();
    this.#store = store;
    this.#heads = new OwnHeads({ local, peers, getCredentials, isSm, onCosigned, clock, log });
    this.#cosigner = new Cosigner({ path: join(folder, 'cosigned.json'), node, getCredentials, clock, log });
    this.#replicator = new Replicator({
      path: join(folder, 'replicated'),
      local,
      heads: this.#heads,
      store,
      node,
      peerIds: peers.map(({ id }) => id),
      getCredentials,
      clock,
      log,
    });
    const panels = [
      { id: node, readHeads: () => this.#readKnownHeads() },
      ...peers.map(({ id, ask }) => ({ id, readHeads: () => ask('auditHeads') })),
    ];
    this.#sources = { panels, vaults, store, getCredentials, clock };
    this.#auditor = new Auditor(this.#sources);
  }

  /** The job that imports the entries of other processes. */
  get inboxJob(): Job {
    return {
      name: 'audit-inbox',
      topics: ['audit_inbox'],
      pauseMs: 1000,
      run: () => this.#replicator.importInbox(),
    };
  }

  start(): void {
    const { local, clock } = this.#options;
    const loop = { clock, signal: this.#stopping.signal };
    local.onAppended = () => {
      void this.#heads.collect();
      void this.#replicator.loop.run();
    };
    void this.#heads.collect();
    void this.#replicator.importInbox();
    // A failure is kept in `verification`, and raises an alarm.
    every(CHECK_INTERVAL_MS, loop, () => this.#auditor.verify('new').catch(() => undefined));
  }

  /** Writes the waiting entries to the disk first, since a request to another node may delay the rest. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#options.local.flush();
    await Promise.all([this.#heads.stop(), this.#replicator.loop.stop()]);
    await this.#options.local.close();
  }

  getLogId(): string {
    return this.#options.local.getFile().logId;
  }

  readOwn(start: number, count: number): ReturnType<AuditPort['readOwn']> {
    const file = this.#options.local.getFile();
    const end = Math.min(file.size, start + count);
    const texts = start < end ? file.read(start, end) : [];
    return { size: file.size, entries: texts.map((text) => JSON.parse(text) as AuditEntry) };
  }

  append(entry: AuditEntry): void {
    this.#options.local.append(entry);
  }

  async appendProven(entry: AuditEntry, fromSize: number): Promise<AuditProof> {
    const { local, getCredentials, clock } = this.#options;
    await getCredentials();
    const { logId, size, readSubtree } = local.getFile();
    if (fromSize > size) throw auditErrors.AUDIT_ROLLED_BACK({ logId });
    const index = await local.appendDurably(entry);
    await waitAtMost(clock, COSIGNATURE_WAIT_MS, this.#heads.collect(index + 1));
    // Otherwise a forked log would look like one whose co-signers are down, and the vault would co-sign it.
    if (this.#heads.isRefused) throw auditErrors.AUDIT_ROLLED_BACK({ logId });
    const { cosigned } = this.#heads;
    const signedHead =
      cosigned !== undefined && cosigned.head.size > index ? cosigned : await this.#heads.sign();
    return {
      entry: JSON.parse(toLeafText(entry)) as AuditEntry,
      index,
      inclusion: toHex(proveInclusion(readSubtree, index, signedHead.head.size)),
      signedHead,
      consistency: { fromSize, path: toHex(proveConsistency(readSubtree, fromSize, signedHead.head.size)) },
    };
  }

  async proveLog(fromSize: number, index = Infinity): Promise<LogProof> {
    const signedHead = await this.#heads.sign();
    const { size } = signedHead.head;
    const file = this.#options.local.getFile();
    const consistency = (): LogProof['consistency'] => ({
      fromRootHash: file.rootAt(fromSize),
      path: toHex(proveConsistency(file.readSubtree, fromSize, size)),
    });
    const included = (): LogProof['included'] => ({
      entry: JSON.parse(file.read(index, index + 1).join('')) as AuditEntry,
      path: toHex(proveInclusion(file.readSubtree, index, size)),
    });
    return {
      signedHead,
      consistency: fromSize <= size ? consistency() : undefined,
      included: index < size ? included() : undefined,
    };
  }

  async search(filter: AuditFilter): Promise<readonly FoundEntry[]> {
    const found = await this.#store.search(filter);
    const checks = new Map<string, (entry: StoredEntry) => boolean>();
    for (const logId of new Set(found.map((entry) => entry.logId)))
      checks.set(logId, await this.#readCheck(logId));
    return found.map((entry) => toFoundEntry(entry, checks.get(entry.logId)?.(entry) === true));
  }

  async findAccesses(callId: string): Promise<AccessReport> {
    const report =
      (await waitAtMost(this.#options.clock, LOOKUP_WAIT_MS, this.#auditor.verify('new'))) ?? null;
    // The search adds the accesses that follow a problem in their log.
    const found = await Promise.all(
      ACCESS_ACTIONS.map((action) => this.search({ action, subject: callId, limit: ACCESSES_MAX })),
    );
    const all = [...found.flat(), ...this.#auditor.findAccesses(callId)];
    const unique = new Map(all.map((entry) => [`${entry.logId} ${String(entry.index)}`, entry]));
    return { accesses: [...unique.values()].toSorted((a, b) => b.wallMs - a.wallMs), report };
  }

  get verification(): VerificationState {
    return this.#auditor.state;
  }

  /** Whether the logs have been verified, and no damage is left that a repair of the store could undo. */
  async isSound(): Promise<boolean> {
    const { logs } = await this.#auditor.verify('new');
    return logs.every((log) => !isDamaged(log) || this.#auditor.state.acknowledged.includes(log.logId));
  }

  async verify(): Promise<void> {
    const { log } = this.#options;
    try {
      for (const { logId, problem } of (await this.#auditor.verify('all')).logs.filter(isDamaged))
        log.error({ logId, problem }, 'an audit log in the store failed its verification');
    } catch (error) {
      log.warn({ err: error }, 'cannot verify the audit log');
    }
  }

  async openExport(): Promise<AsyncIterable<string>> {
    const credentials = await this.#options.getCredentials();
    return writeExport(this.#options.siteId, await collectEvidence(this.#sources), this.#store, credentials);
  }

  async repair(logId: string): Promise<void> {
    const peer = this.#options.peers.find(({ id }) => id === nodeOfLog(logId));
    await (peer === undefined ? this.#repairOwn(logId) : peer.ask('repairAuditLog', { logId }));
  }

  alarms(): readonly AuditAlarm[] {
    const { node, local } = this.#options;
    const alarms: AuditAlarm[] = [];
    const add = (
      code: AuditAlarm['code'],
      severity: AuditAlarm['severity'],
      params: AuditAlarm['params'],
    ): void => {
      alarms.push({ code, severity, params });
    };
    const diskProblem = local.failure ?? this.#cosigner.diskProblem;
    const failure = this.#replicator.loop.findFailure(FAILURE_GRACE_MS);
    if (diskProblem !== undefined) add('auditUnwritable', 'critical', { node, detail: diskProblem });
    else if (failure !== undefined) add('auditNotReplicated', 'warning', { node, detail: failure });
    for (const logId of [
      ...this.#cosigner.conflictingLogIds,
      ...(this.#heads.isRefused ? [this.getLogId()] : []),
    ])
      add('auditForked', 'critical', { node: nodeOfLog(logId), logId });
    return [...alarms, ...verificationAlarms(node, this.#auditor.state)];
  }

  async #readKnownHeads(): Promise<KnownHeads> {
    const { local, node } = this.#options;
    await local.flush();
    const [own, remembered] = await Promise.all([this.#heads.sign(), this.#cosigner.remembered()]);
    const length = this.#heads.isRefused ? Math.min(own.head.size, EARLIER_ROOTS_MAX) : 0;
    const ownRoots = Array.from({ length }, (_, back) => own.head.size - back).map((size) => ({
      cosigner: `admin.${node}`,
      size,
      rootHash: local.getFile().rootAt(size),
    }));
    return { own, storedSize: this.#replicator.storedSize, ownRoots, remembered };
  }

  /** Returns a function that tells whether an entry of the log is signed, and is covered by a signed head. */
  async #readCheck(logId: string): Promise<(entry: StoredEntry) => boolean> {
    const { ca } = await this.#options.getCredentials();
    const heads = (await this.#store.readNewestHeads(logId))
      .map((signed) => ({ ...signed, cosignatures: [] }))
      .filter(
        (signed) => signed.head.logId === logId && findHeadSigners(ca, signed).ownerCertificate !== undefined,
      );
    const signatures = new EntrySignatureChecker(
      logId,
      heads.map(({ signature }) => signature.certificate),
    );
    // The node has signed both branches of a fork.
    const problem = this.#auditor.state.report?.logs.find((one) => one.logId === logId)?.problem;
    const end = Math.min(
      Math.max(0, ...heads.map(({ head }) => head.size)),
      problem?.kind === 'forked' ? problem.index : Infinity,
    );
    return ({ index, seal, text }) => index < end && signatures.findIndex(seal, hashLeaf(text)) === index;
  }

  async #repairOwn(logId: string): Promise<{ readonly done: true }> {
    const refuse = (problem: string): Error => auditErrors.AUDIT_NOT_REPAIRABLE({ logId, problem });
    if (logId !== this.getLogId()) throw refuse('no node has it on its disk');
    // A disk that was rolled back must not overwrite the history in the store.
    const { size } = this.#options.local.getFile();
    await this.#heads.collect(size);
    const isConfirmed = this.#options.peers.length === 0 || (this.#heads.cosigned?.head.size ?? -1) >= size;
    if (!isConfirmed || this.#heads.isRefused) throw refuse('no other node confirms the copy on the disk');
    await this.#replicator.repair();
    return { done: true };
  }
}
