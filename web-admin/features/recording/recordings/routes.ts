/** Routes for searching recordings, and the entry point of the feature's other routes. */
import Type from 'typebox';
import { flag, frozen, strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { REQUESTER_ROLES } from '#web-admin/auth/model/key-roles.js';
import { routeWith } from '#web-admin/http/route.js';
import { findVisible, getVisible, recentRequests, requestViewer } from './access-rules.js';
import { breakGlassRoutes, setUpBreakGlass } from './break-glass.js';
import type { Parts } from './feature.js';
import { requestsFor, stateOf, type AccessRequest } from './model/access-request.js';
import { playbackRoutes, setUpPlaybacks } from './playback/routes.js';
import { POLICIES, SCHEMA } from './policy.js';
import type { Recording } from './recording-index.js';
import { requestRoutes } from './request-routes.js';
import {
  callId,
  callParams,
  department,
  INVOLVED_ROLES,
  limit,
  RecordingView,
  RequestView,
  wallMs,
} from './schemas.js';

function viewRecording(
  recording: Recording,
  [best]: readonly AccessRequest[],
  nowWallMs: number,
): RecordingView {
  return { ...recording, access: best === undefined ? 'none' : stateOf(best, nowWallMs) };
}

export function setUp(parts: Parts) {
  return { ...setUpBreakGlass(parts), ...setUpPlaybacks(parts) };
}

const route = routeWith<Parts>();

export const routes = {
  // A POST, because the search may contain a patient's number.
  'POST /api/recordings/search': route({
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
    async handle({ parts, clock, account, body }) {
      const found = await findVisible(parts, account, body);
      const requests = recentRequests(parts);
      const nowWallMs = clock.wallMs();
      return found.map((recording) =>
        viewRecording(recording, requestsFor(requests, account.accountId, recording, nowWallMs), nowWallMs),
      );
    },
  }),
  'GET /api/recordings/:callId': route({
    summary: "Get a recording with its parts and this user's requests for it",
    access: REQUESTER_ROLES,
    params: callParams,
    response: frozen(
      Type.Object({
        recording: RecordingView,
        requests: Type.Array(RequestView),
      }),
    ),
    async handle({ parts, clock, account, params }) {
      const recording = await getVisible(parts, account, params.callId);
      const requests = requestsFor(recentRequests(parts), account.accountId, recording, clock.wallMs());
      return {
        recording: viewRecording(recording, requests, clock.wallMs()),
        requests: requests.map(await requestViewer(parts, account)),
      };
    },
  }),
  'GET /api/recording-policies': route({
    summary: 'Get the Cedar policies that govern access to recordings',
    access: INVOLVED_ROLES,
    response: frozen(
      Type.Object({
        schema: Type.String(),
        policies: Type.Array(Type.Object({ id: Type.String(), text: Type.String() })),
      }),
    ),
    handle: () => ({
      schema: SCHEMA,
      policies: Object.entries(POLICIES).map(([id, text]) => ({ id, text })),
    }),
  }),
  ...requestRoutes,
  ...breakGlassRoutes,
  ...playbackRoutes,
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
