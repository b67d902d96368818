import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { createPinningRule, mediaNetworksOf } from '#firmware-config/derive/media-networks.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { decideMediaProblems } from '#firmware-config/preflight/decide-media-problems.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
const { telephony } = parseExampleCalls(site);
/** A config from before the media networks existed. */
const older = JSON.parse(
  JSON.stringify(telephony, (key, value: unknown) =>
    /^(phone|media)Networks$/.test(key) ? undefined : value,
  ),
) as Telephony;
const warnedPaths = (config: Telephony): string[] =>
  decideMediaProblems(site, config).map(({ path }) => path);

spec('media networks', (it) => {
  it("default to the sites' subnets and the trunks' SIP sources, with a warning", () => {
    assert.equal(mediaNetworksOf(site, older).slice(0, 3), ['10.77.0.0/24', '10.78.0.0/24', '10.77.0.20']);
    assert.equal(warnedPaths(older), [
      'telephony.phoneNetworks',
      'telephony.trunks[0].mediaNetworks',
      'telephony.trunks[1].mediaNetworks',
    ]);
  });

  it('cause a warning if one is larger than a /20', () => {
    assert.equal(warnedPaths(telephony), []);
    assert.equal(warnedPaths({ ...telephony, phoneNetworks: ['10.1.0.0/20', '10.2.0.0/19'] }), [
      'telephony.phoneNetworks[1]',
    ]);
  });

  it('pin admitted and local SDP addresses, unless they are exempt', () => {
    const isPinned = createPinningRule(site, { ...telephony, unpinnedNetworks: ['10.77.0.101'] });
    const pinned = ['10.77.0.100', '10.77.0.20', '10.77.0.1', '127.0.0.1', '0.0.0.0'];
    const learned = ['192.168.1.2', '10.77.0.101', 'phone.example', '::1'];
    assert.equal([...pinned, ...learned].filter(isPinned), pinned);
  });
});
