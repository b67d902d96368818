import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { CAMPAIGN_VIEWERS, REMINDER_MANAGERS } from '../../campaigns/model/roles.ts';
import { UnreachableTodo } from './unreachable-todo.tsx';

export const clinicCancellations: UiFeature = {
  pages: [
    {
      route: 'clinic-cancellations',
      entry: 'outreach',
      position: 15,
      needs: 'cancellations',
      title: 'nav.clinicCancellations',
      about: 'about.clinicCancellations',
      component: lazyPage(() => import('./cancellations-page.tsx')),
      roles: CAMPAIGN_VIEWERS,
      todo: UnreachableTodo,
      actions: [{ title: 'clinic.new', roles: REMINDER_MANAGERS }],
    },
  ],
};
