/**
 * Reads the node's status report from a file on tmpfs. The writer replaces the file atomically (write, then rename).
 */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import type { Clock } from '#cluster/base/clock.js';
import {
  parseNodeReport,
  REPORT_AGE_MS_MAX,
  type NodeStatus,
  type StatusSourcePort,
} from './status-source.js';

/** Larger than any real report. Bounds the memory that a corrupt file can consume. */
const REPORT_BYTES_MAX = 256 * 1024;

interface ReportFile {
  readonly text: string;
  readonly writtenAtMs: number;
}

/** Synchronous, because the file is in memory and four trips to the thread pool would cost more than the read. */
function readReportFile(path: string): ReportFile {
  const file = openSync(path, 'r');
  try {
    const { mtimeMs, size } = fstatSync(file);
    const buffer = Buffer.alloc(Math.min(size, REPORT_BYTES_MAX));
    return { text: buffer.toString('utf8', 0, readSync(file, buffer)), writtenAtMs: mtimeMs };
  } finally {
    closeSync(file);
  }
}

export class FileStatusSource implements StatusSourcePort {
  readonly #path: string;
  readonly #clock: Clock;

  constructor(options: { readonly path: string; readonly clock: Clock }) {
    this.#path = options.path;
    this.#clock = options.clock;
  }

  read(): Promise<NodeStatus> {
    return Promise.resolve(this.#read());
  }

  #read(): NodeStatus {
    let file: ReportFile;
    try {
      file = readReportFile(this.#path);
    } catch {
      // A missing file and an unreadable one both mean that there is no report.
      return { state: 'absent' };
    }
    const reportedAtMs = file.writtenAtMs;
    // Use the absolute difference, so that setting the wall clock back cannot keep an old report fresh for hours.
    const ageMs = Math.abs(this.#clock.wallMs() - reportedAtMs);
    if (ageMs > REPORT_AGE_MS_MAX) return { state: 'stale', reportedAtMs };
    try {
      return { state: 'fresh', reportedAtMs, report: parseNodeReport(JSON.parse(file.text)) };
    } catch {
      return { state: 'stale', reportedAtMs };
    }
  }
}
