import { BranchesOutlined, TagsOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';

export const routing: UiFeature = {
  messages,
  pages: [
    {
      route: 'routing',
      group: 'configuration',
      position: 10,
      title: 'nav.routing',
      icon: BranchesOutlined,
      component: lazyPage(() => import('./routing-page.tsx')),
      roles: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
    },
    {
      route: 'phrases',
      group: 'configuration',
      position: 20,
      title: 'nav.phrases',
      icon: TagsOutlined,
      component: lazyPage(() => import('./phrases-page.tsx')),
      roles: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
    },
  ],
};
