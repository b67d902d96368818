/** The audio of calls that bypass rtpengine on a dedicated line, with real sockets on loopback addresses. */
import { createSocket, type RemoteInfo } from 'node:dgram';
import { once } from 'node:events';
import { findAudioEndpoint, LineGateway } from '#appliance/sip-engine/engine/line-gateway.js';
import { LineRelay, type Endpoint } from '#appliance/sip-engine/engine/line-relay.js';
import { LocalIdentities } from '#appliance/sip-engine/engine/local-identity.js';
import type { LinePlans } from '#cluster/base/carrier-lines.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { cases } from '#test/support/cases.js';
import { FakeContinuity } from '#test/support/fakes/fake-continuity.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { linePlans } from '#test/support/line-trunk.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

const [A, B, LINE] = ['127.88.0.11', '127.88.0.12', '10.79.5.2'];
const [CARRIER, OTHER_CARRIER, GATEWAY, PHONE] = ['127.89.0.1', '127.90.0.1', '127.88.0.20', '127.88.0.100'];
const [line] = linePlans().lines;
const PLANS: LinePlans = {
  ...linePlans(),
  lines: [
    { ...line!, routes: [{ network: '127.89.0.0/24' }] },
    { ...line!, publicAddress: '10.79.6.2', routes: [{ network: OTHER_CARRIER }] },
  ],
  homes: [
    { id: 'a', address: A, sdpAddress: A, portOffset: 0 },
    { id: 'b', address: B, sdpAddress: B, portOffset: 10_000 },
  ],
  insideNetworks: ['127.88.0.0/24'],
};
const log = openLog({ name: 'test', level: 'silent' });

function sdpOf({ address, port }: Endpoint, ...more: readonly string[]): string {
  const lines = [`o=- 1 1 IN IP4 ${address}`, `c=IN IP4 ${address}`, `m=audio ${String(port)} RTP/AVP 8`];
  return ['v=0', ...lines, ...more, ''].join('\r\n');
}

function open(t: TestContext, held = A, plans = PLANS) {
  const clock = new FakeClock();
  const continuity = new FakeContinuity(clock);
  const relay = new LineRelay({ continuity, clock, rng: t.rng, log });
  t.defer(() => relay.close());
  let sent = '';
  const wire = { send: (bytes: Buffer) => void (sent = String(bytes)) };
  const gateway = new LineGateway(new LocalIdentities([], (address) => address === held), wire, relay);
  gateway.setPlans(plans);
  /** @returns The SDP that the peer receives. */
  const send = (sdp: string, remoteAddress: string, callId = 'one'): string => {
    const text = `INVITE sip:h SIP/2.0\r\nCall-ID: ${callId}\r\nContent-Length: ${String(sdp.length)}\r\n\r\n${sdp}`;
    const ends = { localAddress: held, localPort: 5060, remoteAddress, remotePort: 5060 };
    const flow = { isReliable: false, protocol: 'udp', ...ends } as const;
    gateway.around(wire).send(Buffer.from(text), flow, { onSendError: () => undefined });
    return sent.slice(sent.indexOf('v=0'));
  };
  /** @returns The port to which the peer then sends the party's audio. */
  const offer = (party: Endpoint, peer: Endpoint, callId?: string): number =>
    findAudioEndpoint(send(sdpOf(party), peer.address, callId))!.port;
  return { clock, continuity, relay, send, offer };
}

async function openParty(t: TestContext, address: string, wanted?: number) {
  const socket = createSocket('udp4').bind(wanted ?? (await findFreePortRange(2, address)), address);
  t.defer(() => void socket.close());
  await once(socket, 'listening');
  return { address, port: socket.address().port, socket };
}

type Party = Awaited<ReturnType<typeof openParty>>;

/** Sends the packets, and returns the first that arrives and its source port. */
async function pass(from: Party, port: number, to: Party, ...packets: readonly string[]) {
  const arrived = once(to.socket, 'message') as Promise<[Buffer, RemoteInfo]>;
  for (const packet of packets) from.socket.send(Buffer.from(packet, 'latin1'), port, A);
  const [bytes, source] = await arrived;
  return [bytes.toString('latin1'), source.port];
}

const RTP = '\x80audio';

cases<readonly [party: string, peer: string, held?: string]>(
  'the address at which a peer is told to reach a party',
  ([address, peer, held], t) =>
    findAudioEndpoint(open(t, held).send(sdpOf({ address, port: 31_000 }), peer))?.address,
  [
    ['a caller on the line, for a gateway on the LAN', [CARRIER, GATEWAY], A],
    ['the same on the second node', [CARRIER, GATEWAY, B], B],
    ['a phone, for the line', [PHONE, CARRIER], LINE],
    ['a caller on the line, for the same line', ['127.89.0.7', CARRIER], LINE],
    ['a caller on the line, for another line', [CARRIER, OTHER_CARRIER], '10.79.6.2'],
    ["a caller on the line, for the partner's rtpengine", [CARRIER, B], CARRIER],
    ['a phone, for a gateway on the LAN', [PHONE, GATEWAY], PHONE],
    ["the node's own loopback services", ['127.0.0.1', CARRIER], '127.0.0.1'],
    ['a party on hold in the old way', ['0.0.0.0', CARRIER], '0.0.0.0'],
  ],
);

spec('the relay for a dedicated line', (it) => {
  async function connect(t: TestContext, callIds: readonly string[] = []) {
    const node = open(t);
    const [caller, callee] = [await openParty(t, CARRIER), await openParty(t, GATEWAY)];
    const ports = [node.offer(caller, callee, callIds[0]), node.offer(callee, caller, callIds[1])] as const;
    return { ...node, caller, callee, toCaller: ports[0], toCallee: ports[1] };
  }

  for (const [name, callIds] of [
    ['a forwarded call', []],
    ['two legs that call control has connected directly', ['one', 'two']],
  ] as const)
    it(`carries RTP and RTCP of ${name}, from the port to which each party sends`, async (t) => {
      const { caller, callee, toCaller, toCallee } = await connect(t, callIds);
      assert.equal(await pass(caller, toCallee, callee, RTP), [RTP, toCaller]);
      assert.equal(await pass(callee, toCaller, caller, RTP), [RTP, toCallee]);
      const [from, to] = await Promise.all(
        [caller, callee].map((one) => openParty(t, one.address, one.port + 1)),
      );
      assert.equal(await pass(from!, toCallee + 1, to!, RTP), [RTP, toCaller + 1]);
    });

  it('keeps two calls apart if a gateway sends from other ports than it names', async (t) => {
    const { offer, caller, callee, toCaller, toCallee } = await connect(t);
    const [second, secondCallee] = [await openParty(t, CARRIER), await openParty(t, GATEWAY)];
    const ports = [offer(second, callee, 'two'), offer(secondCallee, second, 'two')];
    const sender = await openParty(t, GATEWAY);
    assert.equal(await pass(sender, toCaller, caller, RTP), [RTP, toCallee]);
    assert.equal(await pass(sender, ports[0]!, second, RTP), [RTP, ports[1]]);
  });

  it('carries no other protocol, and opens no port for a system service', async (t) => {
    const { send, caller, callee, toCaller, toCallee } = await connect(t);
    assert.equal(await pass(caller, toCallee, callee, 'INVITE sip:', '', RTP), [RTP, toCaller]);
    const snmp = sdpOf({ address: PHONE, port: 161 });
    assert.is(send(snmp, CARRIER), snmp);
  });

  it("follows the audio stream's own address, names no other, and declines video", (t) => {
    const { send, continuity } = open(t);
    const more = [`c=IN IP4 ${PHONE}`, `a=rtcp:4001 IN IP4 ${PHONE}`, 'm=video 4002 RTP/AVP 96'];
    const offer = sdpOf({ address: GATEWAY, port: 4000 }, ...more);
    const sent = send(offer, CARRIER);
    const { port } = findAudioEndpoint(sent)!;
    assert.is(sent, sdpOf({ address: LINE, port }, `c=IN IP4 ${LINE}`, 'm=video 0 RTP/AVP 96'));
    assert.match(continuity.readAll('a')[0]!.key, `${PHONE}:4000`);
    assert.is(send(offer, CARRIER), sent, 'a retransmission is the same');
  });

  it("shifts the second address's ports on the line, and skips those that rtpengine has", async (t) => {
    const first = 2 * Math.ceil((await findFreePortRange(6, B)) / 2);
    await openParty(t, B, first + 1);
    const { offer } = open(t, B, { ...PLANS, rtp: { portMin: first, portMax: first + 3 } });
    const carrier = { address: CARRIER, port: 5060 };
    assert.is(offer({ address: PHONE, port: 4000 }, carrier), first + 2 + 10_000);
    assert.is(offer({ address: PHONE, port: 4002 }, carrier), 4002, 'no port is left');
  });

  it('continues on the same ports in the next process, also after the live state has restarted', async (t) => {
    const { relay, continuity, caller, callee, toCaller, toCallee } = await connect(t);
    continuity.restartEmpty();
    relay.close();
    const next = open(t);
    next.relay.restore([{ key: 'm/damaged', record: '{' }, ...continuity.readAll('a')]);
    assert.equal(await pass(caller, toCallee, callee, RTP), [RTP, toCaller]);
    assert.equal(next.continuity.readAll('a'), continuity.readAll('a'));
  });

  it('keeps both ports while one party sends, and closes them after five silent minutes', async (t) => {
    const { clock, continuity, caller, callee, toCallee } = await connect(t);
    await clock.advance(240_000);
    await pass(caller, toCallee, callee, RTP);
    await clock.advance(290_000);
    assert.is(continuity.readAll('a').length, 2);
    await clock.advance(70_000);
    assert.equal(continuity.readAll('a'), []);
    await openParty(t, A, toCallee);
  });

  it('holds at most 500 parties in a flood, and keeps those who are talking', async (t) => {
    const { clock, continuity, offer, caller, callee, toCaller, toCallee } = await connect(t);
    for (let index = 0; index < 600; index += 1) {
      offer({ address: '127.89.0.9', port: 2000 + 2 * index }, callee, String(index));
      await clock.advance(1);
      if (index % 200 === 0) await pass(caller, toCallee, callee, RTP);
    }
    assert.is(continuity.readAll('a').length, 500);
    assert.equal(await pass(callee, toCaller, caller, RTP), [RTP, toCallee]);
  });
});
