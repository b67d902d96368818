import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { CONSENT_VIEWERS } from '#appliance/business/patients/consents/model/roles.ts';

export const consents: UiFeature = {
  pages: [
    {
      route: 'consents',
      listsPatients: true,
      entry: 'outreach',
      position: 40,
      needs: 'consents',
      title: 'nav.consents',
      about: 'about.consents',
      component: lazyPage(() => import('./consents-page.tsx')),
      roles: CONSENT_VIEWERS,
    },
  ],
};
