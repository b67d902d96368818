/** Gathers the texts of the panel's pages, by language, from the compiled tree. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const SOURCE_FOLDERS = ['appliance', 'cluster', 'firmware-config', 'ops', 'web-admin'];

/** @typedef {Record<string, { key: string, en: string, zh: string }>} TextTable */
/** @typedef {{ messages: Record<string, string>, hints: Record<string, string> }} PageTexts */

/**
 * @param {string} folder root of the repository
 * @returns {string[]} the relative paths of the source files that may declare texts, hints or errors
 */
export function listTextFiles(folder) {
  return SOURCE_FOLDERS.flatMap((top) =>
    readdirSync(join(folder, top), { recursive: true, encoding: 'utf8' }).map((path) => `${top}/${path}`),
  )
    .filter((path) => /^web-admin\/.*\/messages\.ts$|[/-](errors|hints)\.ts$/.test(path))
    .sort();
}

/**
 * @param {string} folder root of the repository
 * @param {string} path of a source file
 * @returns {Promise<Record<string, unknown>>} its exports
 */
async function importCompiled(folder, path) {
  /** @type {unknown} */
  const exported = await import(pathToFileURL(join(folder, 'dist', path.replace(/\.ts$/, '.js'))).href);
  return /** @type {Record<string, unknown>} */ (exported);
}

/**
 * Finds the tables of validation hints, which are exported as `hints` or `...Hints`. They are not listed anywhere, because no
 * running program needs them all.
 * @param {string} folder root of the repository
 * @returns {Promise<{ path: string, name: string, table: TextTable }[]>}
 */
export async function readHintTables(folder) {
  const tables = listTextFiles(folder)
    .filter((path) => !path.endsWith('errors.ts'))
    .map(async (path) =>
      Object.entries(await importCompiled(folder, path))
        .filter(([name]) => /^hints$|Hints$/.test(name))
        .map(([name, table]) => ({ path, name, table: /** @type {TextTable} */ (table) })),
    );
  return (await Promise.all(tables)).flat();
}

/**
 * @param {string} folder root of the repository
 * @returns {Promise<Record<'en' | 'zh', PageTexts>>} An English page needs no hints, because they arrive in English.
 */
export async function readPageTexts(folder) {
  const { MESSAGES } = await importCompiled(folder, 'web-admin/manifests.ts');
  const messages = /** @type {Record<'en' | 'zh', Record<string, string>>} */ (MESSAGES);
  const hints = (await readHintTables(folder)).flatMap(({ table }) => Object.values(table));
  return {
    en: { messages: messages.en, hints: {} },
    zh: { messages: messages.zh, hints: Object.fromEntries(hints.map(({ key, zh }) => [key, zh])) },
  };
}
