/**
 * Sends the site snapshot as server-sent events (HTML Living Standard, section 9.2). The snapshot is split into topics,
 * and each topic is sent when it changes. A client that reconnects, to this node or another, first gets all
 * topics, so no history has to be kept. A congested connection gets nothing until it has drained, and then only the
 * latest values, so slow clients use no extra memory.
 */
import { compactTextOf, jsonTextOf } from '../site-state/json-text.js';
import type { StreamView } from '../site-state/model/page-link.js';
import type { SiteSnapshot } from '../site-state/site-snapshot.js';

export type Topic = Exclude<keyof SiteSnapshot, 'atWallMs'>;

const TOPICS: readonly Topic[] = [
  'node',
  'alarms',
  'incident',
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
  'directoryRevision',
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

/** Returns a function that derives a text from a list only once, however many clients ask. */
function once<List extends object>(derive: (list: List) => object): (list: List) => string {
  const texts = new WeakMap<List, string>();
  return (list) => {
    const text = texts.get(list) ?? JSON.stringify(derive(list));
    texts.set(list, text);
    return text;
  };
}

/** For the topics in which not every change is worth an event: the text that changes with those that are. */
type Comparisons = Partial<Record<Topic, (snapshot: SiteSnapshot) => string>>;

const steadyNodes = once((nodes: SiteSnapshot['nodes']) =>
  nodes.map((node) => (node.state === 'fresh' ? { ...node, seenWallMs: 0, clockAheadMs: 0 } : node)),
);
const nodeStates = once((nodes: SiteSnapshot['nodes']) =>
  nodes.map(({ nodeId, state, speech }) => [nodeId, state, speech]),
);
const waitingCounts = once((queues: SiteSnapshot['queues']) =>
  queues.map(({ departmentId, waiting }) => [departmentId, waiting]),
);

const COMPARISONS: Readonly<Record<StreamView, Comparisons>> = {
  site: { nodes: ({ nodes }) => steadyNodes(nodes) },
  // The workspace shows none of the counters that every call of the site changes.
  seat: {
    nodes: ({ nodes }) => nodeStates(nodes),
    queues: ({ queues }) => waitingCounts(queues),
    capacity: () => '',
  },
};

function textOf(value: SiteSnapshot[Topic]): string {
  return typeof value === 'object' && value !== null ? jsonTextOf(value) : JSON.stringify(value ?? null);
}

/** The event stream of one client. */
export class EventStream {
  readonly #writer: StreamWriter;
  readonly #isCompact: boolean;
  readonly #comparisons: Comparisons;
  /** What the client has. */
  #sent: SiteSnapshot | undefined;
  #latest: SiteSnapshot | undefined;
  #isFull = false;
  #number = 0;
  #missedHeartbeats = 0;

  /** @param isCompact Whether unchanged calls and seats are sent as their previous index (`applyTopics`). */
  constructor(writer: StreamWriter, isCompact = false, view: StreamView = 'site') {
    this.#writer = writer;
    this.#isCompact = isCompact;
    this.#comparisons = COMPARISONS[view];
  }

  send(snapshot: SiteSnapshot): void {
    this.#latest = snapshot;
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

  #comparedTextOf(snapshot: SiteSnapshot, topic: Topic): string {
    return this.#comparisons[topic]?.(snapshot) ?? textOf(snapshot[topic]);
  }

  #flush(atWallMs: number | undefined): void {
    const [sent, latest] = [this.#sent, this.#latest];
    if (this.#isFull || latest === undefined) return;
    this.#sent = latest;
    const changed = TOPICS.filter((topic) =>
      sent === undefined
        ? latest[topic] !== undefined
        : this.#comparedTextOf(latest, topic) !== this.#comparedTextOf(sent, topic),
    );
    if (changed.length === 0) return;
    const parts = changed.map((topic) => {
      const isCompact = this.#isCompact && sent !== undefined && (topic === 'calls' || topic === 'seats');
      return `"${topic}":${isCompact ? compactTextOf(latest[topic], sent[topic]) : textOf(latest[topic])}`;
    });
    this.#number += 1;
    const at = atWallMs === undefined ? [] : [`"atWallMs":${String(atWallMs)}`];
    const data = `{${[...at, ...parts].join(',')}}`;
    this.#isFull = !this.#writer.write(`id: ${String(this.#number)}\nevent: snapshot\ndata: ${data}\n\n`);
  }
}
