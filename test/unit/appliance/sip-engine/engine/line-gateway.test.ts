import { LineGateway } from '#appliance/sip-engine/engine/line-gateway.js';
import { LocalIdentities } from '#appliance/sip-engine/engine/local-identity.js';
import type { SipFlow } from '#appliance/sip-engine/transport/sip-flow.js';
import { linePlans, lineTrunk } from '#test/support/line-trunk.js';
import { assert, spec } from '#test/support/spec.js';

const [A, B, PUBLIC] = ['10.77.0.11', '10.77.0.12', '203.0.113.205'];
const PLANS = linePlans(lineTrunk({ publicAddress: PUBLIC }));
const CARRIER: SipFlow = {
  isReliable: false,
  protocol: 'udp',
  localAddress: A,
  localPort: 5060,
  remoteAddress: '10.79.5.1',
  remotePort: 5070,
};
const PHONE = { ...CARRIER, remoteAddress: '10.77.0.100' };

function open(...held: readonly string[]) {
  const listens = PLANS.homes.map(({ id, address }) => ({
    protocol: 'udp' as const,
    address,
    port: 5060,
    addressId: id,
    localNets: [],
  }));
  const identities = new LocalIdentities(listens, (address) => held.includes(address));
  const sent: { bytes: Buffer; flow: SipFlow }[] = [];
  const wire = { send: (bytes: Buffer, flow: SipFlow) => void sent.push({ bytes, flow }) };
  const gateway = new LineGateway(identities, wire, { portFor: () => undefined });
  gateway.setPlans(PLANS);
  const send = (bytes: Buffer, flow: SipFlow): string => {
    gateway.around(wire).send(bytes, flow, { onSendError: () => undefined });
    return String(sent.pop()?.bytes);
  };
  return { gateway, identities, sent, send };
}

function message(startLine: string, { branch = 'x', to = '', body = '' } = {}): Buffer {
  const headers = `Via: SIP/2.0/UDP h;branch=z9hG4bK${branch}\r\nTo: <sip:h>${to}\r\nContent-Length: ${String(body.length)}`;
  return Buffer.from(`${startLine}\r\n${headers}\r\n\r\n${body}`);
}

function offer(address: string, port: number): Buffer {
  const lines = [
    'v=0',
    `o=- 1 1 IN IP4 ${address}`,
    `c=IN IP4 ${address}`,
    `m=audio ${String(port)} RTP/AVP 8`,
    `a=rtcp:${String(port + 1)}`,
    'm=video 0 RTP/AVP 96',
  ];
  return message('INVITE sip:h SIP/2.0', { body: `${lines.join('\r\n')}\r\n` });
}

const MESSAGES = [
  ['a new call', message('INVITE sip:h;home=b SIP/2.0', { branch: 'b-1' }), A],
  ['a response to a', message('SIP/2.0 200 OK', { branch: 'a-1', to: ';tag=b-1' }), A],
  ['a response to b', message('SIP/2.0 200 OK', { branch: 'b-1' }), B],
  ['a request in a dialog of b', message('BYE sip:h SIP/2.0', { to: ';tag=b-1' }), B],
  ['a request in a dialog that has moved to b', message('BYE sip:h;home=b SIP/2.0', { to: ';tag=a-1' }), B],
  ['a request in a dialog that has moved to a', message('BYE sip:h;home=a SIP/2.0', { to: ';tag=b-1' }), A],
  ['a response without Via', Buffer.from('SIP/2.0 200 OK\r\nTo: <\r\n\r\n'), A],
] as const;

spec('the SIP engine on a dedicated line', (it) => {
  it("shows the line's address to its carrier only", () => {
    const { identities, send } = open(A, B);
    assert.equal(identities.of({ ...CARRIER, localAddress: B }), {
      addressId: 'b',
      protocol: 'udp',
      hostPort: `${PUBLIC}:5060`,
    });
    assert.is(identities.of(PHONE).hostPort, `${A}:5060`);
    assert.ok(identities.isOurs(PUBLIC, 5060));
    assert.is(send(offer(A, 30_002), CARRIER), String(offer(PUBLIC, 30_002)));
    assert.is(send(offer(B, 30_002), CARRIER), String(offer(PUBLIC, 40_002)));
    assert.is(send(offer(B, 30_002), PHONE), String(offer(B, 30_002)));
    assert.is(send(offer(`${B}0`, 30_002), CARRIER), String(offer(`${B}0`, 30_002)));
  });

  it('keeps the audio of a call to our own number on the LAN', () => {
    const received = (address: string, port: number) =>
      String(open(A).gateway.translateReceived(offer(address, port), CARRIER));
    assert.is(received(PUBLIC, 40_002), String(offer(B, 30_002)));
    assert.is(received(PUBLIC, 30_002), String(offer(A, 30_002)));
    assert.is(received('10.79.5.1', 40_002), String(offer('10.79.5.1', 40_002)));
  });

  for (const [name, bytes, localAddress] of MESSAGES)
    it(`delivers ${name} to its service address, on either node`, () => {
      const expected = { bytes, flow: { ...CARRIER, localAddress } };
      assert.equal(open(A, B).gateway.route(bytes, CARRIER), expected);
      const { gateway, sent } = open(A);
      const here = gateway.route(bytes, CARRIER) ?? [];
      const there = sent.map((one) =>
        open(B).gateway.route(one.bytes, {
          ...one.flow,
          localAddress: one.flow.remoteAddress,
          remoteAddress: A,
        }),
      );
      assert.equal([here, there].flat(), [expected]);
    });

  it("does not let a phone pose as the carrier, or the partner's envelope name another source", () => {
    const sourceOf = (claimed: string, remoteAddress: string) =>
      open(B).gateway.route(Buffer.from(`X-Line ${claimed} 5060\nINVITE`), {
        ...CARRIER,
        localAddress: B,
        remoteAddress,
      })?.flow.remoteAddress;
    assert.is(sourceOf('10.79.5.1', PHONE.remoteAddress), PHONE.remoteAddress);
    assert.is(sourceOf('10.77.0.20', A), A);
  });
});
