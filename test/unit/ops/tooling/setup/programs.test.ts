import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { makePrograms } from '#ops/tooling/setup/programs.mjs';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { createFakeRun } from './fake-run.js';

async function makeRepository(t: Pick<TestContext, 'defer'>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'programs-'));
  t.defer(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'rolldown.config.mjs'), 'export default [];');
  await mkdir(join(folder, 'artefacts/programs'), { recursive: true });
  return folder;
}

spec('node programs', (it) => {
  it('are bundled only when a source or the configuration has changed', async (t) => {
    const folder = await makeRepository(t);
    const { run } = createFakeRun();
    const make = (built: string): Promise<boolean> => makePrograms({ run, folder, built, logPath: 'log' });
    assert.ok(await make('one'));
    assert.not.ok(await make('one'));
    assert.ok(await make('two'));
    await writeFile(join(folder, 'rolldown.config.mjs'), 'export default [{}];');
    assert.ok(await make('two'));
  });

  it('are bundled again after a failure, whose error names the log', async (t) => {
    const folder = await makeRepository(t);
    const make = (code: number): Promise<boolean> =>
      makePrograms({ run: createFakeRun(() => ({ code })).run, folder, built: 'one', logPath: 'log' });
    await assertRejects(make(1), /log: log/);
    assert.ok(await make(0));
  });
});
