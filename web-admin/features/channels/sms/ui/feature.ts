import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { SMS_APPROVALS } from '../model/approvals.ts';
import { SMS_VIEWERS } from '../model/roles.ts';
import { SmsTodo } from './todo.tsx';

export const sms: UiFeature = {
  approvals: SMS_APPROVALS,
  pages: [
    {
      route: 'sms',
      entry: 'settings',
      group: 'connections',
      position: 40,
      needs: 'sms',
      title: 'nav.sms',
      about: 'about.sms',
      component: lazyPage(() => import('./sms-page.tsx')),
      roles: SMS_VIEWERS,
      todo: SmsTodo,
    },
    {
      route: 'do-not-contact',
      entry: 'settings',
      group: 'outreach',
      position: 90,
      title: 'nav.doNotContact',
      about: 'about.doNotContact',
      component: lazyPage(() => import('./opt-outs.tsx')),
      roles: SMS_VIEWERS,
    },
  ],
};
