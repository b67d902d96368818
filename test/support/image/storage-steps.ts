/** The steps of the ISO's test that enlarge its storage. */
import { RECORDINGS } from '#ops/disks/recordings-pair.js';
import { assert } from '../spec.js';
import { waitFor } from '../wait.js';
import { EMULATED, type VirtualMachine } from './virtual-machine.js';

export const CHECK_RECORDINGS = 'sha256sum --check --quiet /srv/recordings.sha256';
const SELDOM = { ...EMULATED, intervalMs: 10_000 };

/** Logs in at the console, answers an entry under Disks, and logs out. Returns what it showed after the last answer. */
export async function useDiskMenu(
  machine: VirtualMachine,
  title: string,
  ...answers: readonly (readonly [RegExp, string])[]
): Promise<string> {
  await machine.answer(/Press Enter to log in/, '');
  await machine.answer(/recovery key: /, 'a console password');
  for (const name of ['Disks', title]) {
    const entry = new RegExp(`(\\d+) +${name}[^]*Number`);
    await machine.answer(entry, entry.exec(await machine.waitForConsole(entry))![1]!);
  }
  for (const [prompt, line] of answers) {
    assert.match(await machine.waitForConsole(new RegExp(`${prompt.source}|Enter to continue`)), prompt);
    machine.type(`${line}\r`);
  }
  const shown = await machine.waitForConsole(/Press Enter to continue/);
  machine.type('\r');
  await machine.answer(/Back[^]*Number/, '0');
  await machine.answer(/Log out[^]*Number/, '0');
  return shown;
}

export async function growSystem(machine: VirtualMachine, recoveryKey: string): Promise<void> {
  await machine.run(`set -e; mkdir -p ${RECORDINGS}/calls/2027; cd ${RECORDINGS}/calls/2027
    for name in kept growing erased; do head -c 3M /dev/urandom >$name.rec; done
    chown -R 700:700 ${RECORDINGS}; sha256sum $PWD/* >/srv/recordings.sha256`);
  const readGiB = async () => Number.parseInt(await machine.run('df --output=size -BG / | tail -n 1'));
  const before = await readGiB();
  const shown = await useDiskMenu(
    machine,
    'Use larger disks',
    [/can grow to[^]*Continue/, 'yes'],
    [/Recovery key of/, recoveryKey],
  );
  assert.ok((await readGiB()) >= before + 5, shown);
  await machine.run(`sync; echo 1 >/proc/sys/vm/drop_caches; ${CHECK_RECORDINGS}`);
}

/** The disks `pair-1` and `pair-2` are vdc and vdd. */
export async function addPair(machine: VirtualMachine): Promise<void> {
  const add = (serial: string) =>
    useDiskMenu(
      machine,
      'Add a pair',
      [/first disk/, 'vdc'],
      [/"payroll"[^]*serial number/, 'pair-1'],
      [/second disk/, 'vdd'],
      [/serial number/, serial],
    );
  await machine.run('mkfs.ext4 -q -L payroll /dev/vdc 16M');
  assert.match(await add('pair-1'), /Nothing was changed/);
  assert.match(await add('pair-2'), /being copied/);
  const readState = () => machine.run('grep -E "passMs|problem" /var/lib/wardline-move/state.json');
  assert.match(await waitFor('the copy is complete', readState, SELDOM), /passMs/);
  await machine.run(`set -e; cd ${RECORDINGS}/calls/2027; rm erased.rec; echo more >>growing.rec
    sha256sum $PWD/* >/srv/recordings.sha256`);
  assert.match(await useDiskMenu(machine, 'Switch to', [/Continue/, 'yes']), /has begun/);
  const hasEnded = () => machine.run('! cat /var/lib/wardline-move/state.json && echo ended');
  await waitFor('the move has ended', hasEnded, SELDOM);
  const layers = await machine.run(`lsblk --inverse --list -no TYPE $(findmnt -no SOURCE ${RECORDINGS})`);
  assert.equal(layers.trim().split('\n').toSorted(), ['crypt', 'disk', 'disk', 'part', 'part', 'raid1']);
  assert.is(
    await machine.run(`${CHECK_RECORDINGS} && cd ${RECORDINGS}/calls/2027 && stat -c '%n %u' *`),
    'growing.rec 700\nkept.rec 700\n',
  );
  assert.is(await machine.run(`unshare --mount sh -c 'umount ${RECORDINGS} && ls -A ${RECORDINGS}'`), '');
}
