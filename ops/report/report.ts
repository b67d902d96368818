/** The report of a finished operation, organised by the clauses of GB/T 20988-2025. It holds only what was recorded. */
import type { AuditProof } from '#cluster/contracts/audit.js';
import { verifyAuditProof } from '#cluster/audit/verify-proof.js';
import { digestOperation } from '../runner/digest.js';
import type { Operation } from '../runner/plan.js';
import { MARK } from './signed-file.js';

export type SectionId = 'plan' | 'takeover' | 'return' | 'audit' | 'test';

export interface Report {
  readonly format: 'wardline-operation-report/1';
  readonly siteId: string;
  /** Null unless a step measured it. */
  readonly rtoMs: number | null;
  readonly rpoMs: number | null;
  /** `plan` lists all steps. Each step is also in the one section for which it is evidence. */
  readonly sections: readonly {
    readonly id: SectionId;
    readonly clause: string | null;
    readonly stepIds: readonly string[];
  }[];
  readonly operation: Operation & { readonly proof: AuditProof };
}

/** The section of a step, by the kind of its operation or else by its own name. All other steps are tests. */
const SECTION_OF: Readonly<Record<string, SectionId>> = {
  promotion: 'takeover',
  automaticPromotion: 'takeover',
  failback: 'return',
  recordEvidence: 'takeover',
  fenceSite: 'takeover',
  recoverStore: 'takeover',
  confirmStore: 'takeover',
  openCalls: 'takeover',
  registerTrunks: 'takeover',
  placeSiteTestCall: 'takeover',
  serveAtDrSite: 'takeover',
  checkRejoined: 'return',
  restoreVoters: 'return',
  handBack: 'return',
  returnToStandby: 'return',
  replayJournals: 'return',
  finishDrCalls: 'return',
  moveCallsAway: 'takeover',
  restoreCopy: 'takeover',
  startInstance: 'takeover',
  fenceSiteInCopy: 'takeover',
  recoverStoreInCopy: 'takeover',
  openCallsInCopy: 'takeover',
  restartService: 'return',
  moveCallsBack: 'return',
};

export function buildReport(siteId: string, operation: Report['operation']): Report {
  const { kind, steps } = operation;
  const ids = steps.map(({ id }) => id);
  const stepsOf = (section: SectionId): readonly string[] =>
    ids.filter((id) => (SECTION_OF[kind] ?? SECTION_OF[id.split(':')[0] ?? ''] ?? 'test') === section);
  const findMeasured = (name: string): number | null =>
    steps.map(({ findings }) => findings?.[name]).findLast((value) => typeof value === 'number') ?? null;
  return {
    format: 'wardline-operation-report/1',
    siteId,
    rtoMs: findMeasured('rtoMs'),
    rpoMs: findMeasured('rpoMs'),
    sections: [
      { id: 'plan', clause: null, stepIds: ids },
      { id: 'takeover', clause: '8.3', stepIds: stepsOf('takeover') },
      { id: 'return', clause: '8.4', stepIds: stepsOf('return') },
      { id: 'audit', clause: '8.5', stepIds: [] },
      { id: 'test', clause: '9', stepIds: stepsOf('test') },
    ],
    operation,
  };
}

/** Returns the JSON file, ready for `signFile`. */
export function renderJson(report: Report): Buffer {
  return Buffer.from(`${JSON.stringify({ ...report, signature: MARK }, null, 2)}\n`);
}

/**
 * Checks that the audit log of a node of this site contains the digest of exactly this record.
 * @returns The co-signers of the log's head, or undefined if the proof does not hold.
 */
export function findAuditCosigners(
  operation: Report['operation'],
  ca: string,
): readonly string[] | undefined {
  const { proof, operationId } = operation;
  const verdict = verifyAuditProof(proof, { ca, findLastHead: () => undefined });
  if (!verdict.isValid) return undefined;
  const { action, subject, detail } = proof.entry;
  const isOfRecord =
    action === 'operationFinished' &&
    subject === operationId &&
    detail['operationDigest'] === digestOperation(operation);
  return isOfRecord ? verdict.cosigners : undefined;
}
