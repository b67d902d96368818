/** The SIP messages of recent calls (cluster/store/sip-trace-port.ts). */
import { defineTables } from '../table-rules.js';

export const SIP_TRACES_TABLES = defineTables({
  baseline: [
    // `end_byte` counts the bytes ever written to the pool, so that its oldest rows are found without a sum.
    `CREATE TABLE sip_traces (
  trace_id TEXT NOT NULL,
  part_id TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  pool TEXT NOT NULL,
  end_byte INTEGER NOT NULL,
  part TEXT NOT NULL,
  PRIMARY KEY (trace_id, part_id))`,
    'CREATE INDEX sip_traces_pool ON sip_traces (pool, end_byte)',
    'CREATE INDEX sip_traces_time ON sip_traces (wall_ms)',
  ],
  tables: {
    sip_traces: {
      content: 'data',
      retention: {
        expire: [{ days: 7, after: 'wall_ms' }],
        note: {
          en: 'At most 200 MB: the oldest traces leave earlier.',
          zh: '最多 200 MB，超出时最早的信令记录提前删除。',
        },
      },
      // A trace serves troubleshooting and is no record of the call. Rows that came back would break the size limit.
      merge: 'ignore',
      restore: 'never',
      encrypted: ['sip_traces.part'],
    },
  },
});
