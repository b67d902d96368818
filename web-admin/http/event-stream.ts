/**
 * Sends the site snapshot as server-sent events (HTML Living Standard, section 9.2). The snapshot is split into topics,
 * and each topic is sent in full when it changes. A client that reconnects, to this node or another, first gets all
 * topics, so no history has to be kept. A congested connection gets nothing until it has drained, and then only the
 * latest values, so slow clients use no extra memory.
 */
import { jsonTextOf } from './json-text.js';
import type { SiteSnapshot } from '../site-state/site-snapshot.js';

export type Topic = Exclude<keyof SiteSnapshot, 'atWallMs'>;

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
  'helpRequests',
];

export interface StreamWriter {
  /**
   * Writes to the connection.
   * @returns False if it is congested; `EventStream.drained` is called once it has drained.
   */
  write(text: string): boolean;
}

/** Allowance for pages that belong to no seat: supervisors, duty managers and wall boards. */
const STREAMS_BESIDE_SEATS = 200;

/**
 * Returns the maximum number of streams on one node. Further streams are rejected to protect the memory that calls
 * need. All pages move to one node when its partner fails, and a reconnecting page opens a new stream before the old
 * one is closed, hence two per seat. Pure.
 */
export function streamsMaxOf(seats: number): number {
  return STREAMS_BESIDE_SEATS + 2 * seats;
}

/** The event stream of one client. */
export class EventStream {
  readonly #writer: StreamWriter;
  /** The JSON of each topic as last sent or about to be sent. */
  readonly #known = new Map<Topic, string>();
  readonly #dirty = new Set<Topic>();
  #isFull = false;
  #number = 0;
  #missedHeartbeats = 0;

  constructor(writer: StreamWriter) {
    this.#writer = writer;
  }

  send(snapshot: SiteSnapshot): void {
    for (const topic of TOPICS) {
      const value = snapshot[topic];
      const text = typeof value === 'object' ? jsonTextOf(value) : JSON.stringify(value);
      if (this.#known.get(topic) === text) continue;
      this.#known.set(topic, text);
      this.#dirty.add(topic);
    }
    this.#flush(snapshot.atWallMs);
  }

  /** Heartbeats skipped since the connection last drained. */
  get missedHeartbeats(): number {
    return this.#missedHeartbeats;
  }

  /** Sends a heartbeat, so that the page and any proxies see that the connection is alive. */
  heartbeat(atWallMs: number): void {
    if (this.#isFull) this.#missedHeartbeats += 1;
    else this.#isFull = !this.#writer.write(`event: heartbeat\ndata: ${String(atWallMs)}\n\n`);
  }

  drained(): void {
    this.#isFull = false;
    this.#missedHeartbeats = 0;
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
    this.#isFull = !this.#writer.write(`id: ${String(this.#number)}\nevent: snapshot\ndata: ${data}\n\n`);
  }
}
