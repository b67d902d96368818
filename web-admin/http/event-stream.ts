/**
 * Server-sent events (HTML Living Standard, section 9.2): the picture in topics, each sent whole when it has changed.
 * A page that comes back, to this node or to another, is sent all topics first: what it missed meanwhile is in them, and
 * nothing has to be kept for it. A connection that is full gets nothing until it has drained, and then only what is
 * newest: slow readers cost no memory.
 */
import { jsonTextOf } from './json-text.js';
import type { LivePicture } from '../site-state/site-snapshot.js';

export type Topic = Exclude<keyof LivePicture, 'atWallMs'>;

const TOPICS: readonly Topic[] = [
  'node',
  'alarms',
  'nodes',
  'addresses',
  'takeovers',
  'queues',
  'emergencies',
  'calls',
  'seats',
  'trunks',
  'tests',
  'capacity',
  'approvals',
];

export interface StreamWriter {
  /** @returns false when the connection is full; `onDrain` is then called once it is not */
  write(text: string): boolean;
}

/** Supervisors, duty managers, wall boards: pages that no seat has. */
const STREAMS_BESIDE_SEATS = 200;

/**
 * How many readers one node takes: more are turned away, so that they cannot take the memory of the calls. Pure.
 * When the other node dies all pages come here, and a page that comes back opens a stream before the one before is given up.
 */
export function streamsMaxOf(seats: number): number {
  return STREAMS_BESIDE_SEATS + 2 * seats;
}

/** Of one reader. */
export class EventStream {
  readonly #writer: StreamWriter;
  /** Text of each topic as it was sent, or is to be sent. */
  readonly #known = new Map<Topic, string>();
  readonly #dirty = new Set<Topic>();
  #isFull = false;
  #number = 0;
  #missedBeats = 0;

  constructor(writer: StreamWriter) {
    this.#writer = writer;
  }

  send(picture: LivePicture): void {
    for (const topic of TOPICS) {
      const value = picture[topic];
      const text = typeof value === 'object' ? jsonTextOf(value) : JSON.stringify(value);
      if (this.#known.get(topic) === text) continue;
      this.#known.set(topic, text);
      this.#dirty.add(topic);
    }
    this.#flush(picture.atWallMs);
  }

  /** Since the reader has taken something. */
  get missedBeats(): number {
    return this.#missedBeats;
  }

  /** The page, and whatever is between, see that the connection lives. */
  beat(atWallMs: number): void {
    if (this.#isFull) this.#missedBeats += 1;
    else this.#isFull = !this.#writer.write(`event: beat\ndata: ${String(atWallMs)}\n\n`);
  }

  drained(): void {
    this.#isFull = false;
    this.#missedBeats = 0;
    this.#flush(undefined);
  }

  #flush(atWallMs: number | undefined): void {
    if (this.#isFull || this.#dirty.size === 0) return;
    const parts = TOPICS.filter((topic) => this.#dirty.has(topic)).map(
      (topic) => `${JSON.stringify(topic)}:${this.#known.get(topic) ?? 'null'}`,
    );
    this.#dirty.clear();
    this.#number += 1;
    const at = atWallMs === undefined ? [] : [`"atWallMs":${String(atWallMs)}`];
    const data = `{${[...at, ...parts].join(',')}}`;
    this.#isFull = !this.#writer.write(`id: ${String(this.#number)}\nevent: picture\ndata: ${data}\n\n`);
  }
}
