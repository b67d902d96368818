import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import type {
  LegEvent,
  SignallingListener,
} from '../../../../../appliance/call-control/ports/signalling-port.js';
import { DrachtioSignalling } from '../../../../../appliance/call-control/signalling/drachtio-signalling.js';
import {
  encodeFrame,
  FrameDecoder,
  type ControlReply,
} from '../../../../../appliance/sip-engine/control/control-framing.js';
import {
  writeAuthenticated,
  writeDialogMessage,
  writeNewRequest,
  writeNok,
  writeOk,
  writeRequestEcho,
  writeResponseEcho,
  type AnswerIds,
  type WireMeta,
} from '../../../../../appliance/sip-engine/control/control-reply.js';
import { CONTROL_TEXTS } from '../../../../../appliance/sip-engine/control/control-texts.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { assert, assertRejects, spec, type TestContext } from '../../../../support/spec.js';
import { waitFor } from '../../../../support/wait.js';

const META: WireMeta = {
  source: 'network',
  bytes: 1,
  protocol: 'udp',
  address: '127.0.0.1',
  port: 5060,
  atMs: 0,
};
const GREETING = { hostports: ['udp/127.0.0.1:5060'], localHostports: [], version: 'v0.9.0' };

/** Of a carrier that asks who we are. */
const CHALLENGE =
  '407 Proxy Authentication Required\r\nProxy-Authenticate: Digest realm="carrier", nonce="1"';

/** @param startLine of the request, or of the answer to it */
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

/** A SIP engine that writes down what it is to send, and dies when it is told to. */
class FakeEngine {
  /** `INVITE`, `180`, `200` and so on; a request with its event, or with who we say that we are. */
  readonly sent: string[] = [];
  /** The last of it, as call control has written it. */
  said = '';
  /** Live state has died with it: it knows no dialog of before. */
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
      socket.on('data', (chunk) => decoder.push(chunk));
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

  /** Somebody calls, or his INVITE is given to call control again. */
  invite(sipCallId: string): void {
    this.ask('INVITE', sipCallId);
  }

  ask(method: string, sipCallId: string): void {
    const sip = messageOf(`${method} sip:2@127.0.0.1 SIP/2.0`, method, sipCallId);
    const place = { transactionId: sipCallId, localAddress: '127.0.0.1', localPort: 5060 };
    for (const socket of this.#sockets)
      socket.write(encodeFrame(writeNewRequest('m', { ...place, meta: META, sip })));
  }

  /** A phone sends a request in its call. */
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

  /** @param answer of whoever was asked last: unless it says something else, he has forgotten the call */
  reply(method: string, answer = '481 Call Does Not Exist'): void {
    const sip = messageOf(`SIP/2.0 ${answer}`, method, 'ours');
    const notice = { meta: META, transactionId: 'ours', dialogId: 'd', sip };
    for (const socket of this.#sockets) socket.write(encodeFrame(writeDialogMessage('m', notice)));
  }

  /** Call control is not to have the call any more. */
  #withdraw(sipCallId: string): void {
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
    this.said = payload;
    const said =
      /^Event: (.+)$/im.exec(payload) ?? /^Proxy-Authorization: .*username="(\w+)"/im.exec(payload);
    return this.#send(ids, startLine, transactionId || 'ours', said?.[1]);
  }

  #send(ids: AnswerIds, startLine: string, transactionId: string, said = ''): ControlReply {
    const [first = '', status = ''] = startLine.split(' ');
    const isAnswer = first === 'SIP/2.0';
    this.sent.push(isAnswer ? status : `${first} ${said}`.trim());
    const sip = messageOf(startLine, isAnswer ? 'INVITE' : first, transactionId);
    const echo = { meta: META, transactionId, sip };
    return isAnswer ? writeResponseEcho(ids, { ...echo, dialogId: 'd' }) : writeRequestEcho(ids, echo);
  }
}

/** Call control's side of SIP, connected to an engine. */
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
    onReferral: () => 202,
    credentialsFor: () => ({ username: 'house', password: 'secret' }),
    onEngine: (isConnected) => {
      isThere = isConnected;
    },
  };
  const log = openLog({ name: 'test', level: 'silent' });
  const port = await engine.start();
  const signalling = new DrachtioSignalling({ host: '127.0.0.1', port, secret: 's', clock, log });
  const untilEngine = (isWanted: boolean): Promise<unknown> =>
    waitFor(isWanted ? 'the engine is there' : 'it has gone', () => isThere === isWanted);
  signalling.start(listener as SignallingListener);
  await untilEngine(true);
  t.defer(() => {
    signalling.stop();
    engine.die();
  });
  /** @param sipCallIds whose INVITEs the next one gives back */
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
    await waitFor('somebody calls', () => calls.length === 1);
  };
  return { engine, signalling, clock, calls, events, die, restart, comes };
}

spec('SIP of call control', (it) => {
  it('can be stopped while there is no engine', () => {
    const log = openLog({ name: 'test', level: 'silent' });
    const options = { host: '127.0.0.1', port: 9, secret: 's', clock: new FakeClock(), log };
    const signalling = new DrachtioSignalling(options);
    assert.not.throws(() => {
      signalling.stop();
    });
  });

  it('sends a caller elsewhere who hears ringing, and is told that he has gone', async (t) => {
    const { signalling, events, comes } = await open(t);
    await comes('patient');
    signalling.ringBack('c1-0');
    signalling.sendElsewhere('c1-0');
    await waitFor('he has gone', () => events.length === 1);
    assert.equal(events, [{ kind: 'ended', legId: 'c1-0', cause: 'sent elsewhere', isLost: false }]);
  });

  it('tells a carrier that asks what it can do (RFC 3261 11.2)', async (t) => {
    const { engine } = await open(t);
    engine.ask('OPTIONS', 'asked');
    await waitFor('the answer', () => engine.sent.includes('200'));
    for (const said of ['allow: INVITE, ACK', 'accept: application/sdp', 'supported: replaces'])
      assert.ok(engine.said.includes(`\r\n${said}`), said);
  });

  it('asks a phone whether it still has the call, and tells that it has not', async (t) => {
    const { engine, signalling, events, comes } = await open(t);
    await comes('patient');
    assert.is(await signalling.answer('c1-0', 'sdp'), true);
    signalling.ask('c1-0');
    await waitFor('it is asked', () => engine.sent.includes('UPDATE'));
    engine.reply('UPDATE');
    await waitFor('it is told', () => events.length === 1);
    const cause = 'the other side does not know the call';
    assert.equal(events, [{ kind: 'ended', legId: 'c1-0', cause, isLost: true }]);
  });

  it('says who we are to a carrier that asks for it in a call that it has begun', async (t) => {
    const { engine, signalling, comes } = await open(t);
    await comes('patient');
    await signalling.answer('c1-0', 'sdp');
    signalling.ask('c1-0');
    await waitFor('it is asked', () => engine.sent.includes('UPDATE'));
    engine.reply('UPDATE', CHALLENGE);
    await waitFor('it is told', () => engine.sent.includes('UPDATE house'));
    engine.reply('UPDATE', '200 OK');
    signalling.end('c1-0');
    await waitFor('we hang up', () => engine.sent.includes('BYE'));
    engine.reply('BYE', CHALLENGE);
    await waitFor('it is told again', () => engine.sent.includes('BYE house'));
  });

  it('takes a call for lost that its engine does not know any more, unless the partner has it or it is found late', async (t) => {
    for (const found of ['nowhere', 'at the partner', 'late']) {
      const { engine, signalling, clock, events, die, restart, comes } = await open(t);
      await comes('patient');
      await signalling.answer('c1-0', 'sdp');
      await die();
      engine.hasForgotten = true;
      await restart();
      let isDecided = false;
      const told = assertRejects(signalling.renegotiate('c1-0', undefined), /has hung up/).then(() => {
        isDecided = true;
      });
      await waitFor('the engine is asked', () => engine.sent.includes('unknown'));
      assert.equal(events, [], 'call control may be about to let go of it');
      if (found === 'at the partner') signalling.forget('c1-0');
      engine.hasForgotten = found !== 'late';
      await waitFor('it is decided', async () => {
        await clock.advance(1000);
        return isDecided;
      });
      await told;
      const lost = { kind: 'ended', legId: 'c1-0', cause: 'the SIP engine has lost the call', isLost: true };
      assert.equal(events, found === 'nowhere' ? [lost] : []);
    }
  });

  it('finds the call that a phone names by its tags, or by its Call-ID alone', async (t) => {
    const { signalling, comes } = await open(t);
    await comes('patient');
    await signalling.answer('c1-0', 'sdp');
    const find = (toTag: string, fromTag: string): string | undefined =>
      signalling.findReplaced({ sipCallId: 'patient', toTag, fromTag });
    assert.equal([find('t', 'f'), find('', '')], ['c1-0', 'c1-0']);
    assert.equal([find('t', ''), find('x', 'f')], [undefined, undefined]);
  });

  it('tells a phone which of its transfers is meant, from the second one on (RFC 3515 2.4.6)', async (t) => {
    const { engine, signalling, comes } = await open(t);
    await comes('patient');
    await signalling.answer('c1-0', 'sdp');
    for (const [sequence, notice] of [
      [5, 'NOTIFY refer'],
      [6, 'NOTIFY refer;id=6'],
    ] as const) {
      engine.sent.length = 0;
      engine.comes('REFER', sequence);
      await waitFor('it is accepted', () => engine.sent.includes('202'));
      signalling.notifyReferral('c1-0', 100);
      await waitFor('it is told', () => engine.sent.includes(notice));
    }
  });

  it('says 503 to whoever asks or registers at a carrier while the engine is away', async (t) => {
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

spec('an engine that dies while somebody hears ringing', (it) => {
  it('is waited for with the answer, and his call goes on', async (t) => {
    const { engine, signalling, calls, events, die, restart, comes } = await open(t);
    await comes('patient');
    signalling.ringBack('c1-0');
    await die();
    const answered = signalling.answer('c1-0', 'sdp');
    await restart('patient');
    assert.is(await answered, true);
    assert.equal([engine.sent, calls, events], [['180', '200'], ['c1-0'], []]);
  });

  it('is waited for with the refusal: he is no new call', async (t) => {
    const { engine, signalling, calls, die, restart, comes } = await open(t);
    await comes('patient');
    await die();
    signalling.refuse('c1-0', 486);
    await restart('patient');
    await waitFor('he is refused', () => engine.sent.includes('486'));
    assert.equal(calls, ['c1-0']);
  });

  it('and does not give him back: he has hung up', async (t) => {
    const { signalling, clock, events, die, restart, comes } = await open(t);
    await comes('patient');
    await die();
    const answered = signalling.answer('c1-0', 'sdp');
    await clock.advance(10_000);
    assert.equal(events, [], 'nobody knows yet');
    await restart();
    await clock.advance(3000);
    assert.is(await answered, false);
    assert.equal(
      events.map(({ kind }) => kind),
      ['ended'],
    );
  });

  it('rings the colleague again when it is back, in the same call', async (t) => {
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
    await waitFor('he is rung', () => engine.sent.includes('INVITE'));
    await die();
    await restart();
    await waitFor('he is rung again', () => engine.sent.includes('INVITE'));
    assert.equal(events, []);
    signalling.end('c1-1');
  });
});
