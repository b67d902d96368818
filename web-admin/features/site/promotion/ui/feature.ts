import type { UiFeature } from '#web-admin/ui/feature.ts';
import { PROMOTION_APPROVALS } from '../model/approvals.ts';

export const promotion: UiFeature = { approvals: PROMOTION_APPROVALS };
