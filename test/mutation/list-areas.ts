/** Turns the folders of safety-rules.ts into files, and finds their tests. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '#test/support/project-files.js';
import { EXEMPT, SAFETY_RULES } from './safety-rules.js';

export interface SafetyArea {
  /** Paths from the project root. */
  readonly sources: readonly string[];
  /** Unit test files. They run many times in one process, so a test must not change state that outlives it. */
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
