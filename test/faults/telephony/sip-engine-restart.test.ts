/**
 * Tests an application crash while the engine keeps running: established calls continue under the next application, and
 * a ringing caller still gets a final response. drachtio-server answers all of these requests with 481.
 */
import { tmpdir } from 'node:os';
import { findFreePort } from '#test/support/free-port.js';
import { ApplicationProcess } from '#test/support/sip/application-process.js';
import { EngineProcess } from '#test/support/sip/engine-process.js';
import { inGroups } from '#test/support/sip/in-groups.js';
import { LineProcess } from '#test/support/sip/line-process.js';
import { RawDialog } from '#test/support/sip/raw-dialog.js';
import { RawSipPeer } from '#test/support/sip/raw-sip-peer.js';
import { sdp } from '#test/support/sip/sip-text.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const CALLS = 200;
const AT_ONCE = 10;
const TAG = 'wards';

let engine: EngineProcess;

async function startHolder(t: TestContext, options: object = {}): Promise<ApplicationProcess> {
  const holder = await ApplicationProcess.start('holder', engine, { tags: [TAG], ...options });
  t.defer(() => holder.stop());
  return holder;
}

/** Starts an application that adopts all dialogs of the killed one. */
async function startSuccessor(t: TestContext): Promise<ApplicationProcess> {
  const successor = await startHolder(t, { adopt: true });
  const { adopted } = await successor.expect('the dialogs are adopted', 'adopted');
  assert.is(adopted, CALLS);
  return successor;
}

async function openPeer(t: TestContext): Promise<RawSipPeer> {
  const peer = await RawSipPeer.open();
  t.defer(() => peer.close());
  return peer;
}

function startCall(peer: RawSipPeer): RawDialog {
  return RawDialog.calling({ peer, engine: engine.at() });
}

async function establish(peer: RawSipPeer): Promise<RawDialog[]> {
  const calls = Array.from({ length: CALLS }, () => startCall(peer));
  const { failures } = await inGroups(calls, AT_ONCE, (call) => call.establish());
  assert.equal(failures, []);
  return calls;
}

async function reinvite(call: RawDialog): Promise<void> {
  const invite = call.invite({ body: sdp(40_100, 'sendrecv', 2) });
  const ok = await call.response(invite, 200);
  call.ack(invite);
  if (!ok.body.startsWith('v=0')) throw new Error('the answer has no SDP');
}

spec('established calls after the application is killed', { deadlineMs: 40_000 }, (it, before) => {
  before(async (t) => {
    engine = await EngineProcess.start({ config: { limits: { trustedSources: ['127.0.0.0/8'] } } });
    t.defer(() => engine.stop());
  });

  it("the successor answers the phones' OPTIONS, re-INVITE and BYE in all 200 calls", async (t) => {
    const first = await startHolder(t);
    const peer = await openPeer(t);
    const calls = await establish(peer);
    await first.kill();
    await startSuccessor(t);
    const options = await inGroups(calls, AT_ONCE, (call) => call.exchange('OPTIONS', 200));
    const invites = await inGroups(calls, AT_ONCE, reinvite);
    const byes = await inGroups(calls, AT_ONCE, (call) => call.exchange('BYE', 200));
    assert.equal([options.done, invites.done, byes.done], [CALLS, CALLS, CALLS], options.failures[0]);
  });

  it('the successor sends OPTIONS, re-INVITE and BYE in all 200 calls', async (t) => {
    const first = await startHolder(t);
    const peer = await openPeer(t);
    const calls = await establish(peer);
    await first.kill();
    const successor = await startSuccessor(t);
    const answered = { INVITE: 0, OPTIONS: 0, BYE: 0 };
    for (const [what, method] of [
      ['options', 'OPTIONS'],
      ['modify', 'INVITE'],
      ['destroy', 'BYE'],
    ] as const) {
      const command = successor.begin('each', { what });
      const { failures } = await inGroups(calls, calls.length, async (call) => {
        call.answer(await call.incoming(method, 10_000), 200, method === 'INVITE' ? { body: sdp() } : {});
        answered[method] += 1;
      });
      const result = await successor.result(command, 10_000);
      assert.equal([result['done'], result['failures'], failures], [CALLS, [], []]);
    }
    assert.equal(answered, { INVITE: CALLS, OPTIONS: CALLS, BYE: CALLS });
  });

  it('answers a BYE with 200 while no application is connected, and leaves no dialog to adopt', async (t) => {
    const first = await startHolder(t);
    const peer = await openPeer(t);
    const call = startCall(peer);
    await call.establish();
    await first.kill();
    await call.exchange('BYE', 200);
    const successor = await startHolder(t, { adopt: true });
    const { adopted } = await successor.expect('the application has requested its dialogs', 'adopted');
    assert.is(adopted, 0);
  });
});

spec('ringing call after the application is killed', { deadlineMs: 15_000 }, (it, before) => {
  before(async (t) => {
    engine = await EngineProcess.start();
    t.defer(() => engine.stop());
  });

  async function ring(t: TestContext, options: object) {
    const first = await startHolder(t, { options });
    const peer = await openPeer(t);
    const call = startCall(peer);
    const invite = call.invite();
    await first.expect('the application has the INVITE', 'invite');
    if ('ring' in options) await call.response(invite, 180);
    return { first, call, invite };
  }

  it('is answered by another connected application', async (t) => {
    for (const how of [{ ring: true }, { silent: true }]) {
      const { first, call, invite } = await ring(t, how);
      const second = await startHolder(t);
      await first.kill();
      call.learn(await call.response(invite, 200));
      call.ack(invite);
      await call.exchange('BYE', 200);
      await second.kill();
    }
  });

  it('is answered by an application that connects shortly afterwards', async (t) => {
    const { first, call, invite } = await ring(t, { ring: true });
    await first.kill();
    const second = await startHolder(t);
    call.learn(await call.response(invite, 200));
    call.ack(invite);
    await call.exchange('BYE', 200);
    await second.kill();
  });

  it('gets a final response within about two seconds if no application connects', async (t) => {
    const { first, call, invite } = await ring(t, { ring: true });
    await first.kill();
    const killedMs = performance.now();
    const final = await waitFor('a final answer arrives', () =>
      call.peer.received.find(({ status }) => status >= 300),
    );
    call.ackFailure(invite, final);
    assert.ok(final.atMs - killedMs < 3_500, `after ${String(Math.round(final.atMs - killedMs))} ms`);
    assert.ok([480, 500, 503].includes(final.status), final.startLine);
  });
});

/** Places one call and returns whether it was rejected with 503. An answered call is hung up immediately. */
async function isRefused(peer: RawSipPeer): Promise<boolean> {
  const call = startCall(peer);
  const invite = call.invite();
  const final = await peer.expect('the call is answered', ({ status }) => status >= 200, 2_000, call.callId);
  if (final.status >= 300) {
    call.ackFailure(invite, final);
    return final.status === 503;
  }
  call.learn(final);
  call.ack(invite);
  await call.exchange('BYE', 200);
  return false;
}

spec('graceful engine shutdown', { deadlineMs: 15_000 }, (it) => {
  it('rejects new calls with 503, keeps established calls and exits after the last one', async (t) => {
    engine = await EngineProcess.start();
    t.defer(() => engine.stop());
    await startHolder(t);
    const peer = await openPeer(t);
    const call = startCall(peer);
    await call.establish();
    engine.signal('SIGTERM');
    await waitFor('a new call is rejected', () => isRefused(peer));
    await reinvite(call);
    await call.exchange('BYE', 200);
    assert.is(await engine.ended(), '0');
  });
});

spec('planned engine restart', { deadlineMs: 20_000 }, (it) => {
  it('leaves a ringing call to the next engine process, which gets it answered', async (t) => {
    const storePort = String(await findFreePort());
    const args = ['--port', storePort, '--bind', '127.0.0.1', '127.0.0.2', '--save', '', '--dir', tmpdir()];
    const store = new LineProcess({ command: ['redis-server', ...args] });
    t.defer(() => store.kill());
    const config = {
      // This test does not use the partner's live state.
      continuity: { own: `127.0.0.1:${storePort}`, partner: `127.0.0.2:${storePort}` },
      serviceAddresses: [{ id: 'a', address: '127.0.0.1' }],
      pendingInviteMs: 10_000,
    };
    await store.line('live state is available', (line) => line.includes('Ready to accept'));
    const before = await EngineProcess.start({ config });
    t.defer(() => before.stop());
    engine = before;
    const first = await startHolder(t, { options: { ring: true } });
    const call = startCall(await openPeer(t));
    const invite = call.invite();
    await call.response(invite, 180);
    await first.expect('the application is notified', 'rings');
    before.signal('SIGINT');
    assert.is(await before.ended(), '0');
    engine = await EngineProcess.start({ config, listen: [`udp:127.0.0.1:${String(before.at().port)}`] });
    t.defer(() => engine.stop());
    await startHolder(t);
    call.learn(await call.response(invite, 200));
    call.ack(invite);
    await call.exchange('BYE', 200);
  });
});
