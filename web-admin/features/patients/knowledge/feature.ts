import type { Feature } from '#web-admin/feature.js';
import { KNOWLEDGE_API } from './api.js';
import { messages } from './messages.js';
import { addKnowledgeRoutes } from './routes.js';

export const knowledge: Feature = {
  api: KNOWLEDGE_API,
  setUp: addKnowledgeRoutes,
  messages,
  errorStatus: {
    ARTICLE_NOT_FOUND: 404,
    ARTICLE_CONFLICT: 409,
    ARTICLE_OWN_VERSION: 403,
    ARTICLE_NEEDS_PHARMACIST: 403,
  },
  errorFields: { ARTICLE_BAD_TEXT: 'html', ARTICLE_EXPIRED: 'expiresOn' },
};
