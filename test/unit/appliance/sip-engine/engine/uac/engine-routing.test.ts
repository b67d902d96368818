/** Tests where messages are sent and which local addresses they carry (RFC 3261 8, 12, 18; RFC 3581). */
import { assert, spec } from '#test/support/spec.js';
import { answered, calling, connected, clearReceived, ringing, stage } from '../bench-calls.js';
import {
  ADDRESS_A,
  ADDRESS_B,
  EngineBench,
  TRANSACTION_TIMEOUT_MS,
  SDP,
  type Sent,
} from '../engine-bench.js';
import type { VirtualPhone } from '../virtual-phone.js';
import type { SipMessage } from '#appliance/sip-engine/message/sip-message.js';

function lastSent(bench: EngineBench): Sent {
  const sent = bench.sent.at(-1);
  if (sent === undefined) throw new Error('nothing was sent');
  return sent;
}

function destinationOf({ flow }: Sent): string {
  return `${flow.protocol} ${flow.remoteAddress}:${String(flow.remotePort)}`;
}

function values(message: SipMessage, name: string): string[] {
  return message.headerAll(name);
}

const P1 = '<sip:p1.example;lr>';
const P2 = '<sip:p2.example;lr>';

function withProxies(bench: EngineBench): void {
  bench.hosts.set('p1.example', [{ protocol: 'udp', address: '10.77.2.1', port: 5060 }]);
  bench.hosts.set('p2.example', [{ protocol: 'udp', address: '10.77.2.2', port: 5060 }]);
}

spec('dialog route set', (it) => {
  it('uses Record-Route in order as UAS and echoes it in responses (12.1.1)', () => {
    const on = stage();
    withProxies(on.bench);
    const { bench, app, phone, dialogId } = answered(on, { headers: { 'Record-Route': [P1, P2] } });
    assert.equal(values(phone.last('200 INVITE'), 'Record-Route'), [P1, P2]);
    app.requestInDialog(dialogId, 'INFO');
    const sent = lastSent(bench);
    assert.equal(values(sent.message, 'Route'), [P1, P2]);
    assert.is(sent.message.requestUri, 'sip:alice@10.77.1.50:5060');
    assert.is(destinationOf(sent), 'udp 10.77.2.1:5060');
  });

  it("uses the 2xx's Record-Route in reverse as UAC (12.1.2)", () => {
    const on = stage();
    withProxies(on.bench);
    const { bench, app, invite, call } = calling(on);
    call.respond(invite, 200, { headers: { 'Record-Route': [P1, P2] }, body: SDP });
    const { dialogId } = app.last('200 INVITE');
    app.requestInDialog(dialogId, 'ACK');
    const ack = lastSent(bench);
    assert.equal(values(ack.message, 'Route'), [P2, P1]);
    assert.is(destinationOf(ack), 'udp 10.77.2.2:5060');
    app.requestInDialog(dialogId, 'BYE');
    assert.equal(values(lastSent(bench).message, 'Route'), [P2, P1]);
  });

  it('splits several addresses in one header line', () => {
    const on = stage();
    withProxies(on.bench);
    const { bench, app, dialogId } = answered(on, { headers: { 'Record-Route': `${P1}, ${P2}` } });
    app.requestInDialog(dialogId, 'INFO');
    assert.equal(lastSent(bench).message.headerList('Route'), [P1, P2]);
  });

  it('puts a strict router in the Request-URI and the target last (12.2.1.1)', () => {
    const on = stage();
    withProxies(on.bench);
    const { bench, app, dialogId } = answered(on, { headers: { 'Record-Route': ['<sip:p1.example>', P2] } });
    app.requestInDialog(dialogId, 'INFO');
    const sent = lastSent(bench);
    assert.is(sent.message.requestUri, 'sip:p1.example');
    assert.equal(values(sent.message, 'Route'), [P2, '<sip:alice@10.77.1.50:5060>']);
    assert.is(destinationOf(sent), 'udp 10.77.2.1:5060');
  });

  it('takes the route set from the 2xx, not the 180 (13.2.2.4)', () => {
    const on = stage();
    withProxies(on.bench);
    const { bench, app, invite, call } = calling(on);
    call.respond(invite, 180, { headers: { 'Record-Route': P1 } });
    call.respond(invite, 200, { headers: { 'Record-Route': P2 }, body: SDP });
    app.requestInDialog(app.last('200 INVITE').dialogId, 'ACK');
    assert.equal(values(lastSent(bench).message, 'Route'), [P2]);
  });

  it("takes an early dialog's route set from the response that created it (12.1.2)", () => {
    const on = stage();
    withProxies(on.bench);
    const { bench, app, invite, call } = calling(on);
    call.respond(invite, 183, { headers: { 'Record-Route': P1, Require: '100rel', RSeq: '1' } });
    call.respond(invite, 180);
    const { dialogId } = app.last('183 INVITE');
    app.requestInDialog(dialogId, 'PRACK', { RAck: `1 ${String(invite.cseq.number)} INVITE` });
    assert.equal(values(lastSent(bench).message, 'Route'), [P1]);
  });

  it('updates the target but not the route set on a re-INVITE (12.2.2)', () => {
    const on = stage();
    withProxies(on.bench);
    const { bench, app, phone, call, dialogId } = answered(on, { headers: { 'Record-Route': P1 } });
    const contact = '<sip:alice@10.77.1.99:5062>';
    call.request('INVITE', { body: SDP, contact, headers: { 'Record-Route': P2 } });
    app.answer('INVITE', 200, {}, SDP);
    call.ack(phone.last('200 INVITE'));
    app.requestInDialog(dialogId, 'INFO');
    const sent = lastSent(bench);
    assert.equal(values(sent.message, 'Route'), [P1]);
    assert.is(sent.message.requestUri, 'sip:alice@10.77.1.99:5062');
  });

  it('resolves a host name once and sends when the lookup completes', async () => {
    const { bench, app, call, dialogId } = answered();
    bench.hosts.set('desk.example', Promise.resolve([{ protocol: 'udp', address: '10.77.3.3', port: 5070 }]));
    call.request('UPDATE', { contact: '<sip:alice@desk.example;transport=udp>' });
    app.answer('UPDATE', 200);
    app.requestInDialog(dialogId, 'INFO');
    await bench.settle();
    assert.is(destinationOf(lastSent(bench)), 'udp 10.77.3.3:5070');
    bench.hosts.clear();
    app.requestInDialog(dialogId, 'INFO');
    assert.is(destinationOf(lastSent(bench)), 'udp 10.77.3.3:5070');
  });

  it('reports an unresolvable route and keeps the dialog', () => {
    const on = stage();
    const { bench, app, dialogId } = answered(on, {
      headers: { 'Record-Route': '<sip:nowhere.example;lr>' },
    });
    app.requestInDialog(dialogId, 'INFO');
    assert.is(app.take(), 'NOK requested protocol/transport not available');
    assert.is(bench.engine.counts().dialogs.uas, 1);
  });

  it('reports the end of a call to the application even if the route is unresolvable', async () => {
    const on = stage();
    const timer = { Supported: 'timer', 'Session-Expires': '200;refresher=uac' };
    const headers = { 'Record-Route': '<sip:nowhere.example;lr>', ...timer };
    const { bench, app } = answered(on, { headers });
    await bench.advance(200_000);
    assert.is(app.take(), 'unsolicited BYE');
    assert.is(bench.engine.counts().dialogs.uas, 0);
  });
});

spec('phone behind NAT', (it) => {
  const NATED = '<sip:alice@192.168.1.7:5062>';

  it('sends requests to the source address of its INVITE', () => {
    const { bench, app, dialogId } = answered(stage(), { contact: NATED });
    app.requestInDialog(dialogId, 'INFO');
    assert.is(destinationOf(lastSent(bench)), 'udp 10.77.1.50:5060');
    assert.is(lastSent(bench).message.requestUri, 'sip:alice@192.168.1.7:5062');
  });

  it('follows a Record-Route if there is one', () => {
    const on = stage();
    withProxies(on.bench);
    const { bench, app, dialogId } = answered(on, { contact: NATED, headers: { 'Record-Route': P1 } });
    app.requestInDialog(dialogId, 'INFO');
    assert.is(destinationOf(lastSent(bench)), 'udp 10.77.2.1:5060');
  });

  it('uses the Contact when NAT detection is disabled', () => {
    const { bench, app, dialogId } = answered(stage({ settings: { natDetection: false } }), {
      contact: NATED,
    });
    app.requestInDialog(dialogId, 'INFO');
    assert.is(destinationOf(lastSent(bench)), 'udp 192.168.1.7:5062');
  });

  it('sends requests to the source address of its 200 in an outgoing call', () => {
    const { bench, app, invite, call } = calling();
    call.respond(invite, 200, { contact: NATED, body: SDP });
    const { dialogId } = app.last('200 INVITE');
    app.requestInDialog(dialogId, 'ACK');
    assert.is(destinationOf(lastSent(bench)), 'udp 10.77.1.50:5060');
  });
});

spec('response routing', (it) => {
  const options = (via: string): string => {
    const bench = new EngineBench();
    const phone = bench.phone('alice', 50, { remotePort: 40_000 });
    phone.call().request('OPTIONS', { via });
    return destinationOf(lastSent(bench));
  };

  it('sends to the source port with rport (RFC 3581 4)', () => {
    assert.is(options('SIP/2.0/UDP 10.77.1.50:5060;branch=z9hG4bKx;rport'), 'udp 10.77.1.50:40000');
  });

  it('sends to the Via port without rport (18.2.2)', () => {
    assert.is(options('SIP/2.0/UDP 10.77.1.50:5066;branch=z9hG4bKx'), 'udp 10.77.1.50:5066');
    assert.is(options('SIP/2.0/UDP 10.77.1.50;branch=z9hG4bKx'), 'udp 10.77.1.50:5060');
  });

  it('sends to the source address, not the one in the Via (18.2.1)', () => {
    assert.is(options('SIP/2.0/UDP 198.51.100.9:5066;branch=z9hG4bKx'), 'udp 10.77.1.50:5066');
    assert.is(
      options('SIP/2.0/UDP host.example:5066;branch=z9hG4bKx;received=198.51.100.9'),
      'udp 10.77.1.50:5066',
    );
  });

  it('sends to maddr if the Via has one (18.2.2)', () => {
    assert.is(options('SIP/2.0/UDP 10.77.1.50:5066;branch=z9hG4bKx;maddr=10.77.1.70'), 'udp 10.77.1.70:5066');
  });

  it('adds received and rport to the Via', () => {
    const bench = new EngineBench();
    const phone = bench.phone('alice', 50, { remotePort: 40_000 });
    phone.call().request('OPTIONS', { via: 'SIP/2.0/UDP 192.168.1.7:5062;branch=z9hG4bKx;rport' });
    const { via } = lastSent(bench).message;
    assert.is(via.host, '192.168.1.7');
    assert.is(via.received, '10.77.1.50');
    assert.is(via.rport, 40_000);
  });

  it("responds on the request's TCP connection", () => {
    const bench = new EngineBench();
    const phone = bench.phone('alice', 50, { protocol: 'tcp', connectionId: 7, remotePort: 41_234 });
    phone.call().request('OPTIONS');
    assert.is(lastSent(bench).flow.connectionId, 7);
  });

  it('answers a malformed request with 400 and ignores a malformed response or ACK', () => {
    const bench = new EngineBench();
    const phone = bench.phone('alice', 50);
    const call = phone.call();
    call.request('OPTIONS', { headers: { 'Max-Forwards': 'many' } });
    assert.is(phone.take(), '400 OPTIONS');
    call.request('ACK', { headers: { Expires: 'never' } });
    phone.send('SIP/2.0 200 OK\r\nrubbish\r\n\r\n');
    phone.send('\r\n\r\n');
    assert.is(phone.take(), '');
  });
});

spec('request on a connection that closes', (it) => {
  const on = () => {
    const bench = new EngineBench();
    const app = bench.application();
    const flow = { protocol: 'tcp', connectionId: 7, remotePort: 41_234 } as const;
    const phone = bench.phone('alice', 50, flow);
    const call = phone.call();
    call.invite();
    app.answer('INVITE', 200, {}, SDP);
    call.ack(phone.last('200 INVITE'));
    const { dialogId } = app.last('ACK');
    phone.take();
    app.take();
    const close = (): void => {
      bench.connections.delete(7);
      bench.engine.onConnectionClosed(phone.flow);
    };
    return { bench, app, phone, call, dialogId, close };
  };

  it("uses the connection of the phone's next in-dialog request", () => {
    const { bench, app, phone, call, dialogId, close } = on();
    close();
    bench.connections.add(8);
    phone.flow = { ...phone.flow, connectionId: 8, remotePort: 42_000 };
    call.request('INFO');
    app.requestInDialog(dialogId, 'BYE');
    assert.is(lastSent(bench).flow.connectionId, 8);
  });

  it('resends to the Contact transparently to the application', async () => {
    const { bench, app, phone, call, dialogId, close } = on();
    app.requestInDialog(dialogId, 'BYE');
    const first = lastSent(bench);
    assert.is(first.flow.connectionId, 7);
    close();
    const again = lastSent(bench);
    assert.is(again.flow.connectionId, undefined);
    assert.is(again.message.cseq.number, first.message.cseq.number);
    assert.is.not(again.message.via.branch, first.message.via.branch);
    phone.flow = again.flow;
    call.respond(again.message, 200);
    await bench.advance(40_000);
    assert.is(app.take(), 'sent BYE, 200 BYE');
    assert.is(bench.engine.counts().transactions.transactions, 0);
  });

  it('restarts the timeout when it resends', async () => {
    const { bench, app, dialogId, close } = on();
    app.requestInDialog(dialogId, 'BYE');
    await bench.advance(2000);
    close();
    await bench.advance(31_000);
    assert.is(app.take(), 'sent BYE');
    await bench.advance(2000);
    assert.is(app.take(), '408 BYE');
  });

  it('does not resend after a provisional response', () => {
    const { bench, app, call, dialogId, close } = on();
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    call.respond(lastSent(bench).message, 100, { toTag: '' });
    const count = bench.sent.length;
    close();
    assert.is(bench.sent.length, count);
  });
});

spec('request that exceeds the MTU', (it) => {
  const LONG = `v=0\r\n${'a=x:'.padEnd(1400, 'y')}\r\n`;
  const on = () => {
    const all = stage({ settings: { mtu: 1300 } });
    const tcp = all.bench.phone('alice', 50, { protocol: 'tcp' });
    return { ...all, tcp };
  };

  it('switches to TCP and updates the Via (18.1.1)', () => {
    const { app, phone, tcp } = on();
    app.request('INVITE sip:alice@10.77.1.50', {}, LONG);
    assert.is(phone.take(), '');
    assert.is(tcp.take(), 'INVITE');
    assert.is(tcp.last('INVITE').via.transport, 'TCP');
  });

  it('falls back to UDP transparently to the application if TCP fails (18.1.1)', () => {
    const { bench, app, phone } = on();
    bench.isDown = ({ protocol }) => protocol === 'tcp';
    app.request('INVITE sip:alice@10.77.1.50', {}, LONG);
    assert.is(phone.take(), 'INVITE');
    assert.is(phone.last('INVITE').via.transport, 'UDP');
    assert.is(app.take(), 'sent INVITE');
    const invite = phone.last('INVITE');
    phone.call(invite).respond(invite, 486);
    assert.is(app.take(), '486 INVITE');
  });

  it('stays on UDP if the URI requires it or the request fits', () => {
    const { app, phone, tcp } = on();
    app.request('INVITE sip:alice@10.77.1.50;transport=udp', {}, LONG);
    app.request('INVITE sip:alice@10.77.1.50', {}, SDP);
    assert.is(phone.take(), 'INVITE, INVITE');
    assert.is(tcp.take(), '');
  });

  it('switches to TCP in a dialog as well', () => {
    const { bench, app, tcp, phone } = on();
    const { dialogId } = connected({ bench, app, phone });
    app.requestInDialog(dialogId, 'INVITE', {}, LONG);
    assert.is(tcp.take(), 'INVITE');
  });
});

spec('phone registered over TCP', (it) => {
  const registered = (connectionId = 7) => {
    const bench = new EngineBench();
    const app = bench.application({ routes: ['register', 'invite'] });
    const phone = bench.phone('tina', 80, { protocol: 'tcp', connectionId, remotePort: 41_234 });
    const contact = '<sip:tina@10.77.1.80:5060;transport=tcp>';
    phone.call().request('REGISTER', { contact, headers: { Expires: '300' } });
    app.answer('REGISTER', 200, { Contact: `${contact};expires=300` });
    clearReceived({ bench, app, phone });
    return { bench, app, phone, contact };
  };
  /** Sets up an established call placed by the registered phone. */
  const inCall = () => {
    const { bench, app, phone, contact } = registered();
    const call = phone.call();
    call.invite({ contact });
    app.answer('INVITE', 200, {}, SDP);
    call.ack(phone.last('200 INVITE'));
    return { bench, app, phone, contact, call, dialogId: app.last('ACK').dialogId };
  };
  const URI = 'sip:tina@10.77.1.80:5060;transport=tcp';

  it('is called over that connection regardless of its Contact port', () => {
    const { bench, app } = registered();
    app.request(`INVITE ${URI}`, {}, SDP);
    assert.is(lastSent(bench).flow.connectionId, 7);
    assert.is(lastSent(bench).flow.remotePort, 41_234);
  });

  it('is called at its Contact after the connection closes', () => {
    const { bench, app, phone } = registered();
    bench.connections.delete(7);
    bench.engine.onConnectionClosed(phone.flow);
    assert.is(bench.engine.counts().bindings, 0);
    app.request(`INVITE ${URI}`, {}, SDP);
    assert.is(destinationOf(lastSent(bench)), 'tcp 10.77.1.80:5060');
  });

  it('keeps its binding for a grace period, because many phones refresh at the last moment', async () => {
    const { bench, app } = registered();
    await bench.advance(310_000);
    app.request(`INVITE ${URI}`, {}, SDP);
    assert.is(lastSent(bench).flow.connectionId, 7);
  });

  it('is not called over that connection after the grace period', async () => {
    const { bench, app } = registered();
    await bench.advance(316_000);
    app.request(`INVITE ${URI}`, {}, SDP);
    assert.is(lastSent(bench).flow.connectionId, undefined);
  });

  it('unregisters with Expires 0', () => {
    const { bench, app, phone, contact } = registered();
    phone.call().request('REGISTER', { contact, headers: { Expires: '0' } });
    app.answer('REGISTER', 200);
    assert.is(bench.engine.counts().bindings, 0);
  });

  it('removes all bindings with Contact * and Expires 0 (10.2.2)', () => {
    const { bench, app, phone } = registered();
    phone.call().request('REGISTER', { contact: '*', headers: { Expires: '0' } });
    app.answer('REGISTER', 200);
    assert.is(bench.engine.counts().bindings, 0);
  });

  it('gets no binding if the application rejects the REGISTER', () => {
    const bench = new EngineBench();
    const app = bench.application({ routes: ['register'] });
    const phone = bench.phone('tina', 80, { protocol: 'tcp', connectionId: 7 });
    phone.call().request('REGISTER', { headers: { Expires: '300' } });
    app.answer('REGISTER', 403);
    assert.is(bench.engine.counts().bindings, 0);
  });

  it('fails a pending request with 503 immediately when its only connection closes', () => {
    const { bench, app, phone, contact, call, dialogId } = inCall();
    app.take();
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    bench.connections.delete(7);
    bench.engine.onConnectionClosed(phone.flow);
    assert.is(app.take(), 'sent INVITE, 503 INVITE');
    assert.is(bench.engine.counts().clientRequests, 0);
    // The re-INVITE did arrive: the phone answers on its next connection and would hang up without an ACK.
    bench.connections.add(8);
    const again = bench.phone('tina', 80, { protocol: 'tcp', connectionId: 8, remotePort: 42_000 });
    again.call().request('REGISTER', { contact, headers: { Expires: '300' } });
    app.answer('REGISTER', 200, { Contact: `${contact};expires=300` });
    again.take();
    again.call(phone.last('INVITE')).respond(phone.last('INVITE'), 200, { body: SDP, toTag: call.localTag });
    assert.is(again.take(), 'ACK');
  });

  it('receives in-dialog requests on its new connection after the old one closes', () => {
    const { bench, app, phone, contact, dialogId } = inCall();
    app.requestInDialog(dialogId, 'INFO');
    assert.is(lastSent(bench).flow.connectionId, 7);
    bench.connections.delete(7);
    bench.engine.onConnectionClosed(phone.flow);
    const again = bench.phone('tina', 80, { protocol: 'tcp', connectionId: 8, remotePort: 42_000 });
    again.call().request('REGISTER', { contact, headers: { Expires: '300' } });
    app.answer('REGISTER', 200, { Contact: `${contact};expires=300` });
    app.requestInDialog(dialogId, 'INFO');
    assert.is(lastSent(bench).flow.connectionId, 8);
  });

  it('receives in-dialog requests on the connection of its newest registration while the old one looks open', () => {
    const { bench, app, contact, dialogId } = inCall();
    const again = bench.phone('tina', 80, { protocol: 'tcp', connectionId: 8, remotePort: 42_000 });
    again.call().request('REGISTER', { contact, headers: { Expires: '300' } });
    app.answer('REGISTER', 200, { Contact: `${contact};expires=300` });
    app.requestInDialog(dialogId, 'INFO');
    assert.is(lastSent(bench).flow.connectionId, 8);
  });

  it('receives the BYE on its next connection if it has none when the call ends', async () => {
    const { bench, app, phone, contact, dialogId } = inCall();
    bench.connections.delete(7);
    bench.engine.onConnectionClosed(phone.flow);
    bench.isDown = ({ connectionId }) => connectionId === undefined;
    app.requestInDialog(dialogId, 'BYE');
    await bench.advance(5000);
    const again = bench.phone('tina', 80, { protocol: 'tcp', connectionId: 8, remotePort: 42_000 });
    again.call().request('REGISTER', { contact, headers: { Expires: '300' } });
    app.answer('REGISTER', 200, { Contact: `${contact};expires=300` });
    again.take();
    await bench.advance(TRANSACTION_TIMEOUT_MS);
    assert.is(again.take(), 'BYE');
  });

  it("is reached on its new connection even if its new Contact names that connection's port", () => {
    const { bench, app, phone, dialogId } = inCall();
    bench.connections.delete(7);
    bench.engine.onConnectionClosed(phone.flow);
    const again = bench.phone('tina', 80, { protocol: 'tcp', connectionId: 8, remotePort: 42_000 });
    again.call().request('REGISTER', { headers: { Expires: '300' } });
    app.answer('REGISTER', 200, { Contact: `${again.contact};expires=300` });
    app.requestInDialog(dialogId, 'BYE');
    assert.is(lastSent(bench).flow.connectionId, 8);
  });
});

spec('TLS server name verification', (it) => {
  const called = (uri: string) => {
    const bench = new EngineBench({ hasTls: true });
    const address = '10.77.9.9';
    bench.hosts.set('sip.carrier.example', [{ protocol: 'tls', address, port: 5061 }]);
    const server = bench.phone('carrier', 9, {
      protocol: 'tls',
      connectionId: 7,
      remoteAddress: address,
      remotePort: 5061,
      serverName: 'sip.carrier.example',
    });
    const app = bench.application();
    app.request(`INVITE ${uri}`, {}, SDP);
    return { bench, app, server };
  };

  it('verifies the host name, or the address if the URI has no name', () => {
    const nameFor = (uri: string) => lastSent(called(uri).bench).flow.serverName;
    assert.is(nameFor('sip:120@sip.carrier.example;transport=tls'), 'sip.carrier.example');
    assert.is(nameFor('sip:120@10.77.9.9;transport=tls'), undefined);
  });

  it("keeps the host name when a challenged request is resent to the server's address (RFC 5922 4)", () => {
    const uri = 'sip:120@sip.carrier.example;transport=tls';
    const nameAt = (nextHop: string): string | undefined => {
      const { bench, app } = called(uri);
      app.request(`INVITE ${uri}`, {}, SDP, `${nextHop};transport=tls`);
      return lastSent(bench).flow.serverName;
    };
    assert.is(nameAt('sip:10.77.9.9:5061'), 'sip.carrier.example');
    // A different endpoint must present a certificate for its own address.
    assert.is(nameAt('sip:10.77.9.9:5062'), undefined);
    assert.is(nameAt('sip:10.77.9.8:5061'), undefined);
  });

  it("keeps the host name when the server's Record-Route contains its address", () => {
    const { bench, app, server } = called('sip:120@sip.carrier.example;transport=tls');
    const invite = server.last('INVITE');
    const headers = { 'Record-Route': '<sip:10.77.9.9:5061;transport=tls;lr>' };
    server.call(invite).respond(invite, 200, { headers, body: SDP });
    app.requestInDialog(app.last('200 INVITE').dialogId, 'ACK');
    assert.equal(
      [lastSent(bench).message.method, lastSent(bench).flow.serverName],
      ['ACK', 'sip.carrier.example'],
    );
  });
});

spec('Contact ownership', (it) => {
  const CARRIER = '<sip:120@10.77.9.9:5060>';
  const COLLEAGUE = '<sip:bob@192.168.1.7:5060>';
  const on = () => {
    const users = new Map<string, string>();
    const reported: string[] = [];
    const bench = new EngineBench({
      onForeignContact: (user, address) => reported.push(`${user} ${address}`),
      settings: { peers: ['10.77.9.9', 'sip.carrier.example'] },
      identify: ({ from }) => users.get(from.uri) ?? /sip:(\w+)@/.exec(from.uri)?.[1],
    });
    const app = bench.application({ routes: ['register', 'invite'] });
    const register = (phone: VirtualPhone, contact: string, instance = ''): string => {
      phone.call().request('REGISTER', { contact: contact + instance, headers: { Expires: '300' } });
      if (app.take() !== '') app.answer('REGISTER', 200);
      return phone.take();
    };
    const calledAt = (contact: string): string => {
      app.request(`INVITE ${contact.slice(1, -1)}`, {}, SDP);
      return destinationOf(lastSent(bench));
    };
    return { bench, reported, app, users, register, calledAt };
  };

  it("rejects a Contact at a carrier's host and keeps routing calls to the carrier", () => {
    const { bench, app, register, calledAt } = on();
    const mallory = bench.phone('mallory', 66);
    assert.is(register(mallory, CARRIER), '403 REGISTER');
    assert.is(register(mallory, '<sip:120@SIP.carrier.example>'), '403 REGISTER');
    assert.is(app.take(), '');
    assert.is(calledAt(CARRIER), 'udp 10.77.9.9:5060');
  });

  it("rejects another user's Contact while it is registered, regardless of port and instance", async () => {
    const { bench, register, calledAt } = on();
    const instance = ';+sip.instance="<urn:uuid:1>"';
    assert.is(register(bench.phone('bob', 50), COLLEAGUE, instance), '200 REGISTER');
    const mallory = bench.phone('mallory', 66);
    assert.is(register(mallory, COLLEAGUE, instance), '403 REGISTER');
    assert.is(register(mallory, '<sip:bob@192.168.1.7:5099>'), '403 REGISTER');
    assert.is(register(mallory, '<sip:bob@10.77.1.66:5060>', instance), '200 REGISTER');
    assert.is(calledAt(COLLEAGUE), 'udp 10.77.1.50:5060');
    await bench.advance(316_000);
    assert.is(register(mallory, COLLEAGUE), '200 REGISTER');
  });

  it('reports the phone whose Contact it has rejected, for the Phones page', () => {
    const { bench, register, reported } = on();
    register(bench.phone('bob', 50), COLLEAGUE);
    register(bench.phone('carol', 66), COLLEAGUE);
    assert.equal(reported, ['carol 10.77.1.66']);
  });

  it('lets a phone keep its Contact after it is assigned to another seat', () => {
    const { bench, users, register } = on();
    const instance = ';+sip.instance="<urn:uuid:1>"';
    const phone = bench.phone('bob', 50);
    assert.is(register(phone, COLLEAGUE, instance), '200 REGISTER');
    users.set('sip:bob@hospital.example', 'carol');
    assert.is(register(phone, COLLEAGUE, instance), '200 REGISTER');
    users.set('sip:bob@hospital.example', 'dave');
    phone.flow = { ...phone.flow, remotePort: 40_000 };
    bench.attachPhone(phone, 'udp', phone.flow.remoteAddress, 40_000);
    assert.is(register(phone, COLLEAGUE, instance), '200 REGISTER');
  });

  it("prefers the phone at the Contact's address over an earlier claim from elsewhere", () => {
    const { bench, register, calledAt } = on();
    const alice = bench.phone('alice', 50);
    assert.is(register(bench.phone('mallory', 66), alice.contact), '200 REGISTER');
    assert.is(register(alice, alice.contact), '200 REGISTER');
    assert.is(calledAt(alice.contact), 'udp 10.77.1.50:5060');
  });
});

spec('phone registered over UDP', (it) => {
  const invited = (contact: string): string => {
    const bench = new EngineBench();
    const app = bench.application({ routes: ['register', 'invite'] });
    const phone = bench.phone('tina', 80, { remotePort: 49_152 });
    phone.call().request('REGISTER', { contact: `<${contact}>`, headers: { Expires: '300' } });
    app.answer('REGISTER', 200, { Contact: `<${contact}>;expires=300` });
    app.request(`INVITE ${contact}`, {}, SDP);
    return destinationOf(lastSent(bench));
  };

  it('is called at its Contact port regardless of its source port (18.1.1)', () => {
    assert.is(invited('sip:tina@10.77.1.80'), 'udp 10.77.1.80:5060');
    assert.is(invited('sip:tina@10.77.1.80:5062'), 'udp 10.77.1.80:5062');
  });

  it('is called at its source address if its Contact names another host, as behind NAT', () => {
    assert.is(invited('sip:tina@192.168.1.7:5062'), 'udp 10.77.1.80:49152');
  });
});

spec('local identity', (it) => {
  it('uses a sips Contact if the Request-URI was sips (12.1.1)', () => {
    const contactFor = (target: string): string => {
      const bench = new EngineBench();
      const app = bench.application();
      const phone = bench.phone('tina', 80, { protocol: 'tls', connectionId: 7, localPort: 5061 });
      phone.call().invite({ uri: target });
      app.answer('INVITE', 200, {}, SDP);
      return phone.last('200 INVITE').header('Contact') ?? '';
    };
    assert.is(contactFor('sips:100@10.77.0.11'), '<sips:10.77.0.11:5061>');
    assert.is(contactFor('sip:100@10.77.0.11'), '<sip:10.77.0.11:5061;transport=tls>');
  });

  it('uses the called service address for Via, Contact and source throughout the dialog', () => {
    const bench = new EngineBench();
    const app = bench.application();
    const phone = bench.phone('alice', 50, { localAddress: ADDRESS_B });
    const { dialogId } = answered({ bench, app, phone });
    assert.is(phone.last('200 INVITE').header('Contact'), `<sip:${ADDRESS_B}:5060>`);
    assert.ok((phone.last('200 INVITE').to.tag ?? '').startsWith('b-'));
    app.requestInDialog(dialogId, 'INVITE', {}, SDP);
    const sent = lastSent(bench);
    assert.is(sent.flow.localAddress, ADDRESS_B);
    assert.is(sent.message.via.host, ADDRESS_B);
    assert.is(sent.message.header('Contact'), `<sip:${ADDRESS_B}:5060>`);
  });

  it('uses the preferred address for new requests and prefixes their tags with its ID', () => {
    const { bench, invite } = calling();
    assert.is(lastSent(bench).flow.localAddress, ADDRESS_A);
    assert.ok((invite.from.tag ?? '').startsWith('a-'));
    assert.ok((invite.via.branch ?? '').includes('a'));
    assert.ok(!invite.callId.includes(ADDRESS_A));
  });

  it('replaces localhost only in From, To, Contact and P-Asserted-Identity', () => {
    const { app, phone } = stage();
    const headers = {
      From: '"Desk" <sip:100@localhost>',
      Contact: '<sip:100@localhost:9999>',
      'P-Asserted-Identity': '<sip:100@localhost>',
      'X-Where': 'sip:100@localhost',
    };
    app.request('INVITE sip:alice@10.77.1.50', headers, SDP);
    const invite = phone.last('INVITE');
    assert.ok((invite.header('From') ?? '').startsWith(`"Desk" <sip:100@${ADDRESS_A}:5060>;tag=`));
    assert.is(invite.header('Contact'), `<sip:100@${ADDRESS_A}:5060>`);
    assert.is(invite.header('P-Asserted-Identity'), `<sip:100@${ADDRESS_A}:5060>`);
    assert.is(invite.header('X-Where'), 'sip:100@localhost');
  });

  it('supplies default From, Contact and To headers', () => {
    const { app, phone } = stage();
    app.request('INVITE sip:alice@10.77.1.50', {}, SDP);
    const invite = phone.last('INVITE');
    assert.ok((invite.header('From') ?? '').startsWith(`<sip:${ADDRESS_A}:5060>;tag=`));
    assert.is(invite.header('To'), '<sip:alice@10.77.1.50>');
    assert.is(invite.header('Contact'), `<sip:${ADDRESS_A}:5060>`);
    app.request('OPTIONS sip:alice@10.77.1.50');
    assert.is(phone.last('OPTIONS').header('Contact'), undefined);
  });

  it('uses the Contact and the first To tag that the application supplies', () => {
    const { app, phone, call } = ringing();
    app.answer('INVITE', 180, { To: '<sip:100@10.77.0.11>;tag=chosen', Contact: '<sip:desk@10.77.0.11>' });
    assert.is(phone.last('180 INVITE').to.tag, 'chosen');
    assert.is(phone.last('180 INVITE').header('Contact'), '<sip:desk@10.77.0.11>');
    app.answer('INVITE', 200, { To: '<sip:100@10.77.0.11>;tag=other' }, SDP);
    assert.is(phone.last('200 INVITE').to.tag, 'chosen');
    call.ack(phone.last('200 INVITE'));
    assert.ok(app.take().endsWith('ACK'));
  });
});

spec('headers from applications', (it) => {
  it('drops headers that the engine controls', () => {
    const { app, phone } = stage();
    const forbidden = {
      Via: 'SIP/2.0/UDP evil.example',
      Route: '<sip:evil.example;lr>',
      'Record-Route': '<sip:evil.example;lr>',
      RSeq: '9',
      'Content-Length': '1',
      'X-Ours': 'stays',
    };
    app.request('INVITE sip:alice@10.77.1.50', forbidden, SDP);
    const invite = phone.last('INVITE');
    assert.is(invite.vias.length, 1);
    assert.is(invite.via.host, ADDRESS_A);
    for (const name of ['Route', 'Record-Route', 'RSeq']) assert.is(invite.header(name), undefined);
    assert.is(invite.body.toString(), SDP);
    assert.is(invite.header('X-Ours'), 'stays');
  });

  it('prevents header injection through any kind of line break', () => {
    const { app, phone } = stage();
    const headers = { Subject: 'a\rX-Evil: 1', 'X-Name': 'b\nX-Evil: 2', 'X-Nul': 'c\0d' };
    app.request('INVITE sip:alice@10.77.1.50', headers, SDP);
    const invite = phone.last('INVITE');
    assert.is(invite.header('X-Evil'), undefined);
    assert.is(invite.header('Subject'), 'a X-Evil: 1');
    assert.is(invite.header('X-Name'), 'b X-Evil: 2');
    assert.is(invite.header('X-Nul'), 'c d');
  });

  it('prevents injection through the status line or the request line', () => {
    const { app, phone } = ringing();
    app.command(`sip|${app.last('INVITE').transactionId}|`, 'SIP/2.0 486 Busy\nX-Evil: 1\r\n');
    assert.is(phone.last('486 INVITE').header('X-Evil'), undefined);
    app.request('INVITE sip:alice@10.77.1.50\nX-Evil:1', {}, SDP);
    assert.ok(app.take().includes('NOK invalid request-uri'));
  });

  it('skips headers with invalid names', () => {
    const { app, phone } = stage();
    app.request('INVITE sip:alice@10.77.1.50', { 'Bad Name': 'x', 'X-Good': 'y' }, SDP);
    assert.is(phone.last('INVITE').header('X-Good'), 'y');
    assert.ok(!(phone.last('INVITE').header('Bad Name') ?? '').includes('x'));
  });

  it('passes non-ASCII text as UTF-8 in both directions', () => {
    const { app, phone } = ringing(stage(), { headers: { Subject: 'Grüße' } });
    assert.ok(app.last('INVITE').sipText.includes(Buffer.from('Grüße').toString('latin1')));
    app.answer('INVITE', 486, { 'X-Name': 'Jürgen' });
    assert.is(phone.last('486 INVITE').header('X-Name'), Buffer.from('Jürgen').toString('latin1'));
  });
});

spec('outbound proxy', (it) => {
  it('sends to the proxy named in the command and keeps the Request-URI', () => {
    const { bench, app } = stage();
    app.request('INVITE sip:alice@example.com', {}, SDP, 'sip:10.77.2.9');
    assert.is(destinationOf(lastSent(bench)), 'udp 10.77.2.9:5060');
    assert.is(lastSent(bench).message.requestUri, 'sip:alice@example.com');
  });

  it('sends new requests to the configured proxy', () => {
    const { bench, app } = stage({ settings: { outboundProxy: 'sip:10.77.2.9' } });
    app.request('INVITE sip:alice@example.com', {}, SDP);
    assert.is(destinationOf(lastSent(bench)), 'udp 10.77.2.9:5060');
  });
});

spec('host name with several addresses (RFC 3263 4.3)', (it) => {
  const on = () => {
    const all = stage();
    const [first, second] = [all.bench.phone('first', 91), all.bench.phone('second', 92)];
    const target = { protocol: 'udp', port: 5060 } as const;
    const addresses = [first, second].map(({ flow }) => ({ ...target, address: flow.remoteAddress }));
    all.bench.hosts.set('carrier.example', addresses);
    const request = (method: string): void => {
      all.app.request(`${method} sip:120@carrier.example`, {}, method === 'INVITE' ? SDP : '');
      all.app.take();
    };
    return { ...all, first, second, request };
  };

  it('fails over when the first address is silent, and cancels it if it rings later', async () => {
    const { bench, app, first, second, request } = on();
    request('INVITE');
    await bench.advance(1400);
    assert.is(second.take(), '');
    await bench.advance(200);
    const invite = second.last('INVITE');
    assert.is(invite.callId, first.last('INVITE').callId);
    second.call(invite).respond(invite, 180);
    first.take();
    first.call(first.last('INVITE')).respond(first.last('INVITE'), 180);
    assert.is(first.take(), 'CANCEL');
    first.call(first.last('INVITE')).respond(first.last('INVITE'), 487);
    second.call(invite).respond(invite, 200, { body: SDP });
    assert.is(app.take(), '180 INVITE, 200 INVITE');
    await bench.advance(TRANSACTION_TIMEOUT_MS);
    assert.not.ok(app.take().includes('408'));
  });

  it('sends ACK and BYE if the first address answers late', async () => {
    const { bench, app, first, request } = on();
    request('INVITE');
    await bench.advance(1600);
    first.take();
    first.call(first.last('INVITE')).respond(first.last('INVITE'), 200, { body: SDP });
    assert.is(first.take(), 'ACK, BYE');
    assert.is(app.take(), '');
  });

  it('fails over on a 503 or a transport error', () => {
    const { bench, app, first, second, request } = on();
    request('OPTIONS');
    first.call(first.last('OPTIONS')).respond(first.last('OPTIONS'), 503);
    assert.is(second.take(), 'OPTIONS');
    second.call(second.last('OPTIONS')).respond(second.last('OPTIONS'), 503);
    assert.is(app.take(), '503 OPTIONS');
    bench.isDown = ({ remoteAddress }) => remoteAddress === first.flow.remoteAddress;
    request('INVITE');
    assert.is(second.take(), 'INVITE');
  });

  it('prefers the working address for several minutes', async () => {
    const { bench, first, second, request } = on();
    request('OPTIONS');
    first.call(first.last('OPTIONS')).respond(first.last('OPTIONS'), 503);
    first.take();
    second.take();
    request('INVITE');
    assert.equal([first.take(), second.take()], ['', 'INVITE']);
    await bench.advance(300_000);
    request('INVITE');
    assert.ok(first.take().startsWith('INVITE'));
  });

  it('reports one 503 if no address is reachable', () => {
    const { bench, app } = on();
    bench.isDown = () => true;
    app.request('INVITE sip:120@carrier.example', {}, SDP);
    assert.is(app.take(), 'sent INVITE, 503 INVITE');
  });

  it('does not fail over after the callee has rung or the application has cancelled', async () => {
    const { bench, app, first, second, request } = on();
    request('INVITE');
    const rung = first.last('INVITE');
    first.call(rung).respond(rung, 183);
    first.call(rung).respond(rung, 503);
    request('INVITE');
    app.cancel(app.last('sent INVITE').transactionId);
    await bench.advance(5000);
    assert.is(second.take(), '');
  });
});
