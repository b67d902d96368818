/**
 * The module hooks of a worker. They serve the instrumented sources, and replace spec.ts with collect-tests.ts.
 *
 * A mutant of a constant takes effect only when its module is evaluated. A test file that is imported with the query
 * `?reload=URL` therefore gets new instances of that module and of those that depend on it, and shares all others.
 */
import { registerHooks, type LoadHookSync, type ResolveHookSync } from 'node:module';
import type { Modules } from './instrument.js';

const SPEC_URL = new URL('../support/spec.js', import.meta.url).href;
const COLLECTOR_URL = new URL('collect-tests.js', import.meta.url).href;

let modules: Modules = {};
/** The importers of each module that has been resolved so far. */
const importers = new Map<string, Set<string>>();

const withoutQuery = (url: string): string => url.replace(/\?.*/, '');

function dependsOn(url: string, dependency: string): boolean {
  const dependents = new Set([dependency]);
  for (const one of dependents) for (const importer of importers.get(one) ?? []) dependents.add(importer);
  return dependents.has(url);
}

const resolve: ResolveHookSync = (specifier, context, next) => {
  const resolved = next(specifier, context);
  const { url } = resolved;
  if (url === SPEC_URL) return { ...resolved, url: COLLECTOR_URL };
  if (context.parentURL === undefined) return resolved;
  importers.set(url, (importers.get(url) ?? new Set<string>()).add(withoutQuery(context.parentURL)));
  const { search, searchParams } = new URL(context.parentURL);
  const reloaded = searchParams.get('reload');
  return reloaded !== null && dependsOn(url, reloaded) ? { ...resolved, url: url + search } : resolved;
};

const load: LoadHookSync = (url, context, next) => {
  const reloaded = new URL(url).searchParams.get('reload');
  // A test file that does not depend on the reloaded module cannot detect its mutants, so its tests are left out.
  const source =
    reloaded === null || dependsOn(withoutQuery(url), reloaded) ? modules[withoutQuery(url)] : '';
  return source === undefined ? next(url, context) : { format: 'module', source, shortCircuit: true };
};

/** Call once, before any test file is imported. */
export function serveModules(instrumented: Modules): void {
  modules = instrumented;
  registerHooks({ resolve, load });
}
