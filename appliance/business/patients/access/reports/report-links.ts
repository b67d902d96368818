/** The short-lived links to a patient's reports. A link only says whose identity is to be checked. */
import { nowOf } from '#cluster/base/clock.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { openGenuine } from '#cluster/store/data-key-port.js';
import type { DataContext } from '../../../base/context.js';

export const LINK_MINUTES = 30;

export interface ReportLink {
  readonly patientRef: string;
  /** The registered mobile number that gets the code. */
  readonly number: string;
}

interface Sealed extends ReportLink {
  readonly tokenHash: string;
  readonly expiresWallMs: number;
}

/** Returns the token. A contact that asks again within the same half-hour gets the same one, and so adds no row or SMS. */
export async function createLink(
  { store, dataKey, clock }: DataContext,
  callId: string,
  link: ReportLink,
): Promise<string> {
  const nowWallMs = nowOf(clock);
  const period = Math.floor(nowWallMs / (LINK_MINUTES * MINUTE_MS));
  const [keyed = ''] = dataKey.hashes(JSON.stringify(['report link', callId, link, period]));
  const token = Buffer.from(sha256Of(keyed), 'hex').toString('base64url', 0, 15);
  const sealed: Sealed = {
    ...link,
    tokenHash: sha256Of(token),
    expiresWallMs: nowWallMs + LINK_MINUTES * MINUTE_MS,
  };
  await store.write([
    [
      'INSERT OR REPLACE INTO report_links (token_hash, expires_wall_ms, sealed) VALUES (?, ?, ?)',
      sealed.tokenHash,
      sealed.expiresWallMs,
      dataKey.encrypt('report_links.sealed', JSON.stringify(sealed)),
    ],
  ]);
  return token;
}

/** Returns undefined for an unknown or expired link. */
export async function findLink(
  { store, dataKey, clock }: DataContext,
  token: string,
): Promise<ReportLink | undefined> {
  const hash = sha256Of(token);
  const rows = await store.read(['SELECT sealed FROM report_links WHERE token_hash = ?', hash]);
  return openGenuine(
    rows,
    ({ sealed }) => JSON.parse(dataKey.decrypt('report_links.sealed', sealed)) as Sealed,
  ).find(({ tokenHash, expiresWallMs }) => tokenHash === hash && expiresWallMs > clock.wallMs());
}
