/** An appliance's operator cannot delete a file, so applying the configuration must repair it. */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { isCertificate } from '#cluster/base/ca-file.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { membershipFolder } from '#firmware-config/paths/host-files.js';
import { pkiFiles } from '#firmware-config/paths/recording-files.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { renderPkiFolder, replaceRendered } from '#ops/membership/apply.js';
import { createPrivatePem, type SiteSecrets } from '#ops/membership/state-files.js';
import { ensureKeys } from '#ops/membership/this-machine.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

spec("a machine's cluster certificates", (it) => {
  it('are issued again if they are damaged, and otherwise kept', async (t) => {
    const [folder, site] = [makeFolder(t), parseSite(exampleSite())];
    const node = parseNode({ version: 1, nodeId: 'a', paths: { config: `${folder}/etc`, data: folder } });
    await mkdir(membershipFolder(node), { recursive: true });
    const secrets = {
      ca: createClusterCa(site.siteId),
      dataKey: createDataKeyFile(),
      storeKey: createPrivatePem(),
    } as SiteSecrets;
    const state = { revision: 1, site, publicKeys: { a: await ensureKeys(node) }, revoked: [], secrets };
    const apply = async (): Promise<readonly string[]> => {
      const files = await renderPkiFolder(state, node, Date.now());
      for (const file of files) await replaceRendered(file);
      return files.map(({ path }) => path);
    };
    await apply();
    for (const { cert } of [pkiFiles(node, 'admin'), pkiFiles(node, 'host')]) {
      assert.not.ok((await apply()).includes(cert));
      await writeFile(cert, 'damaged');
      await apply();
      assert.ok(isCertificate(await readFile(cert, 'utf8')), cert);
    }
  });
});
