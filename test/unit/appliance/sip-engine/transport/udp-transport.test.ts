import { createSocket, type Socket } from 'node:dgram';
import { NotOwnerError, NotSentError } from '#appliance/sip-engine/transport/transport-port.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { FixedGate } from '#test/support/fakes/fixed-gate.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';
import { bench, waitForMessages, LOCALHOST, message, Sender } from './transport-bench.js';

async function phone(t: TestContext): Promise<Socket & { readonly heard: string[] }> {
  const heard: string[] = [];
  const socket = Object.assign(createSocket('udp4'), { heard });
  socket.on('message', (bytes) => heard.push(bytes.toString('latin1')));
  await new Promise<void>((resolve) => socket.bind(0, LOCALHOST, resolve));
  t.defer(() => new Promise<void>((resolve) => socket.close(() => resolve())));
  return socket;
}

spec('SIP over UDP', (it) => {
  it('delivers a datagram with the flow back to its sender', async (t) => {
    const one = await bench(t, 'udp');
    const caller = await phone(t);
    caller.send(message('hello'), one.port, LOCALHOST);
    const [{ text, flow }] = (await waitForMessages(one)) as [(typeof one.got)[0]];
    assert.is(text, message('hello'));
    assert.equal(flow, {
      isReliable: false,
      protocol: 'udp',
      localAddress: LOCALHOST,
      localPort: one.port,
      remoteAddress: LOCALHOST,
      remotePort: caller.address().port,
    });
    one.layer.send(Buffer.from('answer'), flow, new Sender());
    await waitFor('the answer', () => caller.heard[0] === 'answer');
    const { received, sent } = one.layer.counts();
    assert.equal([received.udp.messages, sent.udp], [1, { messages: 1, bytes: 6 }]);
  });

  it('neither sends nor receives on an address that it does not own', async (t) => {
    const one = await bench(t, 'udp');
    const caller = await phone(t);
    const flow = one.layer.flowTo({ protocol: 'udp', address: LOCALHOST, port: caller.address().port })!;
    one.gate.release(LOCALHOST);
    const sender = new Sender();
    one.layer.send(Buffer.from('forbidden'), flow, sender);
    assert.ok(sender.errors[0] instanceof NotOwnerError);
    caller.send(message('unheard'), one.port, LOCALHOST);
    await waitFor('the datagram to be rejected', () => one.layer.counts().refused.notOwner === 1);
    one.gate.own(LOCALHOST);
    one.layer.send(Buffer.from('allowed'), flow, sender);
    caller.send(message('heard'), one.port, LOCALHOST);
    assert.match((await waitForMessages(one))[0]!.text, /heard@/);
    await waitFor('the allowed datagram', () => caller.heard.length > 0);
    assert.equal(caller.heard, ['allowed']);
    assert.is(one.layer.counts().notSent.notOwner, 1);
  });

  it('holds traffic in order while address ownership is uncertain', async (t) => {
    const one = await bench(t, 'udp');
    const caller = await phone(t);
    const flow = one.layer.flowTo({ protocol: 'udp', address: LOCALHOST, port: caller.address().port })!;
    let know = (): void => undefined;
    const isKnown = new Promise<void>((resolve) => (know = resolve));
    let doubt: Promise<void> | undefined = isKnown;
    Object.assign(one.gate, { doubt: () => doubt });
    for (const text of ['one', 'two']) one.layer.send(Buffer.from(text), flow, new Sender());
    caller.send(message('early'), one.port, LOCALHOST);
    await waitFor('the datagram to arrive', () => one.layer.counts().received.udp.messages === 1);
    assert.equal([caller.heard, one.got.length], [[], 0]);
    doubt = undefined;
    know();
    await isKnown;
    one.layer.send(Buffer.from('three'), flow, new Sender());
    assert.match((await waitForMessages(one))[0]!.text, /early@/);
    await waitFor('all three datagrams', () => caller.heard.length === 3);
    assert.equal(caller.heard, ['one', 'two', 'three']);
  });

  it('reports send errors to the sender', async (t) => {
    const one = await bench(t, 'udp');
    const flow = one.layer.flowTo({ protocol: 'udp', address: LOCALHOST, port: 5060 })!;
    const sender = new Sender();
    one.layer.send(Buffer.alloc(70_000), flow, sender);
    one.layer.send(Buffer.from('a'), { ...flow, remotePort: 0 }, sender);
    one.layer.send(Buffer.from('b'), { ...flow, remoteAddress: 'phone.example' }, sender);
    one.layer.send(Buffer.from('c'), { ...flow, localPort: 1 }, sender);
    await waitFor('four errors', () => sender.errors.length === 4);
    assert.ok(sender.errors.every((error) => error instanceof NotSentError));
    assert.equal(one.layer.counts().notSent, { failed: 3, noTransport: 1 });
  });

  it('reports a send from a lost local address as NotOwnerError, not as a peer failure', async (t) => {
    // A socket bound to 127/8 cannot reach other networks, so the send fails as it would from a lost address.
    const gate = new FixedGate([LOCALHOST]);
    const one = await bench(t, 'udp', { gate });
    const flow = one.layer.flowTo({ protocol: 'udp', address: '192.0.2.1', port: 5060 })!;
    const sender = {
      errors: [] as unknown[],
      onSendError: (error: unknown) => sender.errors.push(error),
    };
    one.layer.send(Buffer.from('a'), flow, sender);
    gate.release(LOCALHOST);
    await waitFor('the error', () => sender.errors.length === 1);
    assert.ok(sender.errors[0] instanceof NotOwnerError, String(sender.errors[0]));
  });

  it('survives an exception in a message or send-error handler', async (t) => {
    const one = await bench(t, 'udp', {
      onMessage: () => {
        throw new Error('a mistake');
      },
    });
    const caller = await phone(t);
    for (const name of ['one', 'two', 'three']) caller.send(message(name), one.port, LOCALHOST);
    await waitFor('all three', () => one.layer.counts().handlerErrors === 3);
    assert.is(one.logged.length, 1, 'at most one log line per second');
    const flow = one.layer.flowTo({ protocol: 'udp', address: LOCALHOST, port: 0 })!;
    one.layer.send(Buffer.from('a'), flow, {
      onSendError: () => {
        throw new Error('another mistake');
      },
    });
    assert.is(one.layer.counts().handlerErrors, 4);
  });

  it('fails to open on a port in use and names the address', async (t) => {
    const one = await bench(t, 'udp');
    const listens = [
      { protocol: 'udp', address: LOCALHOST, port: 0 },
      { protocol: 'udp', address: LOCALHOST, port: one.port },
    ] as const;
    const error = await assertRejects(
      bench(t, 'udp', { listens }),
      /cannot listen for SIP on udp 127\.0\.0\.1 port/,
    );
    assert.ok(isOperatingError(error, 'SIP_CANNOT_LISTEN'));
  });

  it('binds a wildcard as individual addresses', async (t) => {
    const one = await bench(t, 'udp', {
      listens: [{ protocol: 'udp', address: '*', port: 0, addressId: 'a' }],
    });
    assert.ok(one.listens.some(({ address }) => address === LOCALHOST));
    assert.ok(
      one.listens.every(({ address, port, addressId }) => address !== '*' && port > 0 && addressId === 'a'),
    );
  });

  it('starts a flow at the requested listener, or else at an owned one', async (t) => {
    const address = LOCALHOST;
    const listens = ['127.0.0.2', '127.0.0.3', '127.0.0.3'].map((one) => ({
      protocol: 'udp' as const,
      address: one,
      port: 0,
    }));
    const one = await bench(t, 'udp', { listens, gate: new FixedGate(['127.0.0.3']) });
    const [first, , third] = one.listens;
    const target = { protocol: 'udp', address, port: 5060 } as const;
    assert.is(one.layer.flowTo(target)?.localAddress, '127.0.0.3');
    assert.is(one.layer.flowTo(target, { address: '127.0.0.2' })?.localPort, first?.port);
    assert.is(one.layer.flowTo(target, third)?.localPort, third?.port);
    assert.is(one.layer.flowTo({ ...target, protocol: 'tcp' }), undefined);
    assert.is(one.layer.flowTo({ ...target, address: '::1' }), undefined);
  });

  it('normalises IPv6 addresses', async (t) => {
    const listens = [{ protocol: 'udp', address: '0:0::1', port: 0 }] as const;
    const one = await bench(t, 'udp', { listens, gate: new FixedGate(['::1']) });
    assert.is(one.listens[0]?.address, '::1');
    const flow = one.layer.flowTo({ protocol: 'udp', address: '0:0:0::1', port: one.port })!;
    one.layer.send(Buffer.from(message('six')), flow, new Sender());
    assert.is((await waitForMessages(one))[0]?.flow.remoteAddress, '::1');
  });
});
