/** API contract for finding, requesting, playing and exporting call recordings. */
import Type, { type Static } from 'typebox';
import { flag, frozen, nullable, strict, text, type Frozen } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { MARK_KINDS } from '#cluster/contracts/transcript.js';
import { REQUESTER_ROLES } from '#web-admin/auth/model/key-roles.js';
import { APPROVER_ROLES, REQUEST_READER_ROLES, REQUEST_STATES } from './model/access-request.js';
import { ApprovalField } from '../keys/api.js';
import { hints } from './messages.js';

const INVOLVED_ROLES = [...REQUEST_READER_ROLES, 'supervisor'] as const;

const wallMs = Type.Integer({
  minimum: 0,
  maximum: 8e12,
  description: requestHints.unixTime.en,
});
const callId = text(64, requestHints.callId.en);
const department = text(64, requestHints.department.en);
const limit = Type.Integer({
  minimum: 1,
  maximum: 500,
  default: 100,
  description: requestHints.upTo500.en,
});
const callParams = Type.Object({ callId }, strict);
const requestParams = Type.Object({ requestId: text(64, requestHints.approvalId.en) }, strict);
const playbackParams = Type.Object({ playbackId: text(64, hints.playbackId.en) }, strict);
const Action = Type.Enum(['play', 'export']);

const GrantView = Type.Object(
  {
    kind: Type.Enum(['grant', 'voicemail']),
    mailbox: Type.Optional(Type.String({ description: 'The department of a voicemail grant.' })),
    listenerIds: Type.Optional(Type.Array(Type.String())),
    grantId: Type.String(),
    siteId: Type.String(),
    requesterId: Type.String(),
    callIds: Type.Optional(Type.Array(Type.String(), { description: 'If absent, every call in the range.' })),
    fromWallMs: Type.Number({ description: '0 for a whole recording.' }),
    toWallMs: Type.Number(),
    actions: Type.Array(Action),
    reason: Type.String(),
    caseNumber: Type.String(),
    notBeforeWallMs: Type.Number(),
    expiresWallMs: Type.Number(),
    usesMax: Type.Number(),
    isBreakGlass: Type.Boolean(),
  },
  { description: 'The statement that the requester and the approver sign, as canonical JSON (RFC 8785).' },
);

export const RequestView = Type.Object({
  requestId: Type.String(),
  state: Type.Enum([...REQUEST_STATES]),
  grant: GrantView,
  departments: Type.Array(Type.String()),
  recordedWallMs: nullable(Type.Number({ description: 'Start of the recording; null for a time range.' })),
  listenerNames: Type.Array(Type.String(), { description: 'In the order of `grant.listenerIds`.' }),
  requestedByName: Type.String(),
  requestedWallMs: Type.Number(),
  decidedByName: nullable(Type.String()),
  decisionNote: nullable(Type.String()),
  revokedByName: nullable(Type.String()),
  decisions: Type.Array(Type.Enum(['sign', 'approve', 'refuse', 'withdraw', 'revoke']), {
    description: 'What this user may do with the request now.',
  }),
});
export type RequestView = Frozen<Static<typeof RequestView>>;

const RecordingView = Type.Object({
  callId: Type.String(),
  startedWallMs: Type.Number(),
  endedWallMs: Type.Number(),
  durationMs: Type.Number({ description: 'Of the stored audio, without gaps.' }),
  retentionClass: Type.String(),
  copies: Type.Array(Type.String(), { description: 'Node IDs, and "s3", that hold every part.' }),
  call: Type.Union(
    [
      Type.Object({
        caller: Type.String(),
        dialled: Type.String(),
        department: nullable(Type.String()),
        agent: nullable(Type.String()),
        isEmergency: Type.Boolean(),
      }),
      Type.Null(),
    ],
    { description: 'Null if the CDR is missing.' },
  ),
  parts: Type.Array(
    Type.Object({
      partId: Type.String(),
      node: Type.String(),
      startedWallMs: Type.Number(),
      endedWallMs: Type.Number(),
      durationMs: Type.Number(),
      bytes: Type.Number(),
      isTranscript: Type.Boolean({ description: 'The part holds text, not audio.' }),
      copies: Type.Array(Type.String()),
    }),
  ),
  access: Type.Enum(['none', ...REQUEST_STATES], { description: "The state of this user's request." }),
});
export type RecordingView = Frozen<Static<typeof RecordingView>>;

const PlaybackView = Type.Object({
  playbackId: Type.String(),
  startWallMs: Type.Number({ description: 'The time of the first sample.' }),
  durationMs: Type.Number(),
  gaps: Type.Array(
    Type.Object({ offsetMs: Type.Number(), durationMs: Type.Number(), reason: Type.String() }),
    { description: 'Played as silence. A corrupt segment is added when it is first read.' },
  ),
});
export type PlaybackView = Frozen<Static<typeof PlaybackView>>;

export const TranscriptLineView = Type.Object({
  id: Type.String(),
  speaker: Type.Enum(['caller', 'agent'], { description: '`caller` is any party that is not on a seat.' }),
  startWallMs: Type.Number(),
  durationMs: Type.Number(),
  text: Type.String(),
  marks: Type.Array(
    Type.Object({ start: Type.Number(), end: Type.Number(), kind: Type.Enum([...MARK_KINDS]) }),
    {
      description: 'The keywords, as offsets into the text in UTF-16 code units. `end` is exclusive.',
    },
  ),
  isSkipped: Type.Optional(
    Type.Boolean({ description: 'Not recognised, because of overload or a failure.' }),
  ),
});
export type TranscriptLineView = Frozen<Static<typeof TranscriptLineView>>;

const StoredTranscriptView = Type.Object({
  lines: Type.Array(TranscriptLineView, {
    description: 'The lines within the granted range, in order of time.',
  }),
  isIncomplete: Type.Boolean({ description: 'Stored lines are damaged, or no node that responds has them.' }),
});
export type StoredTranscriptView = Frozen<Static<typeof StoredTranscriptView>>;

const BreakGlassView = Type.Object({
  grantId: Type.String(),
  requesterId: Type.String(),
  requesterName: Type.String(),
  mayReview: Type.Boolean(),
  callId: Type.String(),
  wallMs: Type.Number(),
  reason: nullable(Type.String({ description: 'Null if only a vault knows of the access.' })),
  isPatientRecord: Type.Optional(
    Type.Boolean({ description: "The patient's record was opened, not the recording." }),
  ),
});
export type BreakGlassView = Frozen<Static<typeof BreakGlassView>>;

export const RECORDINGS_API = {
  // A POST, because the search may contain a patient's number.
  'POST /api/recordings/search': {
    summary: 'Search recordings, newest first',
    access: REQUESTER_ROLES,
    body: Type.Object(
      {
        from: Type.Optional(wallMs),
        to: Type.Optional(wallMs),
        callId: Type.Optional(callId),
        number: Type.Optional(
          Type.String({
            pattern: '^\\+?[\\d ()./-]{1,32}$',
            description: requestHints.numberSearch.en,
          }),
        ),
        agent: Type.Optional(text(64, requestHints.agentNumber.en)),
        department: Type.Optional(department),
        emergency: Type.Optional(flag),
        beforeMs: Type.Optional(wallMs),
        beforeId: Type.Optional(callId),
        limit,
      },
      strict,
    ),
    response: frozen(Type.Array(RecordingView)),
  },
  'GET /api/recordings/:callId': {
    summary: "Get a recording with its parts and this user's requests for it",
    access: REQUESTER_ROLES,
    params: callParams,
    response: frozen(
      Type.Object({
        recording: RecordingView,
        requests: Type.Array(RequestView),
      }),
    ),
  },
  'POST /api/recording-requests': {
    summary:
      'Request one recording (callId), a part of it (callId, from, to), several (callIds) or a time range (from, to)',
    access: REQUESTER_ROLES,
    body: Type.Object(
      {
        callId: Type.Optional(callId),
        callIds: Type.Optional(
          Type.Array(callId, {
            minItems: 1,
            maxItems: 100,
            uniqueItems: true,
            description: hints.callIds.en,
          }),
        ),
        from: Type.Optional(wallMs),
        to: Type.Optional(wallMs),
        department: Type.Optional(department),
        reason: Type.String({
          pattern: '\\S',
          maxLength: 500,
          description: requestHints.reason500.en,
        }),
        caseNumber: Type.Optional(text(100, requestHints.caseNumber.en)),
        export: Type.Optional(flag),
        breakGlass: Type.Optional(flag),
        hours: Type.Integer({
          minimum: 1,
          maximum: 168,
          default: 24,
          description: requestHints.approvalHours.en,
        }),
      },
      strict,
    ),
    response: frozen(RequestView),
  },
  'GET /api/recording-requests': {
    summary: "List requests for recordings, newest first; a supervisor sees only the supervisor's own",
    access: INVOLVED_ROLES,
    query: Type.Object(
      {
        whose: Type.Optional(
          Type.Enum(['own', 'all'], { description: fillHint(requestHints.use, { choices: 'own, all' }) }),
        ),
        before: Type.Optional(wallMs),
        limit,
      },
      strict,
    ),
    response: frozen(Type.Array(RequestView)),
  },
  'POST /api/recording-requests/:requestId/decision': {
    summary:
      "Sign one's own request or approve another's, with a signature over its grant; or refuse, withdraw or revoke it",
    access: [...REQUESTER_ROLES, 'securityAdministrator'],
    params: requestParams,
    body: Type.Object(
      {
        decision: Type.Enum(['sign', 'approve', 'refuse', 'withdraw', 'revoke'], {
          description: fillHint(requestHints.use, { choices: 'sign, approve, refuse, withdraw, revoke' }),
        }),
        approval: Type.Optional(ApprovalField),
        note: Type.Optional(text(500, requestHints.note500.en, 0)),
      },
      strict,
    ),
    response: frozen(RequestView),
  },
  'GET /api/break-glass': {
    summary: 'List the break-glass accesses that have not been reviewed',
    access: REQUEST_READER_ROLES,
    response: frozen(Type.Array(BreakGlassView)),
  },
  'POST /api/break-glass/:requestId/review': {
    summary: "Review another user's break-glass access, which clears its alarm",
    access: APPROVER_ROLES,
    params: requestParams,
    body: Type.Object({ note: text(500, requestHints.note500.en) }, strict),
    response: Done,
  },
  'GET /api/recording-policies': {
    summary: 'Get the Cedar policies that govern access to recordings',
    access: INVOLVED_ROLES,
    response: frozen(
      Type.Object({
        schema: Type.String(),
        policies: Type.Array(Type.Object({ id: Type.String(), text: Type.String() })),
      }),
    ),
  },
  'POST /api/recordings/:callId/playbacks': {
    summary: 'Open a recording under an approved request; this is the access that the audit log records',
    access: REQUESTER_ROLES,
    params: callParams,
    body: Type.Object(
      {
        action: Type.Enum(['play', 'export'], {
          description: fillHint(requestHints.use, { choices: 'play, export' }),
        }),
        requestId: Type.Optional(text(64, requestHints.approvalId.en)),
        recipientKey: Type.Optional(text(100_000, hints.recipientKey.en)),
      },
      strict,
    ),
    bodyBytesMax: 128 * 1024,
    response: frozen(PlaybackView),
  },
  'GET /api/playbacks/:playbackId': {
    summary: 'Get an open playback with the gaps found so far',
    access: REQUESTER_ROLES,
    params: playbackParams,
    response: frozen(PlaybackView),
  },
  'GET /api/playbacks/:playbackId/audio': {
    summary: 'Stream the audio as 8 kHz stereo WAV, with the caller on the left; supports Range',
    access: REQUESTER_ROLES,
    priority: 'interactive',
    params: playbackParams,
    response: Type.String(),
    produces: 'audio/wav',
  },
  'GET /api/playbacks/:playbackId/waveform': {
    summary: 'Get the next peaks of both channels, from 0 to 255',
    access: REQUESTER_ROLES,
    params: playbackParams,
    query: Type.Object(
      { first: Type.Integer({ minimum: 0, default: 0, description: hints.peakCount.en }) },
      strict,
    ),
    response: frozen(
      Type.Object({
        total: Type.Number({ description: 'The number of peaks in the whole playback.' }),
        caller: Type.Array(Type.Number()),
        callee: Type.Array(Type.Number()),
      }),
    ),
  },
  'GET /api/playbacks/:playbackId/transcript': {
    summary:
      'Get the transcript that was stored with the recording; it is empty if speech recognition was off',
    access: REQUESTER_ROLES,
    params: playbackParams,
    response: frozen(StoredTranscriptView),
  },
  'GET /api/playbacks/:playbackId/export': {
    summary: 'Download an export: a WAV file, or a signed and encrypted tar file if a recipient was given',
    access: REQUESTER_ROLES,
    params: playbackParams,
    response: Type.String(),
    produces: 'application/octet-stream',
  },
  'DELETE /api/playbacks/:playbackId': {
    summary: 'Close a playback and discard its keys',
    access: REQUESTER_ROLES,
    params: playbackParams,
    response: Done,
  },
  'GET /api/export-certificates': {
    summary: 'Download the OpenPGP certificates that verify exports',
    access: INVOLVED_ROLES,
    response: Type.String(),
    produces: 'application/pgp-keys',
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof RECORDINGS_API> {}
}
