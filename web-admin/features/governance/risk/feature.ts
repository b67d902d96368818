import { riskErrors } from '#appliance/business/governance/risk/errors.js';
import { findRiskWarning } from '#appliance/business/governance/risk/index.js';
import type { Feature } from '#web-admin/feature.js';
import { RISK_API } from './api.js';
import { messages } from './messages.js';
import { addRiskRoutes } from './routes.js';

export const risk: Feature = {
  api: RISK_API,
  setUp: addRiskRoutes,
  messages,
  errors: [riskErrors],
  findCallerWarning: ({ context }, number) => findRiskWarning(context, number),
};
