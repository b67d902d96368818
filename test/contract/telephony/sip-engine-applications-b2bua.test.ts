/**
 * Tests unmodified drachtio-srf 5.0.32 between two phones: `createB2BUA` and its options, `proxyRequest`, and
 * transfers.
 */
import type { RawDialog } from '#test/support/sip/raw-dialog.js';
import type { RawSipPeer, ReceivedSip } from '#test/support/sip/raw-sip-peer.js';
import { respondOutOfDialog, SipBench } from '#test/support/sip/sip-bench.js';
import { allOf, headerOf, sdp, type HeaderList, type SipText } from '#test/support/sip/sip-text.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

let bench: SipBench;

/**
 * A call in setup: phone A has called, the application has started `createB2BUA`, and phone B has received its INVITE.
 */
interface Legs {
  readonly a: RawDialog;
  readonly b: RawDialog;
  readonly inviteA: SipText;
  readonly inviteB: ReceivedSip;
  readonly phoneB: RawSipPeer;
  readonly command: number;
}

async function beginLegs(
  t: TestContext,
  options: object = {},
  invite: { readonly headers?: HeaderList; readonly body?: string } = {},
): Promise<Legs> {
  const a = await bench.startCall(t);
  const phoneB = await bench.openPeer(t);
  const inviteA = a.invite(invite);
  const { name } = await bench.application.request('INVITE');
  const command = bench.application.begin('createB2BUA', { request: name, uri: phoneB.uri(), options });
  const inviteB = await phoneB.expectRequest('INVITE');
  return { a, b: bench.called(phoneB, inviteB), inviteA, inviteB, phoneB, command };
}

async function answerLegs(legs: Legs, parts: { headers?: HeaderList } = {}): Promise<ReceivedSip> {
  legs.b.answer(legs.inviteB, 200, { body: sdp(43_000), ...parts });
  const ok = await legs.a.response(legs.inviteA, 200);
  legs.a.learn(ok);
  legs.a.ack(legs.inviteA);
  await legs.b.incoming('ACK');
  return ok;
}

async function dialogsOf(legs: Legs): Promise<{ readonly uas: string; readonly uac: string }> {
  const made = (await bench.application.result(legs.command)) as unknown as {
    readonly uas: { readonly dialog: string };
    readonly uac: { readonly dialog: string };
  };
  return { uas: made.uas.dialog, uac: made.uac.dialog };
}

spec('B2BUA and proxy applications', (it, before) => {
  before(async (t) => {
    bench = await SipBench.start(t, { application: { methods: ['invite'] } });
  });

  it('passes offer and answer unchanged and gives each leg its own Call-ID', async (t) => {
    const legs = await beginLegs(t);
    assert.is(legs.inviteB.body, legs.inviteA.body);
    assert.is.not(headerOf(legs.inviteB, 'Call-ID'), headerOf(legs.inviteA, 'Call-ID'));
    assert.match(headerOf(legs.inviteB, 'From'), /sip:caller@/);
    const ok = await answerLegs(legs);
    assert.is(ok.body, sdp(43_000));
    const { uac } = await dialogsOf(legs);
    await legs.a.exchange('BYE', 200);
    const command = bench.application.begin('destroy', { dialog: uac });
    legs.b.answer(await legs.b.incoming('BYE'), 200);
    await bench.application.result(command);
  });

  it('accepts the SDP for either leg as a string', async (t) => {
    const legs = await beginLegs(t, { localSdpA: sdp(44_000), localSdpB: sdp(44_002) });
    assert.is(legs.inviteB.body, sdp(44_002));
    assert.is((await answerLegs(legs)).body, sdp(44_000));
  });

  it('accepts the SDP for the calling leg from a function or a promise', async (t) => {
    for (const kind of ['function', 'promise']) {
      const legs = await beginLegs(t, { localSdpA: { kind, sdp: sdp(44_004) } });
      assert.is((await answerLegs(legs)).body, sdp(44_004));
      await dialogsOf(legs);
    }
  });

  it('hangs up the answered leg when the application fails to produce its SDP', async (t) => {
    const legs = await beginLegs(t, { localSdpA: { kind: 'throws', sdp: '' } });
    legs.b.answer(legs.inviteB, 200, { body: sdp() });
    await legs.b.incoming('ACK');
    legs.b.answer(await legs.b.incoming('BYE'), 200);
    assert.match((await bench.failure(legs.command)).message, /cannot create an SDP/);
  });

  it('forwards only the listed request and response headers to the other leg', async (t) => {
    const legs = await beginLegs(
      t,
      { proxyRequestHeaders: ['X-Ward', 'Subject'], proxyResponseHeaders: ['X-Bed'] },
      {
        headers: [
          ['X-Ward', '4'],
          ['Subject', 'Grüße'],
          ['X-Secret', 'no'],
        ],
      },
    );
    assert.is(headerOf(legs.inviteB, 'X-Ward'), '4');
    assert.is(headerOf(legs.inviteB, 'Subject'), 'Grüße');
    assert.is(headerOf(legs.inviteB, 'X-Secret'), '');
    const ok = await answerLegs(legs, {
      headers: [
        ['X-Bed', '12'],
        ['X-Other', 'no'],
      ],
    });
    assert.is(headerOf(ok, 'X-Bed'), '12');
    assert.is(headerOf(ok, 'X-Other'), '');
  });

  it('forwards all headers except excluded ones and dialog headers', async (t) => {
    const legs = await beginLegs(
      t,
      { proxyRequestHeaders: ['all', '-X-Secret'] },
      {
        headers: [
          ['X-Ward', '4'],
          ['X-Secret', 'no'],
        ],
      },
    );
    assert.is(headerOf(legs.inviteB, 'X-Ward'), '4');
    assert.is(headerOf(legs.inviteB, 'X-Secret'), '');
    assert.is(allOf(legs.inviteB, 'Via').length, 1);
    assert.is(allOf(legs.inviteB, 'Content-Length').length, 1);
    legs.b.answer(legs.inviteB, 404);
    legs.a.ackFailure(legs.inviteA, await legs.a.response(legs.inviteA, 404));
    await bench.failure(legs.command);
  });

  it('accepts response headers as an object or from a function', async (t) => {
    const first = await beginLegs(t, { responseHeaders: { 'X-Made': 'as data' } });
    assert.is(headerOf(await answerLegs(first), 'X-Made'), 'as data');
    const second = await beginLegs(t, { responseHeaders: 'function' });
    assert.is(headerOf(await answerLegs(second), 'X-Made'), 'by a function');
  });

  it('forwards a rejection to the caller with its reason phrase', async (t) => {
    const legs = await beginLegs(t);
    legs.b.answer(legs.inviteB, 486, { reason: 'Busy Here' });
    const busy = await legs.a.response(legs.inviteA, 486);
    assert.is(busy.startLine, 'SIP/2.0 486 Busy Here');
    legs.a.ackFailure(legs.inviteA, busy);
    assert.is((await bench.failure(legs.command)).status, 486);
  });

  it('leaves the final response to the application when passFailure is false', async (t) => {
    const a = await bench.startCall(t);
    const phoneB = await bench.openPeer(t);
    const inviteA = a.invite();
    const { name } = await bench.application.request('INVITE');
    const options = { passFailure: false };
    const command = bench.application.begin('createB2BUA', { request: name, uri: phoneB.uri(), options });
    const inviteB = await phoneB.expectRequest('INVITE');
    bench.called(phoneB, inviteB).answer(inviteB, 404);
    assert.is((await bench.failure(command)).status, 404);
    assert.is(
      a.peer.count(({ status }) => status === 404),
      0,
    );
    await bench.application.do('respond', { request: name, status: 480 });
    a.ackFailure(inviteA, await a.response(inviteA, 480));
  });

  it('forwards 180 and early media unless passProvisionalResponses is false', async (t) => {
    const legs = await beginLegs(t);
    legs.b.answer(legs.inviteB, 180);
    await legs.a.response(legs.inviteA, 180);
    legs.b.answer(legs.inviteB, 183, { body: sdp(43_000) });
    assert.is((await legs.a.response(legs.inviteA, 183)).body, sdp(43_000));
    await answerLegs(legs);
    const quiet = await beginLegs(t, { passProvisionalResponses: false });
    quiet.b.answer(quiet.inviteB, 180);
    await answerLegs(quiet);
    assert.is(
      quiet.a.peer.count(({ status }) => status === 180),
      0,
    );
  });

  it('forwards a CANCEL with its Reason header and ends both legs with 487', async (t) => {
    const legs = await beginLegs(t);
    legs.b.answer(legs.inviteB, 180);
    await legs.a.response(legs.inviteA, 180);
    legs.a.cancel(legs.inviteA, { headers: [['Reason', 'SIP;cause=487']] });
    await legs.a.peer.expectResponse(200, 'CANCEL');
    legs.a.ackFailure(legs.inviteA, await legs.a.response(legs.inviteA, 487));
    const cancel = await legs.phoneB.expectRequest('CANCEL');
    assert.is(headerOf(cancel, 'Reason'), 'SIP;cause=487');
    respondOutOfDialog(cancel, 200);
    legs.b.answer(legs.inviteB, 487);
    await legs.b.incoming('ACK');
    assert.is((await bench.failure(legs.command)).status, 487);
  });

  it("handles a delayed offer: the callee's offer goes in the 200 and the answer in the ACK", async (t) => {
    const a = await bench.startCall(t);
    const phoneB = await bench.openPeer(t);
    const inviteA = a.request('INVITE', { headers: [a.contact] });
    const { name } = await bench.application.request('INVITE');
    const command = bench.application.begin('createB2BUA', { request: name, uri: phoneB.uri() });
    const inviteB = await phoneB.expectRequest('INVITE');
    assert.is(inviteB.body, '');
    const b = bench.called(phoneB, inviteB);
    b.answer(inviteB, 200, { body: sdp(43_002) });
    const ok = await a.response(inviteA, 200);
    assert.is(ok.body, sdp(43_002));
    a.learn(ok);
    a.ack(inviteA, { body: sdp(43_004) });
    assert.is((await b.incoming('ACK')).body, sdp(43_004));
    await bench.application.result(command);
  });

  it('reliable provisional responses are acknowledged on both legs (RFC 3262)', async (t) => {
    const legs = await beginLegs(
      t,
      { proxyRequestHeaders: ['supported'], proxyResponseHeaders: ['require'] },
      { headers: [['Supported', '100rel']] },
    );
    legs.b.answer(legs.inviteB, 183, {
      headers: [
        ['Require', '100rel'],
        ['RSeq', '7'],
      ],
      body: sdp(43_000),
    });
    const prackB = await legs.b.incoming('PRACK');
    assert.is(headerOf(prackB, 'RAck'), `7 ${headerOf(legs.inviteB, 'CSeq')}`);
    legs.b.answer(prackB, 200);
    const progress = await legs.a.response(legs.inviteA, 183);
    assert.match(headerOf(progress, 'Require'), /100rel/);
    legs.a.learn(progress);
    const rack = `${headerOf(progress, 'RSeq')} ${headerOf(legs.inviteA, 'CSeq')}`;
    await legs.a.exchange('PRACK', 200, { headers: [['RAck', rack]] });
    await answerLegs(legs);
    await dialogsOf(legs);
  });

  it("sends 500 to the caller when the callee's 200 has no Contact", async (t) => {
    const legs = await beginLegs(t);
    respondOutOfDialog(legs.inviteB, 200);
    legs.a.ackFailure(legs.inviteA, await legs.a.response(legs.inviteA, 500));
    assert.is((await bench.failure(legs.command)).status, 500);
  });

  it('rejects an INVITE without Contact with 400', async (t) => {
    const a = await bench.startCall(t);
    const invite = a.request('INVITE', { body: sdp() });
    const refused = await a.response(invite, 400);
    a.ackFailure(invite, refused);
  });

  it("defers a re-INVITE from the callee until the caller's ACK arrives", async (t) => {
    const legs = await beginLegs(t);
    legs.b.answer(legs.inviteB, 200, { body: sdp(43_000) });
    await legs.b.incoming('ACK');
    const ok = await legs.a.response(legs.inviteA, 200);
    const { uac } = await dialogsOf(legs);
    const early = legs.b.request('INVITE', { headers: [legs.b.contact], body: sdp(43_000, 'sendrecv', 2) });
    assert.is(
      legs.phoneB.count(
        ({ status, text }) => status === 200 && text.includes(`CSeq: ${headerOf(early, 'CSeq')}`),
      ),
      0,
    );
    legs.a.learn(ok);
    legs.a.ack(legs.inviteA);
    const answer = await legs.b.response(early, 200);
    assert.is(answer.body, sdp());
    legs.b.ack(early);
    await bench.application.do('dialog', { dialog: uac });
  });

  it('adds a Via to a proxied INVITE and removes it from the response', async (t) => {
    const a = await bench.startCall(t);
    const phoneB = await bench.openPeer(t);
    const invite = a.invite();
    const { name } = await bench.application.request('INVITE');
    const command = bench.application.begin('proxyRequest', {
      request: name,
      destinations: [phoneB.uri()],
      options: { recordRoute: true },
    });
    const passed = await phoneB.expectRequest('INVITE');
    assert.is(allOf(passed, 'Via').length, 2);
    assert.is(headerOf(passed, 'Max-Forwards'), '69');
    assert.match(headerOf(passed, 'Record-Route'), /;lr/);
    const b = bench.called(phoneB, passed);
    b.answer(passed, 180);
    await a.response(invite, 180);
    b.answer(passed, 200, { body: sdp() });
    const ok = await a.response(invite, 200);
    assert.is(allOf(ok, 'Via').length, 1);
    const { finalStatus } = await bench.application.result(command);
    assert.is(finalStatus, 200);
    a.learn(ok);
    a.ack(invite);
    await b.incoming('ACK');
    const bye = a.request('BYE');
    b.answer(await b.incoming('BYE'), 200);
    await a.response(bye, 200);
  });

  it('proxies to the next destination when the first rejects the call', async (t) => {
    const a = await bench.startCall(t);
    const [first, second] = [await bench.openPeer(t), await bench.openPeer(t)];
    const invite = a.invite();
    const { name } = await bench.application.request('INVITE');
    const command = bench.application.begin('proxyRequest', {
      request: name,
      destinations: [first.uri(), second.uri()],
    });
    const one = await first.expectRequest('INVITE');
    bench.called(first, one).answer(one, 486);
    await first.expectRequest('ACK');
    const two = await second.expectRequest('INVITE');
    bench.called(second, two).answer(two, 404);
    const refused = await a.peer.expect('the best failure response arrives', ({ status }) => status >= 400);
    assert.ok([404, 486].includes(refused.status));
    a.ackFailure(invite, refused);
    assert.is((await bench.application.result(command))['connected'], false);
  });
});

spec('call transfer through an application', (it, before) => {
  before(async (t) => {
    bench = await SipBench.start(t, { application: { methods: ['invite', 'refer'] } });
  });

  it('lets the application accept a REFER and report progress with NOTIFY', async (t) => {
    const { call, dialog } = await bench.answeredCall(t, { listen: ['refer'] });
    const refer = call.request('REFER', {
      headers: [['Refer-To', '<sip:surgery@127.0.0.1>'], call.contact],
    });
    const event = await bench.application.dialogEvent(dialog, 'refer');
    await bench.application.do('respond', { request: event['request'], status: 202 });
    await call.response(refer, 202);
    for (const state of ['active;expires=60', 'terminated;reason=noresource']) {
      const command = bench.application.begin('dialogRequest', {
        dialog,
        options: {
          method: 'NOTIFY',
          headers: { Event: 'refer', 'Subscription-State': state, 'Content-Type': 'message/sipfrag' },
          body: 'SIP/2.0 200 OK\r\n',
        },
      });
      const notify = await call.incoming('NOTIFY');
      assert.is(headerOf(notify, 'Subscription-State'), state);
      assert.is(notify.body, 'SIP/2.0 200 OK\r\n');
      call.answer(notify, 200);
      assert.is((await bench.application.result(command))['status'], 200);
    }
    // Terminating the subscription must not terminate the call.
    await call.exchange('BYE', 200);
    await bench.application.dialogEvent(dialog, 'destroy');
  });

  it("lets the application send a REFER and receive the phone's NOTIFY", async (t) => {
    const { call, dialog } = await bench.madeCall(t, {}, ['notify']);
    const replaces = 'abc%40phone%3Bto-tag%3D1%3Bfrom-tag%3D2';
    const command = bench.application.begin('dialogRequest', {
      dialog,
      options: { method: 'REFER', headers: { 'Refer-To': `<sip:x@127.0.0.1?Replaces=${replaces}>` } },
    });
    const refer = await call.incoming('REFER');
    assert.is(headerOf(refer, 'Refer-To'), `<sip:x@127.0.0.1?Replaces=${replaces}>`);
    assert.is.not(headerOf(refer, 'Contact'), '');
    call.answer(refer, 202);
    assert.is((await bench.application.result(command))['status'], 202);
    const notify = call.request('NOTIFY', {
      headers: [
        ['Event', 'refer'],
        ['Subscription-State', 'terminated;reason=noresource'],
        ['Content-Type', 'message/sipfrag'],
        call.contact,
      ],
      body: 'SIP/2.0 200 OK',
    });
    const event = await bench.application.dialogEvent(dialog, 'notify');
    await bench.application.do('respond', { request: event['request'], status: 200 });
    await call.response(notify, 200);
  });

  it('delivers an INVITE with Replaces to the application, which replaces the named call', async (t) => {
    const { call: old, dialog } = await bench.answeredCall(t);
    const call = await bench.startCall(t);
    const value = `${old.callId};to-tag=${old.remoteTag};from-tag=${old.localTag}`;
    const invite = call.invite({
      headers: [
        ['Replaces', value],
        ['Require', 'replaces'],
      ],
    });
    const { name, message } = await bench.application.request('INVITE');
    assert.is(headerOf(message, 'Replaces'), value);
    await bench.application.do('createUAS', { request: name, options: { localSdp: sdp() } });
    call.learn(await call.response(invite, 200));
    call.ack(invite);
    const command = bench.application.begin('destroy', { dialog });
    old.answer(await old.incoming('BYE'), 200);
    await bench.application.result(command);
    await call.exchange('BYE', 200);
  });
});
