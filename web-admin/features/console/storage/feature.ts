import type { Feature } from '#web-admin/feature.js';
import { STORAGE_API } from './api.js';
import { messages } from './messages.js';
import { addStorageRoutes } from './routes.js';

export const storage: Feature = { api: STORAGE_API, setUp: addStorageRoutes, messages };
