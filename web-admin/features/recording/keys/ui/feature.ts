import { KeyOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { KEY_READER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const keys: UiFeature = {
  messages,
  pages: [
    {
      route: 'keys',
      group: 'compliance',
      position: 110,
      title: 'nav.keys',
      icon: KeyOutlined,
      component: lazyPage(() => import('./keys-page.tsx')),
      roles: KEY_READER_ROLES,
    },
  ],
};
