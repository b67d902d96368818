import type { Feature } from '#web-admin/feature.js';
import { ARCHIVE_API } from './api.js';
import { archiveForBackup } from './backup-files.js';
import { messages } from './messages.js';

export const archive: Feature = {
  api: ARCHIVE_API,
  setUp: (routes, { recordArchive, live }) => {
    const { copies } = recordArchive;
    live.addAlarms(() => recordArchive.alarms());
    routes.add('GET /api/peer/archive/:sha256', async ({ params }) => ({
      isIntact: await copies.hasIntact(params.sha256),
    }));
    routes.add('GET /api/peer/archive/:sha256/:chunk', async ({ params }) => ({
      base64: (await copies.readChunk(params.sha256, params.chunk)).toString('base64'),
    }));
  },
  messages,
  backedUpFiles: ({ recordArchive }) => [archiveForBackup(recordArchive)],
};
