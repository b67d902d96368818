/** Validates the sample configs in docs/administrator/reference/manual-installation.md, filled in as an installer would. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { decideDispatchProblems } from '#firmware-config/preflight/decide-dispatch-problems.js';
import { decideNumberProblems } from '#firmware-config/preflight/decide-number-problems.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import { makeHa1 } from '#firmware-config/secrets/telephony-secrets.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const page = readFileSync(join(projectRoot, 'docs/administrator/reference/manual-installation.md'), 'utf8');
const samples = [...page.matchAll(/```json\n([^]*?)```/g)].map(([, json = '']) => json);
const [site = '', node = '', routing = '', telephony = ''] = samples;

spec('installation samples', (it) => {
  it('are accepted once their secrets are filled in, with no one-sided department', () => {
    const { sha256, md5 } = makeHa1('8001', 'wardline.hospital.example', 'secret');
    const filled = telephony
      .replace('"SECRET"', `"${'5'.repeat(64)}"`)
      .replaceAll('"SHA256"', `"${sha256}"`)
      .replaceAll('"MD5"', `"${md5}"`);
    const parsed = { site: parseSite(JSON.parse(site)), routing: parseRouting(JSON.parse(routing)) };
    const calls = { routing: parsed.routing, telephony: parseTelephony(JSON.parse(filled), parsed) };
    assert.equal(decideDispatchProblems(parsed.site, calls), []);
    assert.equal(decideNumberProblems(parsed.routing), []);
    assert.is(parseNode(JSON.parse(node)).nodeId, 'a');
  });

  it('are rejected while they contain the placeholder secrets', () => {
    const context = { site: parseSite(JSON.parse(site)), routing: parseRouting(JSON.parse(routing)) };
    assert.throws(() => parseTelephony(JSON.parse(telephony), context), /sharedSecret/);
  });
});
