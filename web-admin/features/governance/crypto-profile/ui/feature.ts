import { LockOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { KEY_READER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const cryptoProfile: UiFeature = {
  messages,
  pages: [
    {
      route: 'cryptography',
      group: 'compliance',
      position: 130,
      title: 'nav.cryptoProfile',
      icon: LockOutlined,
      component: lazyPage(() => import('./profile-page.tsx')),
      roles: KEY_READER_ROLES,
    },
  ],
};
