import type { UiFeature } from '#web-admin/ui/feature.ts';
import { messages } from '../messages.ts';

export const archive: UiFeature = { messages };
