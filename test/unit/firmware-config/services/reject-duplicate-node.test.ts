/** Tests the duplicate node check at boot, with a stub arping. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { rejectDuplicateNode } from '#firmware-config/services/reject-duplicate-node.js';
import { vrrpFiles } from '#firmware-config/paths/vrrp-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const site = parseSite(exampleSite());
const [OWN, PARTNER, SERVICE] = ['10.77.0.1', '10.77.0.2', '10.77.0.11'] as const;
/** ARP replies while the partner is serving. */
const SERVED = { '10.77.0.12': '02:00:00:00:00:02' };
const PARTNER_MAC = '02:00:00:00:00:02';
/** The MAC address of the loopback interface, which every machine has. */
const OWN_MAC = '00:00:00:00:00:00';
const UNKNOWN_MAC = '02:00:00:00:00:09';
/**
 * A stub arping. It prints the MAC address stored in a file named after its last argument, and exits as arping does.
 */
const ARPING = `#!/bin/sh
for address; do :; done
[ -e "$0.$address" ] || exit 0
echo "Unicast reply from $address [$(cat "$0.$address")]  0.6ms"
exit 1
`;

type Answers = Readonly<Record<string, string>>;

spec('duplicate node check', (it) => {
  /** @returns The error output of each start. Empty means that keepalived may start. */
  function start(folder: string, ...starts: readonly Answers[]): readonly string[] {
    const node = parseNode({ version: 1, nodeId: 'a', paths: { run: folder } });
    const [program, ...words] = rejectDuplicateNode(site, node);
    mkdirSync(vrrpFiles(node).folder);
    return starts.map((answers, index) => {
      const programs = `${folder}/${String(index)}`;
      mkdirSync(programs);
      writeFileSync(`${programs}/arping`, ARPING, { mode: 0o755 });
      writeFileSync(`${programs}/sleep`, '#!/bin/sh\n', { mode: 0o755 });
      for (const [address, card] of Object.entries(answers))
        writeFileSync(`${programs}/arping.${address}`, card);
      const env = { PATH: `${programs}:${process.env['PATH'] ?? ''}` };
      const { status, stderr } = spawnSync(program, words, { env, encoding: 'utf8' });
      assert.is(readFileSync(vrrpFiles(node).verdict, 'utf8'), stderr);
      assert.is(status, stderr === '' ? 0 : 1);
      return stderr;
    });
  }

  it('passes if no host replies, or if the partner holds the service address', (t) => {
    assert.equal(start(makeFolder(t), {}), ['']);
    assert.equal(start(makeFolder(t), { [PARTNER]: PARTNER_MAC, [SERVICE]: PARTNER_MAC }), ['']);
  });

  it('passes if the machine answers itself from another interface', (t) => {
    assert.equal(start(makeFolder(t), { [OWN]: OWN_MAC, [SERVICE]: OWN_MAC }), ['']);
  });

  it('fails if another host has the node address or the service address', (t) => {
    const [own = ''] = start(makeFolder(t), { [OWN]: UNKNOWN_MAC, ...SERVED });
    assert.match(own, /another machine is node a, .* 10\.77\.0\.1;/);
    const answers = { [PARTNER]: PARTNER_MAC, [SERVICE]: UNKNOWN_MAC };
    const [service = ''] = start(makeFolder(t), answers);
    assert.match(service, /another machine is node a, .* 10\.77\.0\.11;/);
  });

  it('passes despite a duplicate if no node is serving', (t) => {
    assert.equal(start(makeFolder(t), { [OWN]: UNKNOWN_MAC }), ['']);
    const [refused, started] = start(makeFolder(t), { [OWN]: UNKNOWN_MAC, ...SERVED }, {});
    assert.match(refused ?? '', /refused/);
    assert.is(started, '');
  });

  it('keeps its verdict until the next boot, whichever hosts fail or appear', (t) => {
    const [first, second] = start(makeFolder(t), { [OWN]: UNKNOWN_MAC, ...SERVED }, SERVED);
    assert.match(first ?? '', /refused/);
    assert.is(first, second);
    assert.equal(start(makeFolder(t), {}, { [OWN]: UNKNOWN_MAC }), ['', '']);
  });
});
