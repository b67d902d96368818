import { findGrantTerms } from '#appliance/business/patients/access/model/standing-grants.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { RECORD_APPROVALS } from './model/approvals.js';
import { routes, setUp } from './routes.js';
import { giveGrant } from './standing-grants.js';

const NEEDS = [
  'clock',
  'commands',
  'context',
  'credentials',
  'hooks',
  'identity',
  'live',
  'log',
  'overload',
  'records',
  'seals',
  'settings',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const screenPop = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  approvals: {
    ...RECORD_APPROVALS,
    standingGrant: {
      ...RECORD_APPROVALS.standingGrant,
      isKnown: (_parts, subject) => findGrantTerms(subject) !== undefined,
      execute: giveGrant,
    },
  },
});
