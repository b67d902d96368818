import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { programmeErrors } from './errors.js';
import { resultRoutes } from './result-routes.js';
import { routes } from './routes.js';
import { surveyRoutes } from './survey-routes.js';

const NEEDS = [
  'clock',
  'connector',
  'context',
  'hooks',
  'identity',
  'live',
  'operations',
  'records',
  'workers',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

/** The default survey runs as soon as the web chat does. */
const HAS_QUESTIONNAIRES = `SELECT 1 FROM follow_up_plans UNION ALL SELECT 1 FROM survey_responses
  UNION ALL SELECT 1 FROM config_versions WHERE kind IN ('surveys', 'chat')`;

export const programmes = defineFeature(NEEDS, {
  routes: { ...routes, ...resultRoutes, ...surveyRoutes },
  messages,
  hooks: () => ({
    inUse: {
      // With a HIS, a clinic may have to be cancelled at any time.
      programmes: `${HAS_QUESTIONNAIRES} UNION ALL SELECT 1 FROM campaigns
        UNION ALL SELECT 1 FROM config_versions WHERE kind = 'interfaces'`,
      questionnaires: HAS_QUESTIONNAIRES,
      outcomes: 'SELECT 1 FROM follow_up_enrolments',
    },
  }),
  errors: [programmeErrors],
});
