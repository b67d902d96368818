import { MedicineBoxOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { ApprovalStrip } from './approval-notice.tsx';

export const triage: UiFeature = {
  messages,
  pages: [
    {
      route: 'triage',
      group: 'configuration',
      position: 25,
      title: 'nav.triage',
      icon: MedicineBoxOutlined,
      component: lazyPage(() => import('./triage-page.tsx')),
      roles: ['clinician'],
    },
  ],
  strips: [ApprovalStrip],
};
