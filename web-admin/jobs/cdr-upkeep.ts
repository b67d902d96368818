/** Nightly CDR maintenance: closes CDRs that were never ended, and deletes those past the retention period. */
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import type { Job } from '#cluster/jobs/job.js';
import type { RqliteRecordUpkeep } from '#cluster/store/cdr/rqlite-cdr-upkeep.js';

export interface CdrTaskOptions {
  readonly records: Pick<RqliteRecordUpkeep, 'closeAbandoned' | 'deleteOld'>;
  /** Retention period from the site configuration. */
  readonly keepYears: number;
  readonly isOurs: () => boolean;
  /** Asks the clock guard (cluster/store/clock-guard.ts). */
  readonly findExpiryWallMs: () => Promise<number | undefined>;
  readonly clock: Pick<Clock, 'sleep'>;
}

const YEAR_MS = 366 * DAY_MS;
/** rtpengine ends every call after at most a day (`media.finalTimeoutSeconds`). */
const CALL_MS_MAX = DAY_MS + HOUR_MS;
/** Covers more than a day's calls, and limits the data lost if the clock is years ahead for one night. */
const BATCHES_MAX = 100;
/** Pause between batches, which leaves the store available to other clients. */
const PAUSE_MS = 1000;

export function callRecordsTask({
  records,
  keepYears,
  isOurs,
  findExpiryWallMs,
  clock,
}: CdrTaskOptions): Job {
  return {
    name: 'call-records',
    scope: 'site',
    cron: '20 3 * * *',
    run: async () => {
      const nowWallMs = await findExpiryWallMs();
      if (nowWallMs === undefined) return;
      await records.closeAbandoned(nowWallMs - CALL_MS_MAX, nowWallMs);
      for (let batches = 0; batches < BATCHES_MAX && isOurs(); batches += 1) {
        if (!(await records.deleteOld(nowWallMs - keepYears * YEAR_MS))) return;
        await clock.sleep(PAUSE_MS);
      }
    },
  };
}
