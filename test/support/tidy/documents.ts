/** Checks that the documentation matches the repository: its commands, programs and tests exist. */
import type { ProjectFiles } from '../project-files.js';
import { isCode, isMarkdown, isProductCode, positionOf, select } from './tidy-check.js';

function scriptsOf(files: ProjectFiles): string[] {
  const manifest = JSON.parse(files.get('package.json') ?? '{}') as { scripts?: Record<string, string> };
  return Object.keys(manifest.scripts ?? {});
}

/**
 * Finds `npm run X`, `npm test` and `npm start` commands in documentation and product code that package.json does not
 * define.
 */
export function findUnknownCommands(files: ProjectFiles): string[] {
  const scripts = scriptsOf(files);
  return select(files, (path) => isMarkdown(path) || isProductCode(path)).flatMap(([path, text]) =>
    [...text.matchAll(/\bnpm (?:(test|start)\b|run(?:-script)?(?: -\S+)* ([a-z][\w:-]*))/g)]
      .map((match) => ({ script: match[1] ?? match[2] ?? '', position: positionOf(path, text, match.index) }))
      .filter(({ script }) => !scripts.includes(script))
      .map(({ script, position }) => `${position}: package.json has no script "${script}"`),
  );
}

/** Finds documented commands such as `node dist/X.js` whose source file X.ts has been moved or deleted. */
export function findMissingPrograms(files: ProjectFiles): string[] {
  return select(files, (path) => isMarkdown(path) || isProductCode(path)).flatMap(([path, text]) =>
    [...text.matchAll(/\bdist\/([\w./-]+)\.js\b/g)]
      .filter(([, program = '']) => !files.has(`${program}.ts`))
      .map((match) => `${positionOf(path, text, match.index)}: there is no ${match[0]}`),
  );
}

/** Checks that each numbered promise in SECURITY.md links to a test, and that those tests exist. */
export function findUntestedPromises(files: ProjectFiles): string[] {
  const promises = [...(files.get('SECURITY.md') ?? '').matchAll(/^(\d+)\. .*(?:\n +.*)*/gm)];
  if (promises.length === 0) return ['SECURITY.md has no numbered promise'];
  return promises.flatMap(([text, number = '']) => {
    const tests = [...text.matchAll(/\]\((test\/[^)]+\.test\.ts)\)/g)].map(([, path = '']) => path);
    const problems =
      tests.length === 0
        ? ['no test']
        : tests.filter((path) => !files.has(path)).map((path) => `the missing test ${path}`);
    return problems.map((problem) => `SECURITY.md: promise ${number} names ${problem}`);
  });
}

/** Finds notes about unfinished work that do not refer to an ADR or an issue. */
export function findUntrackedNotes(files: ProjectFiles): string[] {
  return select(files, isCode).flatMap(([path, text]) =>
    [...text.matchAll(/\b(?:TO[D]O|FIX[M]E)\b.*/g)]
      .filter((match) => !/ADR-\d+|#\d+/.test(match[0]))
      .map(
        (match) => `${positionOf(path, text, match.index)}: "${match[0].slice(0, 60)}" names no ADR or issue`,
      ),
  );
}

/** Finds paths that exist only on one developer's machine. */
export function findMachinePaths(files: ProjectFiles): string[] {
  return select(files, (path) => path !== 'package-lock.json').flatMap(([path, text]) =>
    [
      ...text.matchAll(
        /(?<![\w.$}~-])\/(?:work|home|root|Users)\/(?!\.ssh\/authorized_keys)[\w.-]+|\b[A-Z]:\\\\?\w/g,
      ),
    ].map((match) => `${positionOf(path, text, match.index)}: ${match[0]} is a machine-specific path`),
  );
}
