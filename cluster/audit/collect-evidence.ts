/** Collects the signed heads of all logs from the panels, the vaults and the store. */
import { waitAtMost, type Clock } from '../base/clock.js';
import type { VaultStatus } from '../contracts/key-vault.js';
import type { AuditStore } from './audit-store.js';
import type { Evidence, LogEvidence, SignedHead } from '../contracts/audit.js';
import type { KnownHeads } from './peer-contract.js';

export interface HeadSource<Answer> {
  readonly id: string;
  readonly readHeads: () => Promise<Answer>;
}

export interface EvidenceSources {
  /** Including this node's own. */
  readonly panels: readonly HeadSource<KnownHeads>[];
  readonly vaults: readonly HeadSource<VaultStatus['auditHeads']>[];
  readonly store: AuditStore;
  readonly clock: Clock;
}

export interface CollectedLog extends LogEvidence {
  /** The entries before this index are to be read. Later ones were written after the heads had been collected. */
  readonly end: number;
}

export interface CollectedEvidence extends Evidence {
  readonly logs: readonly CollectedLog[];
}

const ANSWER_TIMEOUT_MS = 2500;
const CATCH_UP_POLLS = 10;
const CATCH_UP_POLL_MS = 100;
/** While a log's node does not answer, its entries count as missing only after this long. */
const REPLICATION_GRACE_MS = 3_600_000;

const largestOf = (heads: readonly SignedHead[]): number =>
  Math.max(0, ...heads.map(({ head }) => head.size));

async function collectLog(
  logId: string,
  known: { readonly panels: readonly KnownHeads[]; readonly heads: readonly SignedHead[] },
  { store, clock }: EvidenceSources,
  fromSize: number,
): Promise<CollectedLog> {
  const heads = known.heads.filter(({ head }) => head.logId === logId);
  const remembered = known.panels
    .flatMap((one) => one.remembered)
    .filter((one) => one.newest.head.logId === logId);
  const owner = known.panels.find(({ own }) => own.head.logId === logId);
  let end = await store.readEnd(logId);
  for (let polls = 0; polls < CATCH_UP_POLLS && end < (owner?.own.head.size ?? 0); polls += 1) {
    await clock.sleep(CATCH_UP_POLL_MS);
    end = await store.readEnd(logId);
  }
  const isOverdue = ({ head }: SignedHead): boolean => clock.wallMs() - head.wallMs > REPLICATION_GRACE_MS;
  const hasConflict = remembered.some(({ conflicts }) => conflicts.length > 0);
  let storedSize = hasConflict ? largestOf(heads) : (owner?.storedSize ?? largestOf(heads.filter(isOverdue)));
  // Only the leader can tell missing entries from a replica that lags.
  if (end < storedSize && (await store.readEnd(logId, 'weak').catch(() => Infinity)) > end) storedSize = 0;
  // A head is written in the same transaction as its entries, so it must be read after `end`.
  const storedHeads = await store.readHeads(logId, fromSize);
  return {
    logId,
    heads: [...storedHeads, ...heads],
    earlierRoots: [...remembered.flatMap(({ earlierRoots }) => earlierRoots), ...(owner?.ownRoots ?? [])],
    storedSize: Math.max(storedSize, largestOf(storedHeads)),
    end: Math.max(end, largestOf(storedHeads)),
  };
}

/**
 * @param fromSizeOf Returns the size below which the store's heads of a log are not needed.
 * @throws STORE_...
 */
export async function collectEvidence(
  sources: EvidenceSources,
  fromSizeOf: (logId: string) => number = () => 0,
): Promise<CollectedEvidence> {
  const { store, clock } = sources;
  const wallMs = Math.floor(clock.wallMs());
  const unreachable: string[] = [];
  const askAll = async <Answer>(
    service: string,
    all: readonly HeadSource<Answer>[],
  ): Promise<readonly Answer[]> => {
    const answers = all.map(async ({ id, readHeads }) => {
      const answer = await waitAtMost(clock, ANSWER_TIMEOUT_MS, readHeads()).catch(() => undefined);
      if (answer === undefined) unreachable.push(`${service}.${id}`);
      return answer;
    });
    return (await Promise.all(answers)).filter((answer) => answer !== undefined);
  };
  const [panels, vaults] = await Promise.all([
    askAll('admin', sources.panels),
    askAll('vault', sources.vaults),
  ]);
  const heads = [
    ...panels.flatMap(({ own, remembered }) => [
      own,
      ...remembered.flatMap((one) => [...(one.retired ?? []), one.newest, ...one.conflicts]),
    ]),
    ...vaults.flat().map(({ head, signature }) => ({ head, signature, cosignatures: [] })),
    // The arrays are copied, because this node's own head collects further co-signatures.
  ].map((signed) => ({ ...signed, cosignatures: [...signed.cosignatures] }));
  const logIds = new Set([...(await store.findLogIds()), ...heads.map(({ head }) => head.logId)]);
  const logs = await Promise.all(
    [...logIds].toSorted().map((logId) => collectLog(logId, { panels, heads }, sources, fromSizeOf(logId))),
  );
  return { wallMs, logs, unreachable: unreachable.toSorted() };
}
