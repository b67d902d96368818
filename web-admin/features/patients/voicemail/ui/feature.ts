import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { VOICEMAIL_VIEWERS } from '../model/roles.ts';

export const voicemail: UiFeature = {
  pages: [
    {
      route: 'voicemail',
      listsPatients: true,
      entry: 'workspace',
      position: 20,
      title: 'nav.voicemail',
      component: lazyPage(() => import('./voicemail-page.tsx')),
      roles: VOICEMAIL_VIEWERS,
    },
    {
      route: 'missed-calls',
      listsPatients: true,
      entry: 'workspace',
      position: 22,
      title: 'nav.missedCalls',
      component: lazyPage(() => import('./missed-calls-page.tsx')),
      roles: VOICEMAIL_VIEWERS,
    },
  ],
};
