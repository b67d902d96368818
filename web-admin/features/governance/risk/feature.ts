import { riskErrors } from '#appliance/business/governance/risk/errors.js';
import { findRiskWarning } from '#appliance/business/governance/risk/index.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = ['clock', 'connector', 'context', 'identity', 'live', 'schedule', 'workers'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const risk = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  errors: [riskErrors],
  hooks: ({ context }) => ({ findCallerWarning: (number) => findRiskWarning(context, number) }),
});
