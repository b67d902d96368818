/** Contract tests for configuration stores, run against both the real store and the fake used in unit tests. */
import type { ConfigVersionsPort } from '../../../cluster/store/config/config-versions-port.js';
import { assert, assertRejects } from '../spec.js';

/**
 * Checks adding, activating and rolling back versions.
 * @param documents An empty store.
 */
export async function keepsVersions(documents: ConfigVersionsPort): Promise<void> {
  assert.is(await documents.findActive('routing'), undefined);
  await assertRejects(documents.rollBack('routing', 'li'), /no routing config/);
  const first = await documents.add('routing', '{"a":1}', 'li');
  const second = await documents.add('routing', '{"a":2}', 'wang');
  assert.equal([first.version, second.version, first.isActive], [1, 2, false]);
  assert.equal(await documents.add('routing', '{"a":1}', 'somebody else'), first);
  assert.is((await documents.add('telephony', '{"a":1}', 'li')).version, 1);

  await documents.activate('routing', 1, 'li');
  const active = await documents.activate('routing', 2, 'wang');
  assert.equal([active.isActive, active.activatedBy], [true, 'wang']);
  await assertRejects(documents.activate('routing', 3, 'li'), /version "3"/);
  assert.is((await documents.findActive('routing'))?.json, '{"a":2}');
  assert.is((await documents.findActiveAtLeader('routing'))?.json, '{"a":2}');
  assert.is((await documents.rollBack('routing', 'li')).version, 1);
  assert.is((await documents.findActive('routing'))?.json, '{"a":1}');
  assert.equal(
    (await documents.list('routing')).map(({ version, isActive }) => [version, isActive]),
    [
      [2, false],
      [1, true],
    ],
  );
  assert.is((await documents.getVersion('routing', 2)).json, '{"a":2}');

  // A second rollback does not return to the version that was just rolled back.
  await assertRejects(documents.rollBack('routing', 'li'), /no routing config/);
  await documents.activate('routing', 2, 'li');
  assert.is((await documents.rollBack('routing', 'li')).version, 1);
}

/**
 * Checks conditional activation, as when users on two nodes both edit the same version.
 * @param documents An empty store.
 */
export async function activatesInsteadOf(documents: ConfigVersionsPort): Promise<void> {
  for (const json of ['{"a":1}', '{"a":2}', '{"a":3}']) await documents.add('settings', json, 'li');
  const activate = async (version: number, insteadOf: number): Promise<boolean> =>
    (await documents.activate('settings', version, 'li', insteadOf)).isActive;
  assert.is(await activate(1, 0), true);
  assert.is(await activate(2, 1), true);
  assert.is(await activate(2, 1), true, 'repeating the request is idempotent');
  assert.is(await activate(3, 1), false, 'another version was activated first');
  assert.is((await documents.findActive('settings'))?.version, 2);
  await assertRejects(documents.activate('settings', 9, 'li', 2), /version "9"/);
  assert.is((await documents.findActive('settings'))?.version, 2);

  assert.is(await activate(3, 2), true);
  const rollBack = async (): Promise<boolean> => (await documents.rollBack('settings', 'li', 3)).isActive;
  assert.equal(
    [await rollBack(), await rollBack()],
    [true, false],
    'only the first rollback from version 3 takes effect',
  );
  assert.is((await documents.findActive('settings'))?.version, 2);
}

/**
 * Checks that `addFirst` does not replace an existing version.
 * @param documents An empty store.
 */
export async function keepsTheFirst(documents: ConfigVersionsPort): Promise<void> {
  await documents.addFirst('routing', '{"a":1}', 'setup');
  await documents.addFirst('routing', '{"a":2}', 'setup');
  const active = await documents.findActive('routing');
  assert.equal([active?.version, active?.json, active?.activatedBy], [1, '{"a":1}', 'setup']);
  assert.is((await documents.list('routing')).length, 1);
}

/**
 * Checks incremental updates through `change`.
 * @param documents An empty store.
 */
export async function changesPieceByPiece(documents: ConfigVersionsPort): Promise<void> {
  const add = (letter: string) =>
    documents.change(
      'prompts',
      (json = '') => (json.includes(letter) ? json : Array.from(`${json}${letter}`).sort().join('')),
      'li',
    );
  assert.equal([(await add('a')).version, (await add('b')).isActive], [1, true]);
  assert.is((await add('b')).version, 2, 'unchanged content creates no new version');
  // With two concurrent changes, the later one is applied on top of the earlier one.
  await Promise.all([add('c'), add('d')]);
  assert.is((await documents.findActive('prompts'))?.json, 'abcd');
  const failing = documents.change(
    'prompts',
    () => {
      throw new RangeError('no such prompt');
    },
    'li',
  );
  await assertRejects(failing, /no such prompt/);
  assert.is((await documents.findActive('prompts'))?.json, 'abcd');
}
