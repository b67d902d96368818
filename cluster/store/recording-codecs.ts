/** The codec that each retention class has chosen. It decides only what is written: each segment names its own. */
import type { RECORDING_CODECS } from '../base/recording-policy.js';
import type { RetentionClass } from '../contracts/recorder.js';
import type { Job } from '../jobs/job.js';
import { queryRows } from './result-rows.js';
import type { Statement, StorePort } from './store-port.js';
import type { TableRow } from './table-rows.js';

export type RecordingCodec = (typeof RECORDING_CODECS)[number];
export type RecordingCodecs = Readonly<Record<RetentionClass, RecordingCodec>>;

export const SELECT_CODECS = ['SELECT retention_class, codec FROM recording_codecs'] as const;

const DEADLINE_MS = 5000;

/** A missing row or an unknown codec counts as G.711, which every release can read. */
export function codecsOf(
  rows: readonly Pick<TableRow<'recording_codecs'>, 'retention_class' | 'codec'>[],
): RecordingCodecs {
  const codecOf = (name: RetentionClass): RecordingCodec =>
    rows.some((row) => row.retention_class === name && row.codec === 'opus') ? 'opus' : 'g711';
  return {
    emergency: codecOf('emergency'),
    outpatient: codecOf('outpatient'),
    inpatient: codecOf('inpatient'),
  };
}

export function planCodec(
  retentionClass: RetentionClass,
  codec: RecordingCodec,
  nowWallMs: number,
): Statement {
  const sql = `INSERT INTO recording_codecs (retention_class, codec, changed_wall_ms) VALUES (?1, ?2, ?3)
    ON CONFLICT (retention_class) DO UPDATE SET codec = ?2, changed_wall_ms = MAX(?3, changed_wall_ms + 1) WHERE codec <> ?2`;
  return [sql, retentionClass, codec, nowWallMs];
}

/** Reports the codecs from the local replica. */
export function codecsJob(store: StorePort, useCodecs: (codecs: RecordingCodecs) => void): Job {
  return {
    name: 'recording-codecs',
    topics: ['recording_codecs'],
    run: async () => {
      useCodecs(codecsOf(await queryRows(store, SELECT_CODECS, 'none', DEADLINE_MS)));
    },
  };
}
