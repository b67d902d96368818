import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { FakeClock } from '#cluster/base/clock.js';
import { MllpConnection } from '#appliance/business/base/hl7/mllp-client.js';
import { frame, FRAME_BYTES_MAX, FrameReader } from '#appliance/business/base/hl7/mllp-frames.js';
import {
  CONNECTIONS_MAX,
  listenMllp,
  STALL_TIMEOUT_MS,
  type MllpServerOptions,
} from '#appliance/business/base/hl7/mllp-server.js';
import type { Target } from '#cluster/outbound/connector.js';
import { connector } from '#test/support/loopback-connector.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

function readAll(...chunks: readonly string[]): string[] {
  const reader = new FrameReader();
  const frames = chunks.flatMap((chunk) => [...reader.read(Buffer.from(chunk))]);
  return frames.map(({ bytes, defect }) => defect ?? bytes.toString());
}

/** Starts a listener that replies with the content of each frame, or with its defect. */
async function startEcho(t: TestContext, more: Partial<MllpServerOptions> = {}) {
  const clock = new FakeClock();
  const problems: string[] = [];
  const server = await listenMllp({
    host: '127.0.0.1',
    port: 0,
    allowedSources: ['127.0.0.0/30'],
    onFrame: ({ bytes, defect }) => Promise.resolve(defect === undefined ? bytes : Buffer.from(defect)),
    onProblem: (problem, source) => problems.push(`${source} ${problem}`),
    clock,
    ...more,
  });
  t.defer(() => server.close());
  const dial = (localAddress = '127.0.0.1'): Socket =>
    connect({ host: '127.0.0.1', port: server.port, localAddress });
  const echo = async (tls?: Target['tls']): Promise<string> => {
    const connection = new MllpConnection(
      await connector.connect({ host: 'localhost', port: server.port, tls }, t.signal),
    );
    connection.send(Buffer.from('a complete message'));
    return String(
      await connection.receive().finally(() => {
        connection.close();
      }),
    );
  };
  return { server, clock, problems, dial, echo };
}

async function repliesOf(socket: Socket): Promise<string[]> {
  return readAll(Buffer.concat((await socket.toArray()) as Buffer[]).toString());
}

spec('MLLP', (it) => {
  it('reassembles frames that are split at any byte', () => {
    const stream = 'noise\x0bone\x1c\r\n\x0btwo\x1c\r\x0bthr';
    for (let at = 0; at <= stream.length; at += 1)
      assert.equal(readAll(stream.slice(0, at), stream.slice(at)), ['one', 'two']);
  });

  it('reports a defective frame and reads the next one', () => {
    const next = '\x0bnext\x1c\r';
    assert.equal(readAll('\x0bcut', next), ['unterminated', 'next']);
    assert.equal(readAll('\x0bcut\x1c', next), ['unterminated', 'next']);
    assert.equal(readAll('\x0bin\x1cside\x1c\r', next), ['unterminated', 'next']);
    assert.equal(readAll('\x0b', 'x'.repeat(FRAME_BYTES_MAX + 1), '\x1c\r', next), ['oversized', 'next']);
    assert.is(readAll('\x0b', 'x'.repeat(FRAME_BYTES_MAX), '\x1c\r')[0]?.length, FRAME_BYTES_MAX);
  });

  it('reads one large frame at a time, and small ones meanwhile', async (t) => {
    const waiting: (() => void)[] = [];
    const { dial, echo } = await startEcho(t, {
      onFrame: async ({ bytes }) => {
        if (bytes.length > 100) await new Promise<void>((resolve) => waiting.push(resolve));
        return Buffer.from(String(waiting.length));
      },
    });
    const replies = [1, 2, 3].map(() => repliesOf(dial().end(frame(Buffer.alloc(2 ** 21, 'A')))));
    for (const count of [1, 2, 3]) {
      await waitFor('the next large frame is read', () => waiting.length >= count);
      assert.is(await echo(), String(count));
      waiting.at(-1)!();
    }
    assert.equal((await Promise.all(replies)).flat().toSorted(), ['1', '2', '3']);
  });

  it('answers in order, also after the sender has closed its side', async (t) => {
    const { dial, problems } = await startEcho(t);
    const socket = dial().end('MSH|unframed\x0bone\x1c\r\x0btwo\x1c\r\x0bthr');
    assert.equal(await repliesOf(socket), ['one', 'two', 'unterminated']);
    assert.match(problems.join(), /^127.0.0.1 bytes outside an MLLP frame/);
  });

  it('answers and closes a connection whose frame is never finished', async (t) => {
    const { dial, clock, server } = await startEcho(t);
    const socket = dial();
    socket.write('\x0bhalf');
    await waitFor('the frame has a deadline', () => clock.pendingTimers === 1);
    await clock.advance(STALL_TIMEOUT_MS);
    assert.equal(await repliesOf(socket), ['unterminated']);
    await waitFor('the connection is closed', () => server.connections() === 0);
  });

  it('refuses other sources and surplus connections, and survives resets', async (t) => {
    const { dial, echo, problems, server } = await startEcho(t);
    assert.equal(await repliesOf(dial('127.0.0.4')), []);
    const sockets = Array.from({ length: CONNECTIONS_MAX }, () => dial());
    await Promise.all(sockets.map((socket) => once(socket, 'connect')));
    assert.equal(await repliesOf(dial()), []);
    assert.equal(problems, [
      '127.0.0.4 a connection was refused: the address is not an allowed source',
      '127.0.0.1 a connection was refused: 32 connections are already open',
    ]);
    for (const socket of sockets) socket.write(frame(Buffer.from('x')), () => socket.resetAndDestroy());
    await waitFor('the connections are closed', () => server.connections() === 0);
    assert.is(await echo(), 'a complete message');
  });

  it('requires a client certificate from the configured authority, and verifies the server', async (t) => {
    const [issue, issueOther] = [createTestCa(), createTestCa()];
    const { echo, problems, server } = await startEcho(t, { tls: issue('localhost') });
    const client = issue('his');
    await assertRejects(echo({ ca: client.ca }));
    await assertRejects(echo({ ...issueOther('his'), ca: client.ca }));
    await assertRejects(echo());
    assert.equal(
      problems.map((problem) => /certificate was refused: (none)?|handshake failed/.exec(problem)?.[0]),
      ['certificate was refused: none', 'certificate was refused: ', 'handshake failed'],
    );
    await assertRejects(echo({ ...client, ca: issueOther('his').ca }), /certificate/);
    assert.is(await echo(client), 'a complete message');
    await waitFor('the connections are closed', () => server.connections() === 0);
  });
});
