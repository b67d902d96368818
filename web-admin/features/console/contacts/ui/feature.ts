import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { CALL_READERS } from '../../../telephony/calls/model/roles.ts';

export const contacts: UiFeature = {
  pages: [
    {
      route: 'contacts',
      listsPatients: true,
      entry: 'contacts',
      position: 10,
      title: 'contacts.history',
      component: lazyPage(() => import('./contacts-page.tsx')),
      roles: CALL_READERS,
    },
  ],
};
