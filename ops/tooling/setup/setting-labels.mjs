/** Finds the names of the fields on each page of Settings in its sources, so that Ctrl-K needs no list of them. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The text key of a field, an inner tab, a card or a heading. One that ends in a dot is completed at run time. */
const LABEL =
  /(?:\slabel(?:=\{|: )t\(|\slabel=|<(?:Card|Section)\s[^<>]*title=\{t\(|<h2[^>]*>\{t\()['"`](\w+\.[\w.]*)/g;
/** A text on more pages than this belongs to a shared component, and names no setting. */
const PAGES_MAX = 3;

/**
 * @param {string} path of a component
 * @param {Set<string>} seen
 * @returns {string} its source, and those of the features' components that it imports
 */
function readComponents(path, seen = new Set()) {
  if (seen.has(path)) return '';
  seen.add(path);
  const source = readFileSync(path, 'utf8');
  const imported = [...source.matchAll(/'(\.[^']+\.tsx)'/g)].map(([, to = '']) => join(dirname(path), to));
  return [source, ...imported.map((one) => readComponents(one, seen))].join('\n');
}

/**
 * @param {string} folder root of the repository
 * @param {Record<string, string>} messages the texts of one language
 * @returns {Record<string, string[]>} text keys, by the route of each page that has an `about`
 */
export function findSettingLabels(folder, messages) {
  const keys = Object.keys(messages).filter((key) => !messages[key]?.includes('{'));
  const features = join(folder, 'web-admin/features');
  const manifests = readdirSync(features, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('/ui/feature.ts'))
    .map((path) => join(features, path));
  const pages = manifests.flatMap((manifest) =>
    readFileSync(manifest, 'utf8')
      .split(/(?=route: ')/)
      .flatMap((text) => {
        const [, route, file] = /^route: '(.*?)'[^]*?about: [^]*?import\('(.*?)'/.exec(text) ?? [];
        if (route === undefined || file === undefined) return [];
        const found = [...readComponents(join(dirname(manifest), file)).matchAll(LABEL)].flatMap(
          ([, key = '']) => keys.filter((one) => (key.endsWith('.') ? one.startsWith(key) : one === key)),
        );
        return [{ route, labels: [...new Set(found)].filter((key) => !key.startsWith('common.')) }];
      }),
  );
  const isShared = (/** @type {string} */ key) =>
    pages.filter(({ labels }) => labels.includes(key)).length > PAGES_MAX;
  return Object.fromEntries(
    pages
      .toSorted((a, b) => a.route.localeCompare(b.route))
      .map(({ route, labels }) => [route, labels.filter((key) => !isShared(key))]),
  );
}
