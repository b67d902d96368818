/** API contract for the messages that callers leave in IVR flows. */
import Type, { type Static } from 'typebox';
import { AGENT_ROLES } from '../../auth/model/roles.js';
import { Done, nullable, strict, text, type Endpoint } from '../../http/endpoint.js';
import { VOICEMAIL_VIEWERS } from './model/roles.js';

const VoicemailView = Type.Object({
  /** Also identifies the recording. */
  callId: Type.String(),
  wallMs: Type.Number(),
  department: Type.String(),
  /** Masked according to the account's roles; empty if withheld. */
  caller: Type.String(),
  /** Null if no audio has been stored. */
  durationMs: nullable(Type.Number()),
  /** `none` if no callback was requested, for example because the number is withheld. */
  callback: Type.Enum(['none', 'waiting', 'calling', 'done', 'givenUp']),
  handled: nullable(Type.Object({ by: Type.String(), wallMs: Type.Number() })),
});
export type VoicemailView = Static<typeof VoicemailView>;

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
    params: Type.Object({ callId: text(64, 'Enter a call ID.') }, strict),
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;
