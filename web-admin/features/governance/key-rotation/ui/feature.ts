import type { UiFeature } from '#web-admin/ui/feature.ts';
import { ROTATION_APPROVALS } from '../model/approvals.ts';

export const keyRotation: UiFeature = { approvals: ROTATION_APPROVALS };
