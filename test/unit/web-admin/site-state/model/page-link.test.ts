import {
  PageLink,
  type PageStream,
  type StreamEvent,
} from '../../../../../web-admin/site-state/model/page-link.js';
import { assert, spec } from '../../../../support/spec.js';

const START = 1_800_000_000_000;
/** The nodes' clock is an hour ahead of the desk's. */
const AHEAD = 3_600_000;
const LOOK_MS = 500;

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

  say(event: StreamEvent, data: unknown): void {
    this.#hear(event, JSON.stringify(data));
  }
}

class Desk {
  nowMs = START;
  isSeen = true;
  readonly streams: FakeStream[] = [];
  readonly link = new PageLink({
    open: (hear) => {
      const stream = new FakeStream(hear);
      this.streams.push(stream);
      return stream;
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

  /** Nobody says anything meanwhile. */
  wait(ms: number): void {
    for (let passedMs = 0; passedMs < ms; passedMs += LOOK_MS) {
      this.nowMs += LOOK_MS;
      this.link.look();
    }
  }

  show(node: string): void {
    this.stream.say('picture', { atWallMs: this.nowMs + AHEAD, node });
  }
}

spec('the way of a page to the panel', (it) => {
  it('is lost when the first stream never opens, and is tried again and again', () => {
    const desk = new Desk();
    desk.wait(3000);
    assert.is(desk.link.state.link, 'opening');
    desk.wait(500);
    assert.equal([desk.link.state.link, desk.link.state.heardAtWallMs], ['lost', START]);
    desk.wait(10_000);
    assert.ok(desk.streams.length >= 3, String(desk.streams.length));
    assert.is(desk.open, 1);
    desk.show('a');
    assert.equal([desk.link.state.link, desk.link.state.picture?.node], ['open', 'a']);
  });

  it('is lost after three seconds of silence, since the last word by the clock of the nodes', () => {
    const desk = new Desk();
    desk.show('a');
    desk.wait(2000);
    desk.stream.say('beat', desk.nowMs + AHEAD);
    desk.wait(3000);
    assert.is(desk.link.state.link, 'open');
    desk.wait(500);
    const { link, heardAtWallMs, picture } = desk.link.state;
    assert.equal([link, heardAtWallMs, picture?.node], ['lost', START + 2000 + AHEAD, 'a']);
    desk.wait(1000);
    desk.show('b');
    assert.equal([desk.link.state.link, desk.link.state.servedBefore], ['open', 'a']);
  });

  it('tells which node served before for some minutes, and no longer', () => {
    const desk = new Desk();
    desk.show('a');
    desk.show('b');
    desk.wait(4 * 60_000);
    assert.is(desk.link.state.servedBefore, 'a');
    desk.wait(2 * 60_000);
    assert.is(desk.link.state.servedBefore, undefined);
  });

  it('is lost, too, when the node dies at the moment at which the stream has ended with its token', () => {
    const desk = new Desk();
    desk.show('a');
    desk.stream.say('over', 0);
    assert.ok(desk.link.state.isRefused, 'whoever knows of the session is asked');
    desk.link.reopen();
    assert.equal([desk.link.state.isRefused, desk.link.state.link], [false, 'open']);
    desk.wait(3500);
    assert.equal([desk.link.state.link, desk.link.state.heardAtWallMs], ['lost', START + AHEAD]);
  });

  it('goes on being tried while nobody answers whether there is a session', () => {
    const desk = new Desk();
    desk.show('a');
    desk.stream.say('over', 0);
    desk.wait(4000);
    assert.equal([desk.link.state.link, desk.streams.length], ['lost', 2]);
    desk.link.reopen();
    assert.is(desk.streams.length, 2, 'it is open already');
  });

  it('has the session asked for when a node refuses the stream', () => {
    const desk = new Desk();
    desk.stream.isRefused = true;
    desk.wait(1000);
    assert.ok(desk.link.state.isRefused);
  });

  it('is lost rather than live when the clock of the desk is set back', () => {
    const desk = new Desk();
    desk.show('a');
    desk.nowMs -= 600_000;
    desk.wait(500);
    assert.is(desk.link.state.link, 'lost');
  });
});

spec('a page that nobody sees', (it) => {
  it('gives its stream back after half a minute, and shows nothing old as live when it is seen again', () => {
    const desk = new Desk();
    const beat = (seconds: number): void => {
      for (let second = 0; second < seconds; second += 1) {
        desk.wait(1000);
        desk.stream.say('beat', desk.nowMs + AHEAD);
      }
    };
    desk.show('a');
    desk.isSeen = false;
    beat(29);
    assert.is(desk.open, 1, 'whoever only looks something up keeps it');
    beat(2);
    assert.is(desk.open, 0);
    desk.wait(60_000);
    assert.is(desk.streams.length, 1, 'nothing is opened behind his back');
    desk.isSeen = true;
    desk.link.look();
    assert.equal([desk.open, desk.link.state.link], [1, 'opening']);
    desk.show('a');
    assert.is(desk.link.state.link, 'open');
  });
});
