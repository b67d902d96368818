/**
 * A partner's witness of the hospital's audit logs. It remembers the last head of each log, and co-signs a new head only
 * if a consistency proof shows that it extends that one.
 */
import { sign, type KeyObject } from 'node:crypto';
import { canonicalize } from 'json-canonicalize';
import type { LogProof } from '#cluster/audit/audit-port.js';
import type { SignedHead } from '#cluster/contracts/audit.js';
import { hashLeaf, isConsistent, isIncluded } from '#cluster/audit/merkle.js';
import { entrySchema, findHeadSigners, nodeOfLog, signedHeadSchema } from '#cluster/audit/verify-proof.js';
import { array, findInvalidParam, object, optional, text } from '#cluster/base/params.js';
import { witnessTextOf } from '#cluster/pki/partner-signature.js';
import { withoutRetiredCas } from '#cluster/base/ca-file.js';

export interface WitnessState {
  /** The last co-signed head of each log. */
  readonly heads: readonly SignedHead[];
  /** Heads that the hospital has signed and that contradict `heads`. Together they prove a rewrite to a third party. */
  readonly conflicts: readonly SignedHead[];
  /** The last heads of the logs whose replacement the partner has accepted. */
  readonly replaced: readonly SignedHead[];
}

export interface WitnessOptions {
  /** The hospital's cluster CA, as PEM. */
  readonly ca: string;
  readonly signingKey: KeyObject;
  /** Values of the header X-Audit-Entry, as `<log ID>/<index>`. */
  readonly receipts: readonly string[];
  /** The IDs of new logs that may replace their node's earlier log. */
  readonly acceptedLogIds: readonly string[];
  readonly save: (state: WitnessState) => Promise<void>;
}

/** Sends a GET to one node's partner API, or a POST if there is a body. */
export type AskNode = (path: string, body?: object) => Promise<unknown>;

export interface Finding {
  readonly outcome: 'ok' | 'failed' | 'unchecked';
  readonly text: string;
}

export const stateSchema = object({
  heads: array(signedHeadSchema),
  conflicts: array(signedHeadSchema),
  replaced: array(signedHeadSchema),
});

const path = array(text(64));
const proofSchema = object({
  signedHead: signedHeadSchema,
  consistency: optional(object({ path })),
  included: optional(object({ entry: entrySchema, path })),
});
const CONFLICTS_MAX = 20;

const failed = (problem: string): Finding => ({ outcome: 'failed', text: problem });

export class Witness {
  readonly #options: WitnessOptions;
  readonly #seenLogIds = new Set<string>();
  #state: WitnessState;

  constructor(state: WitnessState, options: WitnessOptions) {
    this.#state = state;
    this.#options = options;
  }

  /** @throws If the node does not answer, or its answer is not signed by the hospital. */
  async check(ask: AskNode): Promise<readonly Finding[]> {
    const { logId } = (await this.#read(ask, 0)).signedHead.head;
    const last = this.#state.heads.find(({ head }) => nodeOfLog(head.logId) === nodeOfLog(logId));
    const isReplaced = last !== undefined && last.head.logId !== logId;
    this.#seenLogIds.add(logId).add(last?.head.logId ?? logId);
    const from = last === undefined || isReplaced ? { size: 0, rootHash: '' } : last.head;
    const { signedHead, consistency } = await this.#read(ask, from.size);
    const { head } = signedHead;
    if (head.logId !== logId) throw new Error('another node has taken over the address');
    if (isReplaced && !this.#options.acceptedLogIds.includes(logId))
      return this.#conflict(
        signedHead,
        `log ${last.head.logId} was replaced by ${logId}. If the hospital shows that the node got a new disk, pass --accept-log ${logId}.`,
      );
    if (!isConsistent(from, head, consistency?.path ?? []))
      return this.#conflict(
        signedHead,
        `log ${logId} was rewritten: its ${String(head.size)} entries do not extend the ${String(from.size)} that were co-signed.`,
      );
    // The head is saved first, so that nothing is co-signed that the witness might forget.
    await this.#change({
      heads: [...this.#state.heads.filter((one) => one !== last), signedHead],
      replaced: [...this.#state.replaced, ...(isReplaced ? [last] : [])],
    });
    const findings: Finding[] = [];
    for (const receipt of this.#options.receipts.filter((one) => one.startsWith(`${logId}/`)))
      findings.push(await this.#checkReceipt(ask, signedHead, receipt));
    if (head.size === 0) return [{ outcome: 'ok', text: `log ${logId} is empty` }, ...findings];
    const signature = sign('sha256', Buffer.from(witnessTextOf(head)), this.#options.signingKey).toString(
      'base64',
    );
    await ask('/log/cosignatures', { logId, size: head.size, rootHash: head.rootHash, signature });
    const basis =
      from.size === 0 ? 'seen for the first time' : `extends the ${String(from.size)} seen before`;
    return [
      { outcome: 'ok', text: `log ${logId}: co-signed ${String(head.size)} entries, ${basis}` },
      ...findings,
    ];
  }

  /** Returns what no node has answered for. Call it after `check` has been called for every node. */
  findUnchecked(): readonly Finding[] {
    const logIds = [
      ...this.#state.heads.map(({ head }) => head.logId),
      ...this.#options.receipts.map((one) => one.split('/')[0] ?? ''),
    ];
    return [...new Set(logIds)]
      .filter((logId) => !this.#seenLogIds.has(logId))
      .map((logId) => ({ outcome: 'unchecked', text: `log ${logId}: no node has presented it` }));
  }

  async #read(ask: AskNode, fromSize: number, index?: string): Promise<LogProof> {
    const answer = await ask(`/log?from=${String(fromSize)}${index === undefined ? '' : `&entry=${index}`}`);
    if (findInvalidParam(proofSchema, answer) !== undefined) throw new Error('the answer is malformed');
    const proof = answer as LogProof;
    if (findHeadSigners(withoutRetiredCas(this.#options.ca), proof.signedHead).ownerCertificate === undefined)
      throw new Error("the head is not signed under the hospital's CA");
    return proof;
  }

  /** The head of the inclusion proof must extend the witnessed one, or it could belong to another history. */
  async #checkReceipt(ask: AskNode, witnessed: SignedHead, receipt: string): Promise<Finding> {
    const index = receipt.slice(receipt.indexOf('/') + 1);
    const { signedHead, consistency, included } = await this.#read(ask, witnessed.head.size, index);
    const isProven =
      included !== undefined &&
      Number(index) < witnessed.head.size &&
      isConsistent(witnessed.head, signedHead.head, consistency?.path ?? []) &&
      isIncluded(hashLeaf(canonicalize(included.entry)), Number(index), signedHead.head, included.path);
    if (!isProven) return failed(`entry ${receipt} is not in the log, or is not one of your requests`);
    return { outcome: 'ok', text: `entry ${receipt} is in the log: ${JSON.stringify(included.entry)}` };
  }

  async #conflict(signedHead: SignedHead, problem: string): Promise<readonly Finding[]> {
    await this.#change({ conflicts: [...this.#state.conflicts, signedHead].slice(0, CONFLICTS_MAX) });
    return [failed(problem)];
  }

  async #change(changes: Partial<WitnessState>): Promise<void> {
    this.#state = { ...this.#state, ...changes };
    await this.#options.save(this.#state);
  }
}
