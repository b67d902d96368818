import { mkdir, readFile, rm, truncate, utimes, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { transpile } from '#ops/tooling/setup/build.mjs';
import { isTrainingDue, trainIntents } from '#ops/tooling/setup/intent-weights.mjs';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const WEIGHTS = 'dist/intent-weights.json';
const SOURCES = {
  'package.json': '{ "type": "module" }',
  'package-lock.json': '{}',
  'tsconfig.json': '{ "include": ["ops"] }',
  'ops/tooling/assistant/train-intents-main.ts':
    "import { all } from '../../examples.js';\nprocess.stdout.write(all);",
  'ops/examples.ts': "export { all } from './sentences.js';",
  'ops/sentences.ts': "export const all = 'first';",
  'ops/unrelated.ts': 'export {};',
};

async function openTrained(t: TestContext) {
  const folder = makeFolder(t);
  const write = async (path: string, text: string): Promise<void> => {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  };
  const train = async (): Promise<string> => {
    await transpile(folder);
    assert.ok(isTrainingDue(folder));
    trainIntents(folder);
    assert.not.ok(isTrainingDue(folder));
    return readFile(join(folder, WEIGHTS), 'utf8');
  };
  for (const [path, text] of Object.entries(SOURCES)) await write(path, text);
  assert.is(await train(), 'first');
  return { folder, write, train };
}

spec('the training of the intent classifier', (it) => {
  it('is due after a change to a file that the trainer imports indirectly, but not to another', async (t) => {
    const { folder, write, train } = await openTrained(t);
    await write('ops/unrelated.ts', 'changed;');
    await utimes(join(folder, 'ops/sentences.ts'), 1, 1);
    assert.not.ok(isTrainingDue(folder));
    await write('ops/sentences.ts', "export const all = 'second';");
    assert.is(await train(), 'second');
  });

  it('replaces damaged or missing weights', async (t) => {
    const { folder, train } = await openTrained(t);
    await truncate(join(folder, WEIGHTS), 2);
    assert.is(await train(), 'first');
    await rm(join(folder, WEIGHTS));
    assert.is(await train(), 'first');
  });

  it('stays due after the trainer has failed', async (t) => {
    const { folder, write, train } = await openTrained(t);
    await write('ops/sentences.ts', "export const all = '';\nprocess.exit(1);");
    assert.match(await train().catch(String), /Command failed/);
    assert.ok(isTrainingDue(folder));
  });
});
