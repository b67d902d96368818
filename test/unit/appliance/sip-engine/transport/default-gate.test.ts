import { InterfaceGate } from '#appliance/sip-engine/transport/default-gate.js';
import { FakeClock } from '#cluster/base/clock.js';
import { assert, spec } from '#test/support/spec.js';

spec('address ownership gates', (it) => {
  it('detects the removal of an address from the interfaces within 20 ms', async () => {
    const clock = new FakeClock();
    const addresses = new Set(['192.0.2.10']);
    let reads = 0;
    const gate = new InterfaceGate({
      clock,
      readAddresses: () => {
        reads += 1;
        return new Set(addresses);
      },
    });
    assert.is(gate.isOwned('192.0.2.10'), true);
    assert.is(gate.isOwned('192.0.2.11'), false);
    addresses.delete('192.0.2.10');
    assert.is(gate.isOwned('192.0.2.10'), true);
    assert.is(reads, 1);
    await clock.advance(20);
    assert.is(gate.isOwned('192.0.2.10'), false);
  });

  it('detects a new address immediately, so that its first connections are not rejected', async () => {
    const clock = new FakeClock();
    const addresses = new Set<string>();
    const gate = new InterfaceGate({ clock, readAddresses: () => new Set(addresses) });
    assert.is(gate.isOwned('192.0.2.10'), false);
    addresses.add('192.0.2.10');
    await clock.advance(1);
    assert.is(gate.isOwned('192.0.2.10'), true);
  });

  it('always owns loopback and wildcard addresses', () => {
    const gate = new InterfaceGate({ clock: new FakeClock(), readAddresses: () => new Set() });
    for (const address of ['127.0.0.1', '127.8.9.10', '::1', '0.0.0.0', '::']) {
      assert.is(gate.isOwned(address), true, address);
    }
    assert.is(gate.isOwned('128.0.0.1'), false);
    assert.is(gate.isOwned('2001:db8::1'), false);
  });

  it("reads the host's interfaces by default", () => {
    assert.is(new InterfaceGate({ clock: new FakeClock() }).isOwned('192.0.2.77'), false);
  });
});
