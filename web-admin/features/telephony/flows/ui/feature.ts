import { ApartmentOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { FLOW_READERS } from '../model/roles.ts';

export const flows: UiFeature = {
  messages,
  pages: [
    {
      route: 'flows',
      group: 'configuration',
      position: 30,
      title: 'nav.flows',
      icon: ApartmentOutlined,
      component: lazyPage(() => import('./flows-page.tsx')),
      roles: FLOW_READERS,
    },
  ],
};
