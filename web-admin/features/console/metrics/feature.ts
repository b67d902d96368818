import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { routes } from './routes.js';

const NEEDS = [
  'alerts',
  'archives',
  'credentials',
  'live',
  'metricSources',
  'settings',
  'status',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const metrics = defineFeature(NEEDS, { routes });
