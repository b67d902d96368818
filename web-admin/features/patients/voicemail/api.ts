/** API contract for voicemail and missed calls. */
import Type from 'typebox';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { MissedCall, VoicemailView } from '#appliance/business/patients/voicemail/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { RequestView } from '../../recording/recordings/api.js';
import { DialResult } from '../tickets/api.js';
import { GRANT_SIGNERS, VOICEMAIL_VIEWERS } from './model/roles.js';
import { RENEWAL_REASONS } from './model/standing-grant.js';
import { hints } from './messages.js';

const params = Type.Object({ callId: text(64, requestHints.callId.en) }, strict);
const listed = text(64, requestHints.listedValue.en);

export const VOICEMAIL_API = {
  'GET /api/voicemails': {
    summary:
      "List the messages of the account's departments: the oldest 500 open ones, and the newest 100 handled ones",
    access: VOICEMAIL_VIEWERS,
    response: Type.Object({ open: Type.Array(VoicemailView), handled: Type.Array(VoicemailView) }),
  },
  'POST /api/voicemails/:callId/handled': {
    summary:
      'Mark a message as handled, resolve its ticket, and cancel its callback if that is still waiting',
    access: AGENT_ROLES,
    params,
    response: Done,
  },
  'POST /api/voicemails/:callId/audio': {
    summary: 'Get a message as a WAV file, under a standing grant that names the account; audited',
    access: AGENT_ROLES,
    params,
    produces: 'audio/wav',
    response: Type.String({ format: 'binary' }),
  },
  'GET /api/voicemail-grants': {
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
  },
  'GET /api/voicemail-grants/:department/members': {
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
  },
  'POST /api/voicemail-grants/:department/requests': {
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
  },
  'DELETE /api/voicemail-grants/:department': {
    summary: "Revoke a department's standing grant",
    access: GRANT_SIGNERS,
    params: Type.Object({ department: listed }, strict),
    response: Done,
  },
  'GET /api/missed-calls': {
    summary: "List the callers of the last 7 days whom the account's departments have not spoken to since",
    access: VOICEMAIL_VIEWERS,
    response: Type.Array(MissedCall),
  },
  'POST /api/missed-calls/:callId/call': {
    summary: "Call the caller back from the agent's desk phone",
    access: AGENT_ROLES,
    priority: 'interactive',
    params,
    response: DialResult,
  },
  'POST /api/missed-calls/:callId/dismiss': {
    summary: 'Remove a caller from the list without calling back',
    access: AGENT_ROLES,
    params,
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof VOICEMAIL_API> {}
}
