/**
 * The departments' standing grants, and playback under them. The vault checks both signatures, the listener and the
 * audit entry, and releases keys only for that department's voicemail.
 */
import { buffer } from 'node:stream/consumers';
import { checkKnownDepartment } from '#appliance/business/base/model/directory-lookups.js';
import { getVoicemail } from '#appliance/business/patients/voicemail/index.js';
import { badField } from '#cluster/base/request-errors.js';
import type { VaultStatus } from '#cluster/contracts/key-vault.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { requestViewer } from '../../recording/recordings/access-rules.js';
import { saveRequest } from '../../recording/recordings/decide-request.js';
import { Playback } from '../../recording/recordings/playback/playback.js';
import { readParts, SegmentSource } from '../../recording/recordings/playback/stored-recording.js';
import { VaultAccess, type AccessTerms } from '../../recording/recordings/playback/vault-access.js';
import { streamWav } from '../../recording/recordings/playback/wav-stream.js';
import { findRecordings } from '../../recording/recordings/recording-index.js';
import { voicemailErrors } from './errors.js';
import { readStandingGrants, revokeStandingGrant } from './grant-store.js';
import {
  findRenewalReason,
  isMember,
  mayPlay,
  planGrantRequest,
  type StandingGrant,
} from './model/standing-grant.js';
import { hints } from './messages.js';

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

function statusesOf({ vaults }: RouteParts): readonly VaultStatus[] {
  return vaults.all.flatMap(({ status }) => status ?? []);
}

function addRenewalAlarm(parts: RouteParts): void {
  const { live, schedule, clock } = parts;
  let grants: readonly StandingGrant[] = [];
  schedule({
    name: 'voicemail-grants',
    topics: ['voicemail_grants'],
    run: async () => {
      grants = await readStandingGrants(parts);
      return Math.min(...grants.map(({ grant }) => grant.expiresWallMs));
    },
  });
  live.addAlarms(() => {
    const due = grants.filter(
      (one) => findRenewalReason(one, statusesOf(parts), clock.wallMs()) !== undefined,
    );
    const detail = due.map(({ grant }) => grant.mailbox).join(', ');
    return due.length === 0 ? [] : [{ code: 'voicemailGrantDue', severity: 'warning', params: { detail } }];
  });
}

function addAudioRoute(routes: RouteRegistry, parts: RouteParts): void {
  const { context, identity } = parts;
  routes.add(
    'POST /api/voicemails/:callId/audio',
    async ({ params: { callId }, session: { account }, reply }) => {
      const listenerId = account.accountId;
      const message = await getVoicemail(context, account, callId);
      const standing = (await readStandingGrants(parts)).find(
        (one) => one.grant.mailbox === message.department && mayPlay(account, one),
      );
      if (standing === undefined) {
        const error = voicemailErrors.VOICEMAIL_NO_GRANT();
        identity.audit(listenerId, 'recordingDenied', callId, 'refused', {
          action: 'play',
          problem: error.message,
        });
        throw error;
      }
      const { grant, approval } = standing;
      const wav = await readMessage(parts, { grant, approval, callId, action: 'play', listenerId });
      return reply.type('audio/wav').send(wav);
    },
  );
}

export function addGrantRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, clock } = parts;
  const { cache, nextId, siteId } = identity.options;
  const membersOf = (department: string) => cache.accounts.filter((one) => isMember(one, department));
  addRenewalAlarm(parts);
  addAudioRoute(routes, parts);
  routes.add('GET /api/voicemail-grants', async ({ session: { account } }) =>
    (await readStandingGrants(parts)).map((standing) => ({
      department: standing.grant.mailbox ?? '',
      signerName: cache.nameOf(standing.grant.requesterId),
      approverName: cache.nameOf(standing.approverId),
      listenerNames: cache.accounts.filter((one) => mayPlay(one, standing)).map((one) => one.displayName),
      renewalReason: findRenewalReason(standing, statusesOf(parts), clock.wallMs()) ?? null,
      expiresWallMs: standing.grant.expiresWallMs,
      mayPlay: mayPlay(account, standing),
    })),
  );
  routes.add('GET /api/voicemail-grants/:department/members', async ({ params: { department } }) => {
    const grants = (await readStandingGrants(parts)).filter(({ grant }) => grant.mailbox === department);
    return membersOf(department).map((member) => ({
      accountId: member.accountId,
      name: member.name,
      displayName: member.displayName,
      isListener: grants.some((standing) => mayPlay(member, standing)),
    }));
  });
  routes.add('POST /api/voicemail-grants/:department/requests', async ({ params, body, session }) => {
    const { department: mailbox } = params;
    const { listenerIds } = body;
    const requesterId = session.account.accountId;
    checkKnownDepartment(parts.live.directory, mailbox);
    const memberIds = new Set(membersOf(mailbox).map(({ accountId }) => accountId));
    if (!listenerIds.every((id) => memberIds.has(id)))
      throw badField('listenerIds', 'an account takes no calls in the department', hints.members.en);
    const terms = { grantId: nextId(), siteId, requesterId, mailbox, listenerIds };
    const record = planGrantRequest(terms, Math.floor(clock.wallMs()));
    const view = await requestViewer(parts, session.account);
    return view(saveRequest(parts, record, requesterId, 'recordingRequested'));
  });
  routes.add('DELETE /api/voicemail-grants/:department', async ({ params: { department }, session }) => {
    await revokeStandingGrant(parts, department);
    identity.audit(session.account.accountId, 'voicemailGrantRevoked', department, 'done', {});
    return { done: true };
  });
}
