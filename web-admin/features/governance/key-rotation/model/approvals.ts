import { inCategory, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { ROTATION_ROLES } from './roles.js';

export const ROTATION_APPROVALS = {
  keyRotation: {
    requesters: ROTATION_ROLES,
    ...inCategory('keys'),
    about: 'rotation',
    summary: (rotation) => `replace the site data key and the cluster CA (rotation ${rotation})`,
  },
} satisfies ApprovalRules;
