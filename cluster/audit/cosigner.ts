/** Co-signs the heads of other nodes' logs, and remembers them on this node's disk. */
import type { Clock } from '../base/clock.js';
import { describeErrorChain } from '../base/errors.js';
import type { Log } from '../base/log.js';
import { withoutRetiredCas } from '../base/ca-file.js';
import { createSerialQueue } from '../base/serial-queue.js';
import type { Credentials } from '../pki/credentials.js';
import { pkiErrors } from '../pki/errors.js';
import type { SignedHead, TreeHead } from '../contracts/audit.js';
import { findFileText, replaceFile } from '../base/durable-file.js';
import { auditErrors } from './errors.js';
import { isConsistent } from './merkle.js';
import type { CosignAnswer, RememberedLog } from './peer-contract.js';
import { findHeadSigners, signHead } from './verify-proof.js';

export interface CosignerOptions {
  readonly path: string;
  readonly node: string;
  readonly getCredentials: () => Promise<Credentials>;
  readonly clock: Clock;
  readonly log: Log;
}

interface CosignRequest {
  readonly signedHead: SignedHead;
  readonly fromSize: number;
  readonly path: readonly string[];
}

export const EARLIER_ROOTS_MAX = 200;
const CONFLICTS_MAX = 8;
/** A node keeps offering a conflicting head until it starts a new log. */
const CONFLICT_ALARM_MS = 3_600_000;

function decide(
  last: TreeHead | undefined,
  { signedHead, fromSize, path }: CosignRequest,
): CosignAnswer['kind'] {
  const { head } = signedHead;
  if (last === undefined) return 'signed';
  // A smaller head that was also signed earlier is a delayed request, not a rollback.
  if (head.size < last.size) return head.wallMs <= last.wallMs ? 'stale' : 'conflict';
  if (fromSize !== last.size) return 'stale';
  return isConsistent(last, head, path) ? 'signed' : 'conflict';
}

function retiredOf(known: RememberedLog | undefined, { signature }: SignedHead): readonly SignedHead[] {
  const heads = known === undefined ? [] : [...(known.retired ?? []), known.newest];
  return heads.filter((one) => one.signature.certificate !== signature.certificate);
}

export class Cosigner {
  readonly #options: CosignerOptions;
  /** When each log last offered a conflicting head. */
  readonly #conflictWallMs = new Map<string, number>();
  #logs: Promise<readonly RememberedLog[]> | undefined;
  readonly #inTurn = createSerialQueue();
  #diskProblem: string | undefined;

  constructor(options: CosignerOptions) {
    this.#options = options;
  }

  /** Set while the remembered heads cannot be read or written. Nothing is co-signed then. */
  get diskProblem(): string | undefined {
    return this.#diskProblem;
  }

  get conflictingLogIds(): readonly string[] {
    const sinceWallMs = this.#options.clock.wallMs() - CONFLICT_ALARM_MS;
    return [...this.#conflictWallMs].flatMap(([logId, wallMs]) => (wallMs > sinceWallMs ? logId : []));
  }

  remembered(): Promise<readonly RememberedLog[]> {
    this.#logs ??= findFileText(this.#options.path)
      .then((text = '[]') => JSON.parse(text) as readonly RememberedLog[])
      .catch((error: unknown) => {
        this.#logs = undefined;
        return this.#fail(error);
      });
    return this.#logs;
  }

  /** @throws PKI_FORBIDDEN unless the log's node has signed the head. */
  cosign(request: CosignRequest): Promise<CosignAnswer> {
    return this.#inTurn(() => this.#cosign(request));
  }

  async #cosign(request: CosignRequest): Promise<CosignAnswer> {
    const credentials = await this.#options.getCredentials();
    const signedHead = {
      head: request.signedHead.head,
      signature: request.signedHead.signature,
      cosignatures: [],
    };
    const { head } = signedHead;
    if (findHeadSigners(withoutRetiredCas(credentials.ca), signedHead).ownerCertificate === undefined)
      throw pkiErrors.PKI_FORBIDDEN({ peer: `the signer of a head of ${head.logId}`, method: 'cosign' });
    const known = (await this.remembered()).find(({ newest }) => newest.head.logId === head.logId);
    const kind = decide(known?.newest.head, request);
    if (known !== undefined && kind === 'stale') return { kind, size: known.newest.head.size };
    if (known !== undefined && kind === 'conflict') {
      await this.#recordConflict(known, signedHead);
      return { kind };
    }
    const signature = signHead(credentials, head);
    const root = { cosigner: `admin.${this.#options.node}`, size: head.size, rootHash: head.rootHash };
    await this.#remember({
      newest: { ...signedHead, cosignatures: [signature] },
      retired: retiredOf(known, signedHead),
      earlierRoots: [...(known?.earlierRoots ?? []), root].slice(-EARLIER_ROOTS_MAX),
      conflicts: known?.conflicts ?? [],
    });
    return { kind: 'signed', signature };
  }

  async #recordConflict(known: RememberedLog, signedHead: SignedHead): Promise<void> {
    const { logId, size, rootHash } = signedHead.head;
    if (!this.conflictingLogIds.includes(logId))
      this.#options.log.error(
        { logId, size },
        'an audit log was forked or rolled back; refusing to co-sign it',
      );
    this.#conflictWallMs.set(logId, this.#options.clock.wallMs());
    if (
      known.conflicts.length < CONFLICTS_MAX &&
      !known.conflicts.some(({ head }) => head.rootHash === rootHash)
    )
      await this.#remember({ ...known, conflicts: [...known.conflicts, signedHead] });
  }

  async #remember(changed: RememberedLog): Promise<void> {
    const { logId } = changed.newest.head;
    const logs = [...(await this.remembered()).filter(({ newest }) => newest.head.logId !== logId), changed];
    await replaceFile(this.#options.path, JSON.stringify(logs)).catch((error: unknown) => this.#fail(error));
    this.#logs = Promise.resolve(logs);
    this.#diskProblem = undefined;
  }

  #fail(error: unknown): never {
    this.#diskProblem = `${this.#options.path}: ${describeErrorChain(error)}`;
    throw auditErrors.AUDIT_UNWRITABLE({ problem: this.#diskProblem }, error);
  }
}
