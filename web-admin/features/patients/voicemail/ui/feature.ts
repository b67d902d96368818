import { InboxOutlined, RollbackOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { VOICEMAIL_VIEWERS } from '../model/roles.ts';

export const voicemail: UiFeature = {
  messages,
  pages: [
    {
      route: 'voicemail',
      group: 'workspace',
      position: 30,
      title: 'nav.voicemail',
      icon: InboxOutlined,
      component: lazyPage(() => import('./voicemail-page.tsx')),
      roles: VOICEMAIL_VIEWERS,
    },
    {
      route: 'missed-calls',
      group: 'workspace',
      position: 40,
      title: 'nav.missedCalls',
      icon: RollbackOutlined,
      component: lazyPage(() => import('./missed-calls-page.tsx')),
      roles: VOICEMAIL_VIEWERS,
    },
  ],
};
