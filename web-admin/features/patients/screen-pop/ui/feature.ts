import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import { RECORD_APPROVALS } from '../model/approvals.ts';

export const screenPop: UiFeature = {
  contactParts: [
    {
      title: 'callNote.ofContact',
      component: lazyPage(() => import('./contact-part.tsx')),
      area: 'side',
      position: 10,
      roles: AGENT_ROLES,
      appliesTo: ({ channel }) => channel === 'call',
    },
  ],
  approvals: RECORD_APPROVALS,
};
