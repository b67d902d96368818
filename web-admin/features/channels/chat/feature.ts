import type { Feature } from '#web-admin/feature.js';
import { CHAT_API } from './api.js';
import { messages } from './messages.js';
import { addChatRoutes } from './routes.js';

export const chat: Feature = {
  api: CHAT_API,
  setUp: addChatRoutes,
  messages,
};
