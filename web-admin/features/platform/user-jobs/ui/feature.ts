import type { UiFeature } from '#web-admin/ui/feature.ts';
import { messages } from '../messages.ts';
import { JobTray } from './job-tray.tsx';

export const userJobs: UiFeature = { messages, strips: [JobTray] };
