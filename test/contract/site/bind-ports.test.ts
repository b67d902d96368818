/** The script that keeps each card's port names, with the kernel's own links. A new network namespace stands for a boot. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { RealClock } from '#cluster/base/clock.js';
import { run } from '#ops/tooling/lab/shell.js';
import { projectRoot } from '#test/support/project-files.js';
import { scaledMs } from '#test/support/slowness.js';
import { skipWithoutNamespaces } from '#test/support/single-mode.js';
import { assert, spec } from '#test/support/spec.js';

const clock = new RealClock();
const SCRIPT = `${projectRoot}/ops/tooling/package/bind-ports`;
const macOf = (card: string): string => `02:00:00:00:00:0${card}`;

/** @param slots Such as `a-b`: card a in the first slot, and card b in the third. */
async function boot(record: string, slots: string): Promise<string> {
  const cards = slots.split('');
  const plug = cards.flatMap((card, slot) =>
    card === '-' ? [] : `ip link add ens${slot} address ${macOf(card)} type veth peer name cable${slot}`,
  );
  const script = [...plug, '"$0" "$1" >/dev/null', 'ip -json link'].join('\n');
  const output = await run(['unshare', '--net', 'sh', '-ec', script, SCRIPT, record], {
    clock,
    deadlineMs: scaledMs(20_000),
  });
  const links = JSON.parse(output) as { ifname: string; address: string }[];
  return cards.map((card) => links.find(({ address }) => address === macOf(card))?.ifname ?? '-').join(' ');
}

spec("a network card's port names", (it, before) => {
  before(skipWithoutNamespaces);

  for (const [title, boots, expected] of [
    ['follow it to another slot', ['ab', '-ba'], '- ens1 ens0'],
    ['survive a swap of two cards', ['ab', 'ba'], 'ens1 ens0'],
    ['do not go to a new card in its former slot', ['a', 'ca'], 'enx02000000000c ens0'],
    ['go to its replacement, also after a move', ['a', '-a', '-c'], '- ens0'],
    ['are kept while it is out', ['ab', '-b', '-ba'], '- ens1 ens0'],
    ['stay with its replacement if it returns', ['a', 'c', 'ca'], 'ens0 ens1'],
  ] as const)
    it(title, async (t) => {
      const folder = await mkdtemp(`${tmpdir()}/wardline-ports-`);
      t.defer(() => rm(folder, { recursive: true }));
      const names: string[] = [];
      for (const slots of [...boots, ...boots.slice(-1)]) names.push(await boot(`${folder}/record`, slots));
      assert.equal(names.slice(-2), [expected, expected]);
    });
});
