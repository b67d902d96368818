/** Finds the optional features that the hospital does not use, from their `inUse` hooks. */
import type { Store } from '#cluster/store/store.js';
import type { Hooks } from '#web-admin/feature.js';

/** Reads the store once. If that fails, every feature counts as used, so that no work is hidden. */
export async function listUnused(hooks: readonly Hooks[], store: Store): Promise<string[]> {
  const conditions = hooks.flatMap(({ inUse = {} }) => Object.entries(inUse));
  const tests = conditions.map(([, test]) =>
    typeof test === 'string' ? `EXISTS (${test})` : String(test()),
  );
  const sql: string = `SELECT json_array(${tests.join(', ')}) AS answers`;
  const [row] = await store.readLatest([sql]).catch(() => []);
  const json = row?.['answers'];
  const answers = JSON.parse(typeof json === 'string' ? json : '[]') as readonly number[];
  const used = conditions.filter((_, at) => answers[at] !== 0).map(([name]) => name);
  return [...new Set(conditions.map(([name]) => name))].filter((name) => !used.includes(name));
}
