/** Alarms for the recorder's cluster certificate. Pure. */
import type { CaptureAlarmCode, ServiceAlarm } from '#cluster/contracts/recorder.js';

const WARNING_MS = 30 * 86_400_000;

export function decideCertificateAlarms(
  certificate: { readonly expiresWallMs: number } | { readonly problem: string },
  nowWallMs: number,
): readonly ServiceAlarm<CaptureAlarmCode>[] {
  if ('problem' in certificate) return [{ code: 'recordingCertificateInvalid', detail: certificate.problem }];
  const leftMs = certificate.expiresWallMs - nowWallMs;
  if (leftMs > WARNING_MS) return [];
  const detail = `valid until ${new Date(certificate.expiresWallMs).toISOString()}`;
  return [{ code: leftMs > 0 ? 'recordingCertificateExpiring' : 'recordingCertificateInvalid', detail }];
}
