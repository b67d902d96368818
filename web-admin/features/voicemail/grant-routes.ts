/**
 * The departments' standing grants, and playback under them. The panel decides who is a member of a department. The
 * vault checks the grant and the audit entry, and releases keys only for that department's voicemail.
 */
import { buffer } from 'node:stream/consumers';
import type { Approval, Grant } from '../../../cluster/contracts/key-vault.js';
import type { AccountRecord } from '../../../cluster/store/identity/identity-port.js';
import type { Statement } from '../../../cluster/store/store-port.js';
import { AGENT_ROLES, callerScopeOf } from '../../auth/model/roles.js';
import { panelErrors } from '../../errors.js';
import type { RouteParts, RouteRegistry } from '../../http/route-registry.js';
import { requireOwnKey } from '../keys/approval-keys.js';
import { badField } from '../recordings/access-rules.js';
import { Playback } from '../recordings/playback/playback.js';
import { readParts, SegmentSource } from '../recordings/playback/stored-recording.js';
import { VaultAccess, type AccessTerms } from '../recordings/playback/vault-access.js';
import { streamWav } from '../recordings/playback/wav-stream.js';
import { findRecordings } from '../recordings/recording-index.js';
import { checkDepartment } from '../tickets/change-ticket.js';
import { read, write } from '../tickets/ticket-store.js';
import { voicemailErrors } from './errors.js';
import { standingGrantOf } from './model/standing-grant.js';
import { findVoicemail } from './voicemail-store.js';

type SignedGrant = Pick<AccessTerms, 'grant' | 'approval'>;

const CLOCK_SKEW_MS_MAX = 10 * 60_000;
const ADD = `INSERT INTO voicemail_grants (grant_id, department, statement, approval, expires_wall_ms)
  VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`;
const REVOKE_OTHERS = `UPDATE voicemail_grants SET revoked_wall_ms = ?
  WHERE department = ? AND grant_id <> ? AND revoked_wall_ms IS NULL`;

async function readGrants(parts: RouteParts): Promise<readonly SignedGrant[]> {
  const sql = `SELECT statement, approval FROM voicemail_grants WHERE revoked_wall_ms IS NULL AND expires_wall_ms > ?
    ORDER BY expires_wall_ms DESC`;
  return (await read(parts, [sql, Math.floor(parts.clock.wallMs())])).map((row) => ({
    grant: JSON.parse(String(row['statement'])) as Grant,
    approval: JSON.parse(String(row['approval'])) as Approval,
  }));
}

/** A role that sees all departments is not enough, and the signer never may. */
function mayPlay(
  { accountId, roles, departments }: AccountRecord,
  { mailbox = '', requesterId }: Grant,
): boolean {
  return (
    departments.includes(mailbox) &&
    accountId !== requesterId &&
    AGENT_ROLES.some((role) => roles.includes(role))
  );
}

/** Returns the message as a WAV file, with the caller on both channels. */
async function readMessage(parts: RouteParts, terms: AccessTerms): Promise<Buffer> {
  const { store, dataKey, archives, credentials } = parts;
  const { grant, callId } = terms;
  const [recording] = await findRecordings(store, dataKey, { callId, limit: 1 });
  const stored =
    recording === undefined ? [] : await readParts(archives, (await credentials()).ca, recording);
  const message = stored.filter(({ manifest }) => manifest.mailbox === grant.mailbox);
  if (recording === undefined || message.length === 0) throw voicemailErrors.VOICEMAIL_NO_AUDIO();
  const playback = new Playback({
    // The call's other parts must not be reported as missing audio.
    recording: { ...recording, parts: [] },
    parts: message,
    grant,
    source: new SegmentSource(archives),
    vault: new VaultAccess(parts, terms),
  });
  const readCaller: Playback['read'] = async (offsetMs, wantedMs) =>
    (await playback.read(offsetMs, wantedMs)).map((_, index, samples) => samples[index - (index % 2)] ?? 0);
  return buffer(streamWav({ durationMs: playback.durationMs, read: readCaller }));
}

export function addGrantRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { store, identity, vaults, clock } = parts;
  const revokeOthers = (department: string, grantId: string): Statement => [
    REVOKE_OTHERS,
    Math.floor(clock.wallMs()),
    department,
    grantId,
  ];
  routes.add('GET /api/voicemail-grants', async ({ session: { account } }) =>
    (await readGrants(parts)).map(({ grant }) => ({
      department: grant.mailbox ?? '',
      signerName: identity.options.cache.nameOf(grant.requesterId),
      expiresWallMs: grant.expiresWallMs,
      mayPlay: mayPlay(account, grant),
    })),
  );
  routes.add('PUT /api/voicemail-grants/:department', async ({ params: { department }, body, session }) => {
    const { accountId: signerId } = session.account;
    const { grantId, notBeforeWallMs, approval } = body;
    checkDepartment(parts, department);
    if (Math.abs(clock.wallMs() - notBeforeWallMs) > CLOCK_SKEW_MS_MAX)
      throw badField(
        'notBeforeWallMs',
        'it is not the current time',
        'Sign the grant again, with the current time.',
      );
    requireOwnKey(vaults, signerId, approval);
    const grant = standingGrantOf({
      grantId,
      siteId: identity.options.siteId,
      signerId,
      department,
      notBeforeWallMs,
    });
    await write(parts, [
      [ADD, grantId, department, JSON.stringify(grant), JSON.stringify(approval), grant.expiresWallMs],
      revokeOthers(department, grantId),
    ]);
    identity.audit(signerId, 'voicemailGranted', department, 'done', { grantId });
    return { done: true };
  });
  routes.add('DELETE /api/voicemail-grants/:department', async ({ params: { department }, session }) => {
    await write(parts, [revokeOthers(department, '')]);
    identity.audit(session.account.accountId, 'voicemailGrantRevoked', department, 'done', {});
    return { done: true };
  });
  routes.add(
    'POST /api/voicemails/:callId/audio',
    async ({ params: { callId }, session: { account }, reply }) => {
      const message = await findVoicemail(store, callerScopeOf(account), callId);
      if (message === undefined) throw panelErrors.PANEL_NOT_FOUND({ what: 'voicemail', id: callId });
      const signed = (await readGrants(parts)).find(
        ({ grant }) => grant.mailbox === message.department && mayPlay(account, grant),
      );
      if (signed === undefined) {
        identity.audit(account.accountId, 'recordingDenied', callId, 'refused', { action: 'play' });
        throw voicemailErrors.VOICEMAIL_NO_GRANT();
      }
      const wav = await readMessage(parts, {
        ...signed,
        callId,
        action: 'play',
        listenerId: account.accountId,
      });
      return reply.type('audio/wav').send(wav);
    },
  );
}
