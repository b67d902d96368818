import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { SPEECH_VIEWERS } from '../model/roles.ts';

export const speech: UiFeature = {
  pages: [
    {
      route: 'speech',
      entry: 'reports',
      position: 20,
      title: 'nav.speech',
      component: lazyPage(() => import('./speech-page.tsx')),
      roles: SPEECH_VIEWERS,
    },
  ],
};
