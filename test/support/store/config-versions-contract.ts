/** Contract tests for configuration stores, run against both the real store and the fake used in unit tests. */
import type { ConfigVersionsPort } from '#cluster/store/config/config-versions-port.js';
import { assert, assertRejects } from '../spec.js';

/**
 * Checks adding, activating and rolling back versions.
 * @param configVersions An empty store.
 */
export async function keepsVersions(configVersions: ConfigVersionsPort): Promise<void> {
  assert.is(await configVersions.findActive('routing'), undefined);
  await assertRejects(configVersions.rollBack('routing', 'li'), /no routing config/);
  const first = await configVersions.add('routing', '{"a":1}', 'li');
  const second = await configVersions.add('routing', '{"a":2}', 'wang');
  assert.equal([first.version, second.version, first.isActive], [1, 2, false]);
  assert.equal(await configVersions.add('routing', '{"a":1}', 'another author'), first);
  assert.is((await configVersions.add('telephony', '{"a":1}', 'li')).version, 1);

  await configVersions.activate('routing', 1, 'li');
  const active = await configVersions.activate('routing', 2, 'wang');
  assert.equal([active.isActive, active.activatedBy], [true, 'wang']);
  await assertRejects(configVersions.activate('routing', 3, 'li'), /version "3"/);
  assert.is((await configVersions.findActive('routing'))?.json, '{"a":2}');
  assert.is((await configVersions.findActiveAtLeader('routing'))?.json, '{"a":2}');
  assert.is((await configVersions.rollBack('routing', 'li')).version, 1);
  assert.is((await configVersions.findActive('routing'))?.json, '{"a":1}');
  assert.equal(
    (await configVersions.list('routing')).map(({ version, isActive }) => [version, isActive]),
    [
      [2, false],
      [1, true],
    ],
  );
  assert.is((await configVersions.getVersion('routing', 2)).json, '{"a":2}');

  // A second rollback does not return to the version that was just rolled back.
  await assertRejects(configVersions.rollBack('routing', 'li'), /no routing config/);
  await configVersions.activate('routing', 2, 'li');
  assert.is((await configVersions.rollBack('routing', 'li')).version, 1);
}

/**
 * Checks conditional activation, as when users on two nodes both edit the same version.
 * @param configVersions An empty store.
 */
export async function activatesInsteadOf(configVersions: ConfigVersionsPort): Promise<void> {
  for (const json of ['{"a":1}', '{"a":2}', '{"a":3}']) await configVersions.add('settings', json, 'li');
  const activate = async (version: number, insteadOf: number): Promise<boolean> =>
    (await configVersions.activate('settings', version, 'li', insteadOf)).isActive;
  assert.is(await activate(1, 0), true);
  assert.is(await activate(2, 1), true);
  assert.is(await activate(2, 1), true, 'repeating the request is idempotent');
  assert.is(await activate(3, 1), false, 'another version was activated first');
  assert.is((await configVersions.findActive('settings'))?.version, 2);
  await assertRejects(configVersions.activate('settings', 9, 'li', 2), /version "9"/);
  assert.is((await configVersions.findActive('settings'))?.version, 2);

  assert.is(await activate(3, 2), true);
  const rollBack = async (): Promise<boolean> =>
    (await configVersions.rollBack('settings', 'li', 3)).isActive;
  assert.equal(
    [await rollBack(), await rollBack()],
    [true, false],
    'only the first rollback from version 3 takes effect',
  );
  assert.is((await configVersions.findActive('settings'))?.version, 2);
}

/**
 * Checks that `addFirst` does not replace an existing version.
 * @param configVersions An empty store.
 */
export async function keepsTheFirst(configVersions: ConfigVersionsPort): Promise<void> {
  await configVersions.addFirst('routing', '{"a":1}', 'setup');
  await configVersions.addFirst('routing', '{"a":2}', 'setup');
  const active = await configVersions.findActive('routing');
  assert.equal([active?.version, active?.json, active?.activatedBy], [1, '{"a":1}', 'setup']);
  assert.is((await configVersions.list('routing')).length, 1);
}

/**
 * Checks incremental updates through `change`.
 * @param configVersions An empty store.
 */
export async function changesPieceByPiece(configVersions: ConfigVersionsPort): Promise<void> {
  const add = (letter: string) =>
    configVersions.change(
      'prompts',
      (json = '') => (json.includes(letter) ? json : Array.from(`${json}${letter}`).sort().join('')),
      'li',
    );
  assert.equal([(await add('a')).version, (await add('b')).isActive], [1, true]);
  assert.is((await add('b')).version, 2, 'unchanged content creates no new version');
  // With two concurrent changes, the later one is applied on top of the earlier one.
  await Promise.all([add('c'), add('d')]);
  assert.is((await configVersions.findActive('prompts'))?.json, 'abcd');
  const failing = configVersions.change(
    'prompts',
    () => {
      throw new RangeError('no such prompt');
    },
    'li',
  );
  await assertRejects(failing, /no such prompt/);
  assert.is((await configVersions.findActive('prompts'))?.json, 'abcd');
}

/** Checks that a lost version replaces only an older one, and that any later activation follows it. */
export async function reinstatesLostVersions(configVersions: ConfigVersionsPort): Promise<void> {
  const FUTURE_WALL_MS = 9e12;
  const readActive = async () => {
    const active = await configVersions.findActiveAtLeader('flows');
    return [active?.version, active?.json, active?.activatedWallMs];
  };
  await configVersions.addFirst('flows', '"given"', 'setup');
  await configVersions.reinstate('flows', '"lost"', 1);
  assert.equal(await readActive(), [2, '"lost"', 1], 'the version from setup is older than any other');
  await configVersions.reinstate('flows', '"given"', FUTURE_WALL_MS);
  await configVersions.reinstate('flows', '"earlier"', FUTURE_WALL_MS - 1);
  assert.equal(await readActive(), [1, '"given"', FUTURE_WALL_MS]);
  assert.is((await configVersions.list('flows')).length, 2);
  await configVersions.rollBack('flows', 'li');
  assert.equal(await readActive(), [2, '"lost"', FUTURE_WALL_MS + 1], 'even if the clock is behind');
}
