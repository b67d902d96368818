/** Signs the heads of this node's log, and collects the other nodes' co-signatures. */
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import type { Client } from '../base/contract.js';
import { JobRunner } from '../jobs/job.js';
import type { Credentials } from '../pki/credentials.js';
import type { Signature } from '../pki/signature.js';
import type { SignedHead } from '../contracts/audit.js';
import type { LocalLog } from './local-log.js';
import { proveConsistency } from './merkle.js';
import type { AuditPeerContract } from './peer-contract.js';
import { signHeadWithSm2 } from './sm2-signature.js';
import { signHead } from './verify-proof.js';

export interface AuditPeer {
  readonly id: string;
  readonly ask: Client<AuditPeerContract>;
}

export interface OwnHeadsOptions {
  readonly local: LocalLog;
  readonly peers: readonly AuditPeer[];
  readonly getCredentials: () => Promise<Credentials>;
  readonly isSm: () => boolean;
  readonly onCosigned: () => void;
  readonly clock: Clock;
  readonly log: Log;
}

type OwnHead = SignedHead & { readonly cosignatures: Signature[] };

export class OwnHeads {
  readonly #options: OwnHeadsOptions;
  readonly #loops: readonly JobRunner[];
  /** The last head that each peer has co-signed. */
  readonly #accepted = new Map<string, OwnHead>();
  readonly #refusingPeers = new Set<string>();
  #newest: OwnHead | undefined;
  #cosigned: OwnHead | undefined;

  constructor(options: OwnHeadsOptions) {
    this.#options = options;
    const { peers, clock, log } = options;
    this.#loops = peers.map((peer) => {
      const name = `cosign-audit-log-at-${peer.id}`;
      return new JobRunner({ clock, log }, { name, pauseMs: 2000, run: () => this.#offer(peer) });
    });
  }

  /** The newest head that has a co-signature. */
  get cosigned(): SignedHead | undefined {
    return this.#cosigned;
  }

  /** True if a peer has seen entries that this log does not have. */
  get isRefused(): boolean {
    return this.#refusingPeers.size > 0;
  }

  /**
   * @param size Default: the current size.
   * @throws AUDIT_UNWRITABLE, PKI_UNREADABLE
   */
  async sign(size?: number): Promise<OwnHead> {
    const credentials = await this.#options.getCredentials();
    const file = this.#options.local.getFile();
    const wanted = size ?? file.size;
    const isSm = this.#options.isSm();
    if (this.#newest?.head.size === wanted && (this.#newest.signature.sm2 !== undefined) === isSm)
      return this.#newest;
    const wallMs = Math.floor(this.#options.clock.wallMs());
    const head = { logId: file.logId, size: wanted, rootHash: file.rootAt(wanted), wallMs };
    const signature = {
      ...signHead(credentials, head),
      ...(isSm ? { sm2: signHeadWithSm2(credentials, head) } : {}),
    };
    const signed = { head, signature, cosignatures: [] };
    if (wanted === file.size) this.#newest = signed;
    return signed;
  }

  /** Offers the current head to every peer. Resolves when one has co-signed it, or all have failed. Never rejects. */
  async collect(size = 0): Promise<void> {
    const offers = this.#loops.map(async (loop) => {
      await loop.run();
      if ((this.#cosigned?.head.size ?? -1) < size) throw new Error('not co-signed');
    });
    await Promise.any(offers).catch(() => undefined);
  }

  async stop(): Promise<void> {
    await Promise.all(this.#loops.map((loop) => loop.stop()));
  }

  async #offer({ id, ask }: AuditPeer): Promise<void> {
    const signed = await this.sign();
    if (this.#accepted.get(id) === signed) return;
    const { head, signature } = signed;
    const send = (fromSize: number) => {
      const path = proveConsistency(this.#options.local.getFile().readSubtree, fromSize, head.size);
      return ask('cosignAuditHead', {
        signedHead: { head, signature, cosignatures: [] },
        fromSize,
        path: path.map((hash) => hash.toString('hex')),
      });
    };
    let answer = await send(this.#accepted.get(id)?.head.size ?? 0);
    if (answer.kind === 'stale' && answer.size <= head.size) answer = await send(answer.size);
    if (answer.kind !== 'signed') {
      if (answer.kind === 'conflict' || answer.size > head.size) this.#refusingPeers.add(id);
      throw new Error('the head does not extend the one that the node remembers');
    }
    this.#refusingPeers.delete(id);
    this.#accepted.set(id, signed);
    signed.cosignatures.push(answer.signature);
    if (head.size >= (this.#cosigned?.head.size ?? 0)) this.#cosigned = signed;
    this.#options.onCosigned();
  }
}
