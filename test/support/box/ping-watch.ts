/** Pings an address of the lab site every 5 ms and reports outages and duplicate replies. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { withHighPriority, diesWithParent, inNamespace } from '#ops/tooling/lab/shell.js';

export interface PingReport {
  /** Wall-clock time of each reply, in milliseconds. */
  readonly repliesMs: readonly number[];
  /** Number of replies that ping marked as duplicates. */
  readonly duplicates: number;
  /**
   * Number of unanswered requests before the last answered one, which excludes requests still in flight at the end. NaN
   * if there was no reply at all.
   */
  readonly lost: number;
}

/** Parses the output of `ping -D`, with lines such as `[1700000000.123456] 64 bytes from ...`. Pure. */
export function parsePing(text: string): PingReport {
  const replies = [...text.matchAll(/^\[(\d+\.\d+)\] \d+ bytes from .* icmp_seq=(\d+) .*$/gm)];
  const answered = new Set(replies.map((match) => Number(match[2])));
  return {
    lost: answered.size === 0 ? Number.NaN : Math.max(...answered) - answered.size,
    repliesMs: replies.map((match) => Number(match[1]) * 1000),
    duplicates: replies.filter((match) => match[0].includes('DUP!')).length,
  };
}

/**
 * Returns the longest gap between replies that overlaps the interval. The time from the last reply to the end of the
 * interval also counts as a gap.
 * @param toMs End of the interval; ping must have run until then. Infinity means the last reply.
 * @throws RangeError if there was no reply after `fromMs`.
 */
export function longestSilenceMs({ repliesMs }: PingReport, fromMs: number, toMs: number): number {
  const last = repliesMs.at(-1);
  if (last === undefined || last < fromMs) throw new RangeError('no ping reply after the given time');
  const moments = Number.isFinite(toMs) && last < toMs ? [...repliesMs, toMs] : repliesMs;
  const gaps = moments.slice(1).map((endMs, index) => ({ startMs: moments[index] ?? 0, endMs }));
  const within = gaps.filter(({ startMs, endMs }) => endMs >= fromMs && startMs <= toMs);
  return Math.max(0, ...within.map(({ startMs, endMs }) => endMs - startMs));
}

export class PingMonitor {
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown>;
  #text = '';

  constructor(box: Box, address: string) {
    const { namespace } = getSpace(box.plan, 'phones');
    const [program, ...args] = diesWithParent(
      inNamespace(namespace, withHighPriority(['ping', '-D', '-i', '0.005', address])),
    );
    this.#child = spawn(program, args, { stdio: ['ignore', 'pipe', 'ignore'], detached: true });
    this.#ended = once(this.#child, 'close');
    this.#child.stdout?.setEncoding('utf8').on('data', (chunk: string) => (this.#text += chunk));
  }

  get replies(): number {
    return parsePing(this.#text).repliesMs.length;
  }

  /** Idempotent. */
  async stop(): Promise<PingReport> {
    this.#child.kill('SIGINT');
    await this.#ended;
    return parsePing(this.#text);
  }
}
