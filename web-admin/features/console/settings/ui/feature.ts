import { SettingOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const settings: UiFeature = {
  messages,
  pages: [
    {
      route: 'settings',
      group: 'system',
      position: 90,
      title: 'nav.settings',
      icon: SettingOutlined,
      component: lazyPage(() => import('./settings-page.tsx')),
    },
  ],
};
