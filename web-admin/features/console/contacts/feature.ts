import type { Feature } from '#web-admin/feature.js';
import { CONTACTS_API } from './api.js';
import { messages } from './messages.js';
import { addContactRoutes } from './routes.js';

export const contacts: Feature = { api: CONTACTS_API, setUp: addContactRoutes, messages };
