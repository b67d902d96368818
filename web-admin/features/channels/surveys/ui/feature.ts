import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { RESULT_READERS } from '#appliance/business/channels/programmes/after-contact/model/roles.ts';

export const surveys: UiFeature = {
  contactParts: [
    {
      title: 'surveys.ofContact',
      component: lazyPage(() => import('./contact-part.tsx')),
      area: 'side',
      position: 30,
      roles: RESULT_READERS,
    },
  ],
};
