/** Routes for searching recordings, and the entry point of the feature's other routes. */
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { findVisible, getVisible, recentRequests, requestViewer } from './access-rules.js';
import type { RecordingView } from './api.js';
import { addBreakGlassRoutes } from './break-glass.js';
import { requestsFor, stateOf, type AccessRequest } from './model/access-request.js';
import { addPlaybackRoutes } from './playback/routes.js';
import { POLICIES, SCHEMA } from './policy.js';
import type { Recording } from './recording-index.js';
import { addRequestRoutes } from './request-routes.js';

function viewRecording(
  recording: Recording,
  [best]: readonly AccessRequest[],
  nowWallMs: number,
): RecordingView {
  return { ...recording, access: best === undefined ? 'none' : stateOf(best, nowWallMs) };
}

export function addRecordingRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { clock } = parts;
  routes.add('POST /api/recordings/search', async ({ body, session: { account } }) => {
    const found = await findVisible(parts, account, body);
    const requests = recentRequests(parts);
    const nowWallMs = clock.wallMs();
    return found.map((recording) =>
      viewRecording(recording, requestsFor(requests, account.accountId, recording, nowWallMs), nowWallMs),
    );
  });
  routes.add('GET /api/recordings/:callId', async ({ params, session: { account } }) => {
    const recording = await getVisible(parts, account, params.callId);
    const requests = requestsFor(recentRequests(parts), account.accountId, recording, clock.wallMs());
    return {
      recording: viewRecording(recording, requests, clock.wallMs()),
      requests: requests.map(await requestViewer(parts, account)),
    };
  });
  routes.add('GET /api/recording-policies', () => ({
    schema: SCHEMA,
    policies: Object.entries(POLICIES).map(([id, text]) => ({ id, text })),
  }));
  addRequestRoutes(routes, parts);
  addBreakGlassRoutes(routes, parts);
  addPlaybackRoutes(routes, parts);
}
