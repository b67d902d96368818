import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { SURVEY_VIEWERS } from '../model/roles.ts';

export const surveys: UiFeature = {
  messages,
  pages: [
    {
      route: 'surveys',
      entry: 'outreach',
      position: 30,
      title: 'nav.surveys',
      component: lazyPage(() => import('./surveys-page.tsx')),
      roles: SURVEY_VIEWERS,
    },
  ],
};
