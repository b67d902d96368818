import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import {
  explainNpmFailure,
  findMissingNpmPackages,
  compileNpmPackages,
  unpackNpmPackages,
  isInstalled,
} from '#ops/tooling/setup/npm-packages.mjs';
import { createFakeRun } from './fake-run.js';

const LOCK = {
  packages: {
    '': { dependencies: { fastify: '5.0.0' }, devDependencies: { typescript: '5.9.3' } },
    'node_modules/fastify': { version: '5.0.0' },
    'node_modules/typescript': { version: '5.9.3' },
    'node_modules/fsevents': { version: '2.0.0', optional: true },
  },
};
const { fastify, typescript } = {
  fastify: { 'node_modules/fastify': { version: '5.0.0' } },
  typescript: { 'node_modules/typescript': { version: '5.9.3' } },
};

async function write(folder: string, path: string, content: unknown): Promise<void> {
  await mkdir(dirname(join(folder, path)), { recursive: true });
  await writeFile(join(folder, path), JSON.stringify(content));
}

/** A repository with a lockfile and the two packages, as `npm ci` leaves it. */
async function makeRepository(t: Pick<TestContext, 'defer'>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'setup-'));
  t.defer(() => rm(folder, { recursive: true }));
  await write(folder, 'package-lock.json', LOCK);
  await write(folder, 'node_modules/fastify/package.json', {});
  await write(folder, 'node_modules/typescript/package.json', {});
  return folder;
}

spec('npm packages', (it) => {
  it("count as installed when npm's record matches the lockfile, ignoring other platforms", () => {
    assert.ok(isInstalled(LOCK, { packages: { ...fastify, ...typescript } }));
  });

  it('do not count as installed when one is missing, outdated or extraneous', () => {
    assert.not.ok(isInstalled(LOCK, { packages: fastify }));
    assert.not.ok(
      isInstalled(LOCK, { packages: { ...fastify, 'node_modules/typescript': { version: '5.9.2' } } }),
    );
    assert.not.ok(
      isInstalled(LOCK, {
        packages: { ...fastify, ...typescript, 'node_modules/old': { version: '1.0.0' } },
      }),
    );
  });

  it('are reported by name when their folders are missing', async (t) => {
    const folder = await makeRepository(t);
    await rm(join(folder, 'node_modules/typescript'), { recursive: true });
    assert.equal(findMissingNpmPackages(folder), ['typescript']);
  });

  it('are not reinstalled after a manual installation from the same lockfile', async (t) => {
    const folder = await makeRepository(t);
    assert.equal(findMissingNpmPackages(folder), ['fastify', 'typescript']);
    await write(folder, 'node_modules/.package-lock.json', { packages: { ...fastify, ...typescript } });
    assert.equal(findMissingNpmPackages(folder), []);
  });

  it('are reinstalled when the lockfile has changed', async (t) => {
    const folder = await makeRepository(t);
    const installation = { run: createFakeRun().run, folder, missing: ['fastify'], logPath: 'log' };
    await unpackNpmPackages(installation);
    await write(folder, 'node_modules/.package-lock.json', LOCK);
    assert.equal(findMissingNpmPackages(folder), ['fastify', 'typescript'], 'nothing is compiled yet');
    await compileNpmPackages(installation);
    assert.equal(findMissingNpmPackages(folder), []);
    await write(folder, 'package-lock.json', { ...LOCK, version: 2 });
    assert.equal(findMissingNpmPackages(folder), ['fastify', 'typescript']);
  });

  it('do not count as installed after a failed installation', async (t) => {
    const folder = await makeRepository(t);
    await compileNpmPackages({ run: createFakeRun().run, folder, missing: [], logPath: 'log' });
    const { run } = createFakeRun(() => ({ code: 1, output: 'npm error code ENOTFOUND' }));
    const failing = unpackNpmPackages({ run, folder, missing: ['fastify'], logPath: 'log' });
    await assertRejects(failing, /missing \(fastify\) and their source cannot be reached/);
    assert.equal(findMissingNpmPackages(folder), ['fastify', 'typescript']);
  });

  it('match the lockfile in this repository', async () => {
    const [lock, record] = await Promise.all(
      ['package-lock.json', 'node_modules/.package-lock.json'].map((path) => readFile(path, 'utf8')),
    );
    assert.ok(isInstalled(JSON.parse(lock ?? '') as typeof LOCK, JSON.parse(record ?? '') as typeof LOCK));
  });
});

spec('npm failure', (it) => {
  const cases: readonly (readonly [name: string, output: string, message: RegExp])[] = [
    ['a closed port', 'npm error code ECONNREFUSED', /are missing \(fastify\) .* offline mirror/],
    ['a DNS failure', 'npm error errno EAI_AGAIN', /cannot be reached/],
    [
      'a certificate that is not trusted',
      'npm error code SELF_SIGNED_CERT_IN_CHAIN',
      /npm config set cafile/,
    ],
    ['a full disk', 'npm error code ENOSPC', /The disk filled up/],
    ['an out-of-date lockfile', 'npm error code EUSAGE', /are out of sync: run "npm install"/],
    ['an integrity mismatch', 'npm error code EINTEGRITY', /does not match package-lock.json/],
    ['an unknown error', 'npm error code ELIFECYCLE', /could not install fastify: fix the error/],
  ];
  for (const [name, output, message] of cases) {
    it(`explains ${name} in one sentence with the fix and the log path`, () => {
      const reported = explainNpmFailure(output, ['fastify'], 'npm.log');
      assert.match(reported, message);
      assert.ok(reported.endsWith('(log: npm.log).'));
    });
  }
});
