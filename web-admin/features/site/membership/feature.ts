import type { Feature } from '#web-admin/feature.js';
import { MEMBERSHIP_API } from './api.js';
import { messages } from './messages.js';
import { addMembershipRoutes } from './routes.js';

export const membership: Feature = { api: MEMBERSHIP_API, setUp: addMembershipRoutes, messages };
