import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { CONSENT_VIEWERS } from '#appliance/business/patients/consents/model/roles.ts';

export const consents: UiFeature = {
  messages,
  pages: [
    {
      route: 'consents',
      listsPatients: true,
      entry: 'outreach',
      position: 40,
      title: 'nav.consents',
      component: lazyPage(() => import('./consents-page.tsx')),
      roles: CONSENT_VIEWERS,
    },
  ],
};
