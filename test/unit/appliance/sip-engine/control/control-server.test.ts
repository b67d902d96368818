/** Tests the control port over real sockets on virtual time, using the commands that drachtio-srf sends. */
import { connect } from 'node:net';
import type { ControlConnection } from '#appliance/sip-engine/control/control-connection.js';
import { encodeFrame } from '#appliance/sip-engine/control/control-framing.js';
import { writeOk } from '#appliance/sip-engine/control/control-reply.js';
import { ControlServer, type ControlServerOptions } from '#appliance/sip-engine/control/control-server.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';
import { bench, Client, closeNow, GREETING } from './control-bench.js';

function onlyApplication(server: ControlServer): ControlConnection {
  assert.is(server.applications.length, 1);
  return server.applications[0]!;
}

spec('control port', (it) => {
  it('greets an application with all SIP ports and the version', async (t) => {
    const { connect: open, reported } = await bench(t);
    const client = await open();
    client.send('d5a4034b|authenticate|cymru|wardline,n1');
    const greeting = 'tcp/10.0.0.1:5060,udp/10.0.0.1:5060|v0.9.10|udp/192.168.0.1:5060';
    assert.equal(await client.waitForAnswers(1), [`response|d5a4034b|OK|${greeting}`]);
    assert.match(client.payloads[0]!, /^[0-9a-f]{8}-[0-9a-f]{4}-4/);
    assert.equal(reported, ['authenticated wardline,n1']);
  });

  it('builds the greeting for each connection, because SIP ports may open later', async (t) => {
    let greeting = { ...GREETING, hostports: ['udp/10.0.0.1:5060'] };
    const { application } = await bench(t, { greeting: () => greeting });
    assert.match((await application()).answers[0]!, /OK\|udp\/10.0.0.1:5060\|/);
    greeting = { ...GREETING, hostports: ['udp/10.0.0.1:5080'] };
    assert.match((await application()).answers[0]!, /OK\|udp\/10.0.0.1:5080\|/);
  });

  it('rejects a wrong secret with the documented text, closes, and never logs the secret', async (t) => {
    const { connect: open, reported, logged, server } = await bench(t);
    const client = await open();
    client.send('i|authenticate|hunter2|', 'i|ping');
    assert.equal(await client.waitForClose(), ['response|i|NO|incorrect secret']);
    assert.equal(reported, []);
    assert.ok(logged.length > 0 && !logged.join().includes('hunter2') && !logged.join().includes('cymru'));
    await waitFor('the disconnect to be counted', () => server.status().gone.wrongSecret === 1);
  });

  it('rejects every command from an unauthenticated client', async (t) => {
    const { connect: open, reported } = await bench(t);
    for (const payload of [
      'i|route|invite',
      'i|ping',
      'i|sip||\r\nOPTIONS sip:a SIP/2.0\r\n\r\n',
      'i|adopt|d',
    ]) {
      const client = await open();
      client.send(payload, 'i|authenticate|cymru|');
      assert.equal(await client.waitForClose(), ['response|i|NO|authenticate first'], payload);
    }
    assert.equal(reported, []);
  });

  it('closes a connection that does not authenticate within five seconds', async (t) => {
    const { connect: open, clock, server } = await bench(t);
    const client = await open();
    client.socket.write('30#i|authenticate');
    await waitFor('the server to accept the connection', () => server.status().unauthenticated === 1);
    await clock.advance(4999);
    assert.is(server.status().unauthenticated, 1);
    await clock.advance(1);
    assert.equal(await client.waitForClose(), []);
    await waitFor('the disconnect to be counted', () => server.status().gone.authenticationTooSlow === 1);
  });

  it('does not time out an authenticated application', async (t) => {
    const { application, clock } = await bench(t);
    const client = await application();
    await clock.advance(3_600_000);
    client.send('i|ping');
    assert.is((await client.waitForAnswers(2))[1], 'response|i|OK|pong');
  });

  it('limits payloads to 8 KiB only until the client has authenticated', async (t) => {
    const { connect: open, application, reported } = await bench(t);
    const unauthenticated = await open();
    unauthenticated.socket.write('8193#');
    assert.equal(await unauthenticated.waitForClose(), []);
    const client = await application();
    client.send(`i|sip||\r\nMESSAGE sip:a SIP/2.0\r\n\r\n${'ä'.repeat(40_000)}`);
    await waitFor('the command', () => reported.includes('command sipNewRequest'));
  });

  it('evicts the oldest unauthenticated client at the limit, never an application', async (t) => {
    const {
      application,
      connect: open,
      server,
    } = await bench(t, {
      limits: { connectionsMax: 10, unauthenticatedMax: 2 },
    });
    const served = await application();
    const unauthenticated: Client[] = [];
    for (let count = 1; count <= 4; count += 1) {
      unauthenticated.push(await open());
      const [seen, refused] = [Math.min(count, 2), Math.max(0, count - 2)];
      await waitFor('the unauthenticated client to be counted', () => {
        const status = server.status();
        return status.unauthenticated === seen && status.refused === refused;
      });
    }
    await unauthenticated[0]!.waitForClose();
    await unauthenticated[1]!.waitForClose();
    unauthenticated[3]!.send('i|authenticate|cymru|');
    await unauthenticated[3]!.waitForAnswers(1);
    assert.is(served.isClosed, false);
    assert.is(server.status().applications, 2);
  });

  it('enforces the connection limit', async (t) => {
    const {
      application,
      connect: open,
      server,
    } = await bench(t, {
      limits: { connectionsMax: 2, unauthenticatedMax: 2 },
    });
    await application();
    await application();
    await (await open()).waitForClose();
    assert.is(server.status().refused, 1);
    const second = await server.open({ host: '127.0.0.1', port: 0 });
    const another = new Client(connect(second.port, '127.0.0.1'));
    await another.waitForClose();
    assert.is(server.status().refused, 2, 'the limit is shared by all ports');
  });

  it('acknowledges and reports routes, and reports readiness on the first', async (t) => {
    const { application, reported, server } = await bench(t);
    const client = await application('', 'invite', 'options', 'invite');
    assert.equal(client.answers.slice(1), Array(3).fill('response|i|OK'));
    assert.equal(reported, ['authenticated ', 'ready invite', 'route invite', 'route options']);
    assert.equal(onlyApplication(server).routes, ['invite', 'options']);
  });

  it('removes only the named route', async (t) => {
    const { application, server } = await bench(t);
    const client = await application('', 'invite', 'options');
    client.send('i|remove_route|options');
    await client.waitForAnswers(4);
    const connection = onlyApplication(server);
    assert.is(connection.hasRoute('options'), false);
    assert.is(connection.hasRoute('invite'), true);
  });

  it('answers an unknown verb with NO and closes the connection', async (t) => {
    const { application, reported } = await bench(t);
    const client = await application();
    client.send('i|bogus', 'i|ping');
    assert.is((await client.waitForClose())[1], 'response|i|NO|Unknown message type');
    assert.is(client.answers.length, 2);
    assert.equal(reported, ['authenticated ', 'gone protocolViolated']);
  });

  it('rejects a malformed command and keeps the connection', async (t) => {
    const { application } = await bench(t);
    const client = await application();
    client.send('i|proxy|t||||serial|soon||sip:a', 'j|ping');
    assert.match((await client.waitForAnswers(3))[1]!, /^response\|i\|NOK\|no timeout/);
    assert.is(client.answers[2], 'response|j|OK|pong');
  });

  it('closes the connection without a reply on a malformed frame', async (t) => {
    const { application, reported } = await bench(t);
    const client = await application();
    client.socket.write('123456#');
    assert.is((await client.waitForClose()).length, 1);
    assert.is(reported.at(-1), 'gone protocolViolated');
  });

  it('delivers commands intact and in order however they are fragmented', async (t) => {
    const commands: string[] = [];
    const { application } = await bench(t, {
      handlers: {
        onCommand: (one, command) => {
          commands.push('text' in command ? command.text : command.type);
          const ids = { messageId: one.newMessageId(), requestId: command.id };
          assert.is(one.send(writeOk(ids, 'done')), 'taken');
        },
        onApplicationGone: () => undefined,
      },
    });
    const client = await application();
    const texts = ['INFO sip:ä@x SIP/2.0\r\n\r\n', 'BYE sip:🚑 SIP/2.0\r\n\r\n'];
    const frames = texts
      .map((text) => `i|sip||d\r\n${text}`)
      .map((one) => `${String(Buffer.byteLength(one))}#${one}`);
    for (const byte of Buffer.from(frames.join(''))) client.socket.write(Uint8Array.of(byte));
    assert.equal((await client.waitForAnswers(3)).slice(1), ['response|i|OK|done', 'response|i|OK|done']);
    assert.equal(commands, texts);
  });

  it('fails only the current command when a handler throws', async (t) => {
    const { application, logged } = await bench(t, {
      handlers: {
        onCommand: () => {
          throw new Error('internal error');
        },
        onApplicationGone: () => undefined,
      },
    });
    const client = await application();
    client.send('i|adopt|d', 'j|ping');
    assert.match((await client.waitForAnswers(3))[1]!, /^response\|i\|NOK\|Server error: /);
    assert.is(client.answers[2], 'response|j|OK|pong');
    assert.ok(logged.some((line) => line.includes('internal error')));
  });

  it('drops an application whose send queue is full without blocking the others', async (t) => {
    const { application, server, reported } = await bench(t, {
      limits: { connectionsMax: 10, unauthenticatedMax: 10, outgoingBytesMax: 200_000 },
    });
    const slow = await application('slow');
    const quick = await application('quick');
    slow.socket.pause();
    const connection = server.applications.find(({ tags }) => tags.includes('slow'))!;
    const reply = writeOk({ messageId: 'm', requestId: 'r' }, 'x'.repeat(60_000));
    let outcome = connection.send(reply);
    for (let count = 0; outcome === 'taken' && count < 2000; count += 1) outcome = connection.send(reply);
    assert.is(outcome, 'queueFull');
    assert.is(connection.send(reply), 'notServing');
    assert.equal(reported.at(-1), 'gone tooSlow');
    assert.is(server.status().gone.tooSlow, 1);
    quick.send('i|ping');
    assert.is((await quick.waitForAnswers(2))[1], 'response|i|OK|pong');
  });

  it('reports a lost application once and treats its reconnect as a new connection', async (t) => {
    const { application, server, reported } = await bench(t);
    const client = await application('n1', 'invite');
    const first = onlyApplication(server);
    client.socket.resetAndDestroy();
    await waitFor('the loss', () => reported.includes('gone closedByPeer'));
    assert.is(first.send(writeOk({ messageId: 'm', requestId: 'r' })), 'notServing');
    reported.length = 0;
    await application('n1', 'invite');
    assert.equal(reported, ['authenticated n1', 'ready invite', 'route invite']);
    assert.is.not(onlyApplication(server).id, first.id);
  });

  it('times out an application that half-closes and stops reading', async (t) => {
    const { application, server, clock, reported } = await bench(t);
    const client = await application();
    const connection = onlyApplication(server);
    client.socket.pause();
    const reply = writeOk({ messageId: 'm', requestId: 'r' }, 'x'.repeat(1_000_000));
    for (let count = 0; connection.outgoingBytes === 0 && count < 100; count += 1) connection.send(reply);
    client.socket.end();
    await waitFor('the half-close to be detected', () => reported.includes('gone closedByPeer'));
    assert.is(connection.state, 'Ending');
    await clock.advance(1000);
    assert.is(connection.state, 'Gone');
    client.socket.destroy();
  });

  it('batches consecutive replies and flushes them on the next tick', async (t) => {
    const { application, server } = await bench(t);
    const client = await application();
    const connection = onlyApplication(server);
    const reply = writeOk({ messageId: 'm'.repeat(36), requestId: 'r' }, 'x');
    for (let count = 0; count < 3; count += 1) connection.send(reply);
    assert.is(connection.outgoingBytes, 3 * encodeFrame(reply).length);
    await new Promise((resolve) => {
      process.nextTick(resolve);
    });
    assert.is(connection.outgoingBytes, 0);
    assert.equal((await client.waitForAnswers(4)).slice(1), Array(3).fill('response|r|OK|x'));
  });

  it('delivers replies that were sent before closing', async (t) => {
    const { application, server, clock, reported } = await bench(t);
    const client = await application();
    onlyApplication(server).send(writeOk({ messageId: 'm'.repeat(36), requestId: 'r' }, 'last words'));
    await closeNow(server, clock);
    assert.is((await client.waitForClose())[1], 'response|r|OK|last words');
    assert.equal(reported.at(-1), 'gone closedByUs');
  });

  it('completes close() despite clients that stay connected, and accepts no new connections', async (t) => {
    const { application, server, clock, port } = await bench(t);
    const client = await application();
    client.socket.pause();
    await closeNow(server, clock);
    assert.equal(server.status().applications, 0);
    await assertRejects(server.open({ host: '127.0.0.1', port: 0 }), /closed/);
    const late = connect(port, '127.0.0.1');
    await assertRejects(new Promise((_, reject) => late.once('error', reject)), /ECONNREFUSED/);
    client.socket.destroy();
  });

  it('reports EADDRINUSE when opening a port that is in use', async (t) => {
    const { server, port } = await bench(t);
    await assertRejects(server.open({ host: '127.0.0.1', port }), /EADDRINUSE/);
  });

  it('rejects an empty secret', () => {
    assert.throws(() => new ControlServer({ secret: '' } as ControlServerOptions), RangeError);
  });
});
