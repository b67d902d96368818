import { PageLink, type PageStream, type StreamEvent } from '#web-admin/site-state/model/page-link.js';
import { assert, spec } from '#test/support/spec.js';

const START = 1_800_000_000_000;
/** The nodes' clock is an hour ahead of the browser's. */
const AHEAD = 3_600_000;
const POLL_INTERVAL_MS = 500;

class FakeStream implements PageStream {
  isRefused = false;
  isClosed = false;
  readonly #hear: (event: StreamEvent, data: string) => void;

  constructor(hear: (event: StreamEvent, data: string) => void) {
    this.#hear = hear;
  }

  close(): void {
    this.isClosed = true;
  }

  emit(event: StreamEvent, data: unknown): void {
    this.#hear(event, JSON.stringify(data));
  }
}

class Desk {
  nowMs = START;
  isSeen = true;
  readonly streams: FakeStream[] = [];
  readonly views: string[] = [];
  /** The number of streams opened before each drop of the idle connections. */
  readonly drops: number[] = [];
  readonly link = new PageLink({
    open: (hear, view) => {
      this.views.push(view);
      const stream = new FakeStream(hear);
      this.streams.push(stream);
      return stream;
    },
    dropIdleConnections: () => {
      this.drops.push(this.streams.length);
    },
    nowMs: () => this.nowMs,
    isSeen: () => this.isSeen,
    onChange: () => undefined,
  });

  constructor() {
    this.link.start();
  }

  get stream(): FakeStream {
    return this.streams.at(-1)!;
  }

  get open(): number {
    return this.streams.filter(({ isClosed }) => !isClosed).length;
  }

  /** Advances time without any stream events. */
  wait(ms: number): void {
    for (let passedMs = 0; passedMs < ms; passedMs += POLL_INTERVAL_MS) {
      this.nowMs += POLL_INTERVAL_MS;
      this.link.poll();
    }
  }

  show(node: string): void {
    this.stream.emit('snapshot', { atWallMs: this.nowMs + AHEAD, node });
  }
}

spec('page connection to the panel', (it) => {
  it('changes the view without losing the link, and gives the view up if a node refuses it', () => {
    const desk = new Desk();
    desk.show('a');
    desk.link.setView('seat');
    desk.link.setView('seat');
    assert.equal([desk.views, desk.open], [['site', 'seat'], 1]);
    assert.equal([desk.link.state.link, desk.link.state.snapshot?.node], ['open', 'a']);
    desk.stream.emit('over', 0);
    desk.link.reopen();
    desk.stream.isRefused = true;
    desk.wait(1000);
    desk.link.reopen();
    assert.equal(desk.views, ['site', 'seat', 'seat', 'site']);
  });

  it('is lost when the first stream never opens, and keeps retrying', () => {
    const desk = new Desk();
    desk.wait(3000);
    assert.is(desk.link.state.link, 'opening');
    desk.wait(500);
    assert.equal([desk.link.state.link, desk.link.state.heardAtWallMs], ['lost', START]);
    desk.wait(10_000);
    assert.ok(desk.streams.length >= 3, String(desk.streams.length));
    assert.is(desk.open, 1);
    desk.show('a');
    assert.equal([desk.link.state.link, desk.link.state.snapshot?.node], ['open', 'a']);
  });

  it('is lost after three seconds of silence, dated from the last event in node time', () => {
    const desk = new Desk();
    desk.show('a');
    desk.wait(2000);
    desk.stream.emit('heartbeat', desk.nowMs + AHEAD);
    desk.wait(3000);
    assert.is(desk.link.state.link, 'open');
    desk.wait(500);
    const { link, heardAtWallMs, snapshot } = desk.link.state;
    assert.equal([link, heardAtWallMs, snapshot?.node], ['lost', START + 2000 + AHEAD, 'a']);
    desk.wait(1000);
    desk.show('b');
    assert.equal([desk.link.state.link, desk.link.state.servedBefore], ['open', 'a']);
  });

  it('remembers the previous serving node for a few minutes only', () => {
    const desk = new Desk();
    desk.show('a');
    desk.show('b');
    desk.wait(4 * 60_000);
    assert.is(desk.link.state.servedBefore, 'a');
    desk.wait(2 * 60_000);
    assert.is(desk.link.state.servedBefore, undefined);
  });

  it('is lost when the node fails just as the stream ends with an expired token', () => {
    const desk = new Desk();
    desk.show('a');
    desk.stream.emit('over', 0);
    assert.ok(desk.link.state.isRefused, 'a session check is requested');
    desk.link.reopen();
    assert.equal([desk.link.state.isRefused, desk.link.state.link], [false, 'open']);
    desk.wait(3500);
    assert.equal([desk.link.state.link, desk.link.state.heardAtWallMs], ['lost', START + AHEAD]);
  });

  it('keeps retrying while the session check gets no response', () => {
    const desk = new Desk();
    desk.show('a');
    desk.stream.emit('over', 0);
    desk.wait(4000);
    assert.equal([desk.link.state.link, desk.streams.length], ['lost', 2]);
    desk.link.reopen();
    assert.is(desk.streams.length, 2, 'the stream is already open');
  });

  it('requests a session check when a node rejects the stream', () => {
    const desk = new Desk();
    desk.stream.isRefused = true;
    desk.wait(1000);
    assert.ok(desk.link.state.isRefused);
  });

  it("is treated as lost when the browser's clock is set back", () => {
    const desk = new Desk();
    desk.show('a');
    desk.nowMs -= 600_000;
    desk.wait(500);
    assert.is(desk.link.state.link, 'lost');
  });
});

spec('hidden page', (it) => {
  it('closes its stream after 30 seconds, and does not show stale data as live when visible again', () => {
    const desk = new Desk();
    const heartbeat = (seconds: number): void => {
      for (let second = 0; second < seconds; second += 1) {
        desk.wait(1000);
        desk.stream.emit('heartbeat', desk.nowMs + AHEAD);
      }
    };
    desk.show('a');
    desk.isSeen = false;
    heartbeat(29);
    assert.is(desk.open, 1, 'a brief tab switch keeps the stream');
    heartbeat(2);
    assert.is(desk.open, 0);
    desk.wait(60_000);
    assert.is(desk.streams.length, 1, 'no stream is opened while the page is hidden');
    desk.isSeen = true;
    desk.link.poll();
    assert.equal([desk.open, desk.link.state.link], [1, 'opening']);
    desk.show('a');
    assert.is(desk.link.state.link, 'open');
  });

  it('drops idle connections once per loss, before it reopens the stream', () => {
    const desk = new Desk();
    desk.show('a');
    desk.wait(3000);
    assert.equal(desk.drops, []);
    desk.wait(5000);
    assert.equal(desk.drops, [1]);
    desk.show('b');
    desk.wait(3500);
    assert.equal(desk.drops, [1, 3]);
  });
});
