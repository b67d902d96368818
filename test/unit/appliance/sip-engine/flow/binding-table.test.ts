/** Tests the table of flows to registered phones (RFC 5626). */
import { FakeClock } from '#cluster/base/clock.js';
import { bindingKey, BindingTable, type Binding } from '#appliance/sip-engine/flow/binding-table.js';
import { assert, spec } from '#test/support/spec.js';
import { FLOW } from '../engine/sip-text.js';

function table(bindingsMax = 10) {
  const clock = new FakeClock();
  const removed: string[] = [];
  const bindings = new BindingTable({
    clock,
    bindingsMax,
    onRemoved: ({ contact }) => removed.push(contact),
  });
  const put = (contact: string, changes: Partial<Binding> = {}): void => {
    const expiresWallMs = clock.wallMs() + 60_000;
    bindings.put({ contact, addressId: 'a', flow: FLOW, expiresWallMs, ...changes });
  };
  return { clock, bindings, put, removed };
}

spec('binding key', (it) => {
  it('consists of user, host and port, however the URI is written', () => {
    const key = 'tina@10.77.1.80:5060';
    for (const uri of [
      'sip:tina@10.77.1.80:5060',
      'SIPS:Tina@10.77.1.80:5060;transport=tls',
      'sip:tina@10.77.1.80:5060?x=y',
      'sip:tina@10.77.1.80:5060;a=b?x=y',
    ]) {
      assert.is(bindingKey(uri), key);
    }
    assert.is.not(bindingKey('sip:tina@10.77.1.80'), key);
  });
});

spec('BindingTable', (it) => {
  it('finds the flow of a Contact until the binding expires', async () => {
    const { clock, bindings, put, removed } = table();
    put('sip:tina@10.77.1.80');
    assert.is(bindings.findAll('sip:tina@10.77.1.80;transport=tcp')[0]?.flow, FLOW);
    await clock.advance(59_999);
    assert.ok(bindings.findAll('sip:tina@10.77.1.80')[0] !== undefined);
    await clock.advance(1);
    assert.is(bindings.findAll('sip:tina@10.77.1.80')[0], undefined);
    assert.equal([bindings.size, removed], [0, ['sip:tina@10.77.1.80']]);
  });

  it('does not expire bindings when the wall clock jumps', async () => {
    const { clock, bindings, put } = table();
    put('sip:tina@10.77.1.80');
    clock.jumpWall(3_600_000);
    assert.is(bindings.findAll('sip:tina@10.77.1.80').length, 1);
    await clock.advance(60_000);
    assert.is(bindings.findAll('sip:tina@10.77.1.80').length, 0);
  });

  it('updates the flow when a Contact registers again, without reporting a removal', () => {
    const { bindings, put, removed } = table();
    put('sip:tina@10.77.1.80');
    put('sip:tina@10.77.1.80', { flow: { ...FLOW, remotePort: 9 } });
    assert.is(bindings.findAll('sip:tina@10.77.1.80')[0]?.flow.remotePort, 9);
    assert.equal([bindings.size, removed], [1, []]);
  });

  it('keeps one flow per service address at which a phone registers', () => {
    const { bindings, put, removed } = table();
    const device = { instance: 'urn:1', regId: 1 };
    put('sip:tina@10.77.1.80', { ...device, addressId: 'a', flow: { ...FLOW, connectionId: 7 } });
    put('sip:tina@10.77.1.80', { ...device, addressId: 'b', flow: { ...FLOW, connectionId: 8 } });
    const ways = (): unknown => bindings.findAll('sip:tina@10.77.1.80').map(({ flow }) => flow.connectionId);
    assert.equal([ways(), removed], [[7, 8], []]);
    bindings.remove('sip:tina@10.77.1.80', 'a');
    assert.equal(ways(), [8]);
  });

  it('replaces only the Contact with the same instance and reg-id (RFC 5626 6)', () => {
    const { bindings, put, removed } = table();
    put('sip:tina@10.0.0.1', { instance: 'urn:1', regId: 1 });
    put('sip:tina@10.0.0.2', { instance: 'urn:1', regId: 2 });
    put('sip:tina@10.0.0.3', { instance: 'urn:1', regId: 1 });
    put('sip:tom@10.0.0.4', { instance: 'urn:2', regId: 1 });
    assert.equal(removed, ['sip:tina@10.0.0.1']);
    assert.is(bindings.size, 3);
    assert.ok(bindings.findAll('sip:tina@10.0.0.2')[0] !== undefined);
  });

  it('keeps separate bindings for accounts that share one instance', () => {
    const { bindings, put, removed } = table();
    put('sip:8001@10.0.0.1:5060', { instance: 'urn:1', regId: 1 });
    put('sip:8002@10.0.0.1:5062', { instance: 'urn:1', regId: 1 });
    assert.equal([bindings.size, removed], [2, []]);
  });

  it('finds the newest binding of a user and host, ignoring the port', () => {
    const { bindings, put } = table();
    const found = (): unknown => bindings.findAllOfHost('sip:a@10.0.0.1:1').map(({ contact }) => contact);
    put('sip:a@10.0.0.1:2');
    put('sip:a@10.0.0.1:3');
    put('sip:b@10.0.0.1:4');
    put('sip:a@10.0.0.11:5');
    assert.equal(found(), ['sip:a@10.0.0.1:3']);
    bindings.remove('sip:a@10.0.0.1:3', 'a');
    assert.equal(found(), []);
  });

  it('removes all bindings of a closed connection', () => {
    const { bindings, put, removed } = table();
    put('sip:a@1', { flow: { ...FLOW, connectionId: 7 } });
    put('sip:b@1', { flow: { ...FLOW, connectionId: 7 } });
    put('sip:c@1', { flow: { ...FLOW, connectionId: 8 } });
    assert.is(bindings.forgetConnection(7).length, 2);
    assert.equal([bindings.size, removed], [1, ['sip:a@1', 'sip:b@1']]);
    assert.equal(bindings.forgetConnection(7), []);
  });

  it('evicts only expired bindings when full', async () => {
    const { clock, bindings, put } = table(2);
    put('sip:a@1');
    put('sip:b@1');
    put('sip:c@1');
    assert.is(bindings.findAll('sip:c@1')[0], undefined);
    await clock.advance(60_000);
    put('sip:c@1');
    assert.ok(bindings.findAll('sip:c@1')[0] !== undefined);
    assert.is(bindings.size, 1);
  });

  it('renews an existing binding when full', async () => {
    const { clock, bindings, put } = table(2);
    put('sip:a@1');
    put('sip:b@1');
    await clock.advance(30_000);
    put('sip:a@1');
    await clock.advance(40_000);
    assert.ok(bindings.findAll('sip:a@1')[0] !== undefined);
  });

  it('removes a binding by Contact and reports it once', () => {
    const { bindings, put, removed } = table();
    put('sip:a@1');
    bindings.remove('sip:A@1;x=y', 'a');
    bindings.remove('sip:a@1', 'a');
    assert.equal([bindings.size, removed], [0, ['sip:a@1']]);
  });
});
