import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = [
  'clock',
  'commands',
  'connector',
  'hooks',
  'identity',
  'live',
  'peers',
  'settings',
  'workers',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const people = defineFeature(NEEDS, { routes, messages });
