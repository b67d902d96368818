import type { IncomingCall } from '#appliance/call-control/ports/signalling-port.js';
import { Peers } from '#appliance/call-control/inbound/caller-identification.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const { telephony } = parseExampleCalls(parseSite(exampleSite()));
const [main, backup] = telephony.trunks as [TelephonyTrunk, TelephonyTrunk];
const CARRIER = '10.77.0.20';

type Caller = Pick<IncomingCall, 'source' | 'listeningPort' | 'dialled' | 'user'>;

/** Describes a caller with an ephemeral source port. */
function over(protocol: string, more: Partial<Caller> = {}): Caller {
  const source = { address: CARRIER, port: 41_234, protocol };
  return { source, listeningPort: 5060, dialled: '01065129000', user: undefined, ...more };
}

function trunkOf(call: Caller, ...trunks: readonly TelephonyTrunk[]): string | undefined {
  const peer = new Peers({ ...telephony, trunks: [...trunks] }).find(call);
  return peer?.kind === 'trunk' ? peer.trunk.id : peer?.kind;
}

spec('caller identification', (it) => {
  it('identifies a seat by its authenticated user, a trunk by its address, and rejects other sources', () => {
    assert.is(trunkOf(over('udp', { user: '8001' }), main), 'seat');
    assert.is(trunkOf(over('udp'), main), 'main');
    const source = { address: '10.77.0.21', port: 5060, protocol: 'udp' };
    assert.is(trunkOf(over('udp', { source }), main), undefined);
    assert.is(trunkOf(over('udp', { source: { ...source, address: '::1' } }), main), undefined);
  });

  it("rejects an unknown source that imitates a carrier's headers", () => {
    const registering = { ...main, kind: 'registering', user: 'ward' } as const;
    const source = { address: '10.77.0.21', port: 5060, protocol: 'tcp' };
    assert.is(trunkOf(over('tcp', { source, dialled: 'ward', listeningPort: 5060 }), registering), undefined);
  });

  it('picks the trunk by its declared listening port on a connection', () => {
    const both = [main, backup].map((trunk) => ({ ...trunk, transport: 'tcp' as const }));
    assert.is(trunkOf(over('tcp', { listeningPort: 5070 }), ...both), 'backup');
    assert.is(trunkOf(over('tcp', { listeningPort: 5060 }), ...both), 'main');
    assert.is(
      trunkOf(over('tcp', { listeningPort: 9 }), ...both),
      'main',
      'the first trunk is used when none matches',
    );
  });

  it('picks the trunk by the source port on UDP, ignoring the declared port', () => {
    const source = { address: CARRIER, port: 5070, protocol: 'udp' };
    assert.is(trunkOf(over('udp', { source, listeningPort: 5060 }), main, backup), 'backup');
  });

  it('picks the trunk by transport, but first by the registered Contact that is called', () => {
    const secure = { ...backup, port: 5060, transport: 'tls' } as const;
    assert.is(trunkOf(over('tls'), main, secure), 'backup');
    assert.is(trunkOf(over('udp'), main, secure), 'main');
    const [one, other] = [
      { ...main, kind: 'registering', user: 'ward-1' } as const,
      { ...backup, kind: 'registering', user: 'ward-2', port: 5060 } as const,
    ];
    assert.is(trunkOf(over('tcp', { dialled: 'ward-2' }), one, other), 'backup');
    assert.is(trunkOf(over('tls', { dialled: 'ward-1' }), one, { ...other, transport: 'tls' }), 'main');
  });
});
