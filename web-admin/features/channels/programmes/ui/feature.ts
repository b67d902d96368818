import {
  PLAN_MANAGERS,
  RESPONSE_READERS,
  SURVEY_VIEWERS,
} from '#appliance/business/channels/programmes/model/roles.ts';
import { TICKET_TEXTS } from '#appliance/business/channels/programmes/model/ticket-texts.ts';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { BROADCAST_MANAGERS, REMINDER_MANAGERS } from '../../campaigns/model/roles.ts';
import { PROGRAMME_READERS } from '../model/results.ts';
import { ProgrammesTodo } from './todo.tsx';

const roles = [...SURVEY_VIEWERS, 'clinician'];

export const programmes: UiFeature = {
  outcomeCharts: [{ position: 30, component: lazyPage(() => import('./follow-up-outcomes.tsx')) }],
  contactParts: [
    {
      title: 'surveys.ofContact',
      component: lazyPage(() => import('./contact-survey.tsx')),
      area: 'side',
      position: 30,
      roles: RESPONSE_READERS,
    },
  ],
  storedTexts: TICKET_TEXTS,
  taskKinds: {
    followUp: {
      title: 'nav.followUpCalls',
      Form: lazyPage(() => import('./questionnaire.tsx')),
      Tool: lazyPage(() => import('./patients.tsx').then(({ NurseTools }) => ({ default: NurseTools }))),
      results: {
        declined: { label: 'programmeResult.declined', question: 'programme.declineSure' },
        doNotContact: { label: 'campaignResult.doNotContact', question: 'callListSure.doNotContact' },
        deceased: { label: 'campaignResult.deceased', question: 'callListSure.deceased' },
      },
    },
  },
  pages: [
    {
      route: 'programmes',
      entry: 'outreach',
      position: 10,
      needs: 'programmes',
      title: 'nav.programmes',
      about: 'about.programmes',
      component: lazyPage(() => import('./programmes-page.tsx')),
      roles,
      todo: ProgrammesTodo,
      actions: [
        { title: 'programme.new', roles: PLAN_MANAGERS },
        { title: 'campaign.newReminder', roles: REMINDER_MANAGERS },
        { title: 'campaign.newBroadcast', roles: BROADCAST_MANAGERS },
        { title: 'clinic.new', roles: REMINDER_MANAGERS },
      ],
    },
    {
      route: 'results',
      entry: 'outreach',
      position: 20,
      needs: 'questionnaires',
      title: 'nav.results',
      about: 'about.results',
      component: lazyPage(() => import('./results-page.tsx')),
      roles: PROGRAMME_READERS,
    },
    {
      route: 'questionnaire-settings',
      entry: 'settings',
      group: 'outreach',
      position: 75,
      title: 'nav.questionnaireSettings',
      about: 'about.questionnaireSettings',
      component: lazyPage(() => import('./settings-page.tsx')),
      roles,
    },
  ],
};
