/** Gives the storage page a past: each node's disk has grown steadily to its first real sample. */
import { DAY_MS } from '#cluster/base/durations.js';
import type { DemoContext } from './context.js';

const PAST_DAYS = 60;

/** `other` stays as it is, so that the small disks of the lab are not forecast to fill up. */
const ADD_PAST = `WITH RECURSIVE past(ago) AS (SELECT 1 UNION ALL SELECT ago + 1 FROM past WHERE ago < ?1)
  INSERT OR IGNORE INTO storage_samples (node, day, json)
  SELECT node, date(day, -ago || ' days'), json_set(sample.json,
      '$.day', date(day, -ago || ' days'),
      '$.wallMs', (sample.json ->> 'wallMs') - ago * ?2,
      '$.bytes', json((SELECT json_group_object(key, iif(key = 'other', value, value - value * ago / (?1 + 20)))
        FROM json_each(sample.json, '$.bytes'))))
    FROM past, storage_samples sample WHERE node IN (SELECT node FROM storage_samples GROUP BY node HAVING COUNT(*) = 1)`;

export function addDemoStorage({ store }: DemoContext): Promise<void> {
  return store.write([[ADD_PAST, PAST_DAYS, DAY_MS]]);
}
