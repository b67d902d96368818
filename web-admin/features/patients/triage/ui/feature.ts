import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { ApprovalStrip } from './approval-notice.tsx';

export const triage: UiFeature = {
  pages: [
    {
      route: 'triage',
      entry: 'workspace',
      position: 60,
      title: 'nav.triage',
      component: lazyPage(() => import('./triage-page.tsx')),
      roles: ['clinician'],
    },
  ],
  strips: [ApprovalStrip],
};
