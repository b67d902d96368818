/**
 * Exports a recording to a data-sharing partner. The export uses a compliance officer's ordinary grant, so the vault
 * verifies both signatures and the audit entry as it does for any other.
 */
import { panelErrors } from '#web-admin/errors.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { findRequest } from '../access-rules.js';
import { loadPolicy } from '../policy.js';
import type { Recording } from '../recording-index.js';
import { streamArchive } from './export-archive.js';
import { Playback } from './playback.js';
import { readParts, SegmentSource } from './stored-recording.js';
import { VaultAccess } from './vault-access.js';
import type { Audio } from './wav-stream.js';

type SharedRecordingParts = Pick<
  RouteParts,
  'archives' | 'auditLog' | 'clock' | 'credentials' | 'identity' | 'vaults'
>;

export interface SharedRecording {
  readonly recording: Recording;
  readonly grantId: string;
  readonly recipient: { readonly name: string; readonly key: string; readonly fingerprint: string };
}

/** openpgp is large and only exports need it. */
export const loadExport = () => import('#cluster/openpgp/export.js');

/**
 * @returns The key's fingerprint, in upper case.
 * @throws EXPORT_KEY_...
 */
async function checkOpenPgpKey(key: string, nowWallMs: number): Promise<string> {
  return (await (await loadExport()).checkRecipientKey(key, nowWallMs)).toUpperCase();
}

/** Returns whether the grant's requester could export the recording at this moment. */
export async function mayExport(
  parts: Pick<RouteParts, 'clock' | 'identity'>,
  grantId: string,
  { departments }: Recording,
): Promise<boolean> {
  const decide = await loadPolicy();
  const request = findRequest(parts, grantId);
  const account = request && parts.identity.options.cache.findAccount(request.grant.requesterId);
  if (request === undefined || account === undefined || account.isDisabled) return false;
  return decide(account, { action: 'export', departments, request, nowWallMs: parts.clock.wallMs() })
    .isAllowed;
}

/**
 * Yields the signed and encrypted archive. It stops if the grant ends meanwhile.
 * @throws PANEL_NO_GRANT, PANEL_RECORDING_..., PANEL_VAULT_..., EXPORT_KEY_..., AUDIT_...
 */
export async function* streamSharedRecording(
  parts: SharedRecordingParts,
  { recording, grantId, recipient }: SharedRecording,
): AsyncGenerator<Uint8Array> {
  const { archives, credentials, clock } = parts;
  const { callId } = recording;
  const nowWallMs = Math.floor(clock.wallMs());
  const request = findRequest(parts, grantId);
  const isAgreedKey = (await checkOpenPgpKey(recipient.key, nowWallMs)) === recipient.fingerprint;
  if (request?.approval === undefined || !isAgreedKey) throw panelErrors.PANEL_NO_GRANT({ action: 'export' });
  const { grant, approval } = request;
  const vault = new VaultAccess(parts, {
    grant,
    approval,
    callId,
    action: 'export',
    sharedWith: recipient.name,
  });
  const playback = new Playback({
    recording,
    parts: await readParts(archives, (await credentials()).ca, recording),
    grant,
    source: new SegmentSource(archives),
    vault,
  });
  const read: Audio['read'] = async (offsetMs, wantedMs) => {
    if (!(await mayExport(parts, grantId, recording))) throw panelErrors.PANEL_NO_GRANT({ action: 'export' });
    return playback.read(offsetMs, wantedMs);
  };
  const audio = { durationMs: playback.durationMs, read };
  await playback.open();
  yield* (await loadExport()).encryptExport({
    read: () => streamArchive({ callId, grant, playback, audio, exportedWallMs: nowWallMs }),
    filename: `${callId}.tar`,
    recipientKey: recipient.key,
    ...(await vault.getSigner()),
    nowWallMs,
  });
}
