/**
 * The departments' standing grants, and playback under them. The vault checks both signatures, the listener and the
 * audit entry, and releases keys only for that department's voicemail.
 */
import { buffer } from 'node:stream/consumers';
import Type from 'typebox';
import { checkKnownDepartment } from '#appliance/business/base/model/directory-lookups.js';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { getVoicemail } from '#appliance/business/patients/voicemail/index.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { VaultStatus } from '#cluster/contracts/key-vault.js';
import { routeWith } from '#web-admin/http/route.js';
import { requestViewer } from '../../recording/recordings/access-rules.js';
import { saveRequest } from '../../recording/recordings/decide-request.js';
import { Playback } from '../../recording/recordings/playback/playback.js';
import { readParts, SegmentSource } from '../../recording/recordings/playback/stored-recording.js';
import { VaultAccess, type AccessTerms } from '../../recording/recordings/playback/vault-access.js';
import { streamWav } from '../../recording/recordings/playback/wav-stream.js';
import { findRecordings } from '../../recording/recordings/recording-index.js';
import { RequestView } from '../../recording/recordings/schemas.js';
import { voicemailErrors } from './errors.js';
import type { Parts } from './feature.js';
import { readStandingGrants, revokeStandingGrant } from './grant-store.js';
import { hints } from './messages.js';
import { GRANT_SIGNERS, VOICEMAIL_VIEWERS } from './model/roles.js';
import {
  findRenewalReason,
  isMember,
  mayPlay,
  planGrantRequest,
  RENEWAL_REASONS,
  type StandingGrant,
} from './model/standing-grant.js';
import { voicemailParams } from './schemas.js';

const listed = text(64, requestHints.listedValue.en);

/** Returns the message as a WAV file, with the caller on both channels. */
async function readMessage(parts: Parts, terms: AccessTerms): Promise<Buffer> {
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

function statusesOf({ vaults }: Parts): readonly VaultStatus[] {
  return vaults.all.flatMap(({ status }) => status ?? []);
}

export function addRenewalAlarm(parts: Parts): void {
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

function membersOf({ identity }: Parts, department: string) {
  return identity.options.cache.accounts.filter((one) => isMember(one, department));
}

const route = routeWith<Parts>();

export const grantRoutes = {
  'POST /api/voicemails/:callId/audio': route({
    summary: 'Get a message as a WAV file, under a standing grant that names the account; audited',
    access: AGENT_ROLES,
    params: voicemailParams,
    produces: 'audio/wav',
    response: Type.String({ format: 'binary' }),
    async handle({ parts, context, account, params: { callId }, reply, audit }) {
      const listenerId = account.accountId;
      const message = await getVoicemail(context, account, callId);
      const standing = (await readStandingGrants(parts)).find(
        (one) => one.grant.mailbox === message.department && mayPlay(account, one),
      );
      if (standing === undefined) {
        const error = voicemailErrors.VOICEMAIL_NO_GRANT();
        audit('recordingDenied', callId, { action: 'play', problem: error.message }, 'refused');
        throw error;
      }
      const { grant, approval } = standing;
      const wav = await readMessage(parts, { grant, approval, callId, action: 'play', listenerId });
      return reply.type('audio/wav').send(wav);
    },
  }),
  'GET /api/voicemail-grants': route({
    summary: "List the departments' standing grants that are in force",
    access: VOICEMAIL_VIEWERS,
    response: Type.Array(
      Type.Object({
        department: Type.String(),
        signerName: Type.String(),
        approverName: Type.String(),
        listenerNames: Type.Array(Type.String(), { description: 'The listeners who can use the grant now.' }),
        renewalReason: nullable(Type.Enum([...RENEWAL_REASONS])),
        expiresWallMs: Type.Number(),
        mayPlay: Type.Boolean({ description: 'This account may use the grant.' }),
      }),
    ),
    handle: async ({ parts, identity, clock, account }) =>
      (await readStandingGrants(parts)).map((standing) => ({
        department: standing.grant.mailbox ?? '',
        signerName: identity.options.cache.nameOf(standing.grant.requesterId),
        approverName: identity.options.cache.nameOf(standing.approverId),
        listenerNames: identity.options.cache.accounts
          .filter((one) => mayPlay(one, standing))
          .map((one) => one.displayName),
        renewalReason: findRenewalReason(standing, statusesOf(parts), clock.wallMs()) ?? null,
        expiresWallMs: standing.grant.expiresWallMs,
        mayPlay: mayPlay(account, standing),
      })),
  }),
  'GET /api/voicemail-grants/:department/members': route({
    summary: "List the accounts that a department's standing grant can name",
    access: GRANT_SIGNERS,
    params: Type.Object({ department: listed }, strict),
    response: Type.Array(
      Type.Object({
        accountId: Type.String(),
        name: Type.String(),
        displayName: Type.String(),
        isListener: Type.Boolean({ description: 'The account can use the present grant.' }),
      }),
    ),
    async handle({ parts, params: { department } }) {
      const grants = (await readStandingGrants(parts)).filter(({ grant }) => grant.mailbox === department);
      return membersOf(parts, department).map((member) => ({
        accountId: member.accountId,
        name: member.name,
        displayName: member.displayName,
        isListener: grants.some((standing) => mayPlay(member, standing)),
      }));
    },
  }),
  'POST /api/voicemail-grants/:department/requests': route({
    summary:
      "Request a department's standing grant for a year; it is signed and approved like a request for a recording",
    access: GRANT_SIGNERS,
    params: Type.Object({ department: listed }, strict),
    body: Type.Object(
      {
        listenerIds: Type.Array(listed, {
          minItems: 1,
          maxItems: 300,
          uniqueItems: true,
          description: hints.members.en,
        }),
      },
      strict,
    ),
    response: frozen(RequestView),
    async handle({ parts, live, identity, clock, account, params, body }) {
      const { department: mailbox } = params;
      const { listenerIds } = body;
      const requesterId = account.accountId;
      checkKnownDepartment(live.directory, mailbox);
      const memberIds = new Set(membersOf(parts, mailbox).map(({ accountId }) => accountId));
      if (!listenerIds.every((id) => memberIds.has(id)))
        throw badField('listenerIds', 'an account takes no calls in the department', hints.members.en);
      const terms = {
        grantId: identity.options.nextId(),
        siteId: identity.options.siteId,
        requesterId,
        mailbox,
        listenerIds,
      };
      const record = planGrantRequest(terms, Math.floor(clock.wallMs()));
      const view = await requestViewer(parts, account);
      return view(saveRequest(parts, record, requesterId, 'recordingRequested'));
    },
  }),
  'DELETE /api/voicemail-grants/:department': route({
    summary: "Revoke a department's standing grant",
    access: GRANT_SIGNERS,
    params: Type.Object({ department: listed }, strict),
    async handle({ parts, params: { department }, audit }) {
      await revokeStandingGrant(parts, department);
      audit('voicemailGrantRevoked', department);
    },
  }),
};
