/** Checks what the compiler cannot: a feature's types are merged whether or not the feature is listed. */
import type { Feature, Hooks } from '#web-admin/feature.js';
import { FEATURES, routesOf } from '#web-admin/manifests.js';
import { readProjectFiles } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

/** A hook reads its parts only when it is called. */
const hooksOf = ({ hooks }: Feature): Hooks => hooks?.({} as never) ?? {};

function keysOf(feature: Feature): string[] {
  const { approvals } = feature;
  const { upgradeChecks } = hooksOf(feature);
  return Object.entries({ routes: routesOf(feature), approvals, upgradeChecks }).flatMap(
    ([part, entries = {}]) => Object.keys(entries).map((key) => `${part} ${key}`),
  );
}

spec('feature manifests', (it) => {
  const files = readProjectFiles();
  const read = (path: string): string => files.get(`web-admin/${path}`) ?? '';
  const folders = new Set(
    [...files.keys()].flatMap((path) => /^web-admin\/(features\/[^/]+\/[^/]+)\//.exec(path)?.[1] ?? []),
  );

  it('are all listed', () => {
    assert.is(FEATURES.length, folders.size);
    const inBrowser = [...folders]
      .map((folder) => `${folder}/ui/feature.ts`)
      .filter((path) => read(path) !== '');
    assert.equal(
      inBrowser.filter((path) => !read('ui/features.ts').includes(path)),
      [],
    );
  });

  for (const [folder, list, part] of [
    ['cluster/store/tables/', 'index.ts', /\bdefineTables\(/],
    ['appliance/business/', 'features.ts', /\bimplements Feature\b/],
  ] as const)
    it(`are all listed in ${folder}${list}`, () => {
      const specifiers = [...files]
        .filter(([path, text]) => path.startsWith(folder) && part.test(text))
        .map(([path]) => path.replace(folder, './').replace(/\.ts$/, '.js'));
      assert.ok(specifiers.length > 10);
      assert.equal(
        specifiers.filter((specifier) => !files.get(folder + list)!.includes(specifier)),
        [],
      );
    });

  it('give their approval rules to both runtimes', () => {
    for (const folder of folders)
      assert.is(
        read(`${folder}/ui/feature.ts`).includes('approvals: '),
        read(`${folder}/feature.ts`).includes('approvals: '),
        folder,
      );
  });

  it('declare nothing twice', () => {
    const routes = [...folders].flatMap(
      (folder) => read(`${folder}/ui/feature.ts`).match(/route: '.*'/g) ?? [],
    );
    const keys = [...FEATURES.flatMap(keysOf), ...routes];
    assert.equal(
      keys.filter((key, index) => keys.indexOf(key) !== index),
      [],
    );
  });

  const pages = [...folders].flatMap((folder) =>
    read(`${folder}/ui/feature.ts`)
      .split(/(?=route: ')/)
      .slice(1),
  );

  it('have a sentence for each page that may be a row of Settings', () => {
    const rows = pages.filter((text) => /group: '|entry: '(compliance|outreach)'/.test(text));
    assert.ok(rows.length > 20);
    assert.equal(
      rows.filter((text) => !text.includes('about: ')),
      [],
    );
  });

  it('name the same optional features in both runtimes', () => {
    const needed = pages.flatMap((text) => /needs: '(.*?)'/.exec(text)?.[1] ?? []);
    const declared = FEATURES.flatMap((feature) => Object.keys(hooksOf(feature).inUse ?? {}));
    assert.equal([...new Set(needed)].toSorted(), [...new Set(declared)].toSorted());
  });

  it('provide each hook of the screen pop once', () => {
    for (const hook of ['findCallerWarning', 'findHandledConversation'])
      assert.is(FEATURES.filter((feature) => hook in hooksOf(feature)).length, 1, hook);
  });
});
