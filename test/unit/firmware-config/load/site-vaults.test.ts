import { isOperatingError } from '#cluster/base/errors.js';
import { exampleSite, labSite } from '#ops/tooling/lab/example-site.js';
import { vaultsOf } from '#firmware-config/derive/vaults.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { renderNode } from '#firmware-config/render/render-node.js';
import { renderPki } from '#firmware-config/render/render-pki.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import type { Problem } from '#cluster/schema/problems.js';
import { assert, spec } from '#test/support/spec.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';

function invalidFields(...vaults: object[]): string[] {
  try {
    parseSite({ ...(exampleSite() as object), vaults });
    return [];
  } catch (error) {
    if (!isOperatingError(error)) throw error;
    return (error.details['problems'] as Problem[]).map(({ path }) => path);
  }
}

spec('key vaults of a site', (it) => {
  it('run on the first node of each location by default', () => {
    const vaults = vaultsOf(parseSite(exampleSite()));
    assert.equal(
      vaults.map(({ id, address }) => `${id} ${address}`),
      ['a 10.77.0.1', 'd 10.78.0.1'],
    );
  });

  it('a separate vault host runs only the vault and gets no other secret', () => {
    const site = parseSite(labSite());
    const host = parseNode({ version: 1, nodeId: 'v' });
    const names = (nodeId: string): string[] =>
      planServices(site, { ...host, nodeId }).map(({ name }) => name);
    assert.equal(names('v'), ['vault', 'host']);
    assert.not.ok(names('a').includes('vault'));
    const pki = renderPki({
      site,
      dataKey: createDataKeyFile(),
      hostId: 'v',
      ca: createClusterCa('test'),
      folder: '',
      nowWallMs: 0,
    });
    const secrets = [...renderNode(site, host, undefined), ...pki].filter(({ isSecret }) => isSecret);
    assert.equal(
      secrets.map(({ path }) => path),
      ['/vault-key.pem'],
    );
  });

  it('names the field of an invalid vault', () => {
    assert.equal(invalidFields({ id: 'b', location: 'site' }), []);
    assert.equal(invalidFields({ id: 'v', location: 'site' }), ['vaults[0].address']);
    assert.equal(invalidFields({ id: 'v', location: 'site', address: '10.77.0.11' }), ['vaults[0].address']);
    assert.equal(invalidFields({ id: 'a', location: 'site', address: '10.77.0.40' }), ['vaults[0].address']);
    assert.equal(invalidFields({ id: 'd', location: 'site' }), ['vaults[0].id']);
    assert.equal(invalidFields({ id: 'a', location: 'site' }, { id: 'b', location: 'site' }), [
      'vaults[1].location',
    ]);
  });
});
