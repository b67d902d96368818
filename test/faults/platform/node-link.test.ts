import { randomBytes } from 'node:crypto';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { RealClock, type Timer } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import {
  HEARTBEAT_INTERVAL_MS,
  NodeLink,
  LINK_TIMEOUT_MS,
  type NodeLinkOptions,
} from '#cluster/node-link/node-link.js';
import { findFreePort } from '#test/support/free-port.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const clock = new RealClock();
const log = openLog({ name: 'test', level: 'silent' });
const A = { id: 'a', address: '127.0.0.2' };
const B = { id: 'b', address: '127.0.0.3' };

/** A clock on which short timers never fire, so batched messages wait indefinitely. */
class LazyClock extends RealClock {
  override schedule(delayMs: number, action: () => void): Timer {
    return delayMs < HEARTBEAT_INTERVAL_MS ? { cancel: () => undefined } : super.schedule(delayMs, action);
  }
}

type Message = Readonly<Record<string, unknown>>;

/** One end of the link, with the events that it has seen. */
class End {
  readonly link: NodeLink;
  readonly messages: Message[] = [];
  readonly hadMore: boolean[] = [];
  ups = 0;
  downs = 0;
  readonly options: NodeLinkOptions;

  constructor(own: typeof A, partner: typeof A, port: number, siteKey: Buffer, ownClock = clock) {
    this.options = {
      own,
      partner,
      port,
      siteKey,
      clock: ownClock,
      log,
      onUp: () => {
        this.ups += 1;
      },
      onDown: () => {
        this.downs += 1;
      },
      onMessage: (message, hasMore) => {
        if (message['kind'] === 'bang') throw new Error('handler failure');
        this.messages.push(message);
        this.hadMore.push(hasMore);
      },
    };
    this.link = new NodeLink(this.options);
    this.link.start();
  }
}

/** A TCP proxy between the two ends that can silently discard traffic. */
class Hold {
  readonly #sockets: Socket[] = [];
  readonly server: Server;
  isHeld = false;

  constructor(port: number, to: number) {
    this.server = createServer((near) => {
      const far = connect(to, B.address);
      this.#sockets.push(near, far);
      this.#pipe(near, far);
      this.#pipe(far, near);
    });
    this.server.listen(port, '127.0.0.4');
  }

  #pipe(from: Socket, to: Socket): void {
    from.on('data', (data: Buffer) => {
      if (!this.isHeld) to.write(data);
    });
    from.on('error', () => undefined);
    from.on('close', () => to.destroy());
  }

  /** Closes all current connections. */
  cut(): void {
    for (const socket of this.#sockets.splice(0)) socket.destroy();
  }

  close(): void {
    this.cut();
    this.server.close();
  }
}

/** Opens a link through the proxy and waits until both ends are up. */
async function openHeld(t: TestContext): Promise<{ a: End; b: End; hold: Hold }> {
  const [port, between, key] = [
    await findFreePort(B.address),
    await findFreePort(B.address),
    randomBytes(32),
  ];
  const hold = new Hold(between, port);
  const b = new End(B, A, port, key);
  const a = new End(A, { id: 'b', address: '127.0.0.4' }, between, key);
  t.defer(() => {
    a.link.stop();
    b.link.stop();
    hold.close();
  });
  await waitFor('up', () => a.link.isUp && b.link.isUp);
  return { a, b, hold };
}

spec('node link', (it) => {
  it('stays up when the key changes, and then admits only the new key', async (t) => {
    const { a, b, hold } = await openHeld(t);
    const siteKey = randomBytes(32);
    Object.assign(b.options, { siteKey });
    a.link.send({ kind: 'one' });
    await waitFor('the message arrives', () => b.messages.length === 1);
    let attempts = 0;
    hold.server.on('connection', () => (attempts += 1));
    hold.cut();
    await waitFor('the former key has been tried twice', () => attempts > 2);
    assert.is(b.ups, 1);
    Object.assign(a.options, { siteKey });
    await waitFor('the link is up again', () => b.ups === 2);
  });

  it('marks the last of the messages that arrive together', async (t) => {
    const { a, b } = await openHeld(t);
    for (const kind of ['one', 'two', 'three']) a.link.send({ kind }, false);
    await waitFor('three messages', () => b.messages.length === 3);
    assert.equal(b.hadMore, [true, true, false]);
  });

  it('delivers messages in order in both directions, and a failing handler loses only its message', async (t) => {
    const [port, key] = [await findFreePort(B.address), randomBytes(32)];
    const [a, b] = [new End(A, B, port, key), new End(B, A, port, key)];
    t.defer(() => {
      a.link.stop();
      b.link.stop();
    });
    await waitFor('both ends are connected', () => a.link.isUp && b.link.isUp);
    for (let number = 0; number < 1000; number += 1) assert.ok(a.link.send({ kind: 'count', number }));
    b.link.send({ kind: 'bang' });
    b.link.send({ kind: 'after', text: '胸痛' });
    await waitFor('all messages', () => b.messages.length === 1000 && a.messages.length === 1);
    assert.equal(
      b.messages.map(({ number }) => number),
      Array.from({ length: 1000 }, (_, number) => number),
    );
    assert.equal(a.messages, [{ kind: 'after', text: '胸痛' }]);
  });

  it('batches non-urgent messages, and flushes them before an urgent one and on stop', async (t) => {
    const [port, key] = [await findFreePort(B.address), randomBytes(32)];
    // B listens first, because this clock might also swallow the timer for a second attempt.
    const [b, a] = [new End(B, A, port, key), new End(A, B, port, key, new LazyClock())];
    t.defer(() => {
      a.link.stop();
      b.link.stop();
    });
    await waitFor('both ends are connected', () => a.link.isUp && b.link.isUp);
    const numbers = (): unknown => b.messages.map(({ number }) => number);
    a.link.send({ kind: 'count', number: 1 });
    await clock.sleep(HEARTBEAT_INTERVAL_MS);
    assert.equal(numbers(), []);
    a.link.send({ kind: 'count', number: 2 }, true);
    a.link.send({ kind: 'count', number: 3 });
    await waitFor('the urgent message arrives', () => b.messages.length > 0);
    assert.equal(numbers(), [1, 2]);
    a.link.stop();
    await waitFor('the remaining messages', () => b.messages.length === 3);
  });

  it('goes down when the other end stops, and up again when it returns', async (t) => {
    const [port, key] = [await findFreePort(B.address), randomBytes(32)];
    const a = new End(A, B, port, key);
    let b = new End(B, A, port, key);
    t.defer(() => {
      a.link.stop();
      b.link.stop();
    });
    await waitFor('up', () => a.link.isUp);
    b.link.stop();
    await waitFor('down', () => !a.link.isUp);
    assert.not.ok(a.link.send({ kind: 'lost' }));
    b = new End(B, A, port, key);
    await waitFor('the link is up again', () => a.link.isUp && b.link.isUp);
    assert.equal([a.ups, a.downs], [2, 1]);
  });

  it('goes down on silence, although the connection is still open', async (t) => {
    const { a, b, hold } = await openHeld(t);
    hold.isHeld = true;
    await waitFor('both ends are disconnected', () => a.downs === 1 && b.downs === 1);
  });

  it('stays up when this process stalls', async (t) => {
    const { a, b } = await openHeld(t);
    for (let times = 0; times < 3; times += 1) {
      const startMs = clock.monotonicMs();
      while (clock.monotonicMs() < startMs + 3 * LINK_TIMEOUT_MS);
      await clock.sleep(HEARTBEAT_INTERVAL_MS);
    }
    assert.equal([a.downs, b.downs], [0, 0]);
  });

  it('reconnects and stays up after the connection is closed between two live ends', async (t) => {
    const { a, b, hold } = await openHeld(t);
    hold.cut();
    await waitFor('the link is up again', () => a.ups > 1 && b.ups > 1);
    await clock.sleep(1000);
    assert.equal([a.link.isUp, b.link.isUp, a.ups, b.ups], [true, true, 2, 2]);
  });

  it('rejects a peer with the wrong site key or node ID', async (t) => {
    const [port, key] = [await findFreePort(B.address), randomBytes(32)];
    const b = new End(B, A, port, key);
    const untrusted = new End(A, B, port, randomBytes(32));
    const third = new End({ id: 'X', address: '127.0.0.5' }, B, port, key);
    t.defer(() => {
      for (const { link } of [b, untrusted, third]) link.stop();
    });
    const rubbish = connect(port, B.address);
    rubbish.on('error', () => undefined);
    rubbish.write(randomBytes(4096));
    await clock.sleep(600);
    rubbish.destroy();
    assert.equal([b.ups, untrusted.ups, third.ups], [0, 0, 0]);
    const a = new End(A, B, port, key);
    t.defer(() => {
      a.link.stop();
    });
    await waitFor('the partner is accepted', () => a.link.isUp && b.link.isUp);
  });
});
