import { MessageOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { SMS_APPROVALS } from '../model/approvals.ts';
import { SMS_VIEWERS } from '../model/roles.ts';

export const sms: UiFeature = {
  messages,
  approvals: SMS_APPROVALS,
  pages: [
    {
      route: 'sms',
      group: 'configuration',
      position: 90,
      title: 'nav.sms',
      icon: MessageOutlined,
      component: lazyPage(() => import('./sms-page.tsx')),
      roles: SMS_VIEWERS,
    },
  ],
};
