/** Has Stryker put every mutant of the sources behind a switch. The result stays in memory, so no file is changed. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Instrumenter } from '@stryker-mutator/instrumenter';
import { transformSync } from 'rolldown/utils';
import { projectRoot } from '#test/support/project-files.js';

export interface Mutant {
  readonly id: string;
  readonly source: string;
  readonly line: number;
  /** The original code and its replacement, on one line. */
  readonly change: string;
}

/** Instrumented JavaScript, keyed by the URL of the compiled module that it replaces. */
export type Modules = Readonly<Record<string, string>>;

const EXCERPT_LENGTH = 70;
const SILENT_LOG = new Proxy({}, { get: () => () => false }) as ConstructorParameters<typeof Instrumenter>[0];

export function compiledUrlOf(path: string): string {
  return pathToFileURL(join(projectRoot, 'dist', path.replace(/\.ts$/, '.js'))).href;
}

function excerptOf(code: string): string {
  const line = code.replaceAll(/\s+/g, ' ');
  return line.length > EXCERPT_LENGTH ? `${line.slice(0, EXCERPT_LENGTH)}…` : line;
}

/** @param sources Paths from the project root. */
export async function instrument(
  sources: readonly string[],
): Promise<{ modules: Modules; mutants: Mutant[] }> {
  const texts = new Map(sources.map((name) => [name, readFileSync(join(projectRoot, name), 'utf8')]));
  const { files, mutants } = await new Instrumenter(SILENT_LOG).instrument(
    [...texts].map(([name, content]) => ({ name, content, mutate: true })),
    { plugins: null, excludedMutations: [], ignorers: [], legacyDecorators: false },
  );
  const options = { tsconfig: false, target: 'node26', typescript: { onlyRemoveTypeImports: true } };
  return {
    modules: Object.fromEntries(
      files.map(({ name, content }) => [compiledUrlOf(name), transformSync(name, content, options).code]),
    ),
    mutants: mutants.map(({ id, fileName: source, location: { start, end }, replacement }) => {
      const lines = texts.get(source)?.split('\n') ?? [];
      const original = [...lines.slice(start.line, end.line), lines[end.line]?.slice(0, end.column)]
        .join(' ')
        .slice(start.column);
      return {
        id,
        source,
        line: start.line + 1,
        change: `${excerptOf(original)}  →  ${excerptOf(replacement)}`,
      };
    }),
  };
}
