/**
 * The way of an open page to the panel, and until when what it shows was so. One stream; when the node that serves it dies,
 * the stream is opened anew at the same host name until another node answers. Invariant: whatever becomes of the stream,
 * three seconds without a word are called lost, since the moment of the last word.
 *
 * A page that nobody sees gives its stream back: a browser has six connections to a host, and every tab would keep one.
 */
import type { LivePicture } from '../site-snapshot.js';

export interface PageState {
  /** Undefined before the first. */
  readonly picture: LivePicture | undefined;
  /** open: what is shown is so. opening: its first word is awaited. lost: what is shown was so at `heardAtWallMs`. */
  readonly link: 'opening' | 'open' | 'lost';
  /** When the last word came, by the clock of the nodes; before the first: since when one is awaited. */
  readonly heardAtWallMs: number;
  /** What this browser's clock has to be added to be the nodes'. */
  readonly skewMs: number;
  /** The node before the one that serves now, when that has changed in the last minutes. */
  readonly servedBefore: string | undefined;
  /** The panel has ended the stream, or refuses to open one: the session may be over. */
  readonly isRefused: boolean;
}

export type StreamEvent = 'picture' | 'beat' | 'over';

export interface PageStream {
  /** It was answered, and not with a stream; one without an answer is tried again by the browser. */
  readonly isRefused: boolean;
  close(): void;
}

export interface PageLinkOptions {
  readonly open: (hear: (event: StreamEvent, data: string) => void) => PageStream;
  /** Of this browser's wall clock. */
  readonly nowMs: () => number;
  readonly isSeen: () => boolean;
  readonly onChange: () => void;
}

/** Beats come every second. */
const SILENT_MS_MAX = 3000;
const REOPEN_MS = 700;
/** Whoever goes to another tab and comes back finds it as if he had stayed. */
const UNSEEN_MS_MAX = 30_000;
/** Who comes to the screen because something has happened still learns of it. */
const MOVED_MS_SHOWN = 5 * 60_000;

const NOTHING: PageState = {
  picture: undefined,
  link: 'opening',
  heardAtWallMs: 0,
  skewMs: 0,
  servedBefore: undefined,
  isRefused: false,
};

export class PageLink {
  readonly #options: PageLinkOptions;
  #state = NOTHING;
  #stream: PageStream | undefined;
  #openedAtMs = 0;
  /** When the last word came, or was first awaited. */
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
    this.#await();
  }

  stop(): void {
    this.#stream?.close();
    this.#stream = undefined;
    this.#set(NOTHING);
  }

  /** There is a session all the same: the stream ends with the token that it was opened with. */
  reopen(): void {
    if (this.#state.isRefused) this.#open();
  }

  /** To be called twice a second: a node that lost its power sends no end of a connection, silence is what tells. */
  look(): void {
    const nowMs = this.#options.nowMs();
    if (this.#options.isSeen()) this.#seenAtMs = nowMs;
    const isOldNews = Math.abs(nowMs - this.#movedAtMs) > MOVED_MS_SHOWN;
    if (isOldNews && this.#state.servedBefore !== undefined) this.#set({ servedBefore: undefined });
    if (nowMs - this.#seenAtMs > UNSEEN_MS_MAX) {
      this.#stream?.close();
      this.#stream = undefined;
    } else if (this.#stream === undefined) this.#await();
    else this.#judge(this.#stream, nowMs);
  }

  #judge(stream: PageStream, nowMs: number): void {
    // A clock that was set back says nothing, and must not make an old word a new one.
    const isSilent = Math.abs(nowMs - this.#heardAtMs) > SILENT_MS_MAX;
    const openMs = Math.abs(nowMs - this.#openedAtMs);
    if (isSilent && this.#state.link !== 'lost') this.#set({ link: 'lost' });
    if (stream.isRefused && !this.#state.isRefused && openMs > REOPEN_MS) this.#set({ isRefused: true });
    else if (isSilent && openMs > SILENT_MS_MAX) this.#open();
  }

  /** What stands there is old, and nobody knows yet whether it is cut off. */
  #await(): void {
    this.#heardAtMs = this.#options.nowMs();
    this.#set({ link: 'opening' });
    this.#open();
  }

  #open(): void {
    this.#stream?.close();
    this.#openedAtMs = this.#options.nowMs();
    this.#stream = this.#options.open((event, data) => {
      this.#hear(event, data);
    });
    if (this.#state.isRefused) this.#set({ isRefused: false });
  }

  #hear(event: StreamEvent, data: string): void {
    if (event === 'over') this.#set({ isRefused: true });
    else if (event === 'beat') this.#set(this.#heard(Number(data)));
    else this.#take(JSON.parse(data) as Partial<LivePicture>);
  }

  #heard(atWallMs: number | undefined): Partial<PageState> {
    const nowMs = this.#options.nowMs();
    this.#heardAtMs = nowMs;
    const skewMs = atWallMs === undefined ? this.#state.skewMs : atWallMs - nowMs;
    return { link: 'open', skewMs, heardAtWallMs: nowMs + skewMs };
  }

  #take(part: Partial<LivePicture>): void {
    const before = this.#state.picture;
    const hasMoved = before !== undefined && part.node !== undefined && part.node !== before.node;
    if (hasMoved) this.#movedAtMs = this.#options.nowMs();
    this.#set({
      picture: { ...before, ...part } as LivePicture,
      ...this.#heard(part.atWallMs),
      ...(hasMoved ? { servedBefore: before.node } : {}),
    });
  }

  #set(change: Partial<PageState>): void {
    this.#state = { ...this.#state, ...change };
    this.#options.onChange();
  }
}
