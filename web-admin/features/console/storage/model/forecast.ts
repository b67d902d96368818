/** Forecasts when a node runs out of disk space, from one sample for each day (docs/adr/0079). Pure. */
import { DAY_MS } from '#cluster/base/durations.js';
import { sum } from '#cluster/base/lists.js';
import { SPARE_DISK_BYTES } from '#cluster/base/store-reserve.js';

/** `other` is the rest of the data disk, including the Raft log and snapshots, which the panel may not read. */
export const KINDS = [
  'recordings',
  'database',
  'archive',
  'attachments',
  'backups',
  'audit',
  'other',
] as const;
export type Kind = (typeof KINDS)[number];

export const ALARM_DAYS = 60;

export interface DiskSample {
  readonly day: string;
  readonly wallMs: number;
  /** The size of the data disk, without the blocks that are reserved for root. */
  readonly totalBytes: number;
  readonly freeBytes: number;
  readonly bytes: Readonly<Record<Kind, number>>;
  /** Null if the recorder has never responded. */
  readonly recorder: {
    /** Excludes the reserve that recordings leave. */
    readonly freeBytes: number;
    /** Null if the recordings do not grow, or move to S3 before they fill the disk. */
    readonly fullWallMs: number | null;
  } | null;
  /** The recordings are not on the data disk. */
  readonly hasRecordingVolume: boolean;
}

export interface StorageForecast {
  /** Negative if the kind shrinks. Null while there are too few samples. */
  readonly dailyBytes: Readonly<Record<Kind, number>> | null;
  /** The part of the data disk's free space that backups and the database need in order to work. */
  readonly reservedBytes: number;
  /** Null if no end is in sight. */
  readonly daysLeft: number | null;
  /** What takes most of the remaining space. */
  readonly cause: Kind;
}

const SAMPLES_MIN = 4;
/** A week evens out weekends, and a month the archive, which grows in monthly steps. */
const PERIODS_DAYS = [7, 31];
/** A backup is made and tried out in temporary copies of the store (ops/backup/backup-plans.ts). */
const BACKUP_STORE_COPIES = 4;
const DAYS_MAX = 3650;

type Measure = (sample: DiskSample) => number;

/** Returns the daily growth over each of the latest `count` spans of `period` samples, in ascending order. */
function listRates(
  samples: readonly DiskSample[],
  measure: Measure,
  period: number,
  count: number,
): number[] {
  return samples
    .flatMap((last, index) => {
      const first = samples[index - period];
      if (first === undefined) return [];
      // Today's sample may be minutes younger than yesterday's.
      return (measure(last) - measure(first)) / Math.max(1, (last.wallMs - first.wallMs) / DAY_MS);
    })
    .slice(-count)
    .toSorted((a, b) => a - b);
}

const medianOf = (sorted: readonly number[]): number => sorted[Math.floor(sorted.length / 2)] ?? 0;

/** A single step, such as an upgrade or a node that catches up, is in fewer than half of the spans, so it does not count. */
function estimateDailyBytes(samples: readonly DiskSample[], measure: Measure): number {
  const rates = PERIODS_DAYS.filter((period) => samples.length > 3 * period).map((period) =>
    medianOf(listRates(samples, measure, period, 2 * period + 1)),
  );
  return Math.round(
    rates.length > 0 ? Math.max(...rates) : medianOf(listRates(samples, measure, 1, samples.length)),
  );
}

/**
 * A disk counts as full when backups or recordings stop, which is before its last byte is used.
 * @param earlier The samples of the days before `latest`, oldest first.
 */
export function forecastStorage(earlier: readonly DiskSample[], latest: DiskSample): StorageForecast {
  const samples = [...earlier, latest];
  const isKnown = samples.length >= SAMPLES_MIN;
  const estimate = (measure: Measure): number => (isKnown ? estimateDailyBytes(samples, measure) : 0);
  const dailyBytes = Object.fromEntries(
    KINDS.map((kind) => [kind, estimate(({ bytes }) => bytes[kind])]),
  ) as Record<Kind, number>;

  // Only the recorder knows whether its growth will end because recordings move to S3.
  const { recorder, hasRecordingVolume, freeBytes, bytes, wallMs } = latest;
  const recordingDays =
    recorder?.freeBytes === 0 ? 0 : Math.max(0, (recorder?.fullWallMs ?? Infinity) - wallMs) / DAY_MS;
  const sharing = hasRecordingVolume ? null : recorder;
  const recordingRate = sharing === null || !isKnown ? 0 : sharing.freeBytes / Math.max(1, recordingDays);
  const otherRate = estimate((sample) => sum(Object.values(sample.bytes)) - sample.bytes.recordings);

  const backupRoomBytes = freeBytes - BACKUP_STORE_COPIES * bytes.database - SPARE_DISK_BYTES;
  const roomBytes = Math.max(0, Math.min(backupRoomBytes, sharing?.freeBytes ?? Infinity));
  const dataDiskDays = roomBytes === 0 ? 0 : roomBytes / Math.max(0, recordingRate + otherRate);
  const volumeDays = hasRecordingVolume && (isKnown || recordingDays === 0) ? recordingDays : Infinity;
  const daysLeft = Math.min(dataDiskDays, volumeDays);

  const rates = { ...dailyBytes, recordings: recordingRate };
  const [fastest = 'other'] = KINDS.filter((kind) => kind !== 'recordings' || !hasRecordingVolume).toSorted(
    (a, b) => rates[b] - rates[a] || bytes[b] - bytes[a],
  );
  return {
    dailyBytes: isKnown ? dailyBytes : null,
    reservedBytes: freeBytes - roomBytes,
    daysLeft: daysLeft > DAYS_MAX ? null : Math.floor(daysLeft),
    cause: volumeDays < dataDiskDays ? 'recordings' : fastest,
  };
}

/** Returns what the operator can reduce or enlarge. Each has its own alarm. */
export function fixOf(cause: Kind): 'recordings' | 'backups' | 'disk' {
  return cause === 'recordings' || cause === 'backups' ? cause : 'disk';
}
