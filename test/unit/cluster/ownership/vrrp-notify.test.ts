import { readFileSync } from 'node:fs';
import { appendFile, mkdtemp, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FakeClock, RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { runCommand } from '#cluster/base/run-command.js';
import { parseVrrpLine, VrrpNotify } from '#cluster/ownership/vrrp-notify.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { removeAtEnd } from '#test/support/store/make-folder.js';
import { waitFor } from '#test/support/wait.js';

const log = openLog({ name: 'test', level: 'silent' });
const clock = new FakeClock();
const PARTS = {
  clock,
  log,
  onLost: () => {
    throw new Error('the FIFO was lost');
  },
};

async function openFolder(t: TestContext): Promise<{ fifo: string; memory: string }> {
  const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
  removeAtEnd(t, folder);
  const fifo = join(folder, 'notify.fifo');
  await runCommand(['mkfifo', fifo], { clock: new RealClock() });
  return { fifo, memory: join(folder, 'last-states') };
}

spec('vrrp-notify', (it) => {
  it('parses instance lines and ignores all others', () => {
    assert.equal(parseVrrpLine('INSTANCE "Va" MASTER 250'), { instance: 'Va', state: 'MASTER' });
    assert.equal(parseVrrpLine('INSTANCE "Vb" FAULT 0'), { instance: 'Vb', state: 'FAULT' });
    for (const line of ['', 'GROUP "x" MASTER 100', 'INSTANCE "Va" DANCING 100', 'INSTANCE Va MASTER 1']) {
      assert.is(parseVrrpLine(line), undefined, line);
    }
  });

  it('reports state changes, even if a line arrives in pieces', async (t) => {
    const paths = await openFolder(t);
    const vrrp = await VrrpNotify.open({ ...paths, ...PARTS });
    t.defer(() => {
      vrrp.close();
    });
    const heard: string[] = [];
    vrrp.onState((instance, state) => {
      // The state must be saved before the listener runs, because acting on it may kill the process.
      assert.match(readFileSync(paths.memory, 'utf8'), new RegExp(`"${instance}" ${state}`));
      heard.push(`${instance} ${state}`);
    });
    assert.is(vrrp.findState('Va'), undefined);
    await appendFile(paths.fifo, 'INSTANCE "Va" MAS');
    await appendFile(paths.fifo, 'TER 250\nINSTANCE "Vb" BACKUP 100\n');
    await waitFor('both changes are reported', () => heard.length === 2);
    assert.equal(heard, ['Va MASTER', 'Vb BACKUP']);
    assert.is(vrrp.findState('Va'), 'MASTER');
    await clock.advance(700);
    assert.is(vrrp.unchangedForMs('Va'), 700);
    await appendFile(paths.fifo, 'INSTANCE "Va" MASTER 200\n');
    await waitFor('the repeated state is received', () => vrrp.unchangedForMs('Va') === 0);
  });

  it('bounds the memory used by an unterminated line', async (t) => {
    const paths = await openFolder(t);
    const vrrp = await VrrpNotify.open({ ...paths, ...PARTS });
    t.defer(() => {
      vrrp.close();
    });
    for (let index = 0; index < 20; index += 1) await appendFile(paths.fifo, 'x'.repeat(10_000));
    await appendFile(paths.fifo, '\nINSTANCE "Va" FAULT 0\n');
    await waitFor('the next line is received', () => vrrp.findState('Va') === 'FAULT');
  });

  it('restores the last state after a restart and receives later changes', async (t) => {
    const paths = await openFolder(t);
    const first = await VrrpNotify.open({ ...paths, ...PARTS });
    await appendFile(paths.fifo, 'INSTANCE "Va" MASTER 200\n');
    await waitFor('the state is saved', async () => {
      const kept = await VrrpNotify.open({ ...paths, ...PARTS });
      kept.close();
      return kept.findState('Va') === 'MASTER';
    });
    first.close();
    const second = await VrrpNotify.open({ ...paths, ...PARTS });
    t.defer(() => {
      second.close();
    });
    assert.is(second.findState('Va'), 'MASTER');
    await appendFile(paths.fifo, 'INSTANCE "Va" BACKUP 100\n');
    await waitFor('the change is received', () => second.findState('Va') === 'BACKUP');
  });

  it('ignores corrupt lines in the state file', async (t) => {
    const paths = await openFolder(t);
    await writeFile(paths.memory, '\0\0{"what":1}\nINSTANCE "Vb" BACKUP 0\n');
    const vrrp = await VrrpNotify.open({ ...paths, ...PARTS });
    t.defer(() => {
      vrrp.close();
    });
    assert.is(vrrp.findState('Va'), undefined);
    assert.is(vrrp.findState('Vb'), 'BACKUP');
  });

  it('fails to open without a FIFO', async () => {
    await assertRejects(
      VrrpNotify.open({ fifo: '/nonexistent', memory: '/nonexistent', ...PARTS }),
      /ENOENT/,
    );
  });
});
