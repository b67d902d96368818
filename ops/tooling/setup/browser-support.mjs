/**
 * Fails a build whose scripts or styles use something that a supported browser lacks, according to MDN's compatibility data. The
 * bundlers rewrite newer syntax, but not newer functions. This check reads their output, and so covers the dependencies too.
 *
 * It matches names in the text, because parsing the panel would take longer than building it.
 * A method is therefore reported only if no older interface, and no object of the bundle, has one of that name.
 */
import { createRequire } from 'node:module';

/** @typedef {import('@mdn/browser-compat-data').Identifier} Feature */
/** @typedef {import('@mdn/browser-compat-data').BrowserName} BrowserName */
/**
 * @typedef {object} Audience
 * @property {readonly (readonly [BrowserName, number])[]} browsers The oldest version of each.
 * @property {string[]} target The same, for the bundlers.
 * @property {readonly string[]} harmless Findings that have been reviewed.
 */

/** @type {Audience} Chrome 109 is the last release for Windows 7. */
export const STAFF = {
  browsers: [['chrome', 109]],
  target: ['chrome109', 'firefox115', 'safari16.4'],
  harmless: [
    // web-admin/ui/polyfills.ts adds these.
    'Map.groupBy',
    'URL.canParse',
    // ProseMirror, ECharts and React test for these, or catch the error.
    '.caretPositionFromPoint()',
    '.getComposedRanges()',
    '.draw()',
    '.startViewTransition()',
    '.skipTransition()',
    // Ant Design decorates with these. A browser ignores what it does not know.
    '--ant-btn-compact-connect-border-color',
    'font-size-adjust',
    'mask-mode',
    'offset-anchor',
    'scrollbar-color',
    'scrollbar-width',
    'tan()',
    'text-wrap',
  ],
};

/** @type {Audience} Phones of 2018 that were never updated. On iOS, WeChat uses the system's Safari. */
export const PATIENTS = {
  browsers: [
    ['chrome_android', 69],
    ['safari_ios', 12],
  ],
  target: ['es2017'],
  harmless: [
    // The chat widget and the signature pad have a fallback for each.
    '.replaceSync()',
    '.setPointerCapture()',
    'touch-action: none',
    // Without these, a control keeps the browser's own look. Each selector has a rule of its own.
    ':focus-visible',
    ':has',
    'accent-color',
    'cursor',
    'overscroll-behavior',
    'resize',
  ],
};

/** `Name(` or `Name.member`, also after `window.`. A minifier makes shorter names. */
const GLOBAL_USE =
  /(?<![\w$.#'"`/-])(?:(?:window|globalThis|self)\.)?([A-Za-z]\w{3,}|URL|CSS|Map|Set)(?:\(|\.(\w+))/g;

function loadData() {
  /** @type {unknown} */
  const data = createRequire(import.meta.url)('@mdn/browser-compat-data');
  return /** @type {import('@mdn/browser-compat-data').CompatData} */ (data);
}

/**
 * @param {Feature | undefined} feature
 * @returns {[string, Feature][]}
 */
function childrenOf(feature) {
  const entries = Object.entries(feature ?? {}).filter(([name]) => name !== '__compat');
  return /** @type {[string, Feature][]} */ (entries);
}

/**
 * @param {Feature | undefined} feature
 * @param {Audience} audience
 * @returns {boolean} false for a feature that is unknown, or belongs to one vendor
 */
function isTooNew(feature, { browsers }) {
  const compat = feature?.['__compat'];
  if (compat?.status?.standard_track !== true) return false;
  return browsers.some(
    ([browser, oldest]) =>
      ![compat.support[browser] ?? []]
        .flat()
        .some(
          (one) =>
            (one.flags ?? one.prefix ?? one.alternative_name) === undefined &&
            Number.parseFloat(String(one.version_added).replace('≤', '')) <= oldest,
        ),
  );
}

/**
 * @param {[string, Feature][]} features
 * @param {Audience} audience
 * @returns {Set<string>} the names that only too new features have
 */
function newNamesOf(features, audience) {
  const names = new Set(features.map(([name]) => name));
  for (const [name, feature] of features) if (!isTooNew(feature, audience)) names.delete(name);
  return names;
}

/**
 * @param {string} script Minified, so that no local variable has the name of a global one.
 * @param {Audience} audience
 * @returns {string[]} such as `Object.groupBy`, `structuredClone` and `.toSorted()`
 */
export function findNewScriptFeatures(script, audience) {
  const { api, javascript } = loadData();
  const interfaces = [...childrenOf(api), ...childrenOf(javascript['builtins'])];
  const globals = new Map([...childrenOf(api['Window']), ...interfaces]);
  const members = interfaces.flatMap(([, one]) => childrenOf(one));
  const newMethods = newNamesOf(
    members.map(([name, one]) => [name.replace('_static', ''), one]),
    audience,
  );
  /** @type {Set<string>} */
  const found = new Set();
  for (const [, owner = '', member = ''] of script.matchAll(GLOBAL_USE)) {
    // `document` is a `Document`.
    const type = globals.get(
      ['document', 'navigator', 'crypto'].includes(owner)
        ? owner.replace(/^./, (first) => first.toUpperCase())
        : owner,
    );
    if (isTooNew(globals.get(owner), audience)) found.add(owner);
    else if (isTooNew(type?.[`${member}_static`] ?? type?.[member], audience))
      found.add(`${owner}.${member}`);
  }
  for (const [, name = ''] of script.matchAll(/\.(?:keys|values|entries)\(\)\.(\w+)\(/g))
    if (isTooNew(globals.get('Iterator')?.[name], audience)) found.add(`Iterator.${name}`);
  for (const name of new Set(script.match(/(?<=\.)\w+(?=\()/g)))
    if (newMethods.has(name)) found.add(`.${name}()`);
  /** @param {string} finding */
  const isDefined = (finding) => {
    const [, name] = /^\.?([a-z]\w*)(?:\(\))?$/.exec(finding) ?? [];
    return (
      name !== undefined &&
      new RegExp(`[{,]${name}:|\\.${name}=[^=]|[^.\\w]${name}\\([^()]*\\)\\{`).test(script)
    );
  };
  return [...found].filter((one) => !audience.harmless.includes(one) && !isDefined(one));
}

/**
 * @param {string} sheet
 * @param {Audience} audience
 * @returns {string[]} such as `inset`, `display: contents`, `color-mix()`, `:has`, `@scope` and `1dvh`
 */
export function findNewStyleFeatures(sheet, audience) {
  const { properties, selectors, types, 'at-rules': atRules } = loadData().css;
  const functions = newNamesOf([types, types?.['color'], types?.['gradient']].flatMap(childrenOf), audience);
  /** @type {Set<string>} */
  const found = new Set();
  /** @type {(name: string, feature: Feature | undefined) => void} */
  const use = (name, feature) => {
    if (isTooNew(feature, audience)) found.add(name);
  };
  const prefixed = new Set(sheet.match(/(?<=-webkit-)[a-z-]+(?=:)/g));
  for (const [, text = '', end] of sheet.matchAll(/([^{};]*)([{};]|$)/g)) {
    if (end === '{') {
      for (const [whole, sign, name = ''] of text.matchAll(/([:@])([a-z-]+)/g))
        use(whole, (sign === '@' ? atRules : selectors)?.[name]);
      if (text.includes('&')) use('&', selectors?.['nesting']);
      continue;
    }
    const [name = '', value = ''] = text.split(':').map((part) => part.trim());
    if (audience.harmless.includes(name)) continue;
    const property = properties?.[name];
    // `gap` came to flex boxes years after it came to grids.
    if (!prefixed.has(name)) use(name, name.endsWith('gap') ? property?.['flex_context'] : property);
    if (!isTooNew(property, audience)) use(`${name}: ${value}`, property?.[value]);
    for (const [, called = ''] of value.matchAll(/([a-z-]+)\(/g))
      if (functions.has(called)) found.add(`${called}()`);
    for (const [, unit = ''] of value.matchAll(/\d([a-z]+)\b/g))
      use(`1${unit}`, types?.['length']?.[/^[dsl]v/.test(unit) ? 'viewport_percentage_units_dynamic' : unit]);
  }
  return [...found].filter((one) => !audience.harmless.includes(one));
}

/**
 * @param {string} place
 * @param {string[]} found
 * @param {Audience} audience
 */
function refuse(place, found, { browsers }) {
  if (found.length === 0) return;
  const names = browsers.map((one) => one.join(' ')).join(' or ');
  throw new Error(
    `${place} uses what ${names} lacks: ${found.join(', ')}. See "Browsers" in web-admin/README.md.`,
  );
}

/**
 * @param {Audience} audience
 * @returns {import('rolldown').Plugin} a plugin that checks every script and style sheet of a minified bundle
 */
export function checkBundle(audience) {
  return {
    name: 'check-browser-support',
    writeBundle(_options, bundle) {
      const files = Object.values(bundle);
      const scripts = files.flatMap((file) => (file.type === 'chunk' ? file.code : []));
      const sheets = files.flatMap((file) =>
        file.type === 'asset' && file.fileName.endsWith('.css') ? Buffer.from(file.source).toString() : [],
      );
      const found = [
        ...findNewScriptFeatures(scripts.join(';'), audience),
        ...findNewStyleFeatures(sheets.join(''), audience),
      ];
      refuse('The bundle', found, audience);
    },
  };
}

/** @type {import('rolldown').Plugin} Checks the pages that a server renders, whose constants are named `STYLE` and `SCRIPT`. */
export const checkInlinePages = {
  name: 'check-inline-pages',
  transform: {
    filter: { id: { exclude: /node_modules|ops\/tooling/ }, code: /const (?:\w*STYLE|SCRIPT) = `/ },
    handler(code, path) {
      const audience = path.includes('web-admin/http/') ? STAFF : PATIENTS;
      for (const [, name, text = ''] of code.matchAll(/const (\w*STYLE|SCRIPT) = `([^`]*)`/g)) {
        const find = name === 'SCRIPT' ? findNewScriptFeatures : findNewStyleFeatures;
        const source = text.replaceAll(/\$\{[^}]*\}/g, '0');
        // No bundler rewrites the syntax inside a string.
        const syntax =
          audience === PATIENTS ? (source.match(/\?\.(?!\d)|\?\?|\|\|=|&&=|\(\?<[=!]/g) ?? []) : [];
        refuse(path, [...find(source, audience), ...syntax], audience);
      }
    },
  },
};
