/** Turns the folders of safety-rules.ts into files, adds the code that gathers their facts, and finds the tests. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listFiles as listProjectFolder } from '#ops/tooling/setup/build.mjs';
import { importsOf } from '#ops/tooling/setup/test-selection.mjs';
import { projectRoot } from '#test/support/project-files.js';
import { EXEMPT, SAFETY_RULES } from './safety-rules.js';

export interface SafetyArea {
  /** Paths from the project root. */
  readonly sources: readonly string[];
  /** Test files. They run many times in one process, so a test must not change state that outlives it. */
  readonly tests: readonly string[];
}

/** Pages, texts, schemas and wiring. The role table tests who may use a route. */
const HAS_NO_RULE = /\/ui\/|\/(?:errors|feature|hints|messages|schemas|(?:\w+-)?routes)\.ts$/;

export const ownTestOf = (source: string): string => `test/unit/${source.replace(/\.ts$/, '.test.ts')}`;
export const exists = (path: string): boolean => existsSync(join(projectRoot, path));

function listFiles(entry: string): readonly string[] {
  if (!entry.endsWith('/')) return [entry];
  return readdirSync(join(projectRoot, entry), { recursive: true })
    .map((name) => entry + String(name))
    .filter((path) => path.endsWith('.ts') && !HAS_NO_RULE.test(path));
}

/** Returns the files from which a source imports a decision, that is, a function named `decide…`, `judge…` or `may…`. */
function listDecisionFiles(path: string): readonly string[] {
  const statements = readFileSync(join(projectRoot, path), 'utf8').match(/^import \{[^;]*;/gm) ?? [];
  const decisions = statements.filter((statement) => /\b(?:decide|judge|may)[A-Z]/.test(statement));
  return importsOf(path, decisions.join('\n'));
}

/**
 * Returns each area with the callers of its decisions. They gather the facts, and a wrong fact harms as much as a wrong rule.
 * A caller belongs to the area of the first decision that it imports.
 */
export function listAreasWithCallers(): ReadonlyMap<string, SafetyArea> {
  const areas = [...listAreas()];
  const areaOf = new Map(areas.flatMap(([name, { sources }]) => sources.map((source) => [source, name])));
  const exempt = Object.values(EXEMPT).flat();
  const others = ['appliance', 'cluster', 'ops', 'web-admin']
    .flatMap((folder) => listProjectFolder(projectRoot, folder))
    .filter((path) => path.endsWith('.ts') && !HAS_NO_RULE.test(path) && !path.startsWith('ops/tooling/'))
    .filter((path) => !areaOf.has(path) && !exempt.includes(path));
  const callers = Map.groupBy(others, (path) =>
    listDecisionFiles(path)
      .map((file) => areaOf.get(file))
      .find((name) => name !== undefined),
  );
  return new Map(
    areas.map(([name, { sources, tests }]) => {
      const added = callers.get(name) ?? [];
      return [
        name,
        {
          sources: [...sources, ...added],
          tests: [...new Set([...tests, ...added.map(ownTestOf).filter(exists)])],
        },
      ];
    }),
  );
}

export function listAreas(): ReadonlyMap<string, SafetyArea> {
  const entries = Object.values(SAFETY_RULES).flatMap(({ sources }) => sources);
  const exempt = Object.values(EXEMPT).flat();
  const listOwn = (entry: string): readonly string[] => {
    const nearer = entries.filter((other) => other !== entry && other.startsWith(entry));
    return listFiles(entry).filter(
      (path) => !exempt.includes(path) && !nearer.some((other) => path.startsWith(other)),
    );
  };
  return new Map(
    Object.entries(SAFETY_RULES).map(([name, { sources: listed, otherTests = [] }]) => {
      const sources = listed.flatMap(listOwn).toSorted();
      return [
        name,
        { sources, tests: [...new Set([...sources.map(ownTestOf).filter(exists), ...otherTests])] },
      ];
    }),
  );
}
