/** Tests session timers (RFC 4028) as UAS and as UAC. */
import { assert, spec } from '#test/support/spec.js';
import { answered, calling, clearReceived, ringing, stage, type CallOnStage } from '../bench-calls.js';
import { SDP } from '../engine-bench.js';

const POLICY_UAS = { settings: { sessionTimers: { minSe: 90, defaultRefresher: 'uas' as const } } };

function offer(value: string, more: Record<string, string> = {}) {
  return { headers: { Supported: 'timer', 'Session-Expires': value, ...more } };
}

/** Sets up an established incoming call in which the peer offered `value` as Session-Expires. */
function timed(value: string, options = {}): CallOnStage {
  return answered(stage(options), offer(value));
}

/** Sets up an outgoing call that offers a 200 s session timer. The phone's 200 carries the headers in `answer`. */
function timedCall(answer: Record<string, string>): CallOnStage {
  const on = stage();
  const headers = { Supported: 'timer', 'Session-Expires': '200' };
  on.app.request('INVITE sip:alice@10.77.1.50', headers, SDP);
  const invite = on.phone.last('INVITE');
  const call = on.phone.call(invite);
  call.respond(invite, 200, { headers: answer, body: SDP });
  const { dialogId } = on.app.last('200 INVITE');
  on.app.requestInDialog(dialogId, 'ACK');
  clearReceived(on);
  return { ...on, call, dialogId };
}

spec('session timer negotiation for incoming calls', (it) => {
  it('rejects an interval below the minimum with 422 and Min-SE (section 9)', () => {
    const { app, phone } = ringing(stage(), offer('60'));
    assert.is(phone.received.at(-1)?.status, 422);
    assert.is(phone.received.at(-1)?.minSe, 90);
    assert.is(app.reported.length, 0);
  });

  it('confirms the peer as refresher and adds Require: timer (table 2)', () => {
    const { phone } = timed('200;refresher=uac');
    const response = phone.last('200 INVITE');
    assert.equal(response.sessionExpires, { interval: 200, refresher: 'uac' });
    assert.ok(response.require.includes('timer'));
  });

  it('uses the configured refresher if the peer names none', () => {
    assert.is(timed('200').phone.last('200 INVITE').sessionExpires?.refresher, 'uac');
    assert.is(timed('200', POLICY_UAS).phone.last('200 INVITE').sessionExpires?.refresher, 'uas');
    const chosen = timed('200;refresher=uac', POLICY_UAS);
    assert.is(chosen.phone.last('200 INVITE').sessionExpires?.refresher, 'uac');
  });

  it('refreshes locally and omits Require if the peer does not support timers (table 2)', () => {
    const on = stage();
    const { phone } = answered(on, { headers: { 'Session-Expires': '200' } });
    const response = phone.last('200 INVITE');
    assert.equal(response.sessionExpires, { interval: 200, refresher: 'uas' });
    assert.equal(response.require, []);
  });

  it('starts no timer without Session-Expires', async () => {
    const { bench, app, phone } = answered();
    assert.is(phone.last('200 INVITE').sessionExpires, undefined);
    await bench.advance(10_000_000);
    assert.is(app.take(), '');
  });
});

spec('session refreshed by the engine', (it) => {
  it('refreshes at half the interval with the current SDP, without notifying the application', async () => {
    const { bench, app, phone, call } = timed('200;refresher=uas');
    await bench.advance(99_000);
    assert.is(phone.take(), '');
    await bench.advance(1000);
    assert.is(phone.take(), 'INVITE');
    const refresh = phone.last('INVITE');
    assert.is(refresh.body.toString(), SDP);
    assert.equal(refresh.sessionExpires, { interval: 200, refresher: 'uac' });
    assert.ok(refresh.supported.includes('timer'));
    call.respond(refresh, 200, { headers: { 'Session-Expires': '200;refresher=uac' }, body: SDP });
    assert.is(phone.take(), 'ACK');
    assert.is(app.take(), '');
    await bench.advance(100_000);
    assert.is(phone.take(), 'INVITE');
  });

  it('refreshes with a bodiless UPDATE if the peer allows UPDATE (section 7.4)', async () => {
    const { bench, app, phone, call } = answered(
      stage(),
      offer('200;refresher=uas', { Allow: 'BYE, UPDATE' }),
    );
    await bench.advance(100_000);
    const refresh = phone.last('UPDATE');
    assert.equal([refresh.body.length, refresh.header('Content-Type')], [0, undefined]);
    assert.equal(refresh.sessionExpires, { interval: 200, refresher: 'uac' });
    call.respond(refresh, 200, { headers: { 'Session-Expires': '200;refresher=uac' } });
    await bench.advance(100_000);
    assert.is(phone.take(), 'UPDATE, UPDATE');
    call.respond(phone.last('UPDATE'), 405);
    assert.is(phone.take(), 'INVITE', 'falls back to re-INVITE when the peer rejects UPDATE');
    call.respond(phone.last('INVITE'), 200, { body: SDP });
    assert.is(phone.take(), 'ACK');
    assert.is(app.take(), '');
  });

  it('refreshes with the last SDP sent, even if it was in a 183 or an ACK', async () => {
    const early = ringing(stage(), {
      headers: { Supported: 'timer, 100rel', 'Session-Expires': '200;refresher=uas' },
    });
    early.app.answer('INVITE', 183, { Require: '100rel' }, SDP);
    const progress = early.phone.last('183 INVITE');
    early.call.learn(progress);
    early.call.request('PRACK', { headers: { RAck: `${String(progress.rseq)} 1 INVITE` } });
    early.app.answer('PRACK', 200);
    early.app.answer('INVITE', 200);
    early.call.ack(early.phone.last('200 INVITE'));
    await early.bench.advance(100_000);
    assert.is(early.phone.last('INVITE').body.toString(), SDP);

    const late = stage();
    late.app.request('INVITE sip:alice@10.77.1.50', { Supported: 'timer', 'Session-Expires': '200' });
    const invite = late.phone.last('INVITE');
    const headers = { 'Session-Expires': '200;refresher=uac' };
    late.phone.call(invite).respond(invite, 200, { headers, body: SDP });
    const answer = SDP.replace('4000', '5000');
    late.app.requestInDialog(late.app.last('200 INVITE').dialogId, 'ACK', {}, answer);
    await late.bench.advance(100_000);
    assert.is(late.phone.last('INVITE').body.toString(), answer);
  });

  it('keeps the call and retries when a refresh is rejected with 488 or 500', async () => {
    const { bench, app, phone, call } = timed('200;refresher=uas');
    await bench.advance(100_000);
    for (const status of [488, 500]) {
      call.respond(phone.last('INVITE'), status);
      assert.is(phone.take(), 'INVITE, ACK');
      await bench.advance(25_000);
    }
    assert.is(phone.take(), 'INVITE');
    assert.is(app.take(), '');
  });

  it('retries with a longer interval after a 422 (section 7.4)', async () => {
    const { bench, phone, call } = timed('200;refresher=uas');
    await bench.advance(100_000);
    call.respond(phone.last('INVITE'), 422, { headers: { 'Min-SE': '600' } });
    await bench.advance(4000);
    assert.is(phone.last('INVITE').sessionExpires?.interval, 600);
  });

  it('sends BYE and notifies the application when a refresh gets 481', async () => {
    const { bench, app, phone, call } = timed('200;refresher=uas');
    await bench.advance(100_000);
    call.respond(phone.last('INVITE'), 481);
    assert.is(phone.take(), 'INVITE, ACK, BYE');
    assert.is(app.take(), 'unsolicited BYE');
    assert.equal(bench.engine.counts().dialogs, { uas: 0, uac: 0 });
  });

  it('ends the call when a refresh times out', async () => {
    const { bench, app } = timed('200;refresher=uas');
    await bench.advance(132_000);
    assert.is(app.take(), 'unsolicited BYE');
  });

  it('retries after 491 (RFC 3261 14.1), even if the wall clock does not advance', async () => {
    const { bench, phone, call } = timed('200;refresher=uas');
    await bench.advance(100_000);
    call.respond(phone.last('INVITE'), 491);
    phone.take();
    await bench.advance(4000);
    assert.is(phone.take(), 'INVITE');
  });

  it('tolerates an unreachable peer until the session expires', async () => {
    const { bench, app, phone, call } = timed('200;refresher=uas');
    bench.isDown = () => true;
    await bench.advance(190_000);
    bench.isDown = () => false;
    await bench.advance(4000);
    call.respond(phone.last('INVITE'), 200, {
      headers: { 'Session-Expires': '200;refresher=uac' },
      body: SDP,
    });
    bench.isDown = () => true;
    await bench.advance(199_000);
    assert.is(app.take(), '');
    await bench.advance(5000);
    assert.is(app.take(), 'unsolicited BYE');
  });

  it('restarts the timer when the peer sends a re-INVITE', async () => {
    const { bench, app, phone, call } = timed('200;refresher=uas');
    await bench.advance(90_000);
    call.request('INVITE', { ...offer('200;refresher=uas'), body: SDP });
    app.answer('INVITE', 200, {}, SDP);
    call.ack(phone.last('200 INVITE'));
    phone.take();
    await bench.advance(99_000);
    assert.is(phone.take(), '');
    await bench.advance(1000);
    assert.is(phone.take(), 'INVITE');
  });

  it("defers the refresh while the application's re-INVITE is pending", async () => {
    const { bench, app, phone, call, dialogId } = timed('200;refresher=uas');
    await bench.advance(99_900);
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    await bench.advance(200);
    assert.is(phone.take(), 'INVITE');
    call.respond(phone.last('INVITE'), 200, { body: SDP });
  });

  it('refreshes as the caller if the 2xx names the UAC as refresher (section 7.2)', async () => {
    const { bench, phone } = timedCall({ 'Session-Expires': '200;refresher=uac', Require: 'timer' });
    await bench.advance(100_000);
    assert.is(phone.take(), 'INVITE');
  });
});

spec('session refreshed by the peer', (it) => {
  it('sends BYE shortly before expiry and notifies the application (section 10)', async () => {
    const { bench, app, phone } = timed('200;refresher=uac');
    await bench.advance(167_900);
    assert.is(phone.take(), '');
    await bench.advance(200);
    assert.is(phone.take(), 'BYE');
    assert.is(phone.last('BYE').header('Reason'), 'SIP;cause=408;text="Session timer expired"');
    assert.is(app.take(), 'unsolicited BYE');
  });

  it('ends a short session a third of its interval before expiry', async () => {
    const { bench, app } = timed('90;refresher=uac');
    await bench.advance(59_900);
    assert.is(app.take(), '');
    await bench.advance(200);
    assert.is(app.take(), 'unsolicited BYE');
  });

  it('extends the session on each re-INVITE', async () => {
    const { bench, app, phone, call } = timed('200;refresher=uac');
    for (let round = 0; round < 4; round += 1) {
      await bench.advance(100_000);
      call.request('INVITE', { ...offer('200;refresher=uac'), body: SDP });
      app.answer('INVITE', 200, {}, SDP);
      call.ack(phone.last('200 INVITE'));
    }
    assert.ok(!app.take().includes('unsolicited'));
  });

  it('extends the session on each UPDATE and repeats Session-Expires in the 2xx', async () => {
    const { bench, app, phone, call } = timed('200;refresher=uac');
    for (let round = 0; round < 4; round += 1) {
      await bench.advance(100_000);
      call.request('UPDATE', offer('200;refresher=uac'));
      app.answer('UPDATE', 200);
      assert.equal(phone.last('200 UPDATE').sessionExpires, { interval: 200, refresher: 'uac' });
    }
    assert.ok(!app.take().includes('unsolicited'));
  });

  it("stops the timer if the peer's re-INVITE has no Session-Expires (section 7.2)", async () => {
    const { bench, app, phone, call } = timed('200;refresher=uac');
    call.request('INVITE', { body: SDP });
    app.answer('INVITE', 200, {}, SDP);
    call.ack(phone.last('200 INVITE'));
    clearReceived({ bench, app, phone });
    await bench.advance(1_000_000);
    assert.is(app.take(), '');
  });

  it('stops the timer if the 2xx to a re-INVITE has no Session-Expires (section 7.2)', async () => {
    const { bench, app, phone, call, dialogId } = timedCall({ 'Session-Expires': '200;refresher=uas' });
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    call.respond(phone.last('INVITE'), 200, { body: SDP });
    app.requestInDialog(dialogId, 'ACK');
    clearReceived({ bench, app, phone });
    await bench.advance(1_000_000);
    assert.is(app.take(), '');
  });

  it("adds the current interval and refresher to the application's re-INVITE and UPDATE (section 7.4)", () => {
    const { app, phone, dialogId } = timedCall({ 'Session-Expires': '200;refresher=uas' });
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    assert.equal(phone.last('INVITE').sessionExpires, { interval: 200, refresher: 'uas' });
    assert.ok(phone.last('INVITE').supported.includes('timer'));
    app.requestInDialog(dialogId, 'UPDATE', { 'Session-Expires': '300;refresher=uac' });
    assert.equal(phone.last('UPDATE').sessionExpires, { interval: 300, refresher: 'uac' });
    app.requestInDialog(dialogId, 'INFO');
    assert.is(phone.last('INFO').sessionExpires, undefined);
  });

  it('is unaffected by a wall clock jump', async () => {
    const { bench, app } = timed('200;refresher=uac');
    bench.clock.jumpWall(3_600_000);
    await bench.advance(100_000);
    assert.is(app.take(), '');
    await bench.advance(80_000);
    assert.is(app.take(), 'unsolicited BYE');
  });

  it('rejects a short interval in a later request with 422 and keeps the call', () => {
    const { app, phone, call } = timed('200;refresher=uac');
    call.request('INVITE', { ...offer('30'), body: SDP });
    call.request('UPDATE', offer('30'));
    assert.is(phone.take(), '422 INVITE, 422 UPDATE');
    assert.is(app.take(), '');
  });
});

spec('session timers without application involvement', (it) => {
  it('refreshes the session after its application disconnects', async () => {
    const { bench, app, phone, call } = timed('200;refresher=uas');
    bench.loseApplication(app);
    await bench.advance(100_000);
    call.respond(phone.last('INVITE'), 200, { body: SDP });
    assert.is(phone.take(), 'INVITE, ACK');
  });

  it('starts no timer for an outgoing call that requests none', async () => {
    const { bench, app, call, invite } = calling();
    call.respond(invite, 200, { body: SDP });
    app.requestInDialog(app.last('200 INVITE').dialogId, 'ACK');
    app.take();
    await bench.advance(10_000_000);
    assert.is(app.take(), '');
  });
});

spec('a session that the application keeps', (it) => {
  async function keep({ bench, app }: Pick<CallOnStage, 'bench' | 'app'>, dialogId: string, forMs: number) {
    for (let keptMs = 0; keptMs < forMs; keptMs += 10_000) {
      app.command(`keep|${dialogId}`);
      await bench.advance(10_000);
    }
  }

  for (const [fault, refresher] of [
    ["the peer's refreshes", 'uac'],
    ['the responses to its refreshes', 'uas'],
  ] as const)
    it(`outlasts the loss of ${fault}, and ends once it is no longer kept`, async () => {
      const on = timed(`200;refresher=${refresher}`);
      await keep(on, on.dialogId, 600_000);
      assert.equal(on.bench.times('BYE'), []);
      await on.bench.advance(70_000);
      assert.is(on.app.last('unsolicited BYE').dialogId, on.dialogId);
    });

  it('ends if the peer says that it no longer has the dialog', async () => {
    const on = timed('200;refresher=uas');
    await keep(on, on.dialogId, 100_000);
    on.call.respond(on.phone.last('INVITE'), 481);
    assert.is(on.app.last('unsolicited BYE').dialogId, on.dialogId);
  });

  for (const hangsUpAtMs of [10_000, 120_000])
    it(`outlasts the loss of every ACK, until the application hangs up after ${String(hangsUpAtMs)} ms`, async () => {
      const on = ringing();
      on.app.answer('INVITE', 200, {}, SDP);
      const { dialogId } = on.app.last('sent 200 INVITE');
      await keep(on, dialogId, hangsUpAtMs);
      assert.equal(on.bench.times('BYE'), []);
      on.app.requestInDialog(dialogId, 'BYE');
      await on.bench.advance(23_000);
      assert.is(on.phone.last('BYE').header('Reason'), undefined);
    });
});
