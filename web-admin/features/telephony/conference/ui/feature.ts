import type { UiFeature } from '#web-admin/ui/feature.ts';
import { messages } from '../messages.ts';

export const conference: UiFeature = { messages };
