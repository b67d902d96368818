/** Tests the call flows of RFC 3665 section 3 with the engine as UAS, and the other obligations of a UAS. */
import { assert, spec } from '#test/support/spec.js';
import { EngineBench, TRANSACTION_TIMEOUT_MS, SDP } from '../engine-bench.js';

function stage(options = {}) {
  const bench = new EngineBench(options);
  const app = bench.application();
  const phone = bench.phone('alice', 50);
  return { bench, app, phone, call: phone.call() };
}

/** A call that the application has answered and the phone has acknowledged. */
function answered(options = {}) {
  const all = stage(options);
  all.call.invite();
  all.app.answer('INVITE', 200, {}, SDP);
  all.call.ack(all.phone.last('200 INVITE'));
  const { dialogId } = all.app.last('ACK');
  all.app.take();
  all.phone.take();
  return { ...all, dialogId };
}

spec('incoming call', (it) => {
  it('rings, is answered and acknowledged, and is ended by the caller (RFC 3665 3.1)', () => {
    const { app, phone, call } = stage();
    call.invite();
    assert.is(phone.take(), '100 INVITE');
    assert.is(app.take(), 'INVITE');
    app.answer('INVITE', 180);
    app.answer('INVITE', 200, {}, SDP);
    assert.is(phone.take(), '180 INVITE, 200 INVITE');
    assert.is(app.take(), 'sent 180 INVITE, sent 200 INVITE');
    call.ack(phone.last('200 INVITE'));
    assert.is(app.take(), 'ACK');
    call.request('BYE');
    assert.is(app.take(), 'BYE');
    app.answer('BYE', 200);
    assert.is(phone.take(), '200 BYE');
    assert.is(app.take(), 'sent 200 BYE');
  });

  it('uses one To tag in all responses, and none in the 100 (RFC 3261 8.2.6.2)', () => {
    const { app, phone, call } = stage();
    call.invite();
    app.answer('INVITE', 180);
    app.answer('INVITE', 200, {}, SDP);
    assert.is(phone.last('100 INVITE').to.tag, undefined);
    const { tag } = phone.last('180 INVITE').to;
    assert.ok(tag !== undefined && tag.startsWith('a-'));
    assert.is(phone.last('200 INVITE').to.tag, tag);
  });

  it('copies Via, From, Call-ID and CSeq into the responses (RFC 3261 8.2.6.2)', () => {
    const { app, phone, call } = stage();
    call.invite({ headers: { Timestamp: '54' } });
    app.answer('INVITE', 180);
    for (const name of ['100 INVITE', '180 INVITE']) {
      const response = phone.last(name);
      assert.is(response.via.branch, call.branch);
      assert.is(response.from.tag, call.localTag);
      assert.is(response.callId, call.callId);
      assert.is(response.header('CSeq'), '1 INVITE');
    }
    assert.is(phone.last('100 INVITE').header('Timestamp'), '54');
  });

  it('keeps all Vias when a proxy has combined them in one line (RFC 3261 7.3.1)', () => {
    const { app, phone, call } = stage();
    const [top, below] = [phone.via('z9hG4bKproxy'), 'SIP/2.0/UDP 10.77.1.60;branch=z9hG4bKcaller'];
    call.invite({ via: `${top}, ${below}` });
    app.answer('INVITE', 180);
    for (const name of ['100 INVITE', '180 INVITE']) {
      const branches = phone.last(name).vias.map(({ branch }) => branch);
      assert.equal(branches, ['z9hG4bKproxy', 'z9hG4bKcaller']);
    }
  });

  it('matches a CANCEL from an RFC 2543 proxy that carries only the top Via', () => {
    const { phone, call } = stage();
    const top = `SIP/2.0/UDP ${phone.hostPort}`;
    call.invite({ via: `${top}, SIP/2.0/UDP 10.77.1.60` });
    call.cancel({ via: top });
    assert.is(phone.take(), '100 INVITE, 200 CANCEL, 487 INVITE');
  });

  it('is rejected with 486 without delivering the ACK (RFC 3665 3.9)', async () => {
    const { bench, app, phone, call } = stage();
    call.invite();
    app.answer('INVITE', 486);
    assert.is(phone.take(), '100 INVITE, 486 INVITE');
    call.ackRefusal(phone.last('486 INVITE'));
    await bench.advance(40_000);
    assert.is(phone.take(), '');
    assert.is(app.take(), 'INVITE, sent 486 INVITE');
    assert.equal(bench.engine.counts().dialogs, { uas: 0, uac: 0 });
    assert.is(bench.engine.counts().transactions.transactions, 0);
  });

  it('retransmits an unacknowledged rejection until timer H', async () => {
    const { bench, app, call } = stage();
    call.invite();
    app.answer('INVITE', 486);
    await bench.advance(60_000);
    assert.equal(bench.times('486 INVITE').slice(0, 5), [0, 500, 1500, 3500, 7500]);
    assert.ok((bench.times('486 INVITE').at(-1) ?? 0) < TRANSACTION_TIMEOUT_MS);
    assert.is(bench.engine.counts().transactions.transactions, 0);
  });

  it('can be cancelled by the caller before it is answered (RFC 3665 3.8)', () => {
    const { app, phone, call } = stage();
    call.invite();
    app.answer('INVITE', 180);
    phone.take();
    app.take();
    call.cancel();
    assert.is(phone.take(), '200 CANCEL, 487 INVITE');
    assert.is(app.take(), 'CANCEL');
    const received = app.last('CANCEL');
    assert.is(received.transactionId, app.last('INVITE').transactionId);
    assert.is(received.dialogId, app.last('sent 180 INVITE').dialogId);
    assert.is(phone.last('200 CANCEL').to.tag, phone.last('487 INVITE').to.tag);
    app.answer('INVITE', 200, {}, SDP);
    assert.is(app.take(), 'NOK Response not sent due to unknown transaction');
    assert.is(phone.take(), '');
  });

  it("matches a CANCEL whose Via has changed to the phone's public address", () => {
    const { bench, phone, call } = stage();
    call.invite();
    phone.take();
    const via = `SIP/2.0/UDP 203.0.113.7:1024;branch=${call.branch};rport`;
    call.cancel({ via });
    assert.is(phone.take(), '200 CANCEL, 487 INVITE');
    call.ackRefusal(phone.last('487 INVITE'), { via });
    assert.is(bench.engine.counts().transactions.strayAcks, 0);
    const other = phone.call();
    other.cancel({ via: via.replace('1024', '1025') });
    assert.is(phone.take(), '481 CANCEL');
  });

  it('delivers a CANCEL before any response without a dialog ID', () => {
    const { app, phone, call } = stage();
    call.invite();
    call.cancel();
    assert.is(phone.take(), '100 INVITE, 200 CANCEL, 487 INVITE');
    assert.is(app.last('CANCEL').dialogId, '');
    assert.is(app.last('CANCEL').transactionId, app.last('INVITE').transactionId);
  });

  it('does not deliver a retransmitted INVITE', () => {
    const { app, phone, call } = stage();
    call.invite();
    app.answer('INVITE', 180);
    call.repeat();
    call.repeat();
    assert.is(app.take(), 'INVITE, sent 180 INVITE');
    assert.is(phone.take(), '100 INVITE, 180 INVITE, 180 INVITE, 180 INVITE');
  });

  it('rejects a merged request with 482 (RFC 3261 8.2.2.2)', () => {
    const { app, phone, call } = stage();
    call.invite();
    call.request('INVITE', { cseq: 1, body: SDP });
    assert.is(app.take(), 'INVITE');
    assert.is(phone.take(), '100 INVITE, 482 INVITE');
  });

  it('rejects an unknown required extension with 420 (RFC 3261 8.2.2.3)', () => {
    const { app, phone, call } = stage();
    call.invite({ headers: { Require: '100rel, time-travel' } });
    assert.is(app.take(), '');
    assert.is(phone.take(), '420 INVITE');
    assert.is(phone.last('420 INVITE').header('Unsupported'), 'time-travel');
  });

  it('is rejected with 503 if no application routes INVITE', () => {
    const bench = new EngineBench();
    bench.application({ routes: ['options'] });
    const phone = bench.phone('alice', 50);
    phone.call().invite();
    assert.ok(phone.take().endsWith('503 INVITE'));
  });

  it('can be redirected (RFC 3665 3.6, redirecting side)', () => {
    const { app, phone, call } = stage();
    call.invite();
    app.answer('INVITE', 302, { Contact: '<sip:other@10.77.1.60>' });
    assert.is(phone.take(), '100 INVITE, 302 INVITE');
    assert.is(phone.last('302 INVITE').header('Contact'), '<sip:other@10.77.1.60>');
  });

  it('sends 183 with SDP before answering (RFC 3665 3.3: early media)', () => {
    const { app, phone, call } = stage();
    call.invite();
    app.answer('INVITE', 183, {}, SDP);
    assert.is(phone.take(), '100 INVITE, 183 INVITE');
    const response = phone.last('183 INVITE');
    assert.is(response.body.toString(), SDP);
    assert.is(response.header('Content-Type'), 'application/sdp');
    assert.ok(response.header('Contact') !== undefined);
  });
});

spec('established incoming call', (it) => {
  it('sends 100 to a re-INVITE, lets the application answer, and gives the ACK a new transaction ID', () => {
    const { app, phone, call, dialogId } = answered();
    call.request('INVITE', { body: SDP });
    assert.is(phone.take(), '100 INVITE');
    const received = app.last('INVITE');
    assert.is(received.dialogId, dialogId);
    app.answer('INVITE', 200, {}, SDP);
    assert.is(phone.take(), '200 INVITE');
    call.ack(phone.last('200 INVITE'));
    assert.is(app.take(), 'INVITE, sent 200 INVITE, ACK');
    assert.is.not(app.last('ACK').transactionId, received.transactionId);
    assert.is(app.last('ACK').dialogId, dialogId);
  });

  it('stays up when the application rejects a re-INVITE', () => {
    const { app, phone, call, dialogId } = answered();
    call.request('INVITE', { body: SDP });
    app.answer('INVITE', 488);
    call.ackRefusal(phone.last('488 INVITE'));
    app.requestInDialog(dialogId, 'BYE');
    assert.is(phone.take(), '100 INVITE, 488 INVITE, BYE');
  });

  it('is ended by the application', () => {
    const { bench, app, phone, call, dialogId } = answered();
    app.requestInDialog(dialogId, 'BYE');
    assert.is(phone.take(), 'BYE');
    const bye = phone.last('BYE');
    assert.is(bye.to.tag, call.localTag);
    assert.is(bye.from.tag, call.remoteTag);
    assert.is(bye.requestUri, 'sip:alice@10.77.1.50:5060');
    call.respond(bye, 200);
    assert.is(app.take(), 'sent BYE, 200 BYE');
    assert.equal(bench.engine.counts().dialogs, { uas: 0, uac: 0 });
  });

  it('rejects a request whose CSeq is lower than the last with 500 (RFC 3261 12.2.2)', () => {
    const { app, phone, call } = answered();
    call.request('INFO', { cseq: 10 });
    app.answer('INFO', 200);
    call.request('INFO', { cseq: 9 });
    assert.is(phone.take(), '200 INFO, 500 INFO');
    assert.is(app.take(), 'INFO, sent 200 INFO');
  });

  it('accepts a gap in CSeq (RFC 3261 12.2.2)', () => {
    const { app, phone, call } = answered();
    call.request('INFO', { cseq: 5000 });
    app.answer('INFO', 200);
    assert.is(phone.take(), '200 INFO');
  });

  it('answers BYE, UPDATE, PRACK and REFER in an unknown dialog with 481', () => {
    const { app, phone } = stage();
    const call = phone.call();
    call.remoteTag = 'a-unknown';
    call.request('BYE');
    call.request('UPDATE');
    call.request('PRACK', { headers: { RAck: '1 1 INVITE' } });
    call.request('REFER', { headers: { 'Refer-To': '<sip:x@10.77.1.60>' } });
    assert.is(phone.take(), '481 BYE, 481 UPDATE, 481 PRACK, 481 REFER');
    assert.is(app.take(), '');
  });

  it('answers OPTIONS in an unknown dialog with 481 even if an application routes OPTIONS (12.2.2)', () => {
    const bench = new EngineBench();
    const app = bench.application({ routes: ['invite', 'options'] });
    const phone = bench.phone('alice', 50);
    const call = phone.call();
    call.remoteTag = 'a-unknown';
    call.request('OPTIONS');
    assert.is(phone.take(), '481 OPTIONS');
    assert.is(app.take(), '');
  });

  it('answers SUBSCRIBE in an unknown dialog with 481, so that the phone resubscribes (RFC 6665 4.1.2.2)', () => {
    const bench = new EngineBench();
    const app = bench.application({ routes: ['subscribe'] });
    const phone = bench.phone('alice', 50);
    const call = phone.call();
    call.remoteTag = 'a-unknown';
    call.request('SUBSCRIBE', { headers: { Event: 'dialog' } });
    assert.is(phone.take(), '481 SUBSCRIBE');
    assert.is(app.take(), '');
  });

  it('delivers INFO in an unknown dialog to an application, as drachtio-server does', () => {
    const bench = new EngineBench();
    const app = bench.application({ routes: ['info'] });
    const phone = bench.phone('alice', 50);
    const call = phone.call();
    call.remoteTag = 'a-unknown';
    call.request('INFO');
    assert.is(app.take(), 'INFO');
    assert.is(app.last('INFO').dialogId, '');
    app.answer('INFO', 481);
    assert.is(phone.take(), '481 INFO');
  });

  it("delivers a REFER and sends the application's NOTIFY (RFC 3515)", () => {
    const { app, phone, call, dialogId } = answered();
    call.request('REFER', { headers: { 'Refer-To': '<sip:bob@10.77.1.60>' } });
    app.answer('REFER', 202);
    const headers = { Event: 'refer', 'Subscription-State': 'terminated;reason=noresource' };
    app.requestInDialog(
      dialogId,
      'NOTIFY',
      { ...headers, 'Content-Type': 'message/sipfrag' },
      'SIP/2.0 200 OK',
    );
    assert.is(phone.take(), '202 REFER, NOTIFY');
    call.respond(phone.last('NOTIFY'), 200);
    assert.is(app.take(), 'REFER, sent 202 REFER, sent NOTIFY, 200 NOTIFY');
    // The subscription has ended, but the call continues.
    call.request('INFO');
    assert.is(app.take(), 'INFO');
  });

  it('delivers the SDP in the ACK if the INVITE had no offer (delayed offer)', () => {
    const { app, phone, call } = stage();
    call.invite({ body: '' });
    app.answer('INVITE', 200, {}, SDP);
    call.ack(phone.last('200 INVITE'), { body: SDP });
    assert.is(app.message('ACK').body.toString(), SDP);
    assert.is(app.last('ACK').transactionId, app.last('INVITE').transactionId);
  });

  it('stores a binding when the application accepts a REGISTER', () => {
    const bench = new EngineBench();
    const app = bench.application({ routes: ['register'] });
    const phone = bench.phone('alice', 50);
    phone.call().request('REGISTER', { uri: 'sip:hospital.example', headers: { Expires: '300' } });
    app.answer('REGISTER', 200, { Contact: `${phone.contact};expires=300` });
    assert.is(phone.take(), '200 REGISTER');
    assert.is(bench.engine.counts().bindings, 1);
  });
});

spec('incoming subscription', (it) => {
  it('keeps a dialog from the 2xx until the terminating NOTIFY (RFC 6665 4.4.1)', () => {
    const bench = new EngineBench();
    const app = bench.application({ routes: ['subscribe'] });
    const phone = bench.phone('alice', 50);
    const call = phone.call();
    call.request('SUBSCRIBE', { headers: { Event: 'presence', Expires: '60' } });
    app.answer('SUBSCRIBE', 202, { Expires: '60' });
    const { dialogId } = app.last('sent 202 SUBSCRIBE');
    assert.is(dialogId, `${call.callId};from-tag=${call.localTag}`);
    app.requestInDialog(dialogId, 'NOTIFY', { Event: 'presence', 'Subscription-State': 'active' });
    call.respond(phone.last('NOTIFY'), 200);
    assert.equal(bench.engine.counts().dialogs, { uas: 1, uac: 0 });
    app.requestInDialog(dialogId, 'NOTIFY', { Event: 'presence', 'Subscription-State': 'terminated' });
    call.respond(phone.last('NOTIFY'), 200);
    assert.equal(bench.engine.counts().dialogs, { uas: 0, uac: 0 });
  });

  it('is removed silently 64 * T1 after it expires', async () => {
    const bench = new EngineBench();
    const app = bench.application({ routes: ['subscribe'] });
    const phone = bench.phone('alice', 50);
    const call = phone.call();
    call.request('SUBSCRIBE', { headers: { Event: 'presence', Expires: '600' } });
    app.answer('SUBSCRIBE', 202, { Expires: '60' });
    call.learn(phone.last('202 SUBSCRIBE'));
    await bench.advance(50_000);
    call.request('SUBSCRIBE', { headers: { Event: 'presence', Expires: '60' } });
    app.answer('SUBSCRIBE', 200);
    phone.take();
    await bench.advance(60_000 + TRANSACTION_TIMEOUT_MS - 100);
    assert.is(bench.engine.counts().dialogs.uas, 1);
    await bench.advance(200);
    assert.is(bench.engine.counts().dialogs.uas, 0);
    assert.is(phone.take(), '');
  });

  it('creates a dialog for the NOTIFY of an out-of-dialog REFER (RFC 3515 2.4.4)', () => {
    const bench = new EngineBench();
    const app = bench.application({ routes: ['refer'] });
    const phone = bench.phone('alice', 50);
    const call = phone.call();
    call.request('REFER', { headers: { 'Refer-To': '<sip:bob@10.77.1.60>' } });
    app.answer('REFER', 202);
    const { dialogId } = app.last('sent 202 REFER');
    const headers = { Event: 'refer', 'Subscription-State': 'terminated;reason=noresource' };
    app.requestInDialog(dialogId, 'NOTIFY', headers);
    const notify = phone.last('NOTIFY');
    assert.equal([notify.callId, notify.to.tag], [call.callId, call.localTag]);
    call.respond(notify, 200);
    assert.is(bench.engine.counts().dialogs.uas, 0);
    phone.call().request('REFER', { headers: { 'Refer-To': '<sip:bob@10.77.1.60>', 'Refer-Sub': 'false' } });
    app.answer('REFER', 202, { 'Refer-Sub': 'false' });
    assert.is(bench.engine.counts().dialogs.uas, 0);
  });

  it('counts towards a separate limit from calls', () => {
    const bench = new EngineBench({ settings: { dialogsMax: 1 } });
    const app = bench.application({ routes: ['invite', 'subscribe'] });
    const phone = bench.phone('alice', 50);
    const subscribe = (): void => {
      phone.call().request('SUBSCRIBE', { headers: { Event: 'presence' } });
    };
    subscribe();
    app.answer('SUBSCRIBE', 202);
    subscribe();
    assert.is(phone.take(), '202 SUBSCRIBE, 503 SUBSCRIBE');
    phone.call().invite();
    app.answer('INVITE', 200, {}, SDP);
    phone.call().invite();
    assert.ok(phone.take().endsWith('200 INVITE, 503 INVITE'));
  });
});
