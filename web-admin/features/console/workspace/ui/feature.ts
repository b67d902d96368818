import { AudioOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { AGENT_ROLES } from '#web-admin/auth/model/roles.ts';
import { findAgent } from '#web-admin/site-state/model/own-seat.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { hasRole } from '#web-admin/ui/site-context.ts';

export const workspace: UiFeature = {
  pages: [
    {
      route: 'seat',
      group: 'workspace',
      position: 10,
      title: 'nav.seat',
      icon: AudioOutlined,
      component: lazyPage(() => import('./seat-page.tsx')),
      roles: AGENT_ROLES,
      isLive: true,
      isAvailable: ({ account, directory }) =>
        hasRole(account, 'agent') || findAgent(directory, account.name) !== undefined,
    },
  ],
};
