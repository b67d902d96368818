import type { UiFeature } from '#web-admin/ui/feature.ts';
import { ACCOUNT_APPROVALS } from '../model/approvals.ts';
import { AccountStrips } from './account-strips.tsx';

export const accounts: UiFeature = {
  approvals: ACCOUNT_APPROVALS,
  strips: [AccountStrips],
};
