import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { SPEECH_APPROVALS } from '../model/approvals.ts';
import { SPEECH_VIEWERS } from '../model/roles.ts';

export const speech: UiFeature = {
  approvals: SPEECH_APPROVALS,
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
