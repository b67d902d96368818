import { parseOwnMessage } from '#appliance/sip-engine/engine/message-access.js';
import { RelayMark } from '#appliance/sip-engine/engine/uas/relay-mark.js';
import type { SipMessage } from '#appliance/sip-engine/message/sip-message.js';
import { ProxyKey } from '#appliance/sip-engine/proxy/proxy-key.js';
import { assert, spec } from '#test/support/spec.js';

const URI = 'sip:120@10.77.0.12:5060';
const ORIGIN = { protocol: 'tcp', remoteAddress: '2001:db8::5', remotePort: 40_123 } as const;
const mark = new RelayMark(new ProxyKey(Buffer.alloc(16, 1)));

function request(uri: string, more: readonly string[] = [], callId = 'call-1'): SipMessage {
  const lines = [
    `INVITE ${uri} SIP/2.0`,
    'Via: SIP/2.0/UDP 10.77.0.11;branch=z9hG4bK1',
    'From: <sip:8005@ward.example>;tag=1',
    'To: <sip:120@ward.example>',
    `Call-ID: ${callId}`,
    'CSeq: 2 INVITE',
    ...more,
    'Content-Length: 0',
  ];
  return parseOwnMessage(Buffer.from(`${lines.join('\r\n')}\r\n\r\n`));
}

const { name, value } = mark.make(request('sip:120@10.77.0.11'), URI, ORIGIN);
const line = `${name}: ${value}`;

spec('RelayMark', (it) => {
  it('carries the origin of the relayed request', () => {
    assert.equal(mark.findOrigin(request(URI, [line])), ORIGIN);
  });

  it('is invalid for another call, number, origin or key', () => {
    assert.is(mark.findOrigin(request(URI, [line], 'call-2')), undefined);
    assert.is(mark.findOrigin(request('sip:0190@10.77.0.12:5060', [line])), undefined);
    assert.is(mark.findOrigin(request(URI, [line.replace('::5', '::6')])), undefined);
    const otherKey = new RelayMark(new ProxyKey(Buffer.alloc(16, 2)));
    assert.is(otherKey.findOrigin(request(URI, [line])), undefined);
  });

  it('yields no origin if the header is missing or malformed', () => {
    for (const text of ['', 'x', '   ', 'udp 10.77.0.20 5060', 'udp 10.77.0.20 5060 é'])
      assert.is(mark.findOrigin(request(URI, [`${name}: ${text}`])), undefined);
    assert.is(mark.findOrigin(request(URI)), undefined);
  });
});
