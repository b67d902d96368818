import { applyRegister, DEFAULT_REGISTRAR_RULES } from '#appliance/call-control/agents/model/bindings.js';
import { findBlockedAudio, listUnrepaired } from '#appliance/call-control/diagnostics/blocked-audio.js';
import type { ControlRejectedMedia } from '#cluster/contracts/call-control-status.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
/** Its phone networks are 10.77.0.96/27 and 10.77.0.128/26, and its carrier is 10.77.0.20. */
const { telephony } = parseExampleCalls(site);

/** Registers 8001 from `address` with a Contact at `contactHost`, and returns what is missing. */
function register(
  address: string,
  contactHost = address,
  changes: Partial<Telephony> = {},
): readonly string[] {
  const contact = {
    uri: `sip:8001@${contactHost}:5060;ob`,
    expiresSeconds: 60,
    instance: undefined,
    regId: undefined,
  };
  const source = { address, port: 5060, protocol: 'udp' } as const;
  const request = {
    user: '8001',
    aor: '8001',
    isRemoveAll: false,
    sipCallId: 'r',
    cseq: 1,
    source,
    contacts: [contact],
  };
  const { bindings } = applyRegister([], request, 0, DEFAULT_REGISTRAR_RULES);
  return findBlockedAudio(
    site,
    { ...telephony, ...changes },
    (id) => (id === 'seat-8001' ? bindings : []),
    [],
  ).map((one) => `${one.party} ${one.setting} ${one.address}`);
}

function dropped(
  source: string,
  sdpAddress: string,
  change: Partial<ControlRejectedMedia> = {},
): ControlRejectedMedia {
  const ends = { source: `${source}:4000`, expected: `${sdpAddress}:4000` };
  return { reason: 'firewall', ...ends, partyId: 'main', isTrunk: true, sinceWallMs: 0, ...change };
}

spec('blocked audio', (it) => {
  it('is predicted for a phone that registers from outside the networks', () => {
    assert.equal(register('10.9.0.7'), ['8001 phoneNetworks 10.9.0.7']);
    assert.equal(register('10.77.0.101'), []);
  });

  it("is judged by the NAT router's address", () => {
    assert.equal(register('10.9.0.1', '192.168.1.2'), ['8001 phoneNetworks 10.9.0.1']);
    assert.equal(register('10.77.0.101', '192.168.1.2'), []);
    assert.equal(register('10.77.0.101', 'phone.invalid'), []);
  });

  it('is predicted for a phone behind NAT whose own address is pinned', () => {
    assert.equal(register('10.77.0.101', '10.77.0.130'), ['8001 unpinnedNetworks 10.77.0.130']);
    assert.equal(register('10.77.0.101', '10.77.0.130', { unpinnedNetworks: ['10.77.0.130'] }), []);
  });

  it("does not let a phone have the carrier's gateway unpinned", () => {
    assert.equal(register('10.77.0.101', '10.77.0.20'), []);
  });

  it("names a dropped source only if the party's SDP does", () => {
    const rejected = [
      dropped('198.51.100.9', '198.51.100.9'),
      dropped('10.9.0.8', '10.9.0.8', { isTrunk: false, partyId: 'seat-8002' }),
      dropped('203.0.113.66', '10.77.0.20'),
    ];
    assert.equal(
      findBlockedAudio(site, telephony, () => [], rejected),
      [
        { setting: 'mediaNetworks', address: '198.51.100.9', party: 'main' },
        { setting: 'phoneNetworks', address: '10.9.0.8', party: '8002' },
      ],
    );
  });

  it('is forgotten once the networks have been corrected', () => {
    const rejected = [
      dropped('10.9.0.8', '10.9.0.8'),
      dropped('10.77.0.21', '10.77.0.20', { reason: 'sdpMismatch' }),
    ];
    assert.equal(listUnrepaired(site, telephony, rejected), rejected);
    const corrected = { ...telephony, phoneNetworks: ['10.9.0.0/24'], unpinnedNetworks: ['10.77.0.20'] };
    assert.equal(listUnrepaired(site, corrected, rejected), []);
  });
});
