/**
 * Manages a page's event stream and tracks how current its data is. When the serving node fails, the stream is reopened
 * at the same host name until another node responds. Invariant: after three seconds without an event the link is
 * reported as lost, dated from the last event, whatever the state of the stream.
 *
 * A hidden page closes its stream, because browsers allow six connections per host and every tab would hold one.
 */
import type { SiteSnapshot } from '../site-snapshot.js';

export interface PageState {
  /** Undefined until the first snapshot arrives. */
  readonly snapshot: SiteSnapshot | undefined;
  /**
   * `open`: the data is live. `opening`: waiting for the first event. `lost`: the data was current at `heardAtWallMs`.
   */
  readonly link: 'opening' | 'open' | 'lost';
  /** Node time of the last event. Before the first event, the time at which waiting began. */
  readonly heardAtWallMs: number;
  /** Offset to add to the browser's clock to get node time. */
  readonly skewMs: number;
  /** The previous serving node, if it changed in the last few minutes. */
  readonly servedBefore: string | undefined;
  /** The panel has ended or rejected the stream, so the session may have expired. */
  readonly isRefused: boolean;
}

export type StreamEvent = 'snapshot' | 'heartbeat' | 'over';

/** `seat` leaves out the seats and calls that an agent's workspace does not show (seat-view.ts). */
export type StreamView = 'site' | 'seat';

export interface PageStream {
  /**
   * True if the server responded with something other than a stream. The browser itself retries when there is no
   * response.
   */
  readonly isRefused: boolean;
  close(): void;
}

export interface PageLinkOptions {
  readonly open: (onEvent: (event: StreamEvent, data: string) => void, view: StreamView) => PageStream;
  /** Called when the link is lost. Each idle connection to a dead node would otherwise waste one attempt to reopen. */
  readonly dropIdleConnections: () => void;
  /** The browser's wall clock. */
  readonly nowMs: () => number;
  readonly isSeen: () => boolean;
  readonly onChange: () => void;
}

/** Heartbeats arrive every second. */
const SILENCE_TIMEOUT_MS = 3000;
const REOPEN_MS = 700;
/** A page keeps its stream for this long while hidden, so that a brief tab switch causes no interruption. */
const HIDDEN_TIMEOUT_MS = 30_000;
/** How long a change of serving node is shown, so that a user who arrives later still sees it. */
const MOVED_MS_SHOWN = 5 * 60_000;

const NOTHING: PageState = {
  snapshot: undefined,
  link: 'opening',
  heardAtWallMs: 0,
  skewMs: 0,
  servedBefore: undefined,
  isRefused: false,
};

/** Applies a `snapshot` event. In the compact format, a number stands for the call or seat that had this index before. */
export function applyTopics(before: SiteSnapshot | undefined, part: Partial<SiteSnapshot>): SiteSnapshot {
  const expand = <Row>(rows: readonly (Row | number)[], earlier: readonly Row[] = []) =>
    rows.map((row) => (typeof row === 'number' ? earlier[row] : row));
  return {
    ...before,
    ...part,
    ...(part.calls && { calls: expand(part.calls, before?.calls) }),
    ...(part.seats && { seats: expand(part.seats, before?.seats) }),
  } as SiteSnapshot;
}

export class PageLink {
  readonly #options: PageLinkOptions;
  #state = NOTHING;
  #stream: PageStream | undefined;
  #view: StreamView = 'site';
  #openedAtMs = 0;
  /** Browser time of the last event, or of the start of waiting. */
  #heardAtMs = 0;
  #seenAtMs = 0;
  #movedAtMs = 0;

  constructor(options: PageLinkOptions) {
    this.#options = options;
  }

  get state(): PageState {
    return this.#state;
  }

  start(): void {
    this.#seenAtMs = this.#options.nowMs();
    this.#set({ heardAtWallMs: this.#seenAtMs });
    this.#connect();
  }

  stop(): void {
    this.#stream?.close();
    this.#stream = undefined;
    this.#set(NOTHING);
  }

  /**
   * Reopens a rejected stream after the session has been found valid. A stream ends when the token that opened it
   * expires.
   */
  reopen(): void {
    if (this.#state.isRefused) this.#open();
  }

  /** Replaces the stream if it has another view. The last snapshot stays until the new stream has sent its first. */
  setView(view: StreamView): void {
    if (view === this.#view) return;
    this.#view = view;
    if (this.#stream !== undefined) this.#open();
  }

  /**
   * Checks the connection; call it twice a second. A node that loses power does not close its connections, so silence
   * is the only sign of failure.
   */
  poll(): void {
    const nowMs = this.#options.nowMs();
    if (this.#options.isSeen()) this.#seenAtMs = nowMs;
    const isOldNews = Math.abs(nowMs - this.#movedAtMs) > MOVED_MS_SHOWN;
    if (isOldNews && this.#state.servedBefore !== undefined) this.#set({ servedBefore: undefined });
    if (nowMs - this.#seenAtMs > HIDDEN_TIMEOUT_MS) {
      this.#stream?.close();
      this.#stream = undefined;
    } else if (this.#stream === undefined) this.#connect();
    else this.#checkStream(this.#stream, nowMs);
  }

  #checkStream(stream: PageStream, nowMs: number): void {
    // Use the absolute difference, so that setting the clock back cannot make an old event look recent.
    const isSilent = Math.abs(nowMs - this.#heardAtMs) > SILENCE_TIMEOUT_MS;
    const openMs = Math.abs(nowMs - this.#openedAtMs);
    if (isSilent && this.#state.link !== 'lost') {
      this.#options.dropIdleConnections();
      this.#set({ link: 'lost' });
    }
    if (stream.isRefused && !this.#state.isRefused && openMs > REOPEN_MS) {
      // The node may have refused only the view, for example because it runs another release.
      this.#view = 'site';
      this.#set({ isRefused: true });
    } else if (isSilent && openMs > SILENCE_TIMEOUT_MS) this.#open();
  }

  /** Opens a stream and marks the data as stale, without yet reporting the link as lost. */
  #connect(): void {
    this.#heardAtMs = this.#options.nowMs();
    this.#set({ link: 'opening' });
    this.#open();
  }

  #open(): void {
    this.#stream?.close();
    this.#openedAtMs = this.#options.nowMs();
    this.#stream = this.#options.open((event, data) => {
      this.#onEvent(event, data);
    }, this.#view);
    if (this.#state.isRefused) this.#set({ isRefused: false });
  }

  #onEvent(event: StreamEvent, data: string): void {
    if (event === 'over') this.#set({ isRefused: true });
    else if (event === 'heartbeat') this.#set(this.#markAlive(Number(data)));
    else this.#applySnapshot(JSON.parse(data) as Partial<SiteSnapshot>);
  }

  #markAlive(atWallMs: number | undefined): Partial<PageState> {
    const nowMs = this.#options.nowMs();
    this.#heardAtMs = nowMs;
    const skewMs = atWallMs === undefined ? this.#state.skewMs : atWallMs - nowMs;
    return { link: 'open', skewMs, heardAtWallMs: nowMs + skewMs };
  }

  #applySnapshot(part: Partial<SiteSnapshot>): void {
    const before = this.#state.snapshot;
    const hasMoved = before !== undefined && part.node !== undefined && part.node !== before.node;
    if (hasMoved) this.#movedAtMs = this.#options.nowMs();
    this.#set({
      snapshot: applyTopics(before, part),
      ...this.#markAlive(part.atWallMs),
      ...(hasMoved ? { servedBefore: before.node } : {}),
    });
  }

  #set(change: Partial<PageState>): void {
    this.#state = { ...this.#state, ...change };
    this.#options.onChange();
  }
}
