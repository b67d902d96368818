/** Verifies an export offline. */
import { X509Certificate } from 'node:crypto';
import { formatServiceName } from '../pki/credentials.js';
import { findSigner } from '../pki/signature.js';
import type { AuditReport, FoundEntry, LogReport } from './audit-port.js';
import type { LogEvidence, StoredEntry } from '../contracts/audit.js';
import { auditErrors } from './errors.js';
import { MANIFEST_PURPOSE, readExportEntries, readExportHeader, type ExportHeader } from './export-file.js';
import { ACCESS_ACTIONS, isVerified, LogVerifier, summarise, toFoundEntry } from './verify-log.js';

export interface VerifyExportOptions {
  /** The SHA-256 fingerprint of the trusted CA certificate, in lower-case hexadecimal. */
  readonly caFingerprint?: string | undefined;
  /** An earlier export, which this one must extend. */
  readonly earlierPath?: string | undefined;
  /** A call ID whose recording accesses are listed. */
  readonly subject?: string | undefined;
}

export interface ExportReport extends AuditReport {
  /** True if the manifest is signed, the CA is not a different one than expected, and the report is complete. */
  readonly isValid: boolean;
  readonly siteId: string;
  /** Null if the manifest's signature is invalid. */
  readonly exportedBy: string | null;
  readonly caFingerprint: string;
  readonly caCheck: 'matches' | 'differs' | 'unchecked';
  readonly earlierWallMs: number | null;
  readonly accesses: readonly FoundEntry[] | null;
}

/** @throws AUDIT_BAD_EXPORT */
export function fingerprintOf(certificate: string | Buffer, path: string): string {
  try {
    return new X509Certificate(certificate).fingerprint256.replaceAll(':', '').toLowerCase();
  } catch (error) {
    throw auditErrors.AUDIT_BAD_EXPORT({ path, problem: 'the CA certificate cannot be parsed' }, error);
  }
}

/** Returns only the certificate that the fingerprint covers, because anyone could append another to the unsigned field. */
function exportingCaOf({ ca }: ExportHeader): string {
  return new X509Certificate(ca).toString();
}

function siteCasOf(header: ExportHeader): string {
  return [exportingCaOf(header), ...(header.manifest.otherCas ?? [])].join('');
}

async function readEarlierHeader(path: string, later: ExportHeader): Promise<ExportHeader> {
  const earlier = await readExportHeader(path);
  const refuse = (problem: string): Error => auditErrors.AUDIT_BAD_EXPORT({ path, problem });
  if (
    findSigner(siteCasOf(later), MANIFEST_PURPOSE, earlier.manifest, earlier.signature)?.service !== 'admin'
  )
    throw refuse('the earlier export was changed, or comes from a site with another CA');
  if (earlier.manifest.wallMs > later.manifest.wallMs)
    throw refuse('it is the later of the two exports; swap them');
  return earlier;
}

function mergeEvidence(logId: string, all: readonly LogEvidence[]): LogEvidence {
  const own = all.filter((log) => log.logId === logId);
  return {
    logId,
    heads: own.flatMap(({ heads }) => heads),
    earlierRoots: own.flatMap(({ earlierRoots }) => earlierRoots),
    storedSize: Math.max(0, ...own.map(({ storedSize }) => storedSize)),
  };
}

async function* readLog(path: string, logId: string): AsyncGenerator<StoredEntry, undefined> {
  for await (const entry of readExportEntries(path)) if (entry.logId === logId) yield entry;
}

/** Locates a fork exactly, by comparing its two branches entry by entry. */
async function compareBranches(report: LogReport, path: string, earlierPath: string): Promise<LogReport> {
  const { logId, problem } = report;
  if (problem?.kind !== 'forked' && problem?.kind !== 'truncated') return report;
  const earlier = readLog(earlierPath, logId);
  try {
    for await (const { index, text } of readLog(path, logId)) {
      const { value } = await earlier.next();
      if (value === undefined || index > problem.lastIndex) break;
      if (value.text !== text) return { ...report, problem: { kind: 'forked', index, lastIndex: index } };
    }
    return report;
  } finally {
    await earlier.return(undefined);
  }
}

async function verifyEntries(
  path: string,
  ca: string,
  evidence: readonly LogEvidence[],
  subject: string | undefined,
): Promise<{ readonly logs: readonly LogReport[]; readonly accesses: readonly FoundEntry[] }> {
  const verifiers = new Map<string, LogVerifier>();
  const verifierOf = (logId: string): LogVerifier => {
    const verifier = verifiers.get(logId) ?? new LogVerifier(ca, mergeEvidence(logId, evidence));
    verifiers.set(logId, verifier);
    return verifier;
  };
  for (const { logId } of evidence) verifierOf(logId);
  const accesses: FoundEntry[] = [];
  for await (const stored of readExportEntries(path)) {
    verifierOf(stored.logId).add(stored);
    const entry =
      subject !== undefined && ACCESS_ACTIONS.some((action) => stored.text.includes(action))
        ? toFoundEntry(stored, false)
        : undefined;
    if (entry !== undefined && ACCESS_ACTIONS.includes(entry.action) && entry.subject === subject)
      accesses.push(entry);
  }
  return { logs: [...verifiers.values()].map((verifier) => verifier.finish()), accesses };
}

/** @throws AUDIT_BAD_EXPORT if a file cannot be read or is malformed. */
export async function verifyExport(path: string, options: VerifyExportOptions = {}): Promise<ExportReport> {
  const { earlierPath, subject, caFingerprint: expected } = options;
  const header = await readExportHeader(path);
  const { ca, manifest } = header;
  const caFingerprint = fingerprintOf(ca, path);
  const earlier =
    earlierPath === undefined ? undefined : (await readEarlierHeader(earlierPath, header)).manifest;
  const found = await verifyEntries(
    path,
    siteCasOf(header),
    [...manifest.logs, ...(earlier?.logs ?? [])],
    subject,
  );
  const logs =
    earlierPath === undefined
      ? found.logs
      : await Promise.all(found.logs.map((log) => compareBranches(log, path, earlierPath)));
  const report = summarise(manifest, logs);
  const exportedBy = findExporter(header);
  const caCheck = checkCa(caFingerprint, expected);
  const accesses = found.accesses.map((entry) => ({
    ...entry,
    isSigned: logs.some((log) => log.logId === entry.logId && isVerified(log, entry.index)),
  }));
  return {
    isValid: report.isComplete && exportedBy !== null && caCheck !== 'differs',
    siteId: manifest.siteId,
    exportedBy,
    caFingerprint,
    caCheck,
    earlierWallMs: earlier?.wallMs ?? null,
    ...report,
    accesses: subject === undefined ? null : accesses.toSorted((a, b) => b.wallMs - a.wallMs),
  };
}

function findExporter(header: ExportHeader): string | null {
  const signer = findSigner(exportingCaOf(header), MANIFEST_PURPOSE, header.manifest, header.signature);
  return signer?.service === 'admin' ? formatServiceName(signer) : null;
}

function checkCa(fingerprint: string, expected: string | undefined): ExportReport['caCheck'] {
  if (expected === undefined) return 'unchecked';
  return fingerprint === expected ? 'matches' : 'differs';
}
