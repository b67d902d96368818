import { assert, spec } from '#test/support/spec.js';
import { EngineBench, SDP } from '../engine-bench.js';

const TAGS = { tags: ['desk'] };

/**
 * Sets up a call whose application stored a dialog payload and then disconnected. A successor with the same tags is
 * connected.
 */
function left(payload = 'call 17') {
  const bench = new EngineBench({ cdrs: true });
  const first = bench.application(TAGS);
  const phone = bench.phone('alice', 50);
  const call = phone.call();
  call.invite();
  first.answer('INVITE', 200, {}, SDP);
  call.ack(phone.last('200 INVITE'));
  const { dialogId } = first.last('ACK');
  if (payload !== '') first.command(`payload|${dialogId}`, '', {}, payload);
  bench.loseApplication(first);
  const next = bench.application(TAGS);
  phone.take();
  return { bench, phone, call, dialogId, next };
}

spec('requests in a dialog that awaits adoption', (it) => {
  it('queues them until adoption and then delivers them in order', () => {
    const { call, dialogId, next, phone } = left();
    call.request('INFO');
    call.request('INVITE', { body: SDP });
    call.request('BYE');
    assert.is(next.take(), '');
    assert.is(phone.take(), '100 INVITE');
    next.command(`adopt|${dialogId}`);
    assert.ok(next.take().endsWith('INFO, INVITE, BYE'));
    next.answer('BYE', 200);
    assert.ok(phone.take().endsWith('200 BYE'));
  });

  it('delivers them to an application that sends a request in the dialog', () => {
    const { call, dialogId, next } = left();
    call.request('INFO');
    next.requestInDialog(dialogId, 'OPTIONS');
    assert.is(next.take(), 'sent OPTIONS, INFO');
  });

  it('delivers them immediately if no payload was stored, because no adoption will follow', () => {
    const { call, next } = left('');
    call.request('INFO');
    assert.is(next.take(), 'INFO');
  });

  it('answers a re-INVITE with 500 and Retry-After, and a BYE with 200, if no application adopts the call', async () => {
    const { bench, call, next, phone } = left();
    call.request('INVITE', { body: SDP });
    await bench.advance(5100);
    assert.is(phone.take(), '100 INVITE, 500 INVITE');
    assert.ok((phone.last('500 INVITE').retryAfter ?? -1) >= 0);
    call.ackRefusal(phone.last('500 INVITE'));
    assert.is(bench.engine.counts().dialogs.uas, 1);
    call.request('BYE');
    await bench.advance(3000);
    assert.is(phone.take(), '');
    await bench.advance(2100);
    // The 100 is sent because the non-INVITE request has been pending for long (RFC 4320 4.1).
    assert.is(phone.take(), '100 BYE, 200 BYE');
    assert.is(bench.engine.counts().dialogs.uas, 0);
    assert.is(next.take(), '');
  });

  it('does not deliver a request that is cancelled while queued', () => {
    const { call, dialogId, next, phone } = left();
    call.request('INVITE', { body: SDP });
    call.cancel();
    assert.is(phone.take(), '100 INVITE, 200 CANCEL, 487 INVITE');
    next.command(`adopt|${dialogId}`);
    assert.is(next.reported.filter(({ name }) => name === 'INVITE').length, 0);
  });

  it('frees the queue slot of a request that has already been answered', () => {
    const { call, dialogId, next } = left();
    for (let count = 0; count < 40; count += 1) {
      call.request('INVITE', { body: SDP });
      call.cancel();
    }
    call.request('INFO');
    next.command(`adopt|${dialogId}`);
    assert.equal(
      next.reported.filter(({ sip }) => sip?.isRequest === true).map(({ name }) => name),
      ['INFO'],
    );
  });

  it('answers two BYEs but ends the call once', () => {
    const { bench, call, dialogId, next, phone } = left();
    const recorder = bench.application({ routes: ['cdr:stop'] });
    call.request('BYE');
    call.request('BYE');
    next.command(`adopt|${dialogId}`);
    next.answer('BYE', 200);
    assert.equal(phone.take().split(', ').sort(), ['200 BYE', '200 BYE']);
    assert.equal(recorder.take(), 'cdr:stop normal-release');
  });

  it('queues at most 16 per dialog and rejects the rest with 500', () => {
    const { call, dialogId, next, phone } = left();
    for (let count = 0; count < 20; count += 1) call.request('INFO');
    assert.is(phone.take(), Array(4).fill('500 INFO').join(', '));
    next.command(`adopt|${dialogId}`);
    assert.is(next.reported.filter(({ name }) => name === 'INFO').length, 16);
  });
});
