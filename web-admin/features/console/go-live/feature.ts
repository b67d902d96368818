import type { Feature } from '#web-admin/feature.js';
import { GO_LIVE_API } from './api.js';
import { messages } from './messages.js';
import { addGoLiveRoutes } from './routes.js';
import { goLiveErrors } from './errors.js';

export const goLive: Feature = { api: GO_LIVE_API, setUp: addGoLiveRoutes, messages, errors: [goLiveErrors] };
