import { rejectStateless } from '#appliance/sip-engine/engine/uas/reject-stateless.js';
import { parseSipMessage } from '#appliance/sip-engine/message/parse-sip-message.js';
import type { SipFlow } from '#appliance/sip-engine/transport/sip-flow.js';
import { assert, spec } from '#test/support/spec.js';

const FLOW: SipFlow = {
  protocol: 'udp',
  isReliable: false,
  localAddress: '192.0.2.1',
  localPort: 5060,
  remoteAddress: '192.0.2.9',
  remotePort: 40_000,
};
const GOOD = [
  'OPTIONS sip:a@192.0.2.1 SIP/2.0',
  'Via: SIP/2.0/UDP phone.example;branch=z9hG4bK1',
  'From: <sip:b@192.0.2.9>;tag=1',
  'To: <sip:a@192.0.2.1>',
  'Call-ID: c',
  'CSeq: 1 OPTIONS',
];

function refuse(lines: readonly string[]) {
  const read = parseSipMessage(Buffer.from(`${lines.join('\r\n')}\r\n\r\n`, 'latin1'));
  if (read.kind !== 'message') throw new Error(read.kind);
  const refusal = rejectStateless(read.message, FLOW, { status: 400, reason: 'Bad Via', toTag: 't' });
  return { lines: refusal.bytes.toString('latin1').split('\r\n'), flow: refusal.flow };
}

spec('stateless response', (it) => {
  it('adds received to the Via and is sent to the Via port', () => {
    const { lines, flow } = refuse(GOOD);
    assert.is(lines[0], 'SIP/2.0 400 Bad Via');
    assert.is(lines[1], 'Via: SIP/2.0/UDP phone.example;branch=z9hG4bK1;received=192.0.2.9');
    assert.ok(lines.includes('To: <sip:a@192.0.2.1>;tag=t'));
    assert.equal([flow.remoteAddress, flow.remotePort], ['192.0.2.9', 5060]);
  });

  it('copies an unparsable Via unchanged and is sent to the source address', () => {
    const { lines, flow } = refuse(GOOD.with(1, 'Via: SIP/2.0/UDP phone.example;=,;,,'));
    assert.is(lines[1], 'Via: SIP/2.0/UDP phone.example;=,;,,');
    assert.is(flow, FLOW);
  });

  it('omits a missing To and adds no tag to an unparsable one', () => {
    const without = refuse(GOOD.filter((line) => !line.startsWith('To')));
    assert.not.ok(without.lines.some((line) => line.startsWith('To')));
    const { lines } = refuse(GOOD.with(3, 'To: "a <sip:a@192.0.2.1>'));
    assert.ok(lines.includes('To: "a <sip:a@192.0.2.1>'));
  });
});
