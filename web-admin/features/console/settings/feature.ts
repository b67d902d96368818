import type { Feature } from '#web-admin/feature.js';
import { SETTINGS_API } from './api.js';
import { messages } from './messages.js';

export const settings: Feature = { api: SETTINGS_API, messages };
