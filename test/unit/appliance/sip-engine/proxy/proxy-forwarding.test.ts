import { assert, spec } from '#test/support/spec.js';
import { flowOf, ProxyBench, US, withoutCdrs } from './proxy-bench.js';

function taken(bench: ProxyBench): string[] {
  return withoutCdrs(bench.take());
}

spec('forwarded request', (it) => {
  it('preserves all other header lines byte for byte', () => {
    const bench = new ProxyBench();
    const odd = ['x-Odd:   spaced , "quoted"', 'Subject: folded\r\n  twice', 's:compact'];
    bench.call({ lines: ['Max-Forwards: 70', ...odd] });
    bench.proxy({ to: [11] });
    const sent = bench.last(11);
    const raws = Array.from({ length: sent.headerCount }, (_, index) => sent.rawAt(index));
    for (const line of odd) assert.ok(raws.includes(line), line);
    assert.is(sent.header('Max-Forwards'), '69');
    assert.is(sent.vias.length, 2);
    assert.is(sent.via.host, US);
    assert.match(sent.via.branch ?? '', /^z9hG4bKA-[0-9a-f]{20}$/);
    assert.is(
      sent.requestUri,
      'sip:100@192.0.2.11',
      'a Request-URI that names the engine is replaced by the destination',
    );
    assert.equal(sent.headerAll('Record-Route'), []);
  });

  it('keeps a foreign Request-URI and uses the destination only as next hop', () => {
    const bench = new ProxyBench();
    bench.call({ uri: 'sip:100@hospital.example' });
    bench.proxy({ to: [11] });
    assert.is(bench.last(11).requestUri, 'sip:100@hospital.example');
  });

  it('adds a signed Record-Route with remainInDialog', () => {
    const bench = new ProxyBench();
    bench.call({ lines: ['Record-Route: <sip:192.0.2.9;lr>'] });
    bench.proxy({ to: [11], remain: true });
    const [own = '', other] = bench.last(11).headerAll('Record-Route');
    assert.match(own, /^<sip:192\.0\.2\.100:5060;lr;wl=[0-9a-f]{24}>$/);
    assert.is(other, '<sip:192.0.2.9;lr>');
  });

  it('adds two Record-Routes when the transport changes', () => {
    const bench = new ProxyBench();
    bench.connections.add(7);
    const flow = flowOf(1, { protocol: 'tcp', isReliable: true, connectionId: 7 });
    bench.call({ flow });
    bench.proxy({ to: [11], remain: true });
    const uris = bench.last(11).recordRoutes.map(({ uri }) => uri.slice(0, uri.indexOf(';wl=')));
    assert.equal(uris, ['sip:192.0.2.100:5060;lr', 'sip:192.0.2.100:5060;transport=tcp;lr']);
  });

  it('removes the Route values that name the engine, even from a shared line', () => {
    const bench = new ProxyBench();
    bench.call({ lines: [`Route: <sip:${US};lr>, <sip:${US}:5060;transport=tcp;lr>, <sip:192.0.2.11;lr>`] });
    bench.proxy({ to: [11] });
    assert.equal(bench.last(11).headerAll('Route'), ['<sip:192.0.2.11;lr>']);
  });

  it("adds the application's headers but not dialog or Via headers", () => {
    const bench = new ProxyBench();
    bench.call({ lines: ['Subject: old'] });
    const headers = [
      'X-Ward: 3',
      'Reason: SIP;cause=200',
      'From: <sip:evil@x>;tag=y',
      'Call-ID: other',
      'Via: x',
    ];
    bench.proxy({ to: [11], headers });
    const sent = bench.last(11);
    assert.is(sent.header('X-Ward'), '3');
    assert.is(sent.from.tag, 'caller');
    assert.is(sent.callId, 'call-1');
    assert.is(sent.vias.length, 2);
  });

  it('is rejected with 483 when Max-Forwards is 0', () => {
    const bench = new ProxyBench();
    bench.call({ lines: ['Max-Forwards: 0'] });
    bench.proxy({ to: [11] });
    assert.equal(taken(bench), ['caller: 483 INVITE', 'app: OK done']);
  });

  it('is rejected with 420 if it has Proxy-Require (16.3)', () => {
    const bench = new ProxyBench();
    bench.call({ lines: ['Max-Forwards: 70', 'Proxy-Require: privacy, warp'] });
    bench.proxy({ to: [11] });
    assert.equal(taken(bench), ['caller: 420 INVITE', 'app: OK done']);
  });

  it('is rejected with 513 if the added headers make it too large', () => {
    const bench = new ProxyBench();
    bench.call({ lines: Array<string>(491).fill('Z: y') });
    bench.proxy({ to: [11], remain: true });
    assert.equal(taken(bench), ['caller: 513 INVITE', 'app: OK done']);
  });

  it('returns the response to the caller even if the target has dropped a Via', () => {
    const bench = new ProxyBench();
    bench.call();
    bench.proxy({ to: [11] });
    const via = `Via: ${bench.last(11).header('Via') ?? ''}`;
    bench.receive(bench.responseOf(11, 200).replace(/Via: [^]*?(?=From)/, `${via}\r\n`), flowOf(11));
    assert.is(bench.last(1).via.branch, 'z9hG4bKcaller');
    assert.equal(taken(bench).slice(-3), ['caller: 200 INVITE', 'app: 200', 'app: OK done']);
  });

  it('is rejected with 482 if the destination is the engine itself', () => {
    const bench = new ProxyBench();
    bench.call();
    bench.proxy({ to: [100] });
    assert.equal(taken(bench), ['caller: 482 INVITE', 'app: OK done']);
  });

  it('adds an unsigned Path to a REGISTER', () => {
    const bench = new ProxyBench();
    bench.call({ method: 'REGISTER', lines: ['Path: <sip:192.0.2.9;lr>'] });
    bench.proxy({ to: [11], remain: true });
    assert.equal(bench.last(11).headerAll('Path'), ['<sip:192.0.2.100:5060;lr>', '<sip:192.0.2.9;lr>']);
    assert.equal(bench.last(11).headerAll('Record-Route'), []);
    bench.answer(11, 200);
    assert.equal(taken(bench), ['11: REGISTER', 'caller: 200 REGISTER', 'app: 200', 'app: OK done']);
  });

  it('sends no 408 for a non-INVITE request, because it would arrive too late', async () => {
    const bench = new ProxyBench();
    bench.call({ method: 'OPTIONS' });
    bench.proxy({ to: [11], final: '2s' });
    await bench.clock.advance(2010);
    assert.equal(taken(bench).at(-1), 'app: OK done');
    assert.throws(() => bench.last(1, '408'));
  });
});

spec('proxy command', (it) => {
  it('fails for an unknown or already proxied transaction', () => {
    const bench = new ProxyBench();
    bench.call();
    bench.proxy({ to: [11], transactionId: 'nobody' });
    assert.equal(taken(bench), ['app: NOK Unknown transaction id: nobody']);
    bench.proxy({ to: [11] });
    taken(bench);
    bench.proxy({ to: [12] });
    assert.equal(taken(bench), [`app: NOK Unknown transaction id: ${bench.transactionId}`]);
  });

  it('fails after the application has sent its own 180', () => {
    const bench = new ProxyBench();
    bench.call();
    bench.sendCommand(`cmd|sip|${bench.transactionId}|\r\nSIP/2.0 180 Ringing\r\n\r\n`);
    taken(bench);
    bench.proxy({ to: [11] });
    assert.equal(taken(bench), [`app: NOK Unknown transaction id: ${bench.transactionId}`]);
  });

  it('fails for an invalid destination and leaves the request with the application', () => {
    const bench = new ProxyBench();
    bench.call();
    for (const uri of ['sip:100@192.0.2.11;a b', 'tel:112', 'sip:100@192.0.2.11?Route=x', 'sip:']) {
      bench.proxy({ to: [], destinations: [uri] });
      assert.equal(taken(bench), [`app: NOK invalid request-uri: ${uri}`]);
    }
    bench.proxy({ to: [11] });
    assert.equal(taken(bench), ['11: INVITE']);
  });

  it('prevents the application from responding afterwards', () => {
    const bench = new ProxyBench();
    bench.call();
    bench.proxy({ to: [11] });
    taken(bench);
    bench.sendCommand(`cmd|sip|${bench.transactionId}|\r\nSIP/2.0 200 OK\r\n\r\n`);
    assert.equal(taken(bench), ['app: NOK Response not sent due to unknown transaction']);
  });

  it('continues after the application disconnects', () => {
    const bench = new ProxyBench();
    bench.call();
    bench.proxy({ to: [11] });
    bench.loseApplication();
    bench.answer(11, 200);
    assert.equal(taken(bench), ['11: INVITE', 'caller: 200 INVITE']);
  });
});

spec('request proxied by a request handler', (it) => {
  const plan = {
    destinations: ['sip:100@192.0.2.11'],
    remainInDialog: true,
    followRedirects: false,
    simultaneous: false,
  };

  it('is forwarded and answered without involving an application', () => {
    const bench = new ProxyBench({ gatekeeper: { gate: () => ({ kind: 'proxy', plan }) } });
    bench.request();
    assert.ok(bench.take().includes('11: INVITE'));
    assert.ok((bench.last(11).header('Record-Route') ?? '').includes('wl'));
    bench.answer(11, 200);
    assert.equal(
      bench.take().filter((line) => !line.startsWith('cdr')),
      ['caller: 200 INVITE'],
    );
  });

  it('is rejected with 500 for an invalid destination and 483 when Max-Forwards is 0', () => {
    const destinations = ['nowhere'];
    const bad = new ProxyBench({
      gatekeeper: { gate: () => ({ kind: 'proxy', plan: { ...plan, destinations } }) },
    });
    bad.request();
    assert.ok(bad.take().includes('caller: 500 INVITE'));
    const far = new ProxyBench({ gatekeeper: { gate: () => ({ kind: 'proxy', plan }) } });
    far.request({ lines: ['Max-Forwards: 0'] });
    assert.ok(far.take().includes('caller: 483 INVITE'));
  });
});
