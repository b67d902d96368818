import type { Feature } from '#web-admin/feature.js';
import { AUDIT_API } from './api.js';
import { messages } from './messages.js';
import { addAuditRoutes } from './routes.js';

export const audit: Feature = { api: AUDIT_API, setUp: addAuditRoutes, messages };
