import { createHash } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { readApplianceConfigs, readConfigs } from '#firmware-config/load/read-config.js';
import { FlowsConfigSchema } from '#cluster/schema/flows.js';
import { NodeConfigSchema } from '#firmware-config/schema/node.js';
import { RoutingConfigSchema } from '#cluster/schema/routing.js';
import { SiteConfigSchema } from '#firmware-config/schema/site.js';
import { TelephonyConfigSchema } from '#cluster/schema/telephony.js';
import { openChecksummed, SCHEMA_RELEASE, withChecksum } from '#firmware-config/load/config-checksum.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { withoutHintKeys } from '#cluster/base/text-table.js';

const site = parseSite(exampleSite());
const node = parseNode({ version: 1, nodeId: 'a', paths: {} });
const { telephony, routing } = parseExampleCalls(site);

/** Digest of the schemas at the last increment of `SCHEMA_RELEASE`. */
const SCHEMAS_OF_RELEASE = 'f775fdcc32812c9c';

async function writeConfigs(t: TestContext, siteText: string, nodeText: string): Promise<string[]> {
  const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
  t.defer(() => rm(folder, { recursive: true }));
  const paths = [join(folder, 'site.json'), join(folder, 'node.json')] as const;
  await writeFile(paths[0], siteText);
  await writeFile(paths[1], nodeText);
  return ['--site', paths[0], '--node', paths[1]];
}

spec('configs with a checksum', (it) => {
  it('recognises an unchanged config as validated, but not an edited one', () => {
    const text = withChecksum('site', site);
    const opened = openChecksummed('site', JSON.parse(text));
    assert.equal(opened, { config: site, isValidated: true });
    const edited = openChecksummed('site', JSON.parse(text.replace('10.77.0.11', '10.77.0.13')));
    assert.is(edited.isValidated, false);
    assert.is(
      openChecksummed('node', JSON.parse(text)).isValidated,
      false,
      'a site config is not a node config',
    );
  });

  it('reads a plain config unchanged', () => {
    for (const input of [exampleSite(), null, 7, { seal: 'x' }]) {
      assert.equal(openChecksummed('site', input), { config: input, isValidated: false });
    }
  });

  it('requires SCHEMA_RELEASE to be incremented when a schema changes', () => {
    const schemas = [
      SiteConfigSchema,
      NodeConfigSchema,
      RoutingConfigSchema,
      TelephonyConfigSchema,
      FlowsConfigSchema,
    ];
    const text = withoutHintKeys(JSON.stringify([SCHEMA_RELEASE, ...schemas]));
    const digest = createHash('sha256').update(text).digest('hex').slice(0, 16);
    assert.is(digest, SCHEMAS_OF_RELEASE, 'increment SCHEMA_RELEASE, then update this digest');
  });

  it('gives the same complete config with and without a checksum', async (t) => {
    const plain = JSON.stringify(exampleSite());
    for (const text of [withChecksum('site', site), plain]) {
      const read = await readConfigs(await writeConfigs(t, text, withChecksum('node', node)));
      assert.equal(read.site, site);
      assert.equal(read.node, node);
      assert.is(read.own.id, 'a');
      assert.ok(Object.isFrozen(read.site.nodes));
    }
  });

  it('rejects an invalid edit and names the field', async (t) => {
    const wrong = withChecksum('site', site).replace('"10.77.0.11"', '"10.99.0.11"');
    const args = await writeConfigs(t, wrong, withChecksum('node', node));
    await assertRejects(readConfigs(args), /nodes\[0\]\.serviceAddress/);
  });

  it("reads call control's four configs, with or without a checksum, and checks telephony against routing", async (t) => {
    const args = await writeConfigs(t, withChecksum('site', site), withChecksum('node', node));
    const folder = dirname(args[1] ?? '');
    const write = async (telephonyText: string, routingText: string): Promise<string[]> => {
      const paths = [join(folder, 'telephony.json'), join(folder, 'routing.json')] as const;
      await writeFile(paths[0], telephonyText);
      await writeFile(paths[1], routingText);
      return [...args, '--telephony', paths[0], '--routing', paths[1]];
    };
    const checksummed = [withChecksum('telephony', telephony), withChecksum('routing', routing)] as const;
    for (const texts of [checksummed, [JSON.stringify(telephony), JSON.stringify(routing)] as const]) {
      const read = await readApplianceConfigs(await write(...texts));
      assert.equal([read.telephony, read.routing, read.own.id], [telephony, routing, 'a']);
      assert.ok(Object.isFrozen(read.telephony.seats) && Object.isFrozen(read.routing.numbers));
    }
    // Both seals are valid, but the two configs were never validated together.
    const other = { ...routing, departments: routing.departments.filter(({ id }) => id !== 'complaints') };
    const invalid = await write(checksummed[0], withChecksum('routing', other));
    await assertRejects(readApplianceConfigs(invalid), /seats\[10\]\.departments\[0\]: .*"complaints"/);
    await assertRejects(readApplianceConfigs(args), /--telephony is missing/);
  });

  it('reports missing arguments, files and nodes', async (t) => {
    await assertRejects(readConfigs([]), /--site is missing/);
    await assertRejects(readConfigs(['--site', 'x']), /--node is missing/);
    await assertRejects(readConfigs(['--sight', 'x']), /--sight/);
    await assertRejects(
      readConfigs(['--site', '/nonexistent', '--node', 'x']),
      /site config at \/nonexistent/,
    );
    const notJson = await writeConfigs(t, withChecksum('site', site), 'nonsense');
    await assertRejects(readConfigs(notJson), /node config at/);
    const untrusted = withChecksum('node', { ...node, nodeId: 'z' });
    const args = await writeConfigs(t, withChecksum('site', site), untrusted);
    await assertRejects(readConfigs(args), /no node "z"/);
  });
});
