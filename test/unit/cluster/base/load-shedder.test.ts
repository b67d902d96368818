import { FakeClock, type Timer } from '#cluster/base/clock.js';
import { LoadShedder, type Release } from '#cluster/base/load-shedder.js';
import { assert, spec } from '#test/support/spec.js';

const LANES = {
  urgent: { slots: 2, waitMs: Infinity },
  first: { slots: 2, waitMs: 2000 },
  middle: { slots: 16, waitMs: 2000 },
  last: { slots: 8, waitMs: 1000 },
} as const;

/** Its timers can be late, as those of a process without CPU are. */
class LaggingClock extends FakeClock {
  lagMs = 0;

  override schedule(delayMs: number, action: () => void): Timer {
    return super.schedule(delayMs + this.lagMs, action);
  }
}

function open() {
  const clock = new LaggingClock();
  const shedder = new LoadShedder(clock, LANES);
  const [started, refused, releases]: [string[], string[], Release[]] = [[], [], []];
  /** Each letter is a client that sends one request. */
  const enter = async (lane: keyof typeof LANES, clients: string): Promise<void> => {
    for (const client of clients)
      void shedder.enter(lane, client).then((release) => {
        (release === undefined ? refused : started).push(client);
        if (release !== undefined) releases.push(release);
      });
    await clock.advance(0);
  };
  /** Ends the oldest requests, one after the other. */
  const finish = async (count: number): Promise<void> => {
    for (let done = 0; done < count; done += 1) {
      releases.shift()?.();
      await clock.advance(0);
    }
  };
  return { clock, enter, finish, outcome: () => [started.join(''), refused.join('')] };
}

spec('the load shedder', (it) => {
  it('serves a burst in full, and leaves no timer', async () => {
    const { clock, enter, finish, outcome } = open();
    await enter('first', 'abcdef');
    assert.equal(outcome(), ['ab', '']);
    await finish(6);
    assert.equal(outcome(), ['abcdef', '']);
    assert.is(clock.pendingTimers, 0);
  });

  it('refuses a request that has waited too long, and at once while the queue is stuck', async () => {
    const { clock, enter, outcome } = open();
    await enter('first', 'abc');
    await clock.advance(1001);
    await enter('first', 'd');
    assert.equal(outcome(), ['ab', 'd']);
    await clock.advance(1000);
    assert.equal(outcome(), ['ab', 'dc']);
  });

  it('starts nothing of a later lane while an earlier one waits', async () => {
    const { clock, enter, finish, outcome } = open();
    await enter('first', 'abc');
    await enter('last', 'x');
    await clock.advance(1000);
    assert.equal(outcome(), ['ab', 'x']);
    await finish(1);
    await enter('last', 'y');
    assert.equal(outcome(), ['abcy', 'x']);
  });

  it('keeps a later lane closed for some seconds after an earlier one has refused a request', async () => {
    const { clock, enter, finish, outcome } = open();
    await enter('first', 'abc');
    await clock.advance(2000);
    await finish(2);
    await enter('last', 'x');
    await clock.advance(5000);
    await enter('last', 'y');
    assert.equal(outcome(), ['aby', 'cx']);
  });

  it('never refuses one or two clients, however slow their requests are', async () => {
    const { clock, enter, outcome } = open();
    await enter('last', 'ab'.repeat(20));
    assert.equal(outcome(), ['abababab', '']);
    await clock.advance(60_000);
    assert.equal(outcome(), ['ab'.repeat(20), '']);
  });

  it("keeps slots for others while one client floods, and bounds that client's queue", async () => {
    const { enter, outcome } = open();
    await enter('last', `${'x'.repeat(202)}ab`);
    assert.equal(outcome(), ['xxxxab', 'xx']);
    await enter('urgent', 'y'.repeat(201));
    assert.is(outcome()[1], 'xxy');
  });

  it('never refuses in a lane without a time limit, and takes the clients in turn', async () => {
    const { clock, enter, outcome } = open();
    await enter('urgent', 'xxxxxyyya');
    await clock.advance(60_000);
    assert.equal(outcome(), ['xxyayxyxx', '']);
  });

  it('keeps a later lane from the CPU while that is short and three clients have waited a second', async () => {
    const { clock, enter, finish, outcome } = open();
    clock.lagMs = 300;
    await enter('middle', 'abc');
    await clock.advance(900);
    await enter('last', 'w');
    await clock.advance(100);
    await enter('last', 'x');
    assert.equal(outcome(), ['abcw', 'x']);
    await clock.advance(10_000);
    await enter('last', 'y');
    assert.equal(outcome(), ['abcw', 'xy'], 'slow requests keep their slots');
    await finish(1);
    await enter('last', 'z');
    assert.equal(outcome(), ['abcwz', 'xy']);
  });

  it('serves a later lane beside slow requests if the CPU is not what they lack', async () => {
    const { clock, enter, outcome } = open();
    await enter('middle', 'abc');
    await clock.advance(2000);
    await enter('last', 'x');
    assert.equal(outcome(), ['abcx', '']);
  });

  it('runs fewer requests at once while the CPU is short', async () => {
    const { clock, enter, outcome } = open();
    clock.lagMs = 300;
    await enter('middle', 'a');
    await clock.advance(600);
    await enter('middle', 'bcdefghij');
    assert.equal(outcome(), ['abcdefgh', '']);
  });

  it('frees the slots of requests that wait for something that is down', async () => {
    const { clock, enter, outcome } = open();
    await enter('first', 'ab');
    await clock.advance(3000);
    await enter('first', 'c');
    assert.equal(outcome(), ['abc', '']);
  });
});
