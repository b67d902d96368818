import type { Feature } from '#web-admin/feature.js';
import { QUALITY_API } from './api.js';
import { messages } from './messages.js';
import { addQualityRoutes } from './routes.js';

export const quality: Feature = { api: QUALITY_API, setUp: addQualityRoutes, messages };
