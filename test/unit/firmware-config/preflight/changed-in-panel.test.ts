import { SignedFile } from '../../../../cluster/store/config/signed-file.js';
import { refuseForgottenChanges } from '../../../../firmware-config/preflight/changed-in-panel.js';
import { exampleSite } from '../../../../firmware-config/defaults/example-site.js';
import { parseSite } from '../../../../firmware-config/load/parse-site.js';
import { sealDocument } from '../../../../firmware-config/load/sealed-config.js';
import { parseExampleCalls } from '../../../support/example-calls.js';
import { assert, assertRejects, spec } from '../../../support/spec.js';
import { makeFolder } from '../../../support/store/make-folder.js';

const site = parseSite(exampleSite());
const { routing, telephony } = parseExampleCalls(site);
const [trunk] = telephony.trunks;
assert.ok(trunk);

spec('documents that are checked where the panel has changed the rules', (it) => {
  it('are refused when the rules name a trunk that is gone, and accepted beside a new one', async (t) => {
    const folder = makeFolder(t);
    // Nobody has changed anything yet.
    await refuseForgottenChanges({ routing, site, telephony }, folder);
    const file = await SignedFile.open(`${folder}/accepted-routing.json`, `${folder}/accepted-key.pem`);
    const outbound = [{ id: 'all', number: '+*', trunkIds: ['carrier'] }];
    await file.write({
      version: 5,
      json: sealDocument('routing', { ...routing, outbound }),
      acceptedWallMs: 0,
    });
    const other = { ...trunk, id: 'carrier' };
    await refuseForgottenChanges(
      { routing, site, telephony: { ...telephony, trunks: [...telephony.trunks, other] } },
      folder,
    );
    await assertRejects(
      refuseForgottenChanges({ routing, site, telephony }, folder),
      /routing\.outbound\[0\]\.trunkIds\[0\]: there is no trunk "carrier"/,
    );
  });
});
