import { sharingErrors } from '#appliance/business/governance/sharing/errors.js';
import { getAgreement, isUnsigned, signApproved } from '#appliance/business/governance/sharing/index.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { sharingContextOf } from './context.js';
import { messages } from './messages.js';
import { SHARING_APPROVALS } from './model/approvals.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'archives',
  'auditLog',
  'clock',
  'context',
  'credentials',
  'dataKey',
  'identity',
  'listenAddress',
  'live',
  'log',
  'onClose',
  'schedule',
  'seals',
  'settings',
  'store',
  'tls',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const sharing = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  hooks: () => ({
    inUse: {
      sharing: `SELECT 1 FROM sharing_partners
        UNION ALL SELECT 1 FROM sharing_agreements`,
    },
  }),
  errors: [sharingErrors],
  approvals: {
    sharingAgreement: {
      ...SHARING_APPROVALS.sharingAgreement,
      isKnown: (parts, id) => isUnsigned(sharingContextOf(parts), id),
      nameOf: async (parts, id) => {
        const { title, partner } = (await getAgreement(sharingContextOf(parts), id)).document;
        return `${title} (${partner.name})`;
      },
      // The sealed row does not name the account that has drafted it.
      async listAuthors({ auditLog }, subject) {
        const drafted = await auditLog.search({
          action: 'agreementDrafted',
          subject,
          outcome: 'done',
          limit: 1,
        });
        return drafted.map(({ actor }) => actor);
      },
      execute: (parts, id, requesterId, approverId) =>
        signApproved(sharingContextOf(parts), id, requesterId, approverId),
    },
  },
});
