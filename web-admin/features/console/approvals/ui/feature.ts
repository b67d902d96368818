import type { UiFeature } from '#web-admin/ui/feature.ts';
import { APPROVAL_READERS, DECIDERS } from '#web-admin/auth/model/approval-actions.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { GENERAL_APPROVALS } from '../model/approvals.ts';
import { ApprovalsBadge } from './menu-badge.tsx';
import { ApprovalTodos } from './todo.tsx';
import { WaitingStrip } from './waiting-strip.tsx';

export const approvals: UiFeature = {
  approvals: GENERAL_APPROVALS,
  strips: [WaitingStrip],
  pages: [
    {
      route: 'approvals',
      entry: 'compliance',
      position: 10,
      title: 'nav.approvals',
      about: 'about.approvals',
      component: lazyPage(() => import('./approvals-page.tsx')),
      roles: APPROVAL_READERS,
      badge: ApprovalsBadge,
      actions: [{ title: 'standingGrant.ask', roles: DECIDERS }],
      todo: ApprovalTodos,
    },
  ],
};
