import { IdcardOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { QUALIFICATION_READERS } from '#appliance/business/workforce/qualifications/model/roles.ts';
import { QualificationStrip } from './notices.tsx';

export const qualifications: UiFeature = {
  messages,
  pages: [
    {
      route: 'qualifications',
      group: 'supervision',
      position: 80,
      title: 'nav.qualifications',
      icon: IdcardOutlined,
      component: lazyPage(() => import('./qualifications-page.tsx')),
      roles: QUALIFICATION_READERS,
    },
  ],
  strips: [QualificationStrip],
};
