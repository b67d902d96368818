import { qualificationErrors } from '#appliance/business/workforce/qualifications/errors.js';
import { retireQualifications } from '#appliance/business/workforce/qualifications/index.js';
import type { Feature } from '#web-admin/feature.js';
import { QUALIFICATIONS_API } from './api.js';
import { messages } from './messages.js';
import { addQualificationRoutes } from './routes.js';

export const qualifications: Feature = {
  api: QUALIFICATIONS_API,
  setUp: addQualificationRoutes,
  messages,
  errors: [qualificationErrors],
  onAgentRemoved: ({ context }, agentId) => retireQualifications(context, agentId),
};
