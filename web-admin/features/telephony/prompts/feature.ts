import type { Feature } from '#web-admin/feature.js';
import { PROMPTS_API } from './api.js';
import { messages } from './messages.js';
import { addPromptRoutes } from './routes.js';

export const prompts: Feature = { api: PROMPTS_API, setUp: addPromptRoutes, messages };
