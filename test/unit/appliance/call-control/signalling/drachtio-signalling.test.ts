import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import type { LegEvent, SignallingListener } from '#appliance/call-control/ports/signalling-port.js';
import { DrachtioSignalling } from '#appliance/call-control/signalling/drachtio-signalling.js';
import {
  encodeFrame,
  FrameDecoder,
  type ControlReply,
} from '#appliance/sip-engine/control/control-framing.js';
import {
  writeAuthenticated,
  writeDialogMessage,
  writeUnsolicited,
  writeNewRequest,
  writeNok,
  writeOk,
  writeRequestEcho,
  writeResponseEcho,
  type AnswerIds,
  type WireMeta,
} from '#appliance/sip-engine/control/control-reply.js';
import { CONTROL_TEXTS } from '#appliance/sip-engine/control/control-texts.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const META: WireMeta = {
  source: 'network',
  bytes: 1,
  protocol: 'udp',
  address: '127.0.0.1',
  port: 5060,
  atMs: 0,
};
const GREETING = { hostports: ['udp/127.0.0.1:5060'], localHostports: [], version: 'v0.9.0' };

/** A carrier's digest challenge. */
const CHALLENGE =
  '407 Proxy Authentication Required\r\nProxy-Authenticate: Digest realm="carrier", nonce="1"';

/** @param startLine The request line or status line. */
function messageOf(startLine: string, method: string, sipCallId: string): string {
  return [
    startLine,
    'Via: SIP/2.0/UDP 127.0.0.1;branch=z9hG4bK1',
    'From: <sip:1@127.0.0.1>;tag=f',
    `To: <sip:2@127.0.0.1>${startLine.startsWith('SIP') ? ';tag=t' : ''}`,
    `Call-ID: ${sipCallId}`,
    `CSeq: 1 ${method}`,
    'Contact: <sip:1@127.0.0.1>',
    'Content-Length: 0',
    '',
    '',
  ].join('\r\n');
}

/** A fake SIP engine that records what it is asked to send and can be crashed. */
class FakeEngine {
  /**
   * Sent messages such as `INVITE`, `180` or `200`. A request is followed by its event or its authenticated user name.
   */
  readonly sent: string[] = [];
  /** The last message as call control wrote it. */
  recorded = '';
  /** Whether live state was lost too, so that the engine knows no earlier dialog. */
  hasForgotten = false;
  #port = 0;
  #server: Server | undefined;
  readonly #sockets = new Set<Socket>();

  async start(): Promise<number> {
    const server = createServer((socket) => {
      this.#sockets.add(socket);
      const decoder = new FrameDecoder((payload) => {
        socket.write(encodeFrame(this.#answer(payload.toString('utf8'))));
      });
      socket.on('data', (chunk: Buffer) => decoder.push(chunk));
      socket.on('error', () => undefined);
    });
    this.#server = server;
    await new Promise<void>((resolve) => server.listen(this.#port, '127.0.0.1', resolve));
    return (this.#port = (server.address() as AddressInfo).port);
  }

  die(): void {
    for (const socket of this.#sockets) socket.destroy();
    this.#sockets.clear();
    this.#server?.close();
  }

  /** Delivers several messages in one segment. */
  together(deliver: () => void): void {
    for (const socket of this.#sockets) socket.cork();
    deliver();
    for (const socket of this.#sockets) socket.uncork();
  }

  /** Delivers a new or redelivered INVITE. */
  invite(sipCallId: string): void {
    this.ask('INVITE', sipCallId);
  }

  ask(method: string, sipCallId: string): void {
    const sip = messageOf(`${method} sip:2@127.0.0.1 SIP/2.0`, method, sipCallId);
    const endpoint = { transactionId: sipCallId, localAddress: '127.0.0.1', localPort: 5060 };
    for (const socket of this.#sockets)
      socket.write(encodeFrame(writeNewRequest('m', { ...endpoint, meta: META, sip })));
  }

  /** Delivers an in-dialog request from a phone. */
  comes(method: string, sequence: number): void {
    const transactionId = `${method} ${String(sequence)}`;
    const sip = messageOf(`${method} sip:2@127.0.0.1 SIP/2.0`, method, 'patient');
    const notice = {
      meta: META,
      transactionId,
      dialogId: 'd',
      sip: sip.replace('CSeq: 1', `CSeq: ${String(sequence)}`),
    };
    for (const socket of this.#sockets) socket.write(encodeFrame(writeDialogMessage('m', notice)));
  }

  /**
   * Delivers a response to our last request.
   * @param answer The status line; by default the peer no longer knows the dialog.
   */
  reply(method: string, answer = '481 Call Does Not Exist', meta = META): void {
    const sip = messageOf(`SIP/2.0 ${answer}`, method, 'ours');
    const notice = { meta, transactionId: 'ours', dialogId: 'd', sip };
    for (const socket of this.#sockets) socket.write(encodeFrame(writeDialogMessage('m', notice)));
  }

  /** Cancels an INVITE that has been rerouted to the fallback. */
  #withdraw(sipCallId: string): void {
    const sip = messageOf('CANCEL sip:2@127.0.0.1 SIP/2.0', 'CANCEL', sipCallId);
    for (const socket of this.#sockets)
      socket.write(encodeFrame(writeUnsolicited('m', { meta: META, dialogId: '', sip })));
    this.cancel(sipCallId);
  }

  /** Delivers a CANCEL with the Reason that the engine uses too. */
  cancel(sipCallId: string): void {
    const reason = '\r\nReason: SIP;cause=408;text="Sent elsewhere"';
    const sip = messageOf(`CANCEL sip:2@127.0.0.1 SIP/2.0${reason}`, 'CANCEL', sipCallId);
    const notice = { meta: META, transactionId: sipCallId, dialogId: '', sip };
    for (const socket of this.#sockets) socket.write(encodeFrame(writeDialogMessage('m', notice)));
  }

  #answer(payload: string): ControlReply {
    const [line = '', startLine = ''] = payload.split('\r\n');
    const [requestId = '', word, transactionId = '', dialogId = ''] = line.split('|');
    const ids = { messageId: 'm', requestId };
    if (this.hasForgotten && (word === 'adopt' || (word === 'sip' && dialogId !== ''))) {
      if (word === 'sip') this.sent.push('unknown');
      return writeNok(ids, CONTROL_TEXTS.unknownDialog);
    }
    if (word === 'elsewhere') this.#withdraw(transactionId);
    if (word === 'authenticate') return writeAuthenticated(ids, GREETING);
    if (word !== 'sip') return writeOk(ids);
    this.recorded = payload;
    const recorded =
      /^Event: (.+)$/im.exec(payload) ?? /^Proxy-Authorization: .*username="(\w+)"/im.exec(payload);
    return this.#send(ids, startLine, transactionId || 'ours', recorded?.[1]);
  }

  #send(ids: AnswerIds, startLine: string, transactionId: string, recorded = ''): ControlReply {
    const [first = '', status = ''] = startLine.split(' ');
    const isAnswer = first === 'SIP/2.0';
    this.sent.push(isAnswer ? status : `${first} ${recorded}`.trim());
    const sip = messageOf(startLine, isAnswer ? 'INVITE' : first, transactionId);
    const echo = { meta: META, transactionId, sip };
    return isAnswer ? writeResponseEcho(ids, { ...echo, dialogId: 'd' }) : writeRequestEcho(ids, echo);
  }
}

/** Opens call control's signalling, connected to a fake engine. */
async function open(t: TestContext) {
  const engine = new FakeEngine();
  const clock = new FakeClock();
  const calls: string[] = [];
  const events: LegEvent[] = [];
  let isThere = false;
  const listener: Partial<SignallingListener> = {
    callIdFor: () => `c${String(calls.length + 1)}`,
    onIncoming: ({ legId }) => void calls.push(legId),
    onLeg: (event) => void events.push(event),
    onReferral: (legId) => (legId === 'c1-0' ? Promise.resolve(202) : 481),
    answerNode: () => undefined,
    credentialsFor: () => ({ username: 'house', password: 'secret' }),
    onEngine: (isConnected) => {
      isThere = isConnected;
    },
  };
  const log = openLog({ name: 'test', level: 'silent' });
  const port = await engine.start();
  const signalling = new DrachtioSignalling({ host: '127.0.0.1', port, secret: 's', clock, log });
  const untilEngine = (isWanted: boolean): Promise<unknown> =>
    waitFor(isWanted ? 'the engine is connected' : 'the engine is disconnected', () => isThere === isWanted);
  signalling.start(listener as SignallingListener);
  await untilEngine(true);
  t.defer(() => {
    signalling.stop();
    engine.die();
  });
  /** @param sipCallIds The INVITEs that the restarted engine redelivers. */
  const restart = async (...sipCallIds: readonly string[]): Promise<void> => {
    await engine.start();
    await untilEngine(true);
    for (const sipCallId of sipCallIds) engine.invite(sipCallId);
  };
  const die = async (): Promise<void> => {
    engine.die();
    await untilEngine(false);
    engine.sent.length = 0;
  };
  const comes = async (sipCallId: string): Promise<void> => {
    engine.invite(sipCallId);
    await waitFor('a call arrives', () => calls.length === 1);
  };
  return { engine, signalling, clock, calls, events, die, restart, comes };
}

spec('drachtio signalling', (it) => {
  it('can be stopped without a connection to the engine', () => {
    const log = openLog({ name: 'test', level: 'silent' });
    const options = { host: '127.0.0.1', port: 9, secret: 's', clock: new FakeClock(), log };
    const signalling = new DrachtioSignalling(options);
    assert.not.throws(() => {
      signalling.stop();
    });
  });

  it('reroutes a ringing caller and reports the leg as ended', async (t) => {
    const { signalling, events, comes } = await open(t);
    await comes('patient');
    signalling.ringBack('c1-0');
    signalling.sendElsewhere('c1-0');
    await waitFor('the leg has ended', () => events.length === 1);
    assert.equal(events, [
      { kind: 'ended', legId: 'c1-0', cause: 'sent elsewhere', by: 'wardline', isElsewhere: true },
    ]);
  });

  it("takes a caller's CANCEL for a hang-up, whatever its Reason says", async (t) => {
    const { engine, events, comes } = await open(t);
    await comes('patient');
    engine.cancel('patient');
    await waitFor('the leg has ended', () => events.length === 1);
    assert.equal(events, [{ kind: 'ended', legId: 'c1-0', cause: 'cancelled', by: 'party' }]);
  });

  it('accepts a REFER in the early dialog of a caller', async (t) => {
    const { engine, signalling, comes } = await open(t);
    await comes('patient');
    signalling.ringBack('c1-0');
    engine.comes('REFER', 2);
    await waitFor('the response', () => engine.sent.length === 2);
    assert.equal(engine.sent, ['180', '202']);
  });

  it('answers OPTIONS with its capabilities (RFC 3261 11.2)', async (t) => {
    const { engine } = await open(t);
    engine.ask('OPTIONS', 'asked');
    await waitFor('the answer', () => engine.sent.includes('200'));
    for (const recorded of ['allow: INVITE, ACK', 'accept: application/sdp', 'supported: replaces'])
      assert.ok(engine.recorded.includes(`\r\n${recorded}`), recorded);
  });

  it('probes a dialog and reports the leg as lost when the phone no longer has it', async (t) => {
    const { engine, signalling, events, comes } = await open(t);
    await comes('patient');
    assert.is(await signalling.answer('c1-0', 'sdp'), true);
    signalling.probeDialog('c1-0');
    await waitFor('the UPDATE is sent', () => engine.sent.includes('UPDATE'));
    engine.reply('UPDATE');
    await waitFor('the UPDATE is resent with credentials', () => events.length === 1);
    const cause = 'the remote party no longer has the dialog';
    assert.equal(events, [{ kind: 'ended', legId: 'c1-0', cause, by: 'network', isLost: true }]);
  });

  it('reports a hang-up, and no lost call, when the BYE is read together with the 481 to a probe', async (t) => {
    const { engine, signalling, events, comes } = await open(t);
    await comes('patient');
    await signalling.answer('c1-0', 'sdp');
    signalling.probeDialog('c1-0');
    await waitFor('the UPDATE is sent', () => engine.sent.includes('UPDATE'));
    engine.together(() => {
      engine.comes('BYE', 2);
      engine.reply('UPDATE');
    });
    await waitFor('the leg has ended', () => events.length === 1);
    assert.equal(events, [
      { kind: 'ended', legId: 'c1-0', cause: 'normal release', by: 'party', isLost: false },
    ]);
  });

  it("counts any response to a ping as a sign of life, except the engine's own, and keeps the leg", async (t) => {
    const { engine, signalling, events, comes } = await open(t);
    await comes('patient');
    assert.is(await signalling.answer('c1-0', 'sdp'), true);
    const ping = async (answer: string, meta = META): Promise<string> => {
      engine.sent.length = 0;
      const outcome = signalling.pingDialog('c1-0');
      await waitFor('the OPTIONS is sent', () => engine.sent.includes('OPTIONS'));
      engine.reply('OPTIONS', answer, meta);
      return outcome;
    };
    for (const answer of ['200 OK', '405 Not Allowed', '408 Timeout', '503 Unavailable'])
      assert.is(await ping(answer), 'responded', answer);
    for (const answer of ['408 Timeout', '503 Unavailable'])
      assert.is(await ping(answer, { ...META, address: '', port: 0 }), 'silent', answer);
    assert.is(await ping('481 No Dialog'), 'responded');
    await waitFor('the UPDATE is sent', () => engine.sent.includes('UPDATE'));
    assert.equal(events, []);
    engine.reply('UPDATE');
    await waitFor('the leg is lost once the phone has confirmed that', () => events.length === 1);
  });

  it('ends a leg that is asked to confirm its dialog only if the party denies it', async (t) => {
    const { engine, signalling, events, comes } = await open(t);
    await comes('patient');
    await signalling.answer('c1-0', 'sdp');
    for (const answer of ['200 OK', '405 Not Allowed', '408 Timeout', '503 Unavailable', '481 No Dialog']) {
      assert.is(events.length, 0, `before ${answer}`);
      engine.sent.length = 0;
      const confirmed = signalling.confirmDialog('c1-0');
      await waitFor('the UPDATE is sent', () => engine.sent.includes('UPDATE'));
      engine.reply('UPDATE', answer);
      await confirmed;
    }
    assert.is(events[0]?.kind, 'ended');
  });

  it("answers a carrier's challenge within an inbound call", async (t) => {
    const { engine, signalling, comes } = await open(t);
    await comes('patient');
    await signalling.answer('c1-0', 'sdp');
    signalling.probeDialog('c1-0');
    await waitFor('the UPDATE is sent', () => engine.sent.includes('UPDATE'));
    engine.reply('UPDATE', CHALLENGE);
    await waitFor('the end of the leg is reported', () => engine.sent.includes('UPDATE house'));
    engine.reply('UPDATE', '200 OK');
    signalling.end('c1-0');
    await waitFor('the BYE is sent', () => engine.sent.includes('BYE'));
    engine.reply('BYE', CHALLENGE);
    await waitFor('the BYE is resent with credentials', () => engine.sent.includes('BYE house'));
  });

  it('reports a dialog that the engine has lost, unless it moved to the partner or is found later', async (t) => {
    for (const found of ['nowhere', 'at the partner', 'late']) {
      const { engine, signalling, clock, events, die, restart, comes } = await open(t);
      await comes('patient');
      await signalling.answer('c1-0', 'sdp');
      await die();
      engine.hasForgotten = true;
      await restart();
      let isDecided = false;
      const reported = assertRejects(signalling.renegotiate('c1-0', undefined), /has hung up/).then(() => {
        isDecided = true;
      });
      await waitFor('the request reaches the engine', () => engine.sent.includes('unknown'));
      assert.equal(events, [], 'call control may be about to hand off the call');
      if (found === 'at the partner') signalling.forget('c1-0');
      engine.hasForgotten = found !== 'late';
      await waitFor('the re-INVITE is rejected', async () => {
        await clock.advance(1000);
        return isDecided;
      });
      await reported;
      const lost = {
        kind: 'ended',
        legId: 'c1-0',
        cause: 'the SIP engine has lost the call',
        by: 'wardline',
        isLost: true,
      };
      assert.equal(events, found === 'nowhere' ? [lost] : []);
    }
  });

  it('finds a replaced dialog by its tags or by Call-ID alone', async (t) => {
    const { signalling, comes } = await open(t);
    await comes('patient');
    await signalling.answer('c1-0', 'sdp');
    const find = (toTag: string, fromTag: string): string | undefined =>
      signalling.findReplaced({ sipCallId: 'patient', toTag, fromTag });
    assert.equal([find('t', 'f'), find('', '')], ['c1-0', 'c1-0']);
    assert.equal([find('t', ''), find('x', 'f')], [undefined, undefined]);
  });

  it('adds the event ID to NOTIFYs from the second REFER on (RFC 3515 2.4.6)', async (t) => {
    const { engine, signalling, comes } = await open(t);
    await comes('patient');
    await signalling.answer('c1-0', 'sdp');
    for (const [sequence, notice] of [
      [5, 'NOTIFY refer'],
      [6, 'NOTIFY refer;id=6'],
    ] as const) {
      engine.sent.length = 0;
      engine.comes('REFER', sequence);
      await waitFor('the REFER is accepted', () => engine.sent.includes('202'));
      signalling.notifyReferral('c1-0', 100);
      await waitFor('the NOTIFY is sent', () => engine.sent.includes(notice));
    }
  });

  it('returns 503 for probes and registrations while the engine is unavailable', async (t) => {
    const { signalling, die, restart } = await open(t);
    await die();
    assert.equal(await signalling.probe('sip:carrier'), { status: 503, isUntrusted: false });
    const registration = {
      registrar: 'sip:carrier',
      aor: 'sip:us@carrier',
      contact: 'sip:us@here',
      localAddress: '127.0.0.1',
      expiresSeconds: 60,
      credentials: undefined,
      sipCallId: 'r',
      cseq: 1,
    };
    assert.equal(await signalling.register(registration), { status: 503, expiresSeconds: 0 });
    await restart();
  });
});

spec('an engine crash while a call is ringing', (it) => {
  it('delays the answer until the INVITE is redelivered, and the call continues', async (t) => {
    const { engine, signalling, calls, events, die, restart, comes } = await open(t);
    await comes('patient');
    signalling.ringBack('c1-0');
    await die();
    const answered = signalling.answer('c1-0', 'sdp');
    await restart('patient');
    assert.is(await answered, true);
    assert.equal([engine.sent, calls, events], [['180', '200'], ['c1-0'], []]);
  });

  it('delays a rejection until the INVITE is redelivered, without starting a new call', async (t) => {
    const { engine, signalling, calls, die, restart, comes } = await open(t);
    await comes('patient');
    await die();
    signalling.refuse('c1-0', 486);
    await restart('patient');
    await waitFor('the rejection is sent', () => engine.sent.includes('486'));
    assert.equal(calls, ['c1-0']);
  });

  it('ends the leg if the INVITE is not redelivered', async (t) => {
    const { signalling, clock, events, die, restart, comes } = await open(t);
    await comes('patient');
    await die();
    const answered = signalling.answer('c1-0', 'sdp');
    await clock.advance(10_000);
    assert.equal(events, [], 'the outcome is unknown until the engine returns');
    await restart();
    await clock.advance(3000);
    assert.is(await answered, false);
    assert.equal(
      events.map(({ kind }) => kind),
      ['ended'],
    );
  });

  it('rings the callee again on the same leg when the engine returns', async (t) => {
    const { engine, signalling, events, die, restart } = await open(t);
    signalling.call({
      legId: 'c1-1',
      devices: [['sip:2@127.0.0.1']],
      sdp: 'sdp',
      localAddress: undefined,
      headers: {},
      from: { number: '1', name: undefined },
      credentials: undefined,
      ringMs: 60_000,
    });
    await waitFor('the INVITE is sent', () => engine.sent.includes('INVITE'));
    await die();
    await restart();
    await waitFor('the INVITE is sent again', () => engine.sent.includes('INVITE'));
    assert.equal(events, []);
    signalling.end('c1-1');
  });
});
