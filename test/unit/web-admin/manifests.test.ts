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
    const pages = [...folders].flatMap(
      (folder) => read(`${folder}/ui/feature.ts`).match(/route: '.*'/g) ?? [],
    );
    const keys = [...FEATURES.flatMap(keysOf), ...pages];
    assert.equal(
      keys.filter((key, index) => keys.indexOf(key) !== index),
      [],
    );
  });

  it('have at most 60 pages, and each section belongs to a page of its menu entry', () => {
    const all = [...folders]
      .flatMap((folder) =>
        read(`${folder}/ui/feature.ts`)
          .split(/(?=route: ')/)
          .slice(1),
      )
      .map((text) =>
        ['route', 'entry', 'partOf'].map((key) => new RegExp(`${key}: '(.*?)'`).exec(text)?.[1]),
      );
    const pages = new Map(
      all.flatMap(([route, entry, host]) => (host === undefined ? [[route, entry] as const] : [])),
    );
    assert.ok(pages.size > 0 && pages.size <= 60, `${String(pages.size)} pages: merge some with partOf`);
    assert.equal(
      all.filter(([route, entry, host = route]) => pages.get(host) !== entry),
      [],
    );
  });

  it('provide each hook of the screen pop once', () => {
    for (const hook of ['findCallerWarning', 'findHandledConversation'])
      assert.is(FEATURES.filter((feature) => hook in hooksOf(feature)).length, 1, hook);
  });
});
