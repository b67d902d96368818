/** Watches the free space of the archive's disk, and predicts when it will run out. */
import { statfs } from 'node:fs/promises';
import { addDays, dayOf } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { sum } from '#cluster/base/lists.js';
import type { RecorderStatus } from '#cluster/contracts/recorder.js';
import type { ChangeLog } from './change-log.js';
import { archiveErrors } from './errors.js';

const CHART_DAYS = 30;
const FORECAST_DAYS = 7;
/** A busy day in G.711 stays below this multiple of the median day in Opus. Above it, the node has copied an archive. */
const CATCH_UP_FACTOR = 10;
const RESERVE_SHARE = 0.05;
const RESERVE_BYTES_MIN = 128 * 2 ** 20;
const RESERVE_BYTES_MAX = 20 * 2 ** 30;

export interface DiskSize {
  readonly totalBytes: number;
  readonly availableBytes: number;
}

export async function measureDisk(folder: string): Promise<DiskSize> {
  const { bsize, blocks, bavail } = await statfs(folder);
  return { totalBytes: blocks * bsize, availableBytes: bavail * bsize };
}

/** Segments leave a reserve untouched, because the store and the CDR journal may share the disk. */
export class DiskSpace {
  readonly #measure: () => Promise<DiskSize>;
  #size: DiskSize = { totalBytes: 0, availableBytes: 0 };

  constructor(measure: () => Promise<DiskSize>) {
    this.#measure = measure;
  }

  get totalBytes(): number {
    return this.#size.totalBytes;
  }

  /** What segments may still use. */
  get freeBytes(): number {
    const { totalBytes, availableBytes } = this.#size;
    const reserveBytes = Math.min(Math.max(totalBytes * RESERVE_SHARE, RESERVE_BYTES_MIN), RESERVE_BYTES_MAX);
    return Math.max(0, Math.floor(availableBytes - reserveBytes));
  }

  async refresh(): Promise<void> {
    this.#size = await this.#measure();
  }

  /** @throws RECORDING_DISK_FULL */
  requireRoom(): void {
    if (this.freeBytes === 0) throw archiveErrors.RECORDING_DISK_FULL();
  }
}

type Daily = RecorderStatus['disk']['daily'];

/** Reads the bytes added on each recent day from the change log. */
export class DailyUsage {
  readonly #changes: ChangeLog;
  readonly #timeZone: string;
  /** The running total at the start of each day, which never changes once the day has begun. */
  readonly #bytesBefore = new Map<string, number>();

  constructor(changes: ChangeLog, timeZone: string) {
    this.#changes = changes;
    this.#timeZone = timeZone;
  }

  /** Returns the last 30 days up to today, without those before the first recording. */
  async read(nowWallMs: number): Promise<Daily> {
    const today = dayOf(nowWallMs, this.#timeZone);
    const daily: Daily[number][] = [];
    let bytesAfter = this.#changes.totals.bytes;
    for (let ago = 0; ago < CHART_DAYS && bytesAfter > 0; ago += 1) {
      const day = addDays(today, -ago);
      const bytesBefore = this.#bytesBefore.get(day) ?? (await this.#readBytesBefore(day));
      this.#bytesBefore.set(day, bytesBefore);
      daily.unshift({ day, bytes: Math.max(0, bytesAfter - bytesBefore) });
      bytesAfter = bytesBefore;
    }
    return daily;
  }

  async #readBytesBefore(day: string): Promise<number> {
    const position = await this.#changes.positionOf((wallMs) => dayOf(wallMs, this.#timeZone) >= day);
    return (await this.#changes.totalsBefore(position)).bytes;
  }
}

/**
 * Predicts when the disk will be full, from the average of the bytes written on the last seven whole days. A median would
 * miss the few busy days on which Opus falls back to G.711. A day on which the node caught up with the others does not count. Pure.
 * @param s3AgeDays The age at which recordings leave the disk, if they do.
 */
export function predictFullWallMs(
  disk: Omit<RecorderStatus['disk'], 'fullWallMs'>,
  s3AgeDays: number | undefined,
  nowWallMs: number,
): number | null {
  const { daily, usedBytes, freeBytes } = disk;
  const days = daily.length > 1 ? daily.slice(-FORECAST_DAYS - 1, -1) : daily;
  const sorted = days.map(({ bytes }) => bytes).toSorted((one, other) => one - other);
  const medianBytes = sorted[Math.floor(sorted.length / 2)] ?? 0;
  const counted = sorted.filter((bytes) => bytes <= CATCH_UP_FACTOR * medianBytes);
  // A first day of a few hours, or a holiday, must not delay the alarm.
  const dailyBytes = Math.max(medianBytes, sum(counted) / Math.max(1, counted.length));
  if (dailyBytes === 0 || dailyBytes * (s3AgeDays ?? Infinity) < usedBytes + freeBytes) return null;
  // A Date cannot hold an arbitrarily distant time.
  return Math.round(nowWallMs + Math.min(freeBytes / dailyBytes, 36_500) * DAY_MS);
}
