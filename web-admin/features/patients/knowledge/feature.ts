import { articleErrors } from '#appliance/business/patients/knowledge/errors.js';
import type { Feature } from '#web-admin/feature.js';
import { KNOWLEDGE_API } from './api.js';
import { messages } from './messages.js';
import { addKnowledgeRoutes } from './routes.js';

export const knowledge: Feature = {
  api: KNOWLEDGE_API,
  setUp: addKnowledgeRoutes,
  messages,
  errors: [articleErrors],
};
