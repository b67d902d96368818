import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { MODEL_APPROVALS } from '../model/approvals.ts';
import { MODEL_VIEWERS } from '../model/roles.ts';

export const models: UiFeature = {
  approvals: MODEL_APPROVALS,
  pages: [
    {
      route: 'models',
      entry: 'settings',
      group: 'assistant',
      position: 50,
      needs: 'models',
      title: 'nav.models',
      about: 'about.models',
      component: lazyPage(() => import('./models-page.tsx')),
      roles: MODEL_VIEWERS,
    },
  ],
};
