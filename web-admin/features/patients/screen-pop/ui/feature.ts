import type { UiFeature } from '#web-admin/ui/feature.ts';
import { messages } from '../messages.ts';
import { RECORD_APPROVALS } from '../model/approvals.ts';

export const screenPop: UiFeature = { messages, approvals: RECORD_APPROVALS };
