import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { SURVEY_VIEWERS, RESULT_READERS } from '../model/roles.ts';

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
  pages: [
    {
      route: 'surveys',
      entry: 'outreach',
      position: 30,
      needs: 'surveys',
      title: 'nav.surveys',
      about: 'about.surveys',
      component: lazyPage(() => import('./surveys-page.tsx')),
      roles: SURVEY_VIEWERS,
    },
  ],
};
