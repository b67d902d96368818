import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { SPEECH_APPROVALS } from '../model/approvals.ts';
import { SPEECH_VIEWERS } from '../model/roles.ts';

export const speech: UiFeature = {
  approvals: SPEECH_APPROVALS,
  pages: [
    {
      route: 'speech',
      entry: 'settings',
      group: 'assistant',
      position: 40,
      needs: 'speech',
      title: 'nav.speech',
      about: 'about.speech',
      component: lazyPage(() => import('./speech-page.tsx')),
      roles: SPEECH_VIEWERS,
    },
  ],
};
