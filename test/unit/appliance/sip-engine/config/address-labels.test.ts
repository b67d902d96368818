import { resolveListens } from '#appliance/sip-engine/config/address-labels.js';
import { assert, spec } from '#test/support/spec.js';

const any = { protocol: 'udp', address: '*', port: 5060, localNets: [] } as const;

spec('wildcard listen address', (it) => {
  const endpoint = (...listens: Parameters<typeof resolveListens>[0]): string[] =>
    resolveListens(
      listens,
      [{ id: 'A', address: '192.0.2.9' }],
      ['127.0.0.1', '192.0.2.1', 'fe80::1', '::1'],
    ).map(({ protocol, address, port, addressId }) => `${protocol} ${address} ${String(port)} ${addressId}`);

  it('expands to all local and service addresses except link-local ones', () => {
    assert.equal(endpoint(any), [
      'udp 192.0.2.9 5060 A',
      'udp 127.0.0.1 5060 x0',
      'udp 192.0.2.1 5060 x1',
      'udp ::1 5060 x2',
    ]);
  });

  it('skips an address that has its own listen entry', () => {
    const placed = endpoint(
      any,
      { ...any, address: '192.0.2.1' },
      { ...any, protocol: 'tcp', address: '127.0.0.1' },
    );
    assert.equal(
      placed.filter((one) => one.includes('192.0.2.1 ')),
      ['udp 192.0.2.1 5060 x0'],
    );
    assert.equal(
      placed.filter((one) => one.includes('127.0.0.1')),
      ['tcp 127.0.0.1 5060 x1', 'udp 127.0.0.1 5060 x1'],
    );
  });
});
