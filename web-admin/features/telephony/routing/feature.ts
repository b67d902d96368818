import type { Feature } from '#web-admin/feature.js';
import { ROUTING_API } from './api.js';
import { messages } from './messages.js';

export const routing: Feature = { api: ROUTING_API, messages };
