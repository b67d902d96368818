/**
 * Signed reports. A report is rendered and signed when it is first requested, and then kept, so that every
 * node and every later release returns the same bytes.
 */
import { addArchived } from '#cluster/store/archive/history.js';
import type { ReadLevel } from '#cluster/store/store-port.js';
import { reportErrors } from '#ops/report/errors.js';
import { buildReport, findAuditCosigners, renderJson } from '#ops/report/report.js';
import { signFile } from '#ops/report/signed-file.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { UserJob } from '#web-admin/jobs/user-jobs.js';

/** JSON, or a PDF in that language. */
type Format = 'json' | 'zh' | 'en';
type Parts = Pick<RouteParts, 'operations' | 'store' | 'credentials' | 'settings' | 'messages' | 'workers'>;

async function render(
  { operations, credentials, settings, messages, workers }: Parts,
  operationId: string,
  format: Format,
  job: UserJob | undefined,
): Promise<Buffer> {
  const { proof, ...record } = await operations.get(operationId);
  if (proof === undefined) throw reportErrors.REPORT_NOT_READY();
  const report = buildReport(settings.siteId, { ...record, proof });
  const signer = await credentials();
  const cosigners = findAuditCosigners(report.operation, signer.ca);
  if (cosigners === undefined) throw reportErrors.REPORT_RECORD_CHANGED();
  const file =
    format === 'json'
      ? renderJson(report)
      : await workers.run(
          'operationPdf',
          { report, language: format, messages: messages[format], zone: settings.zone, cosigners },
          job,
        );
  return signFile(file, signer);
}

/** @throws OPERATION_UNKNOWN, REPORT_..., PKI_UNREADABLE, or STORE_... for the first download without a quorum. */
export async function getReport(
  parts: Parts,
  operationId: string,
  format: Format,
  job?: UserJob,
): Promise<Buffer> {
  const { store } = parts;
  const find = async (level: ReadLevel): Promise<Buffer | undefined> => {
    const statement = [
      'SELECT base64 FROM operation_reports WHERE operation_id = ? AND format = ?',
      operationId,
      format,
    ] as const;
    const [row] = await addArchived(store.port, await store.readOnce(statement, level), statement, {
      series: 'reports',
      keys: [operationId],
      idOf: () => '',
    });
    return row === undefined ? undefined : Buffer.from(row.base64, 'base64');
  };
  const stored = await find('none');
  if (stored !== undefined) return stored;
  const file = await render(parts, operationId, format, job);
  const insert = 'INSERT OR IGNORE INTO operation_reports (operation_id, format, base64) VALUES (?, ?, ?)';
  await store.writeOnce([[insert, operationId, format, file.toString('base64')]]);
  // Another node may have been faster.
  return (await find('strong')) ?? file;
}
