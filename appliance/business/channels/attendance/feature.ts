import { HOUR_MS } from '#cluster/base/durations.js';
import type { Job } from '#cluster/jobs/job.js';
import type { Feature, FeatureContext } from '../../base/feature.js';
import { countAttendance } from './count-attendance.js';

export class AttendanceFeature implements Feature {
  readonly jobs: readonly Job[];

  constructor(context: FeatureContext) {
    this.jobs = [
      {
        name: 'attendance',
        scope: 'site',
        cron: '17 3 * * *',
        pauseMs: HOUR_MS,
        run: () => countAttendance(context),
      },
    ];
  }
}
