import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { STORAGE_APPROVALS } from '../../recording/recording-storage/model/approvals.js';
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

export const storage = defineFeature(NEEDS, { approvals: STORAGE_APPROVALS, routes, setUp, messages });
