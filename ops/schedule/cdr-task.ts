/** Call records, at night: what was never ended is, and what is older than the site keeps it is deleted. Ended sessions, too. */
import type { Clock } from '../../cluster/base/clock.js';
import type { RqliteRecordUpkeep } from '../../cluster/store/cdr/rqlite-cdr-upkeep.js';
import type { Task } from './schedule.js';

export interface CallRecordsTaskOptions {
  readonly records: Pick<RqliteRecordUpkeep, 'closeForgotten' | 'deleteOld' | 'forgetRevocations'>;
  /** Of the site document. */
  readonly keepYears: number;
  readonly isOurs: () => boolean;
  readonly clock: Pick<Clock, 'wallMs' | 'sleep'>;
}

const DAY_MS = 24 * 3_600_000;
const YEAR_MS = 366 * DAY_MS;
/** The relay cuts every call after a day at the latest (`media.finalTimeoutSeconds`). */
const CALL_MS_MAX = DAY_MS + 3_600_000;
/** No session lasts so long, and no panel asks for older ones that were ended. */
const SESSION_MS_MAX = 2 * DAY_MS;
/** More calls than a day has. A clock that is years ahead for a night costs no more than these. */
const BATCHES_MAX = 100;
/** The store is for others meanwhile. */
const PAUSE_MS = 1000;

export function callRecordsTask({ records, keepYears, isOurs, clock }: CallRecordsTaskOptions): Task {
  return {
    name: 'call-records',
    expression: '20 3 * * *',
    isOurs,
    run: async () => {
      const nowWallMs = clock.wallMs();
      await records.closeForgotten(nowWallMs - CALL_MS_MAX, nowWallMs);
      await records.forgetRevocations(nowWallMs - SESSION_MS_MAX);
      for (let batches = 0; batches < BATCHES_MAX && isOurs(); batches += 1) {
        if (!(await records.deleteOld(nowWallMs - keepYears * YEAR_MS))) return;
        await clock.sleep(PAUSE_MS);
      }
    },
  };
}
