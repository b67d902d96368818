/**
 * Tests incoming calls with unmodified drachtio-srf 5.0.32: the documented behaviour of `createUAS` and of responses,
 * as a phone sees it. The other features are in sip-engine-applications-*.test.ts.
 */
import { ApplicationProcess } from '#test/support/sip/application-process.js';
import { EngineProcess } from '#test/support/sip/engine-process.js';
import { SipBench } from '#test/support/sip/sip-bench.js';
import { callerScenario } from '#test/support/sip/sipp-scenarios.js';
import { Sipp } from '#test/support/sip/sipp.js';
import { headerOf, sdp, tagOf } from '#test/support/sip/sip-text.js';
import { assert, spec } from '#test/support/spec.js';

let bench: SipBench;

spec('incoming calls to an application', (it, before) => {
  before(async (t) => {
    bench = await SipBench.start(t, { application: { methods: ['invite', 'options', 'message'] } });
  });

  it('createUAS answers 200 with its SDP and headers, and the caller hangs up', async (t) => {
    const call = await bench.startCall(t);
    const invite = call.invite();
    const { name, message } = await bench.application.request('INVITE');
    assert.is(message.body, invite.body);
    const options = { localSdp: sdp(41_000), headers: { 'X-Department': 'surgery' } };
    const { dialog } = await bench.application.do('createUAS', { request: name, options });
    const ok = await call.response(invite, 200);
    assert.is(ok.body, sdp(41_000));
    assert.is(headerOf(ok, 'X-Department'), 'surgery');
    assert.is(headerOf(ok, 'Content-Type'), 'application/sdp');
    assert.match(headerOf(ok, 'Contact'), /^<?sip:.*127\.0\.0\.1/);
    call.learn(ok);
    call.ack(invite);
    await call.exchange('BYE', 200);
    const { reason } = await bench.application.dialogEvent(dialog, 'destroy');
    assert.is(reason, 'normal release');
  });

  it('sends 100 before the application responds', async (t) => {
    const call = await bench.startCall(t);
    const invite = call.invite();
    const trying = await call.response(invite, 100);
    assert.is(tagOf(headerOf(trying, 'To')), '');
    const { name } = await bench.application.request('INVITE');
    await bench.application.do('respond', { request: name, status: 480 });
    call.ackFailure(invite, await call.response(invite, 480));
  });

  it("sends the application's BYE to the caller with its headers", async (t) => {
    const call = await bench.startCall(t);
    const invite = call.invite();
    const { name } = await bench.application.request('INVITE');
    const { dialog } = await bench.application.do('createUAS', {
      request: name,
      options: { localSdp: sdp() },
    });
    call.learn(await call.response(invite, 200));
    call.ack(invite);
    const command = bench.application.begin('destroy', { dialog, headers: { Reason: 'Q.850;cause=16' } });
    const bye = await call.incoming('BYE');
    assert.is(headerOf(bye, 'Reason'), 'Q.850;cause=16');
    assert.is(tagOf(headerOf(bye, 'From')), call.remoteTag);
    assert.is(tagOf(headerOf(bye, 'To')), call.localTag);
    call.answer(bye, 200);
    await bench.application.result(command);
  });

  it('uses one To tag for 180, 183 with early media, and 200', async (t) => {
    const call = await bench.startCall(t);
    const invite = call.invite();
    const { name } = await bench.application.request('INVITE');
    await bench.application.do('respond', { request: name, status: 180 });
    await bench.application.do('respond', { request: name, status: 183, body: sdp(41_002) });
    await bench.application.do('createUAS', { request: name, options: { localSdp: sdp(41_002) } });
    const responses = await Promise.all([180, 183, 200].map((status) => call.response(invite, status)));
    assert.is(responses[1]?.body, sdp(41_002));
    const tags = new Set(responses.map((response) => tagOf(headerOf(response, 'To'))));
    assert.is(tags.size, 1);
    assert.not.ok(tags.has(''));
    call.learn(responses[2]!);
    call.ack(invite);
    await call.exchange('BYE', 200);
  });

  it("rejects a call with 486 and the application's reason phrase and headers", async (t) => {
    const call = await bench.startCall(t);
    const invite = call.invite();
    const { name } = await bench.application.request('INVITE');
    await bench.application.do('respond', {
      request: name,
      status: 486,
      reason: 'Busy Elsewhere',
      headers: { 'Retry-After': '5' },
    });
    const busy = await call.response(invite, 486);
    assert.is(busy.startLine, 'SIP/2.0 486 Busy Elsewhere');
    assert.is(headerOf(busy, 'Retry-After'), '5');
    call.ackFailure(invite, busy);
  });

  it('does not send a second final response and reports an error to the application', async (t) => {
    const call = await bench.startCall(t);
    const invite = call.invite();
    const { name } = await bench.application.request('INVITE');
    await bench.application.do('respond', { request: name, status: 486 });
    call.ackFailure(invite, await call.response(invite, 486));
    const second = await bench.failure(bench.application.begin('respond', { request: name, status: 200 }));
    assert.match(second.message, /final response already sent|unknown transaction/);
    assert.is(
      call.peer.count((message) => message.status === 200),
      0,
    );
  });

  it('answers 405 to a method that no application routes', async (t) => {
    const call = await bench.startCall(t);
    await call.exchange('INFO', 405);
  });

  it('uses the To tag chosen by the application', async (t) => {
    const call = await bench.startCall(t);
    const invite = call.invite();
    const { name } = await bench.application.request('INVITE');
    const options = { localSdp: sdp(), headers: { To: 'x;tag=chosen-tag' } };
    await bench.application.do('createUAS', { request: name, options });
    const ok = await call.response(invite, 200);
    assert.is(tagOf(headerOf(ok, 'To')), 'chosen-tag');
    call.learn(ok);
    call.ack(invite);
    await call.exchange('BYE', 200);
  });

  it('answers a retransmitted INVITE with the last response and does not deliver it again', async (t) => {
    const call = await bench.startCall(t);
    const invite = call.invite();
    const { name } = await bench.application.request('INVITE');
    await bench.application.do('respond', { request: name, status: 180 });
    await call.response(invite, 180);
    call.peer.send(invite.text, bench.at);
    await call.response(invite, 180);
    assert.is(
      bench.application.events.filter(
        ({ event, text }) => event === 'request' && String(text).includes(call.callId),
      ).length,
      1,
    );
    await bench.application.do('respond', { request: name, status: 404 });
    call.ackFailure(invite, await call.response(invite, 404));
  });

  it('echoes Record-Route in the 200 and uses it as the route set', async (t) => {
    const call = await bench.startCall(t);
    const proxy = `<sip:${call.peer.address}:${String(call.peer.port)};lr>`;
    const invite = call.invite({ headers: [['Record-Route', proxy]] });
    const { name } = await bench.application.request('INVITE');
    const { dialog } = await bench.application.do('createUAS', {
      request: name,
      options: { localSdp: sdp() },
    });
    const ok = await call.response(invite, 200);
    assert.is(headerOf(ok, 'Record-Route'), proxy);
    call.learn(ok);
    call.ack(invite);
    const command = bench.application.begin('destroy', { dialog });
    const bye = await call.incoming('BYE');
    assert.is(headerOf(bye, 'Route'), proxy);
    assert.is(bye.uri, call.peer.uri());
    call.answer(bye, 200);
    await bench.application.result(command);
  });

  it('lets the application answer out-of-dialog OPTIONS and MESSAGE', async (t) => {
    const call = await bench.startCall(t);
    const options = call.request('OPTIONS');
    const first = await bench.application.request('OPTIONS');
    await bench.application.do('respond', {
      request: first.name,
      status: 200,
      headers: { Allow: 'INVITE, BYE' },
    });
    assert.is(headerOf(await call.response(options, 200), 'Allow'), 'INVITE, BYE');
    const text = 'Notruf Station 4: Grüße';
    const message = call.request('MESSAGE', { headers: [['Content-Type', 'text/plain']], body: text });
    const second = await bench.application.request('MESSAGE');
    assert.is(second.message.body, text);
    await bench.application.do('respond', { request: second.name, status: 202 });
    await call.response(message, 202);
  });
});

spec('calls from SIPp', { deadlineMs: 30_000 }, (it) => {
  it('completes fifty calls without a failure', async (t) => {
    const engine = await EngineProcess.start();
    t.defer(() => engine.stop());
    const uas = await ApplicationProcess.start('uas', engine, { options: { quiet: true } });
    t.defer(() => uas.stop());
    const report = await new Sipp({
      scenario: callerScenario(),
      target: engine.at(),
      calls: 50,
      callsPerSecond: 50,
      deadlineMs: 15_000,
    }).report();
    assert.is(report.exit, '0', report.errors);
    assert.is(report.successful, 50);
    assert.is(report.failed, 0);
  });
});
