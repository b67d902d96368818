/** Checks that the build refuses what the supported browsers lack. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'rolldown';
import {
  checkBundle,
  checkInlinePages,
  findNewScriptFeatures,
  findNewStyleFeatures,
  PATIENTS,
  STAFF,
} from '#ops/tooling/setup/browser-support.mjs';
import { assert, spec } from '#test/support/spec.js';

spec('browser support', { deadlineMs: 60_000 }, (it) => {
  it('finds functions that are newer than Chrome 109', () => {
    const script =
      'Object.groupBy(a);window.AbortSignal.any(a);new CloseWatcher(a);a.values().map(b);a.toSorted();a.union(b)';
    assert.equal(findNewScriptFeatures(script, STAFF), [
      'Object.groupBy',
      'AbortSignal.any',
      'CloseWatcher',
      'Iterator.map',
      '.groupBy()',
      '.toSorted()',
      '.union()',
    ]);
  });

  it('accepts a method that the bundle defines', () => {
    assert.equal(findNewScriptFeatures('f({toSorted(e){}});a.toSorted()', STAFF), []);
  });

  it('finds styles that are newer than Chrome 109', () => {
    const sheet =
      '@scope (a){a:user-valid{color:color-mix(in srgb,red,blue);field-sizing:content;grid-template-rows:subgrid;top:1rlh}}';
    assert.equal(findNewStyleFeatures(sheet, STAFF), [
      '@scope',
      ':user-valid',
      'color-mix()',
      'field-sizing',
      'grid-template-rows: subgrid',
      '1rlh',
    ]);
  });

  it("is stricter for patients' pages", () => {
    const findFor = (audience: typeof STAFF): string[] => [
      ...findNewScriptFeatures('structuredClone(a);crypto.randomUUID();a.replaceAll(b,c)', audience),
      ...findNewStyleFeatures('a{gap:4px;inset:0;height:100dvh}', audience),
    ];
    assert.equal(findFor(STAFF), []);
    assert.equal(findFor(PATIENTS), [
      'structuredClone',
      'crypto.randomUUID',
      '.randomUUID()',
      '.replaceAll()',
      'gap',
      'inset',
      '1dvh',
    ]);
  });

  it('fails a build for a library, and for a page that a server renders', async (t) => {
    const cwd = await mkdtemp(join(tmpdir(), 'wardline-test-'));
    t.defer(() => rm(cwd, { recursive: true }));
    await mkdir(join(cwd, 'node_modules/library'), { recursive: true });
    await writeFile(join(cwd, 'node_modules/library/index.js'), 'globalThis.a = Promise.withResolvers();');
    const outcomeOf = async (source: string): Promise<string> => {
      await writeFile(join(cwd, 'main.js'), source);
      const plugins = [checkInlinePages, checkBundle(STAFF)];
      return build({ cwd, input: './main.js', plugins, output: { minify: true } }).then(
        () => 'built',
        String,
      );
    };
    assert.match(await outcomeOf('import "library";'), 'chrome 109 lacks: Promise.withResolvers');
    assert.match(await outcomeOf('export const STYLE = `a{inset:0}`;'), 'lacks: inset');
    assert.match(await outcomeOf('export const SCRIPT = `a??b`;'), 'lacks: ??');
    assert.is(await outcomeOf('export const STYLE = `a{top:0}`;'), 'built');
  });
});
