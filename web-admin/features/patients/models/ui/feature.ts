import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { MODEL_APPROVALS } from '../model/approvals.ts';
import { MODEL_VIEWERS } from '../model/roles.ts';

export const models: UiFeature = {
  approvals: MODEL_APPROVALS,
  pages: [
    {
      route: 'models',
      entry: 'assistant',
      partOf: 'speech',
      position: 30,
      title: 'nav.models',
      component: lazyPage(() => import('./models-page.tsx')),
      roles: MODEL_VIEWERS,
    },
  ],
};
