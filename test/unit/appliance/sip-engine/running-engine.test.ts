import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { seededRng } from '#cluster/base/rng.js';
import { parseEngineArguments } from '#appliance/sip-engine/config/parse-engine-arguments.js';
import { RunningEngine } from '#appliance/sip-engine/running-engine.js';
import { isRequest, RawSipPeer } from '#test/support/sip/raw-sip-peer.js';
import { responseHeaders, writeSipText } from '#test/support/sip/sip-text.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openClient } from './control/control-bench.js';

const WORDS = ['--listen', 'udp:127.0.0.1:0', '--control', '127.0.0.1:0', '--secret', 'cymru'];

async function open(t: TestContext): Promise<RunningEngine> {
  const running = await RunningEngine.open({
    config: parseEngineArguments(WORDS, {}, () => ''),
    clock: new RealClock(),
    rng: seededRng(t.seed),
    log: openLog({ name: 'test', level: 'silent' }),
  });
  t.defer(() => running.close());
  return running;
}

spec('RunningEngine', (it) => {
  it('rejects an INVITE on close if no engine will resume it, so that the carrier tries another node', async (t) => {
    const running = await open(t);
    const carrier = await RawSipPeer.open();
    t.defer(() => {
      carrier.close();
    });
    const application = await openClient(t, Number(running.controlHostPorts[0]?.split(':').at(-1)));
    application.send('1|authenticate|cymru|', '2|route|invite');
    await application.waitForAnswers(2);
    const invite = writeSipText('INVITE sip:120@127.0.0.1 SIP/2.0', [
      ['Via', carrier.via()],
      ['From', `<${carrier.uri()}>;tag=1`],
      ['To', '<sip:120@127.0.0.1>'],
      ['Call-ID', 'waiting'],
      ['CSeq', '1 INVITE'],
      ['Max-Forwards', '70'],
      ['Contact', `<${carrier.uri()}>`],
    ]);
    carrier.send(invite, {
      protocol: 'udp',
      address: '127.0.0.1',
      port: Number(running.sipHostPorts[0]?.split(':').at(-1)),
    });
    await carrier.expectResponse(100);
    await running.close();
    await carrier.expectResponse(503);
  });

  it('does not cancel a ringing phone on close, so that the next engine can resume the call', async (t) => {
    const running = await open(t);
    const phone = await RawSipPeer.open();
    t.defer(() => {
      phone.close();
    });
    const application = await openClient(t, Number(running.controlHostPorts[0]?.split(':').at(-1)));
    application.send('1|authenticate|cymru|', `2|sip||\r\nINVITE ${phone.uri()} SIP/2.0\r\n\r\n`);
    const invite = await phone.expectRequest('INVITE');
    invite.reply(writeSipText('SIP/2.0 180 Ringing', responseHeaders(invite, 'phone')));
    await application.waitForAnswers(3);
    await running.close();
    assert.is(phone.count(isRequest('CANCEL')), 0);
  });
});
