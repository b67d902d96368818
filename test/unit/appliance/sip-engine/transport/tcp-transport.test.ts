import type { SipFlow } from '#appliance/sip-engine/transport/sip-flow.js';
import { NotSentError, type TransportLimits } from '#appliance/sip-engine/transport/transport-port.js';
import { FakeClock } from '#cluster/base/clock.js';
import { FixedGate } from '#test/support/fakes/fixed-gate.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';
import { StreamClient, tcpClient, tcpPeer } from './stream-client.js';
import { bench, waitForMessages, LOCALHOST, message, Sender, type Bench } from './transport-bench.js';

function tcp(t: TestContext, limits: Partial<TransportLimits> = {}): Promise<Bench & { clock: FakeClock }> {
  const clock = new FakeClock();
  return bench(t, 'tcp', { clock, limits }).then((one) => ({ ...one, clock }));
}

function reasons({ errors }: Sender): unknown[] {
  return errors.map((error) => (error instanceof NotSentError ? error.reason : error));
}

spec('SIP over TCP', (it) => {
  it('receives messages and responds on the same connection', async (t) => {
    const one = await tcp(t);
    const client = tcpClient(t, one.port);
    client.send(message('a', 'body') + message('b'));
    const [first, second] = await waitForMessages(one, 2);
    assert.equal([first?.text, second?.text], [message('a', 'body'), message('b')]);
    assert.is(first?.flow.remotePort, client.socket.localPort);
    assert.is(first?.flow.localPort, one.port);
    assert.is(first?.flow.isReliable, true);
    one.layer.send(Buffer.from('answer'), first!.flow, new Sender());
    await client.waitForText('answer');
    assert.is(one.layer.hasConnection(first!.flow.connectionId!), true);
    client.socket.destroy();
    await waitFor('the close to be reported', () => one.closed[0]?.connectionId === first!.flow.connectionId);
    assert.is(one.layer.hasConnection(first!.flow.connectionId!), false);
    const sender = new Sender();
    one.layer.send(Buffer.from('too late'), first!.flow, sender);
    assert.equal(reasons(sender), ['connectionGone']);
  });

  it('opens a connection on demand and reuses it in both directions', async (t) => {
    const one = await tcp(t);
    const peer = await tcpPeer(t);
    const flow = one.layer.flowTo({ protocol: 'tcp', address: LOCALHOST, port: peer.port })!;
    const sender = new Sender();
    one.layer.send(Buffer.from('one '), flow, sender);
    one.layer.send(Buffer.from('two '), flow, sender);
    await waitFor('the connection', () => peer.accepted.length === 1);
    await peer.accepted[0]!.waitForText('one two ');
    one.layer.send(Buffer.from('three'), flow, sender);
    await peer.accepted[0]!.waitForText('one two three');
    peer.accepted[0]!.send(message('back'));
    const back = (await waitForMessages(one))[0]!.flow;
    assert.equal({ ...back, connectionId: undefined }, { ...flow, connectionId: undefined });
    assert.is(one.layer.counts().connectionsOpened, 1);
    assert.is(peer.accepted.length, 1);
    assert.equal(sender.errors, []);
  });

  it('reuses an inbound connection for messages to its source', async (t) => {
    const one = await tcp(t);
    const client = tcpClient(t, one.port);
    client.send(message('a'));
    const { connectionId, ...flow } = (await waitForMessages(one))[0]!.flow;
    assert.type(connectionId, 'number');
    one.layer.send(Buffer.from('by the same way'), flow, new Sender());
    await client.waitForText('by the same way');
  });

  it('reports an unreachable destination to every sender', async (t) => {
    const one = await tcp(t);
    const { port } = await tcpPeer(t);
    const refused = await bench(t, 'tcp');
    await refused.layer.close();
    const sender = new Sender();
    const flow = one.layer.flowTo({ protocol: 'tcp', address: LOCALHOST, port: refused.port })!;
    one.layer.send(Buffer.from('a'), flow, sender);
    one.layer.send(Buffer.from('b'), flow, sender);
    one.layer.send(Buffer.from('c'), { ...flow, remotePort: 70_000 }, sender);
    one.layer.send(Buffer.from('d'), { ...flow, remoteAddress: 'phone.example' }, sender);
    one.layer.send(Buffer.from('e'), { ...flow, localPort: 1, remotePort: port }, sender);
    await waitFor('five errors', () => sender.errors.length === 5);
    assert.equal(reasons(sender).sort(), ['failed', 'failed', 'failed', 'failed', 'noTransport']);
    assert.is(one.layer.counts().now.connections, 0);
  });

  it('answers a double CRLF with a single one, even before the first message', async (t) => {
    const one = await tcp(t);
    const client = tcpClient(t, one.port);
    client.send('\r\n\r\n');
    await client.waitForText('\r\n');
    client.send(message('a'));
    await waitForMessages(one);
    assert.is(client.heard, '\r\n');
  });

  it('allows a response to a message without Content-Length and then closes the connection', async (t) => {
    const one = await tcp(t);
    const client = tcpClient(t, one.port);
    client.send('OPTIONS sip:a SIP/2.0\r\nCall-ID: 1\r\n\r\nlost');
    const [{ text, flow, problem }] = (await waitForMessages(one)) as [(typeof one.got)[0]];
    assert.is(text, 'OPTIONS sip:a SIP/2.0\r\nCall-ID: 1\r\n\r\n');
    assert.is(problem, 'Content-Length is missing');
    client.send(message('lost as well'));
    one.layer.send(Buffer.from('400'), flow, new Sender());
    await client.waitForText('400');
    await one.clock.advance(1000);
    await client.waitForClose();
    assert.is(one.got.length, 1);
    assert.is(one.layer.counts().refused.unframeable, 1);
  });

  it('closes a non-SIP connection immediately', async (t) => {
    const one = await tcp(t);
    const client = tcpClient(t, one.port);
    client.send('\x16\x03\x01');
    await client.waitForClose();
    assert.is(one.got.length, 0);
  });

  it('times out an incomplete message even if bytes keep arriving', async (t) => {
    const one = await tcp(t, { messageMs: 10_000 });
    const client = tcpClient(t, one.port);
    client.send(message('whole') + message('slow', 'body').slice(0, -4));
    await waitForMessages(one);
    await one.clock.advance(9000);
    client.send('b');
    await waitFor('the byte to be sent', () => client.socket.writableLength === 0);
    await one.clock.advance(1001);
    await client.waitForClose();
    assert.is(one.layer.counts().refused.messageTooSlow, 1);
    assert.is(one.clock.pendingTimers, 0);
  });

  it('times out a connection that sends no message, but never one that has sent a message', async (t) => {
    const one = await tcp(t, { firstMessageMs: 30_000 });
    const silent = tcpClient(t, one.port);
    const phone = tcpClient(t, one.port);
    silent.send('\r\n\r\n');
    phone.send(message('a'));
    await waitForMessages(one);
    await silent.waitForText('\r\n');
    await one.clock.advance(24 * 3_600_000);
    await silent.waitForClose();
    assert.is(phone.isClosed, false);
    assert.is(one.layer.counts().refused.silent, 1);
  });

  it('limits connections per source and in total', async (t) => {
    const listens = [{ protocol: 'tcp', address: LOCALHOST, port: 0 }] as const;
    for (const [limits, reason] of [
      [{ connectionsPerSourceMax: 2 }, 'tooManyOfSource'],
      [{ connectionsMax: 2 }, 'tooManyConnections'],
    ] as const) {
      const one = await bench(t, 'tcp', { listens, limits });
      const clients = [1, 2, 3].map(() => tcpClient(t, one.port));
      await waitFor('one connection to be rejected', () => one.layer.counts().refused[reason] === 1);
      await waitFor(
        'the rejected client to see the close',
        () => clients.filter(({ isClosed }) => isClosed).length === 1,
      );
      clients.find(({ isClosed }) => !isClosed)?.socket.destroy();
      await waitFor('room', () => one.layer.counts().now.connections === 1);
      const next = tcpClient(t, one.port);
      next.send(message('a'));
      await waitForMessages(one);
    }
  });

  it('limits outgoing connections', async (t) => {
    const one = await tcp(t, { outgoingConnectionsMax: 1 });
    const peers = [await tcpPeer(t), await tcpPeer(t)];
    const sender = new Sender();
    for (const { port } of peers) {
      const flow = one.layer.flowTo({ protocol: 'tcp', address: LOCALHOST, port })!;
      one.layer.send(Buffer.from('a'), flow, sender);
    }
    assert.equal(reasons(sender), ['tooManyConnections']);
    await waitFor('the first', () => peers[0]!.accepted.length === 1);
  });

  it('closes a peer that does not read and reports the error to every sender', async (t) => {
    const one = await tcp(t, { outgoingBytesMax: 100_000 });
    const client = tcpClient(t, one.port);
    client.send(message('a'));
    const { flow } = (await waitForMessages(one))[0]!;
    client.socket.pause();
    const sender = new Sender();
    // The kernel buffers on both sides absorb several megabytes before the transport's queue fills.
    for (let sent = 0; sent < 1000 && one.layer.hasConnection(flow.connectionId!); sent += 1) {
      one.layer.send(Buffer.alloc(50_000, 'x'), flow, sender);
      await new Promise((resolve) => setImmediate(resolve));
    }
    await waitFor('the end', () => one.closed.length === 1);
    // Expect errors for the message that overflowed the queue and for those still queued.
    await waitFor('the senders to get their errors', () => sender.errors.length >= 2);
    assert.ok(reasons(sender).every((reason) => reason === 'queueFull'));
    client.socket.resume();
    await client.waitForClose();
  });

  it('throttles a stream that exceeds the rate without losing messages', async (t) => {
    const one = await tcp(t, { messagesPerSecond: 10, messageBurst: 5 });
    const client = tcpClient(t, one.port);
    client.send(Array.from({ length: 15 }, (_, index) => message(String(index))).join(''));
    await waitForMessages(one, 15);
    client.send(message('later'));
    await waitFor('the message to be sent', () => client.socket.writableLength === 0);
    await one.clock.advance(900);
    assert.is(one.got.length, 15);
    await one.clock.advance(101);
    await waitForMessages(one, 16);
  });

  it("closes a penalised source's connection on its next message", async (t) => {
    const one = await tcp(t, { penaltyPointsMax: 2 });
    const client = tcpClient(t, one.port);
    client.send(message('a'));
    await waitForMessages(one);
    one.layer.penalise(LOCALHOST);
    one.layer.penalise(LOCALHOST);
    client.send(message('b'));
    await client.waitForClose();
    const next = tcpClient(t, one.port);
    await next.waitForClose();
    assert.is(one.layer.counts().refused.penalised, 2);
    assert.is(one.got.length, 1);
  });

  it('drops only the connections of a lost address', async (t) => {
    const gate = new FixedGate(['127.0.0.2', '127.0.0.3']);
    const listens = ['127.0.0.2', '127.0.0.3'].map((address) => ({
      protocol: 'tcp' as const,
      address,
      port: 0,
    }));
    const one = await bench(t, 'tcp', { listens, gate });
    const clients = one.listens.map(({ address, port }) => tcpClient(t, port, address));
    for (const client of clients) client.send(message('a'));
    await waitForMessages(one, 2);
    gate.release('127.0.0.2');
    one.layer.dropConnectionsOf('127.0.0.2');
    await clients[0]!.waitForClose();
    clients[1]!.send(message('b'));
    await waitForMessages(one, 3);
    const late = tcpClient(t, one.listens[0]!.port, '127.0.0.2');
    await late.waitForClose();
    assert.is(one.layer.counts().refused.notOwner, 1);
  });

  it('closes a connection that receives a message after its address was lost', async (t) => {
    const one = await tcp(t);
    const client = tcpClient(t, one.port);
    client.send(message('a'));
    await waitForMessages(one);
    one.gate.release(LOCALHOST);
    client.send(message('b'));
    await client.waitForClose();
    assert.is(one.got.length, 1);
  });

  it('flushes pending data on close without waiting for peers', async (t) => {
    const one = await tcp(t);
    const client: StreamClient = tcpClient(t, one.port);
    client.send(message('a'));
    const flow: SipFlow = (await waitForMessages(one))[0]!.flow;
    one.layer.send(Buffer.from('last words'), flow, new Sender());
    await one.layer.close();
    await client.waitForClose();
    assert.is(client.heard, 'last words');
    assert.is(one.clock.pendingTimers, 0);
  });

  it('uses different connection IDs in different instances', async (t) => {
    const ids = await Promise.all(
      [1, 2].map(async () => {
        const one = await bench(t, 'tcp');
        tcpClient(t, one.port).send(message('a'));
        return (await waitForMessages(one))[0]!.flow.connectionId!;
      }),
    );
    assert.is.not(ids[0], ids[1]);
    assert.ok(ids.every((id) => Number.isSafeInteger(id)));
  });
});
