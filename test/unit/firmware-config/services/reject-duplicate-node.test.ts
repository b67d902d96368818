/** The question of a machine that comes up, answered by an arping of our own. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { exampleSite } from '../../../../firmware-config/defaults/example-site.js';
import { parseNode } from '../../../../firmware-config/load/parse-node.js';
import { parseSite } from '../../../../firmware-config/load/parse-site.js';
import { refuseTwin } from '../../../../firmware-config/services/reject-duplicate-node.js';
import { vrrpFiles } from '../../../../firmware-config/paths/vrrp-files.js';
import { assert, spec } from '../../../support/spec.js';
import { makeFolder } from '../../../support/store/make-folder.js';

const site = parseSite(exampleSite());
const [OWN, PARTNER, SERVICE] = ['10.77.0.1', '10.77.0.2', '10.77.0.11'] as const;
/** The partner serves. */
const SERVED = { '10.77.0.12': '02:00:00:00:00:02' };
const PARTNERS_CARD = '02:00:00:00:00:02';
/** Of the loopback, which each machine has. */
const OWN_CARD = '00:00:00:00:00:00';
const STRANGERS_CARD = '02:00:00:00:00:09';
/** Says which card answers for the address that is asked for last, out of a file of the same name; ends as arping does. */
const ARPING = `#!/bin/sh
for address; do :; done
[ -e "$0.$address" ] || exit 0
echo "Unicast reply from $address [$(cat "$0.$address")]  0.6ms"
exit 1
`;

type Answers = Readonly<Record<string, string>>;

spec('whether another machine is this node already', (it) => {
  /** @returns what each start says; empty: it may go on */
  function start(folder: string, ...starts: readonly Answers[]): readonly string[] {
    const node = parseNode({ version: 1, nodeId: 'a', paths: { run: folder } });
    const [program, ...words] = refuseTwin(site, node);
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

  it('it goes on where nobody answers, and where the partner has its service address', (t) => {
    assert.equal(start(makeFolder(t), {}), ['']);
    assert.equal(start(makeFolder(t), { [PARTNER]: PARTNERS_CARD, [SERVICE]: PARTNERS_CARD }), ['']);
  });

  it('it goes on where it has answered itself by another card', (t) => {
    assert.equal(start(makeFolder(t), { [OWN]: OWN_CARD, [SERVICE]: OWN_CARD }), ['']);
  });

  it('it is refused where another one has its address, or its service address', (t) => {
    const [own = ''] = start(makeFolder(t), { [OWN]: STRANGERS_CARD, ...SERVED });
    assert.match(own, /another machine is node a, .* 10\.77\.0\.1;/);
    const answers = { [PARTNER]: PARTNERS_CARD, [SERVICE]: STRANGERS_CARD };
    const [service = ''] = start(makeFolder(t), answers);
    assert.match(service, /another machine is node a, .* 10\.77\.0\.11;/);
  });

  it('it starts where nobody serves, whoever else is there: somebody has to', (t) => {
    assert.equal(start(makeFolder(t), { [OWN]: STRANGERS_CARD }), ['']);
    const [refused, started] = start(makeFolder(t), { [OWN]: STRANGERS_CARD, ...SERVED }, {});
    assert.match(refused ?? '', /refused/);
    assert.is(started, '');
  });

  it('what was found out counts until the power goes, whoever dies or comes', (t) => {
    const [first, second] = start(makeFolder(t), { [OWN]: STRANGERS_CARD, ...SERVED }, SERVED);
    assert.match(first ?? '', /refused/);
    assert.is(first, second);
    assert.equal(start(makeFolder(t), {}, { [OWN]: STRANGERS_CARD }), ['', '']);
  });
});
