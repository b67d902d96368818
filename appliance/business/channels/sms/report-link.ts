/** Makes the expiring link to the hospital's report portal (docs/integrator/report-portal.md). */
import { createCipheriv, randomBytes } from 'node:crypto';

const HEADER = Buffer.from(JSON.stringify({ alg: 'dir', enc: 'A256GCM' })).toString('base64url');
const IV_BYTES = 12;

/**
 * The token is an encrypted JWT (RFC 7516, RFC 7519), so that the SMS provider does not learn the patient's ID.
 * @param portal Its `url` contains `{token}`, and its `key` is 32 bytes in hexadecimal.
 */
export function makeReportLink(
  portal: { readonly url: string; readonly key: string },
  patientId: string,
  expiresWallMs: number,
): string {
  const iv = randomBytes(IV_BYTES);
  const cipher = createCipheriv('aes-256-gcm', Buffer.from(portal.key, 'hex'), iv).setAAD(
    Buffer.from(HEADER),
  );
  const claims = JSON.stringify({ sub: patientId, exp: Math.floor(expiresWallMs / 1000) });
  const encrypted = Buffer.concat([cipher.update(claims), cipher.final()]);
  const parts = [iv, encrypted, cipher.getAuthTag()].map((part) => part.toString('base64url'));
  return portal.url.replace('{token}', [HEADER, '', ...parts].join('.'));
}
