/** Tests reliable provisional responses (RFC 3262) and UPDATE (RFC 3311), as UAS and as UAC. */
import { assert, spec } from '#test/support/spec.js';
import { answered, calling, clearReceived, ringing, stage } from '../bench-calls.js';
import { TRANSACTION_TIMEOUT_MS, SDP } from '../engine-bench.js';
import type { SipMessage } from '#appliance/sip-engine/message/sip-message.js';

const SUPPORTED = { headers: { Supported: '100rel' } };
const RELIABLE = { Require: '100rel' };

function rack(response: SipMessage): Record<string, string> {
  return { RAck: `${String(response.rseq)} ${response.header('CSeq') ?? ''}` };
}

function ringingReliably() {
  const all = ringing(stage(), SUPPORTED);
  all.app.answer('INVITE', 183, RELIABLE, SDP);
  const progress = all.phone.last('183 INVITE');
  all.call.learn(progress);
  return { ...all, progress };
}

spec('sending a reliable provisional response', (it) => {
  it('adds Require and RSeq and delivers the PRACK to the application', () => {
    const { app, phone, call, progress } = ringingReliably();
    assert.ok(progress.require.includes('100rel'));
    assert.ok((progress.rseq ?? 0) >= 1);
    call.request('PRACK', { headers: rack(progress) });
    const { transactionId, dialogId } = app.last('PRACK');
    assert.is.not(transactionId, app.last('INVITE').transactionId);
    assert.is(dialogId, app.last('sent 183 INVITE').dialogId);
    app.answer('PRACK', 200);
    assert.is(phone.take(), '183 INVITE, 200 PRACK');
  });

  it('retransmits from T1, doubling without the T2 cap, until the PRACK arrives (RFC 3262 3)', async () => {
    const { bench, app, phone, call, progress } = ringingReliably();
    await bench.advance(16_000);
    assert.equal(bench.times('183 INVITE'), [0, 500, 1500, 3500, 7500, 15_500]);
    call.request('PRACK', { headers: rack(progress) });
    app.answer('PRACK', 200);
    phone.take();
    await bench.advance(TRANSACTION_TIMEOUT_MS);
    assert.is(phone.take(), '');
  });

  it('rejects the INVITE with 5xx after 64 * T1 without a PRACK (RFC 3262 3)', async () => {
    const { bench, app, phone } = ringingReliably();
    await bench.advance(TRANSACTION_TIMEOUT_MS);
    const status = phone.received.at(-1)?.status ?? 0;
    assert.ok(status >= 500 && status < 600, String(status));
    app.answer('INVITE', 200, {}, SDP);
    assert.ok(app.take().endsWith('NOK Response not sent due to unknown transaction'));
    assert.equal(bench.engine.counts().dialogs, { uas: 0, uac: 0 });
  });

  it('sends the next one only after the PRACK, with the next RSeq', () => {
    const { app, phone, call, progress } = ringingReliably();
    app.answer('INVITE', 180, RELIABLE);
    assert.is(phone.take(), '183 INVITE');
    call.request('PRACK', { headers: rack(progress) });
    assert.is(phone.take(), '180 INVITE');
    assert.is(phone.last('180 INVITE').rseq, (progress.rseq ?? 0) + 1);
  });

  it('holds the 2xx while a provisional response with SDP is unacknowledged (RFC 3262 3)', () => {
    const { app, phone, call, progress } = ringingReliably();
    app.answer('INVITE', 200, {}, SDP);
    assert.is(phone.take(), '183 INVITE');
    call.request('PRACK', { headers: rack(progress) });
    app.answer('PRACK', 200);
    assert.is(phone.take(), '200 INVITE, 200 PRACK');
    call.ack(phone.last('200 INVITE'));
    assert.ok(app.take().endsWith('ACK'));
  });

  it('does not hold a rejection, or a 2xx after a provisional response without SDP', () => {
    const refused = ringingReliably();
    refused.app.answer('INVITE', 486);
    assert.is(refused.phone.take(), '183 INVITE, 486 INVITE');
    const { app, phone } = ringing(stage(), SUPPORTED);
    app.answer('INVITE', 180, RELIABLE);
    app.answer('INVITE', 200, {}, SDP);
    assert.is(phone.take(), '180 INVITE, 200 INVITE');
  });

  it('stops retransmitting after the final response but still accepts the PRACK (RFC 3262 3)', async () => {
    const { bench, app, phone, call } = ringing(stage(), SUPPORTED);
    app.answer('INVITE', 180, RELIABLE);
    app.answer('INVITE', 200, {}, SDP);
    call.learn(phone.last('180 INVITE'));
    call.request('PRACK', { headers: rack(phone.last('180 INVITE')) });
    // The engine answers this PRACK itself, because the early dialog has ended for the application.
    assert.not.ok(app.take().includes('PRACK'));
    assert.ok(phone.take().endsWith('200 PRACK'));
    call.ack(phone.last('200 INVITE'), {});
    clearReceived({ bench, app, phone });
    await bench.advance(TRANSACTION_TIMEOUT_MS);
    assert.is(phone.take(), '');
    assert.is(bench.times('180 INVITE').length, 1);
  });

  it('rejects a non-matching PRACK with 481 and keeps retransmitting', async () => {
    const { bench, app, phone, call, progress } = ringingReliably();
    const wrong = [
      `${String((progress.rseq ?? 0) + 1)} 1 INVITE`,
      `${String(progress.rseq)} 2 INVITE`,
      `${String(progress.rseq)} 1 UPDATE`,
    ];
    phone.take();
    for (const RAck of wrong) call.request('PRACK', { headers: { RAck } });
    assert.is(phone.take(), '481 PRACK, 481 PRACK, 481 PRACK');
    assert.ok(!app.take().includes('PRACK'));
    await bench.advance(500);
    assert.is(phone.take(), '183 INVITE');
  });

  it('repeats the response to a retransmitted PRACK and rejects a second PRACK with 481', () => {
    const { app, phone, call, progress } = ringingReliably();
    phone.take();
    call.request('PRACK', { headers: rack(progress) });
    app.answer('PRACK', 200);
    call.repeat();
    call.request('PRACK', { headers: rack(progress) });
    assert.is(phone.take(), '200 PRACK, 200 PRACK, 481 PRACK');
  });

  it('reports an error to the application if the peer does not support 100rel', () => {
    const { app, phone } = ringing();
    app.answer('INVITE', 183, RELIABLE, SDP);
    assert.is(app.take(), 'NOK Remote endpoint does not support 100rel');
    assert.is(phone.take(), '');
    app.answer('INVITE', 200, {}, SDP);
    assert.is(phone.take(), '200 INVITE');
  });

  it('stops retransmitting when the caller cancels', async () => {
    const { bench, phone, call } = ringingReliably();
    call.cancel();
    call.ackRefusal(phone.last('487 INVITE'));
    phone.take();
    await bench.advance(TRANSACTION_TIMEOUT_MS);
    assert.is(phone.take(), '');
  });

  it('does not expect a PRACK for an unreliable response', async () => {
    const { bench, app, phone } = ringing(stage(), SUPPORTED);
    app.answer('INVITE', 180);
    await bench.advance(TRANSACTION_TIMEOUT_MS);
    assert.is(phone.take(), '180 INVITE');
  });
});

spec('caller that requires 100rel (RFC 3262 3)', (it) => {
  const demanding = () => ringing(stage(), { headers: RELIABLE });

  it('sends provisional responses reliably even if the application does not request it', async () => {
    const { bench, app, phone, call } = demanding();
    app.answer('INVITE', 180);
    await bench.advance(500);
    assert.is(phone.take(), '180 INVITE, 180 INVITE');
    const rings = phone.last('180 INVITE');
    assert.ok(rings.require.includes('100rel'));
    call.learn(rings);
    call.request('PRACK', { headers: rack(rings) });
    app.answer('PRACK', 200);
    app.answer('INVITE', 200, {}, SDP);
    assert.is(phone.take(), '200 PRACK, 200 INVITE');
  });

  it('fails the held 200 if the caller cancels before sending PRACK', () => {
    const { app, phone, call } = demanding();
    app.answer('INVITE', 183, {}, SDP);
    app.answer('INVITE', 200, {}, SDP);
    app.take();
    call.cancel();
    assert.is(app.take(), 'NOK Response not sent due to unknown transaction, CANCEL');
    assert.is(phone.take(), '183 INVITE, 200 CANCEL, 487 INVITE');
  });

  it('reports a CANCEL to the application and sends 504 if no PRACK arrives', async () => {
    const { bench, app, phone } = demanding();
    app.answer('INVITE', 180);
    app.take();
    await bench.advance(TRANSACTION_TIMEOUT_MS);
    assert.is(app.take(), 'CANCEL');
    assert.ok(phone.take().endsWith('504 INVITE'));
  });
});

spec('receiving a reliable provisional response', (it) => {
  const reliable = (rseq: number) => ({ headers: { Require: '100rel', RSeq: String(rseq) }, body: SDP });

  it("delivers it and sends the application's PRACK with the next CSeq", () => {
    const { app, phone, invite, call } = calling();
    call.respond(invite, 183, reliable(7));
    const { dialogId } = app.last('183 INVITE');
    const cseq = `${String(invite.cseq.number)} INVITE`;
    app.requestInDialog(dialogId, 'PRACK', { RAck: `7 ${cseq}` });
    const prack = phone.last('PRACK');
    assert.is(prack.cseq.number, invite.cseq.number + 1);
    assert.is(prack.header('RAck'), `7 ${cseq}`);
    assert.is(prack.to.tag, call.localTag);
    call.respond(prack, 200);
    assert.is(app.take(), '183 INVITE, sent PRACK, 200 PRACK');
    // The ACK still uses the CSeq of the INVITE.
    call.respond(invite, 200);
    app.requestInDialog(dialogId, 'ACK');
    assert.is(phone.last('ACK').cseq.number, invite.cseq.number);
  });

  it('drops duplicate and out-of-order RSeq numbers (RFC 3262 4)', () => {
    const { app, invite, call } = calling();
    call.respond(invite, 183, reliable(7));
    call.respond(invite, 183, reliable(7));
    call.respond(invite, 183, reliable(9));
    assert.is(app.take(), '183 INVITE');
    call.respond(invite, 183, reliable(8));
    call.respond(invite, 183, reliable(9));
    assert.is(app.take(), '183 INVITE, 183 INVITE');
  });

  it('tracks RSeq separately for each branch of a fork (RFC 3262 4)', () => {
    const { bench, app, invite, call } = calling();
    const fork = bench.phone('carol', 61).call(invite);
    call.respond(invite, 183, reliable(7));
    fork.respond(invite, 183, reliable(100));
    call.respond(invite, 183, reliable(8));
    assert.is(app.take(), '183 INVITE, 183 INVITE, 183 INVITE');
  });
});

spec('UPDATE (RFC 3311)', (it) => {
  it("delivers and answers an early UPDATE under the INVITE's transaction ID", () => {
    const { app, phone, call } = ringingReliably();
    call.request('PRACK', { headers: rack(phone.last('183 INVITE')) });
    app.answer('PRACK', 200);
    clearReceived({ app, phone } as never);
    call.request('UPDATE', { body: SDP });
    const { transactionId } = app.last('INVITE');
    assert.is(app.last('UPDATE').transactionId, transactionId);
    app.respond(transactionId, 200, { CSeq: `${String(call.seq)} UPDATE` }, SDP);
    assert.is(phone.take(), '200 UPDATE');
    app.respond(transactionId, 200, { CSeq: '1 INVITE' }, SDP);
    assert.is(phone.take(), '200 INVITE');
  });

  it('refreshes the remote target and adds a Contact to the 2xx (RFC 3311 5.2)', () => {
    const { bench, app, phone, call, dialogId } = answered();
    const moved = bench.phone('alice', 51);
    moved.flow = phone.flow;
    call.request('UPDATE', { contact: '<sip:alice@10.77.1.50:5070>' });
    app.answer('UPDATE', 200);
    assert.ok(phone.last('200 UPDATE').header('Contact') !== undefined);
    app.requestInDialog(dialogId, 'INFO');
    assert.is(bench.sent.at(-1)?.message.requestUri, 'sip:alice@10.77.1.50:5070');
  });

  it('rejects an overlapping UPDATE with 500 and Retry-After (5.2)', () => {
    const { app, phone, call } = answered();
    call.request('UPDATE', { body: SDP });
    call.request('UPDATE', { body: SDP });
    assert.is(phone.take(), '500 UPDATE');
    const retryAfter = phone.last('500 UPDATE').retryAfter ?? -1;
    assert.ok(retryAfter >= 0 && retryAfter <= 10);
    app.answer('UPDATE', 200, {}, SDP);
    call.request('UPDATE', { body: SDP });
    app.answer('UPDATE', 200, {}, SDP);
    assert.is(phone.take(), '200 UPDATE, 200 UPDATE');
  });

  it('rejects an offer with 491 while an outgoing UPDATE offer is pending (5.2)', () => {
    const { app, phone, call, dialogId } = answered();
    app.requestInDialog(dialogId, 'UPDATE', {}, SDP);
    call.request('UPDATE', { body: SDP });
    assert.is(phone.take(), 'UPDATE, 491 UPDATE');
    call.respond(phone.last('UPDATE'), 200, { body: SDP });
    call.request('UPDATE', { body: SDP });
    assert.is(app.take(), 'sent UPDATE, 200 UPDATE, UPDATE');
  });

  it('rejects an offer with 491 while an outgoing re-INVITE offer is pending (5.2)', () => {
    const { app, phone, call, dialogId } = answered();
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    call.request('UPDATE', { body: SDP });
    assert.is(phone.take(), 'INVITE, 491 UPDATE');
  });

  it("rejects an offer with 500 while the peer's re-INVITE is unanswered (5.2)", () => {
    const { phone, call } = answered();
    call.request('INVITE', { body: SDP });
    call.request('UPDATE', { body: SDP });
    assert.is(phone.take(), '100 INVITE, 500 UPDATE');
    assert.ok(phone.last('500 UPDATE').retryAfter !== undefined);
  });

  it('accepts an UPDATE without an offer during an outgoing re-INVITE', () => {
    const { app, call, dialogId } = answered();
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    call.request('UPDATE');
    assert.is(app.take(), 'sent INVITE, UPDATE');
  });

  it('sends an UPDATE in an early dialog to the ringing branch', () => {
    const { app, phone, invite, call } = calling();
    call.respond(invite, 183, { headers: { Require: '100rel', RSeq: '1' }, body: SDP });
    const { dialogId } = app.last('183 INVITE');
    app.requestInDialog(dialogId, 'PRACK', { RAck: `1 ${String(invite.cseq.number)} INVITE` });
    call.respond(phone.last('PRACK'), 200);
    app.requestInDialog(dialogId, 'UPDATE', {}, SDP);
    assert.is(phone.last('UPDATE').cseq.number, invite.cseq.number + 2);
    call.respond(phone.last('UPDATE'), 200, { body: SDP });
    call.respond(invite, 200);
    app.requestInDialog(dialogId, 'ACK');
    app.requestInDialog(dialogId, 'BYE');
    assert.is(phone.last('BYE').cseq.number, invite.cseq.number + 3);
  });
});
