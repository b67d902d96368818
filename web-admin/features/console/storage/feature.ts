import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'archives',
  'backupHost',
  'clock',
  'hooks',
  'live',
  'schedule',
  'settings',
  'storageFolders',
  'store',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const storage = defineFeature(NEEDS, { routes, setUp, messages });
