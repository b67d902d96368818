/** Stores the limits of self-service. They are read for each request, so a change applies at once on every node. */
import { listLimitWeakenings } from '#cluster/rules/identity/weaker-checks.js';
import { defineSettings } from '../../base/settings.js';
import type { SelfServiceLimits } from './schemas.js';

/** The booking limits suit an adult who also books for a partner, two children and two parents. */
export const DEFAULT_LIMITS: SelfServiceLimits = {
  codesPerSource: 20,
  codesPerChannel: 300,
  upcomingPerPatient: 5,
  upcomingPerPhone: 8,
  patientsPerPhone: 6,
  cancellationsPerPhone: 8,
  noShowsPerPhone: 3,
};

export const { readLatest: readSelfServiceLimits, save: saveSelfServiceLimits } = defineSettings({
  kind: 'self-service-limits',
  initial: DEFAULT_LIMITS,
  listWeakenings: listLimitWeakenings,
});
