import type { UiFeature } from '#web-admin/ui/feature.ts';
import { JobTray } from './job-tray.tsx';

export const userJobs: UiFeature = { strips: [JobTray] };
