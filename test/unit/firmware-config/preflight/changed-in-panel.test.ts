import { SignedFile } from '#appliance/call-control/config/signed-file.js';
import { checkPanelChangesSurvive } from '#firmware-config/preflight/changed-in-panel.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const site = parseSite(exampleSite());
const { routing, telephony } = parseExampleCalls(site);
const [trunk] = telephony.trunks;
assert.ok(trunk);

spec('preflight check against routing changed in the panel', (it) => {
  it('rejects a config that lacks a trunk used by the rules, and accepts one that has it', async (t) => {
    const folder = makeFolder(t);
    // Nothing has been changed in the panel yet.
    await checkPanelChangesSurvive({ routing, site, telephony }, folder);
    const file = await SignedFile.open(`${folder}/accepted-routing.json`, `${folder}/accepted-key.pem`);
    const outbound = [{ id: 'all', number: '+*', trunkIds: ['carrier'] }];
    await file.write({
      version: 5,
      json: withChecksum('routing', { ...routing, outbound }),
      acceptedWallMs: 0,
    });
    const other = { ...trunk, id: 'carrier' };
    await checkPanelChangesSurvive(
      { routing, site, telephony: { ...telephony, trunks: [...telephony.trunks, other] } },
      folder,
    );
    await assertRejects(
      checkPanelChangesSurvive({ routing, site, telephony }, folder),
      /routing\.outbound\[0\]\.trunkIds\[0\]: there is no trunk "carrier"/,
    );
  });
});
