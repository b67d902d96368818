import type { Feature } from '#web-admin/feature.js';
import { createApprovalsApi } from './api.js';
import { GENERAL_APPROVALS } from './model/approvals.js';
import { addApprovalRoutes } from './routes.js';

export const approvals: Feature = {
  api: createApprovalsApi,
  setUp: addApprovalRoutes,
  approvals: GENERAL_APPROVALS,
};
