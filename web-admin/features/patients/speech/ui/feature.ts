import { CommentOutlined } from '@ant-design/icons';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { messages } from '../messages.ts';
import { SPEECH_VIEWERS } from '../model/roles.ts';

export const speech: UiFeature = {
  messages,
  pages: [
    {
      route: 'speech',
      group: 'reports',
      position: 20,
      title: 'nav.speech',
      icon: CommentOutlined,
      component: lazyPage(() => import('./speech-page.tsx')),
      roles: SPEECH_VIEWERS,
    },
  ],
};
