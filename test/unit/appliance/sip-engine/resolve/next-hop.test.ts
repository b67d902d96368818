import { parseSipUri } from '#appliance/sip-engine/message/sip-uri.js';
import { targetOfUri, type NextHop } from '#appliance/sip-engine/resolve/next-hop.js';
import { assert, spec } from '#test/support/spec.js';

function shown(hop: NextHop): string {
  if (hop.kind === 'noTransport') return `no ${hop.transport}`;
  const { target } = hop;
  const where =
    target.kind === 'address' ? target.address : target.kind === 'host' ? target.host : target.service;
  return `${target.kind} ${target.protocol} ${where} ${String(target.port)}`;
}

const decide = (uri: string): string => shown(targetOfUri(parseSipUri(uri)));

spec('next hop', (it) => {
  it('is an address if the host is numeric', () => {
    assert.is(decide('sip:a@192.0.2.1'), 'address udp 192.0.2.1 5060');
    assert.is(decide('sip:a@[2001:db8::1]:5080;transport=TCP'), 'address tcp 2001:db8::1 5080');
    assert.is(decide('sip:a@[::ffff:192.0.2.1]'), 'address udp 192.0.2.1 5060');
    assert.is(decide('sips:a@192.0.2.1'), 'address tls 192.0.2.1 5061');
    assert.is(decide('sip:a@192.0.2.1;transport=tls'), 'address tls 192.0.2.1 5061');
  });

  it('is a host lookup if a port is given, otherwise an SRV lookup', () => {
    assert.is(decide('sip:a@phone.example:5070'), 'host udp phone.example 5070');
    assert.is(decide('sip:phone.example'), 'service udp _sip._udp.phone.example 5060');
    assert.is(decide('sip:phone.example;transport=tcp'), 'service tcp _sip._tcp.phone.example 5060');
    assert.is(decide('sips:phone.example'), 'service tls _sips._tcp.phone.example 5061');
  });

  it('prefers maddr to the host', () => {
    assert.is(decide('sip:phone.example;maddr=192.0.2.7'), 'address udp 192.0.2.7 5060');
  });

  it('uses only TLS for a sips URI', () => {
    assert.is(decide('sips:192.0.2.1;transport=tcp'), 'address tls 192.0.2.1 5061');
    assert.is(decide('sips:192.0.2.1;transport=udp'), 'no udp');
  });

  it('reports an unsupported transport', () => {
    assert.is(decide('sip:192.0.2.1;transport=ws'), 'no ws');
    assert.is(decide('sip:192.0.2.1;transport=sctp'), 'no sctp');
  });
});
