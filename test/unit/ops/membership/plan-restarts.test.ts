import { basename } from 'node:path';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { pkiFolder } from '#firmware-config/paths/recording-files.js';
import { renderNode } from '#firmware-config/render/render-node.js';
import { renderPki } from '#firmware-config/render/render-pki.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import { revokeHost } from '#ops/membership/grow-site.js';
import { carriesCalls, listReloadable, planRestarts } from '#ops/membership/plan-restarts.js';
import {
  createPrivatePem,
  mapKeys,
  toPublicPem,
  type FullState,
  type SiteSecrets,
} from '#ops/membership/state-files.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
const calls = parseExampleCalls(site);
const node = parseNode({ version: 1, nodeId: 'a' });
const keys = mapKeys(() => toPublicPem(createPrivatePem()));
const first = {
  ca: createClusterCa('test'),
  dataKey: 'k',
  storeKey: createPrivatePem(),
  sharedSecret: calls.telephony.sharedSecret,
  joinVerifier: '',
};

function revoke(secrets: SiteSecrets): SiteSecrets {
  const state: FullState = { revision: 1, site, publicKeys: { b: keys }, revoked: [], secrets };
  return revokeHost(state, 'b').secrets;
}

function listChanged(before: SiteSecrets, after: SiteSecrets): string[] {
  const [old = [], next = []] = [before, after].map(({ sharedSecret, localSecret, ...secrets }) => [
    ...renderPki({ ...secrets, site, hostId: 'a', publicKeys: keys, folder: pkiFolder(node), nowWallMs: 0 }),
    ...renderNode(site, node, {
      ...calls,
      telephony: { ...calls.telephony, sharedSecret, ...(localSecret && { localSecret }) },
    }),
  ]);
  return next.filter((file, index) => file.content !== old[index]?.content).map(({ path }) => path);
}

spec("the replacement of a node's partner", (it) => {
  const second = revoke(first);
  for (const [name, changed] of [
    ['first', listChanged(first, second)],
    ['second', listChanged(second, revoke(second))],
  ] as const) {
    it(`changes every key that admits a machine, the ${name} time`, () => {
      const names = new Set(changed.map((path) => basename(path)));
      const wanted = [
        'raft-ca.pem',
        'store-users.json',
        'node-link.key',
        'live-state-key.pem',
        'telephony.json',
        'sip-proxy.key',
        'sip-tickets.key',
        'sip-tie.pem',
      ];
      assert.equal(
        wanted.filter((one) => !names.has(one)),
        [],
      );
    });

    it(`restarts the store and the node service, but nothing that carries calls, the ${name} time`, () => {
      const reloaded = listReloadable(node, changed);
      const units = planRestarts(
        planServices(site, node),
        changed.filter((path) => !reloaded.includes(path)),
      );
      assert.equal(units.filter(carriesCalls), []);
      for (const service of ['rqlited', 'raft-guard', 'node'])
        assert.ok(units.includes(`wardline-${service}.service`), service);
    });
  }

  it('is not mistaken for an edit of the telephony config', () => {
    assert.equal(listReloadable(node, ['/etc/wardline/telephony.json']), []);
  });
});
