/**
 * Tests outgoing calls with unmodified drachtio-srf 5.0.32: `createUAC`, `request`, CANCEL, credentials and redirects.
 */
import { isRequest } from '#test/support/sip/raw-sip-peer.js';
import { respondOutOfDialog, SipBench } from '#test/support/sip/sip-bench.js';
import { allOf, cseqOf, headerOf, sdp, tagOf } from '#test/support/sip/sip-text.js';
import { assert, spec } from '#test/support/spec.js';

let bench: SipBench;

spec('outgoing calls from an application', (it, before) => {
  before(async (t) => {
    bench = await SipBench.start(t);
  });

  it('createUAC sends its offer, receives the answer and sends the ACK', async (t) => {
    const { invite, callee, command } = await bench.receiveCall(t, { headers: { 'X-Case': '7' } });
    assert.is(invite.body, sdp());
    assert.is(headerOf(invite, 'X-Case'), '7');
    assert.is(headerOf(invite, 'Content-Type'), 'application/sdp');
    assert.is(headerOf(invite, 'Max-Forwards'), '70');
    assert.is(allOf(invite, 'Via').length, 1);
    callee.answer(invite, 200, { body: sdp(42_000) });
    const ack = await callee.incoming('ACK');
    assert.is(cseqOf(ack).number, cseqOf(invite).number);
    assert.is(ack.uri, callee.peer.uri());
    const made = await bench.application.result(command);
    assert.is((made['remote'] as { sdp: string }).sdp, sdp(42_000));
  });

  it('resends the ACK for every retransmitted 200', async (t) => {
    const { invite, callee, command } = await bench.receiveCall(t);
    callee.answer(invite, 200, { body: sdp() });
    await callee.incoming('ACK');
    await bench.application.result(command);
    callee.answer(invite, 200, { body: sdp() });
    await callee.incoming('ACK');
  });

  it('notifies the application when the callee hangs up', async (t) => {
    const { invite, callee, command } = await bench.receiveCall(t);
    callee.answer(invite, 200, { body: sdp() });
    await callee.incoming('ACK');
    const { dialog } = await bench.application.result(command);
    await callee.exchange('BYE', 200);
    await bench.application.dialogEvent(dialog, 'destroy');
  });

  it('reports 180 and early media as provisional responses of the same call', async (t) => {
    const { invite, callee, command } = await bench.receiveCall(t);
    callee.answer(invite, 100);
    callee.answer(invite, 180);
    await bench.application.expect('the 180 is reported', 'provisional', { of: command, status: 180 });
    callee.answer(invite, 183, { body: sdp(42_002) });
    const early = await bench.application.expect('the 183 is reported', 'provisional', {
      of: command,
      status: 183,
    });
    assert.ok(String(early['text']).endsWith(sdp(42_002)));
    callee.answer(invite, 200, { body: sdp(42_002) });
    await callee.incoming('ACK');
    await bench.application.result(command);
  });

  it('acknowledges a rejection and reports it as an error with its status', async (t) => {
    const { invite, callee, command } = await bench.receiveCall(t);
    callee.answer(invite, 486, { reason: 'Busy Here' });
    const ack = await callee.incoming('ACK');
    assert.is(headerOf(ack, 'Via'), headerOf(invite, 'Via'));
    const failure = await bench.failure(command);
    assert.is(failure.status, 486);
  });

  it('acknowledges a retransmitted rejection again and reports it once', async (t) => {
    const { invite, callee, command } = await bench.receiveCall(t);
    callee.answer(invite, 503);
    await callee.incoming('ACK');
    callee.answer(invite, 503);
    await callee.incoming('ACK');
    assert.is((await bench.failure(command)).status, 503);
  });

  it('reports a redirect as an error with status 302 without followRedirects', async (t) => {
    const { invite, callee, command } = await bench.receiveCall(t);
    callee.answer(invite, 302, { headers: [['Contact', '<sip:other@127.0.0.1:9>']] });
    assert.is((await bench.failure(command)).status, 302);
  });

  it('calls the Contact of a 302 with followRedirects', async (t) => {
    const second = await bench.openPeer(t);
    const { invite, callee, command } = await bench.receiveCall(t, { followRedirects: true });
    callee.answer(invite, 302, { headers: [['Contact', `<${second.uri('second')}>`]] });
    const again = await second.expectRequest('INVITE');
    assert.is(again.uri, second.uri('second'));
    const other = bench.called(second, again);
    other.answer(again, 200, { body: sdp() });
    await other.incoming('ACK');
    await bench.application.result(command);
  });

  it('changes only the next hop on a redirect with keepUriOnRedirect', async (t) => {
    const second = await bench.openPeer(t);
    const { peer, invite, callee, command } = await bench.receiveCall(t, {
      followRedirects: true,
      keepUriOnRedirect: true,
    });
    callee.answer(invite, 302, { headers: [['Contact', `<${second.uri('second')}>`]] });
    const again = await second.expectRequest('INVITE');
    assert.is(again.uri, peer.uri());
    bench.called(second, again).answer(again, 486);
    assert.is((await bench.failure(command)).status, 486);
  });

  it('sends the INVITE to an outbound proxy with the Request-URI unchanged', async (t) => {
    const proxy = await bench.openPeer(t);
    const uri = 'sip:user@example.invalid';
    const command = bench.application.begin('createUAC', {
      uri,
      options: { localSdp: sdp(), proxy: proxy.uri('').replace('@', '') },
    });
    const invite = await proxy.expectRequest('INVITE');
    assert.is(invite.uri, uri);
    bench.called(proxy, invite).answer(invite, 404);
    assert.is((await bench.failure(command)).status, 404);
  });

  it("builds From and Contact from callingNumber and replaces localhost with the engine's address", async (t) => {
    const { invite, callee, command } = await bench.receiveCall(t, {
      callingNumber: '4711',
      callingName: 'Station 4',
    });
    const { address, port } = bench.at;
    assert.match(headerOf(invite, 'From'), /^"Station 4" <sip:4711@127\.0\.0\.1(:\d+)?>;tag=/);
    assert.ok(headerOf(invite, 'Contact').includes(`sip:4711@${address}:${String(port)}`));
    assert.not.match(invite.text, /localhost/);
    callee.answer(invite, 404);
    await bench.failure(command);
  });

  it('answers a challenge with the same Call-ID and From tag and the next CSeq', async (t) => {
    for (const [status, challenge, credentials] of [
      [401, 'WWW-Authenticate', 'Authorization'],
      [407, 'Proxy-Authenticate', 'Proxy-Authorization'],
    ] as const) {
      const { peer, invite, callee, command } = await bench.receiveCall(t, {
        auth: { username: 'u', password: 'p' },
      });
      callee.answer(invite, status, { headers: [[challenge, 'Digest realm="r", nonce="n1", qop="auth"']] });
      await callee.incoming('ACK');
      const again = await peer.expectRequest('INVITE');
      assert.match(headerOf(again, credentials), /^Digest .*nonce="n1"/);
      assert.is(headerOf(again, 'Call-ID'), headerOf(invite, 'Call-ID'));
      assert.is(headerOf(again, 'From'), headerOf(invite, 'From'));
      assert.is(cseqOf(again).number, cseqOf(invite).number + 1);
      const dialog = bench.called(peer, again);
      dialog.answer(again, 200, { body: sdp() });
      await dialog.incoming('ACK');
      await bench.application.result(command);
    }
  });

  it('accepts credentials from a function', async (t) => {
    const { peer, invite, callee, command } = await bench.receiveCall(t, { auth: ['u', 'p'] });
    callee.answer(invite, 401, { headers: [['WWW-Authenticate', 'Digest realm="r", nonce="n2"']] });
    const again = await peer.expectRequest('INVITE');
    assert.match(headerOf(again, 'Authorization'), /username="u"/);
    bench.called(peer, again).answer(again, 403);
    assert.is((await bench.failure(command)).status, 403);
  });

  it('reports a 407 without a challenge header to the application as a failure', async (t) => {
    const { invite, callee, command } = await bench.receiveCall(t, {
      auth: { username: 'u', password: 'p' },
    });
    callee.answer(invite, 407);
    assert.is((await bench.failure(command)).status, 407);
  });

  it("sends the application's answer in the ACK of an INVITE without an offer", async (t) => {
    const peer = await bench.openPeer(t);
    const command = bench.application.begin('createUAC', { uri: peer.uri(), options: { noAck: true } });
    const invite = await peer.expectRequest('INVITE');
    assert.is(invite.body, '');
    const callee = bench.called(peer, invite);
    callee.answer(invite, 200, { body: sdp(42_004) });
    const made = await bench.application.result(command);
    assert.is(made['sdp'], sdp(42_004));
    await bench.application.do('ack', { ack: made['ack'], sdp: sdp(42_006) });
    const ack = await callee.incoming('ACK');
    assert.is(ack.body, sdp(42_006));
    assert.is(headerOf(ack, 'Content-Type'), 'application/sdp');
  });

  it('acknowledges a 200 without Contact and reports error 500 to the application', async (t) => {
    const { peer, invite, command } = await bench.receiveCall(t);
    respondOutOfDialog(invite, 200);
    assert.is((await bench.failure(command)).status, 500);
    await peer.expectRequest('ACK');
  });

  it('reports 503 or 408 for a closed port', async (t) => {
    const shortTimerBench = await SipBench.start(t, { engine: { config: { timers: { t1Ms: 50 } } } });
    const options = { localSdp: sdp() };
    const command = shortTimerBench.application.begin('createUAC', {
      uri: 'sip:nobody@127.0.0.1:9',
      options,
    });
    const { status = 0 } = await shortTimerBench.failure(command);
    assert.ok([408, 503].includes(status), String(status));
  });

  it('retransmits an unanswered INVITE and reports 408 after 64*T1', async (t) => {
    const shortTimerBench = await SipBench.start(t, { engine: { config: { timers: { t1Ms: 20 } } } });
    const { peer, command } = await shortTimerBench.receiveCall(t);
    assert.is((await shortTimerBench.failure(command)).status, 408);
    // The seventh transmission is due one T1 before the timeout and may miss it.
    assert.ok(peer.count(isRequest('INVITE')) >= 6);
  });

  it('rejects a request that cannot be sent with a descriptive error', async () => {
    const { address, port } = bench.at;
    const myself = bench.application.begin('request', {
      uri: `sip:${address}:${String(port)}`,
      options: { method: 'OPTIONS' },
    });
    assert.match((await bench.failure(myself)).message, /can not send request to myself/);
    const body = bench.application.begin('request', {
      uri: 'sip:127.0.0.1:9',
      options: { method: 'MESSAGE', body: 'text without a type' },
    });
    assert.match((await bench.failure(body)).message, /content-type/i);
  });

  it('sends out-of-dialog OPTIONS and MESSAGE and reports each response', async (t) => {
    const peer = await bench.openPeer(t);
    const first = bench.application.begin('request', { uri: peer.uri(), options: { method: 'OPTIONS' } });
    const options = await peer.expectRequest('OPTIONS');
    respondOutOfDialog(options, 200);
    assert.is((await bench.application.result(first))['status'], 200);
    const second = bench.application.begin('request', {
      uri: peer.uri(),
      options: { method: 'MESSAGE', headers: { 'Content-Type': 'text/plain' }, body: 'Grüße' },
    });
    const message = await peer.expectRequest('MESSAGE');
    assert.is(message.body, 'Grüße');
    respondOutOfDialog(message, 480);
    assert.is((await bench.application.result(second))['status'], 480);
  });

  it('holds a CANCEL until the first response arrives (RFC 3261 9.1)', async (t) => {
    const { peer, invite, callee, command } = await bench.receiveCall(t);
    // The peer may receive the INVITE before the application learns that it was sent.
    await bench.application.expect('the INVITE is sent', 'sent', { of: command });
    const cancel = bench.application.begin('cancel', { of: command });
    callee.answer(invite, 100);
    const arrived = await peer.expectRequest('CANCEL');
    assert.is(headerOf(arrived, 'Via'), headerOf(invite, 'Via'));
    respondOutOfDialog(arrived, 200);
    callee.answer(invite, 487);
    await bench.application.result(cancel);
    assert.is((await bench.failure(command)).status, 487);
  });

  it('sends a CANCEL with its Reason after 180, and the INVITE fails with 487', async (t) => {
    const { peer, invite, callee, command } = await bench.receiveCall(t);
    callee.answer(invite, 180);
    await bench.application.expect('the 180 is reported', 'provisional', { of: command });
    const headers = { Reason: 'SIP;cause=200;text="Call completed elsewhere"' };
    await bench.application.do('cancel', { of: command, headers });
    const cancel = await peer.expectRequest('CANCEL');
    assert.is(headerOf(cancel, 'Reason'), headers.Reason);
    respondOutOfDialog(cancel, 200);
    callee.answer(invite, 487);
    await callee.incoming('ACK');
    assert.is((await bench.failure(command)).status, 487);
  });

  it('sends ACK and then BYE when a CANCEL crosses the 200', async (t) => {
    const { peer, invite, callee, command } = await bench.receiveCall(t);
    callee.answer(invite, 180);
    await bench.application.expect('the 180 is reported', 'provisional', { of: command });
    await bench.application.do('cancel', { of: command });
    respondOutOfDialog(await peer.expectRequest('CANCEL'), 481);
    callee.answer(invite, 200, { body: sdp() });
    await callee.incoming('ACK');
    const bye = await callee.incoming('BYE');
    callee.answer(bye, 200);
    const made = await bench.application.result(command);
    await bench.application.dialogEvent(made['dialog'], 'destroy');
  });

  it('sends ACK and BYE to the second phone that answers a forked INVITE', async (t) => {
    const { invite, callee, command, peer } = await bench.receiveCall(t);
    const second = bench.called(peer, invite);
    callee.answer(invite, 200, { body: sdp() });
    await bench.application.result(command);
    second.answer(invite, 200, { body: sdp() });
    const bye = await peer.expect(
      'the second target receives a BYE',
      (message) => message.method === 'BYE' && tagOf(headerOf(message, 'To')) === second.localTag,
    );
    second.answer(bye, 200);
    assert.ok(
      peer.count((one) => one.method === 'ACK' && tagOf(headerOf(one, 'To')) === second.localTag) > 0,
    );
  });
});
