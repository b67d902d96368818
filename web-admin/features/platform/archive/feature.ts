import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { archiveForBackup } from './backup-files.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = ['live', 'recordArchive'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const archive = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  hooks: ({ recordArchive }) => ({ backedUpFiles: () => [archiveForBackup(recordArchive)] }),
});
