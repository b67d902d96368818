import { addressErrors } from '#ops/addresses/errors.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'archives',
  'clock',
  'commands',
  'identity',
  'live',
  'operations',
  'peers',
  'settings',
  'store',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const addresses = defineFeature(NEEDS, { routes, setUp, messages, errors: [addressErrors] });
