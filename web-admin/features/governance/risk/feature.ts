import { findRiskWarning } from '#appliance/business/governance/risk/index.js';
import type { Feature } from '#web-admin/feature.js';
import { RISK_API } from './api.js';
import { messages } from './messages.js';
import { addRiskRoutes } from './routes.js';

export const risk: Feature = {
  api: RISK_API,
  setUp: addRiskRoutes,
  messages,
  errorStatus: { RISK_PACK_OLD: 409, RISK_PACK_STATE: 409, RISK_SECOND_PERSON: 403 },
  findCallerWarning: ({ context }, number) => findRiskWarning(context, number),
};
