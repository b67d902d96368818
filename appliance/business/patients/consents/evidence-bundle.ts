/** Builds the evidence bundle of a form: a ZIP file that can be checked with standard tools and without Wardline. */
import type { AuditPort } from '#cluster/audit/audit-port.js';
import { nowOf } from '#cluster/base/clock.js';
import type { Consent } from '#cluster/contracts/consents.js';
import { ofCall } from '#cluster/store/archive/history.js';
import type { DataContext } from '../../base/context.js';
import { readSignedPdf } from './read-documents.js';
import type { ConsentDocument } from './schemas.js';

const AUDIT_ENTRIES_MAX = 500;
const RECORDING_PARTS = `SELECT part_id AS partId, started_wall_ms AS startedWallMs, duration_ms AS durationMs,
  manifest_sha256 AS manifestSha256 FROM recording_parts WHERE call_id = ? ORDER BY started_wall_ms`;

const README = `知情同意证据包 Evidence bundle of a consent form

record.json      签署过程、验证报告、录音清单的哈希和审计记录。此文件本身未签名；时间为 Unix 毫秒。
                 The history, the verification reports, the hashes of the recording's manifests, and the audit entries.
                 This file is not signed itself. Times are in milliseconds since 1970 (UTC).
consent/         已签署的文件。The signed form. It is absent unless the form has been time-stamped.
withdrawal/      撤回证明。The withdrawal, if there is one.

在上述文件夹中验证 To verify, run in either folder:

  pdfsig document.pdf
  openssl ts -verify -token_in -in time-stamp.der -data signature-value.bin -CAfile roots.pem

signature-value.bin 是 PDF 内的签名值。请向 CA 核对 roots.pem，并查询证书是否已被吊销。
signature-value.bin is the signature value inside the PDF. Compare roots.pem with the certificates that the CA publishes,
and ask the CA whether a certificate had been revoked. After the time-stamp certificate has expired, add -attime.
`;
const DEMO_NOTICE = '演示文件，不具有法律效力 DEMO: NO LEGAL FORCE\n\n';

export async function buildEvidence(
  context: DataContext,
  { siteId, audit }: { readonly siteId: string; readonly audit: Pick<AuditPort, 'search'> },
  consent: Consent,
  documents: readonly ConsentDocument[],
): Promise<Buffer> {
  const { store, clock } = context;
  const { id, callId } = consent;
  const files: Record<string, Buffer> = {};
  const reports = [];
  for (const document of documents) {
    const { kind, signedWallMs } = document;
    const signed = signedWallMs === null ? undefined : await readSignedPdf(context, { id, kind });
    reports.push({ ...document, verification: signed?.verification });
    if (signed === undefined) continue;
    files[`${kind}/document.pdf`] = Buffer.from(signed.pdf, 'base64');
    files[`${kind}/signature-value.bin`] = Buffer.from(signed.signatureValue, 'base64');
    files[`${kind}/time-stamp.der`] = Buffer.from(signed.timeStampToken, 'base64');
    files[`${kind}/roots.pem`] = Buffer.from(signed.roots);
  }
  const record = {
    siteId,
    exportedWallMs: nowOf(clock),
    consent,
    documents: reports,
    recording: await store.history(
      [RECORDING_PARTS, callId],
      ofCall(callId ?? '', (row) => row.partId),
    ),
    audit: await audit.search({ subject: id, limit: AUDIT_ENTRIES_MAX }),
  };
  const isDemo = consent.isDemo || reports.some(({ verification }) => verification?.isDemo === true);
  files['record.json'] = Buffer.from(JSON.stringify(record, null, 2));
  files['README.txt'] = Buffer.from((isDemo ? DEMO_NOTICE : '') + README);
  const { zipSync } = await import('fflate');
  return Buffer.from(zipSync(files));
}
