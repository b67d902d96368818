import { sharingErrors } from '#appliance/business/governance/sharing/errors.js';
import { isUnsigned, signApproved } from '#appliance/business/governance/sharing/index.js';
import type { Feature } from '#web-admin/feature.js';
import { SHARING_API } from './api.js';
import { sharingContextOf } from './context.js';
import { messages } from './messages.js';
import { SHARING_APPROVALS } from './model/approvals.js';
import { addSharingRoutes } from './routes.js';

export const sharing: Feature = {
  api: SHARING_API,
  setUp: addSharingRoutes,
  messages,
  errors: [sharingErrors],
  approvals: {
    sharingAgreement: {
      ...SHARING_APPROVALS.sharingAgreement,
      isKnown: (parts, id) => isUnsigned(sharingContextOf(parts), id),
      execute: (parts, id, requesterId, approverId) =>
        signApproved(sharingContextOf(parts), id, requesterId, approverId),
    },
  },
};
