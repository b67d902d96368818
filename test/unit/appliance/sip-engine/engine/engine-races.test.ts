/**
 * Tests messages that cross (RFC 5407 sections 2 and 3), are lost, are duplicated or come from two branches of a fork.
 */
import { assert, spec } from '#test/support/spec.js';
import { answered, calling, connected, clearReceived, ringing, stage } from './bench-calls.js';
import { EngineBench, TRANSACTION_TIMEOUT_MS, SDP } from './engine-bench.js';

spec('CANCEL races', (it) => {
  it('answers a CANCEL that crosses the 200 and keeps the call until BYE (RFC 5407 2.2, RFC 3261 9.2)', () => {
    const { app, phone, call } = ringing();
    app.answer('INVITE', 200, {}, SDP);
    call.cancel();
    assert.is(phone.take(), '200 INVITE, 200 CANCEL');
    call.ack(phone.last('200 INVITE'));
    call.request('BYE');
    app.answer('BYE', 200);
    assert.is(phone.take(), '200 BYE');
    assert.is(app.take(), 'sent 200 INVITE, ACK, BYE, sent 200 BYE');
  });

  it('ends the INVITE with 487 when a CANCEL crosses the 180', () => {
    const { app, phone, call } = ringing();
    app.answer('INVITE', 180);
    call.cancel();
    assert.is(phone.take(), '180 INVITE, 200 CANCEL, 487 INVITE');
  });

  it('sends only 200 to a CANCEL that crosses a rejection', () => {
    const { app, phone, call } = ringing();
    app.answer('INVITE', 486);
    call.cancel();
    assert.is(phone.take(), '486 INVITE, 200 CANCEL');
    assert.is(app.take(), 'sent 486 INVITE');
  });

  it("sends ACK and BYE when the peer's 200 crosses an outgoing CANCEL (RFC 5407 2.2)", () => {
    const { bench, app, phone, invite, call, transactionId } = calling();
    call.respond(invite, 180);
    app.cancel(transactionId);
    call.respond(invite, 200, { body: SDP });
    call.respond(phone.last('CANCEL'), 481);
    app.requestInDialog(app.last('200 INVITE').dialogId, 'ACK');
    assert.is(phone.take(), 'CANCEL, ACK, BYE');
    assert.is(app.take(), '180 INVITE, sent CANCEL, 200 INVITE, sent ACK, unsolicited BYE');
    call.respond(phone.last('BYE'), 200);
    assert.equal(bench.engine.counts().dialogs, { uas: 0, uac: 0 });
  });

  it("sends a held CANCEL as soon as the peer's 180 arrives", () => {
    const { app, phone, invite, call, transactionId } = calling();
    app.cancel(transactionId);
    call.respond(invite, 180);
    assert.is(phone.take(), 'CANCEL');
    call.respond(invite, 487);
    assert.is(app.take(), 'sent CANCEL, 180 INVITE, 487 INVITE');
  });

  it("reports an error for a CANCEL after the peer's rejection", () => {
    const { app, invite, call, transactionId } = calling();
    call.respond(invite, 486);
    app.cancel(transactionId);
    assert.is(app.take(), `486 INVITE, NOK unable to cancel unknown transaction id: ${transactionId}`);
  });

  it('times out a cancelled INVITE after 64 * T1 if no 487 arrives (RFC 3261 9.1)', async () => {
    const { bench, app, invite, call, transactionId } = calling();
    call.respond(invite, 180);
    app.cancel(transactionId);
    await bench.advance(TRANSACTION_TIMEOUT_MS + 1000);
    assert.is(app.take(), '180 INVITE, sent CANCEL, 408 INVITE');
    assert.is(bench.engine.counts().transactions.transactions, 0);
  });

  it('answers a CANCEL that matches no transaction with 481', () => {
    const { phone } = stage();
    const call = phone.call();
    call.branch = 'z9hG4bK-none';
    call.cancel();
    assert.is(phone.take(), '481 CANCEL');
  });

  it('cancels a pending re-INVITE without ending the call', () => {
    const { app, phone, call } = answered();
    call.request('INVITE', { body: SDP });
    call.cancel();
    assert.is(phone.take(), '100 INVITE, 200 CANCEL, 487 INVITE');
    call.ackRefusal(phone.last('487 INVITE'));
    call.request('BYE');
    assert.is(app.take(), 'INVITE, CANCEL, BYE');
  });
});

spec('BYE races', (it) => {
  it('completes two crossing BYEs with 200 (RFC 5407 3.1.2)', () => {
    const { bench, app, phone, call, dialogId } = answered();
    app.requestInDialog(dialogId, 'BYE');
    call.request('BYE');
    app.answer('BYE', 200);
    call.respond(phone.last('BYE'), 200);
    assert.is(phone.take(), 'BYE, 200 BYE');
    assert.is(app.take(), 'sent BYE, BYE, sent 200 BYE, 200 BYE');
    assert.equal(bench.engine.counts().dialogs, { uas: 0, uac: 0 });
  });

  it('answers a BYE that crosses an outgoing re-INVITE and acknowledges the rejection (RFC 5407 3.1.3)', () => {
    const { app, phone, call, dialogId } = answered();
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    call.request('BYE');
    app.answer('BYE', 200);
    call.respond(phone.last('INVITE'), 481);
    assert.is(phone.take(), 'INVITE, 200 BYE, ACK');
    assert.is(app.take(), 'sent INVITE, BYE, sent 200 BYE, 481 INVITE');
  });

  it("cancels an outgoing re-INVITE that stays unanswered after the peer's BYE", async () => {
    const { bench, app, phone, call, dialogId } = answered();
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    call.respond(phone.last('INVITE'), 100);
    call.request('BYE');
    app.answer('BYE', 200);
    assert.is(phone.take(), 'INVITE, 200 BYE');
    await bench.advance(TRANSACTION_TIMEOUT_MS + 100);
    assert.is(phone.take(), 'CANCEL');
    await bench.advance(TRANSACTION_TIMEOUT_MS + 1000);
    assert.is(app.take(), 'sent INVITE, 100 INVITE, BYE, sent 200 BYE, 408 INVITE');
    assert.is(bench.engine.counts().transactions.transactions, 0);
  });

  it("acknowledges a 200 to a re-INVITE that arrives after the peer's BYE (RFC 5407 3.1.3)", () => {
    const { app, phone, call, dialogId } = answered();
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    call.request('BYE');
    call.respond(phone.last('INVITE'), 200, { body: SDP });
    app.requestInDialog(dialogId, 'ACK');
    app.answer('BYE', 200);
    assert.ok(phone.take().includes('ACK'));
  });

  it('rejects a re-INVITE that crosses an outgoing BYE with 481 (RFC 5407 3.1.3)', () => {
    const { app, phone, call, dialogId } = answered();
    app.requestInDialog(dialogId, 'BYE');
    call.request('INVITE', { body: SDP });
    assert.is(phone.take(), 'BYE, 481 INVITE');
  });

  it("cancels a pending outgoing re-INVITE before sending the application's BYE", () => {
    const { app, phone, call, dialogId } = answered();
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    call.respond(phone.last('INVITE'), 100);
    app.requestInDialog(dialogId, 'BYE');
    assert.is(phone.take(), 'INVITE, CANCEL, BYE');
  });

  it("answers the peer's pending re-INVITE with 487 before removing the dialog (RFC 3261 15.1.2)", () => {
    const { app, phone, call } = answered();
    call.request('INVITE', { body: SDP });
    call.request('BYE');
    app.answer('BYE', 200);
    const received = phone.take();
    assert.ok(received.includes('487 INVITE'), received);
    assert.ok(received.endsWith('200 BYE'), received);
  });

  it('answers a ringing INVITE with 487 on BYE and notifies the application (RFC 3261 15.1.2)', () => {
    const { bench, app, phone, call } = ringing();
    app.answer('INVITE', 180);
    call.learn(phone.last('180 INVITE'));
    call.request('BYE');
    app.answer('BYE', 200);
    assert.is(phone.take(), '180 INVITE, 487 INVITE, 200 BYE');
    assert.is(app.take(), 'sent 180 INVITE, CANCEL, BYE, sent 200 BYE');
    assert.equal(bench.engine.counts().dialogs, { uas: 0, uac: 0 });
  });

  it('ends the call and stops retransmitting the 200 when a BYE overtakes the ACK (RFC 5407 3.1.1)', async () => {
    const { bench, app, phone, call } = ringing();
    app.answer('INVITE', 200, {}, SDP);
    call.learn(phone.last('200 INVITE'));
    call.request('BYE');
    app.answer('BYE', 200);
    call.ack(phone.last('200 INVITE'));
    await bench.advance(60_000);
    assert.is(phone.take(), '200 INVITE, 200 BYE');
    assert.is(app.take(), 'sent 200 INVITE, BYE, sent 200 BYE');
  });

  it('repeats the response to a retransmitted BYE and delivers the BYE once', () => {
    const { app, phone, call } = answered();
    call.request('BYE');
    app.answer('BYE', 200);
    call.repeat();
    assert.is(phone.take(), '200 BYE, 200 BYE');
    assert.is(app.take(), 'BYE, sent 200 BYE');
  });
});

spec('re-INVITE races', (it) => {
  it('resolves glare with 491 on both sides (RFC 5407 3.1.4, RFC 3261 14.2)', () => {
    const { app, phone, call, dialogId } = answered();
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    const ours = phone.last('INVITE');
    call.request('INVITE', { body: SDP });
    assert.is(phone.take(), 'INVITE, 491 INVITE');
    call.respond(ours, 491);
    assert.is(app.take(), 'sent INVITE, 491 INVITE');
    // Either side may retry afterwards.
    call.request('INVITE', { body: SDP });
    assert.is(app.take(), 'INVITE');
  });

  it('does not send a second re-INVITE while one is pending (RFC 3261 14.1)', () => {
    const { app, phone, call, dialogId } = answered();
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    assert.is(phone.take(), 'INVITE');
    assert.is(app.take(), 'sent INVITE, sent INVITE, 491 INVITE');
    call.respond(phone.last('INVITE'), 200, { body: SDP });
    app.requestInDialog(dialogId, 'ACK');
    assert.is(phone.take(), 'ACK');
  });

  it("rejects the peer's overlapping re-INVITE with 500 and Retry-After (RFC 3261 14.2)", () => {
    const { app, phone, call } = answered();
    call.request('INVITE', { body: SDP });
    call.request('INVITE', { body: SDP });
    assert.is(phone.take(), '100 INVITE, 500 INVITE');
    const retryAfter = phone.last('500 INVITE').retryAfter ?? -1;
    assert.ok(retryAfter >= 0 && retryAfter <= 10);
    assert.is(app.take(), 'INVITE');
  });

  it('delivers both ACKs when a re-INVITE overtakes the first ACK (RFC 5407 3.1.5)', async () => {
    const { bench, app, phone, call } = ringing();
    app.answer('INVITE', 200, {}, SDP);
    const first = phone.last('200 INVITE');
    call.learn(first);
    call.request('INVITE', { body: SDP });
    app.answer('INVITE', 200, {}, SDP);
    const second = phone.last('200 INVITE');
    assert.is(second.cseq.number, 2);
    call.ack(first);
    call.ack(second);
    assert.is(app.take(), 'sent 200 INVITE, INVITE, sent 200 INVITE, ACK, ACK');
    clearReceived({ bench, app, phone });
    await bench.advance(60_000);
    assert.is(phone.take(), '');
    assert.is(app.take(), '');
  });

  it('keeps retransmitting the first 200 after a later one is acknowledged', async () => {
    const { bench, app, phone, call } = ringing();
    app.answer('INVITE', 200, {}, SDP);
    call.learn(phone.last('200 INVITE'));
    call.request('INVITE', { body: SDP });
    app.answer('INVITE', 200, {}, SDP);
    call.ack(phone.last('200 INVITE'));
    clearReceived({ bench, app, phone });
    await bench.advance(3000);
    assert.is(phone.last('200 INVITE').cseq.number, 1);
    assert.ok(phone.take().startsWith('200 INVITE'));
  });

  it('rejects an INVITE in the early dialog of an outgoing INVITE with 491 (RFC 3261 14.2)', () => {
    const { phone, invite, call } = calling();
    call.respond(invite, 180);
    call.request('INVITE', { body: SDP });
    assert.is(phone.take(), '491 INVITE');
  });
});

spec('ACK for a sent 200', (it) => {
  it('retransmits the 200 from T1 up to T2 and ends the call after 64 * T1 without an ACK', async () => {
    const { bench, app, phone } = ringing();
    app.answer('INVITE', 200, {}, SDP);
    const { dialogId } = app.last('sent 200 INVITE');
    await bench.advance(TRANSACTION_TIMEOUT_MS);
    const times = [0, 500, 1500, 3500, 7500, 11_500, 15_500, 19_500, 23_500, 27_500, 31_500];
    assert.equal(bench.times('200 INVITE'), times);
    assert.equal(bench.times('BYE'), [TRANSACTION_TIMEOUT_MS]);
    assert.is(app.take(), 'sent 200 INVITE, unsolicited BYE');
    assert.is(app.last('unsolicited BYE').dialogId, dialogId);
    assert.is(phone.last('BYE').header('Reason'), 'SIP;cause=200;text="ACK timeout"');
    assert.equal(bench.engine.counts().dialogs, { uas: 0, uac: 0 });
  });

  it("retransmits the 200 over TCP too, on the phone's new connection (13.3.1.4)", async () => {
    const bench = new EngineBench();
    const app = bench.application({ routes: ['invite', 'register'] });
    const phone = bench.phone('alice', 50, { protocol: 'tcp', connectionId: 7, remotePort: 41_234 });
    const call = phone.call();
    call.invite();
    app.answer('INVITE', 200, {}, SDP);
    bench.connections.delete(7);
    bench.engine.onConnectionClosed(phone.flow);
    phone.flow = { ...phone.flow, connectionId: 8, remotePort: 42_000 };
    bench.connections.add(8);
    bench.attachPhone(phone, 'tcp', phone.flow.remoteAddress, 42_000);
    phone.call().request('REGISTER', { headers: { Expires: '300' } });
    app.answer('REGISTER', 200);
    phone.take();
    await bench.advance(600);
    assert.is(phone.take(), '200 INVITE');
    assert.is(bench.sent.at(-1)?.flow.connectionId, 8);
    call.ack(phone.last('200 INVITE'));
    await bench.advance(TRANSACTION_TIMEOUT_MS);
    assert.is(phone.take(), '');
  });

  it('delivers a retransmitted ACK once', async () => {
    const { bench, app, phone, call } = ringing();
    app.answer('INVITE', 200, {}, SDP);
    await bench.advance(600);
    assert.is(phone.take(), '200 INVITE, 200 INVITE');
    call.ack(phone.last('200 INVITE'));
    call.repeat();
    call.ack(phone.last('200 INVITE'));
    await bench.advance(60_000);
    assert.is(phone.take(), '');
    assert.is(app.take(), 'sent 200 INVITE, ACK');
  });

  it('ends the call if the ACK for a re-INVITE never arrives', async () => {
    const { bench, app, call } = answered();
    call.request('INVITE', { body: SDP });
    app.answer('INVITE', 200, {}, SDP);
    await bench.advance(TRANSACTION_TIMEOUT_MS);
    assert.is(app.take(), 'INVITE, sent 200 INVITE, unsolicited BYE');
  });

  it("holds the application's BYE until the ACK arrives (RFC 3261 15)", () => {
    const { app, phone, call } = ringing();
    app.answer('INVITE', 200, {}, SDP);
    app.requestInDialog(app.last('sent 200 INVITE').dialogId, 'BYE');
    assert.is(phone.take(), '200 INVITE');
    call.ack(phone.last('200 INVITE'));
    assert.is(phone.take(), 'BYE');
    assert.is(app.take(), 'sent 200 INVITE, ACK, sent BYE');
  });

  it('drops an ACK that matches nothing', () => {
    const { app, phone, call } = answered();
    call.request('ACK', { cseq: 77 });
    const unrelated = phone.call();
    unrelated.remoteTag = 'nobody';
    unrelated.request('ACK');
    assert.is(phone.take(), '');
    assert.is(app.take(), '');
  });
});

spec('200 from the peer', (it) => {
  it('resends the same ACK for a retransmitted 200 and delivers the 200 once', async () => {
    const { bench, app, phone, invite, call } = calling();
    call.respond(invite, 200, { body: SDP });
    app.requestInDialog(app.last('200 INVITE').dialogId, 'ACK', {}, '');
    const bytes = bench.sent.at(-1)?.bytes;
    call.repeatResponse();
    await bench.advance(1000);
    call.repeatResponse();
    assert.is(phone.take(), 'ACK, ACK, ACK');
    assert.equal(bench.sent.at(-1)?.bytes, bytes);
    assert.is(app.take(), '200 INVITE, sent ACK');
  });

  it('acknowledges a retransmitted 200 after its transaction has ended', async () => {
    const { bench, app, phone, invite, call } = calling();
    call.respond(invite, 200, { body: SDP });
    app.requestInDialog(app.last('200 INVITE').dialogId, 'ACK');
    await bench.advance(40_000);
    phone.take();
    call.repeatResponse();
    assert.is(phone.take(), 'ACK');
  });

  it('sends ACK and BYE to a second branch and keeps the first call (13.2.2.4)', () => {
    const { bench, app, phone, invite, call } = calling();
    call.respond(invite, 180);
    call.respond(invite, 200, { body: SDP });
    const { dialogId } = app.last('200 INVITE');
    app.requestInDialog(dialogId, 'ACK');
    clearReceived({ bench, app, phone });
    const other = bench.phone('carol', 61);
    const fork = other.call(invite);
    fork.respond(invite, 200, { body: SDP });
    assert.is(other.take(), 'ACK, BYE');
    assert.is(other.last('BYE').to.tag, fork.localTag);
    fork.respond(other.last('BYE'), 200);
    assert.is(app.take(), '');
    assert.equal(bench.engine.counts().dialogs, { uas: 0, uac: 1 });
    app.requestInDialog(dialogId, 'INFO');
    assert.is(app.take(), 'sent INFO');
    assert.is(phone.last('INFO').to.tag, call.localTag);
    call.request('BYE');
    assert.is(app.take(), 'BYE');
  });

  it('sends ACK and BYE to a second branch that had an early dialog', () => {
    const { bench, app, phone, invite, call } = calling();
    const other = bench.phone('carol', 61);
    const fork = other.call(invite);
    fork.respond(invite, 180);
    call.respond(invite, 180);
    assert.is(bench.engine.counts().dialogs.uac, 2);
    call.respond(invite, 200, { body: SDP });
    assert.is(bench.engine.counts().dialogs.uac, 1);
    fork.respond(invite, 200, { body: SDP });
    assert.is(other.take(), 'ACK, BYE');
    app.requestInDialog(app.last('200 INVITE').dialogId, 'ACK');
    assert.is(phone.take(), 'ACK');
    assert.is(bench.engine.counts().dialogs.uac, 1);
  });

  it('removes the early dialogs of all branches on a rejection', () => {
    const { bench, invite, call } = calling();
    const fork = bench.phone('carol', 61).call(invite);
    call.respond(invite, 180);
    fork.respond(invite, 180);
    call.respond(invite, 486);
    assert.is(bench.engine.counts().dialogs.uac, 0);
  });

  it('sends ACK and BYE if the application has disconnected', () => {
    const { bench, app, phone, invite, call } = calling();
    call.respond(invite, 180);
    bench.loseApplication(app);
    assert.is(phone.take(), 'CANCEL');
    call.respond(invite, 200, { body: SDP });
    assert.is(phone.take(), 'ACK, BYE');
    assert.equal(bench.engine.counts().dialogs, { uas: 0, uac: 0 });
  });

  it('sends ACK and BYE on retransmission if the application disconnected before its ACK', async () => {
    const { bench, app, phone, invite, call } = calling();
    call.respond(invite, 200, { body: SDP });
    bench.loseApplication(app);
    assert.is(phone.take(), '');
    await bench.advance(500);
    call.repeatResponse();
    assert.is(phone.take(), 'ACK, BYE');
    assert.equal(bench.engine.counts().dialogs, { uas: 0, uac: 0 });
  });

  it('acknowledges the 200 to a re-INVITE and keeps the call if the application has disconnected', () => {
    const { bench, app, phone, call, dialogId } = connected();
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    bench.loseApplication(app);
    call.respond(phone.last('INVITE'), 200, { body: SDP });
    assert.is(phone.take(), 'INVITE, ACK');
    assert.is(bench.engine.counts().dialogs.uac, 1);
  });

  it('delivers a 200 without a To tag and abandons the INVITE', () => {
    const { app, phone, invite, call } = calling();
    call.respond(invite, 180);
    call.respond(invite, 200, { toTag: '' });
    assert.ok(app.take().endsWith('200 INVITE'));
    assert.ok(!phone.take().includes('ACK'));
  });
});

spec('dialog termination', (it) => {
  it('reports 408 and ends the call if a BYE is never answered (RFC 3261 15.1.1)', async () => {
    const { bench, app, dialogId } = answered();
    app.requestInDialog(dialogId, 'BYE');
    await bench.advance(TRANSACTION_TIMEOUT_MS);
    assert.is(app.take(), 'sent BYE, 408 BYE');
    assert.equal(bench.engine.counts().dialogs, { uas: 0, uac: 0 });
    assert.is(bench.engine.counts().transactions.transactions, 0);
  });

  it('keeps the dialog when a BYE is challenged (RFC 3261 22)', () => {
    const { bench, app, phone, call, dialogId } = connected();
    app.requestInDialog(dialogId, 'BYE');
    call.respond(phone.last('BYE'), 407);
    assert.is(bench.engine.counts().dialogs.uac, 1);
    app.requestInDialog(dialogId, 'BYE', { 'Proxy-Authorization': 'Digest x="y"' });
    call.respond(phone.last('BYE'), 200);
    assert.is(bench.engine.counts().dialogs.uac, 0);
  });

  it('reports an unknown dialog when the application hangs up twice', () => {
    const { app, phone, call, dialogId } = connected();
    app.requestInDialog(dialogId, 'BYE');
    call.respond(phone.last('BYE'), 200);
    app.requestInDialog(dialogId, 'BYE');
    assert.is(
      app.take().split(', ').at(-1),
      'NOK Server error: unable to find dialog for dialog id provided',
    );
  });

  it('leaves no timers or requests after the call ends', async () => {
    const { bench, app, phone, call, dialogId } = connected();
    app.requestInDialog(dialogId, 'BYE');
    call.respond(phone.last('BYE'), 200);
    await bench.advance(64_000);
    assert.is(bench.clock.pendingTimers, 0);
    assert.is(bench.engine.counts().clientRequests, 0);
  });
});
