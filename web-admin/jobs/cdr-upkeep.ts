/** Nightly CDR maintenance: closes the CDRs that were never ended. Old CDRs expire in the archive (cluster/archive). */
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import type { Job } from '#cluster/jobs/job.js';
import type { RqliteRecordUpkeep } from '#cluster/store/cdr/rqlite-cdr-upkeep.js';

export interface CdrTaskOptions {
  readonly records: Pick<RqliteRecordUpkeep, 'closeAbandoned'>;
  /** Asks the clock guard (cluster/store/clock-guard.ts). */
  readonly findExpiryWallMs: () => Promise<number | undefined>;
}

/** rtpengine ends every call after at most a day (`media.finalTimeoutSeconds`). */
const CALL_MS_MAX = DAY_MS + HOUR_MS;

export function callRecordsTask({ records, findExpiryWallMs }: CdrTaskOptions): Job {
  return {
    name: 'call-records',
    scope: 'site',
    cron: '20 3 * * *',
    run: async () => {
      const nowWallMs = await findExpiryWallMs();
      if (nowWallMs !== undefined) await records.closeAbandoned(nowWallMs - CALL_MS_MAX, nowWallMs);
    },
  };
}
