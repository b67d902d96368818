import type { ProjectFiles } from '../project-files.js';
import { isProductCode, positionOf, select } from './tidy-check.js';

/** The product files that .oxlintrc.jsonc allows to read the system clock. */
const MAY_READ_CLOCK = /^cluster\/base\/|[/-]main\.ts$|^web-admin\/(features\/[^/]+\/[^/]+\/)?ui\//;

/** Finds `new Date()` and `Date()`, which the linter cannot tell from a date with arguments. */
export function findSystemDates(files: ProjectFiles): string[] {
  return select(files, (path) => isProductCode(path) && !MAY_READ_CLOCK.test(path)).flatMap(([path, text]) =>
    [...text.matchAll(/\bDate\(\)/g)].map(
      (match) => `${positionOf(path, text, match.index)}: use clock.wallMs, so that a test can set the time`,
    ),
  );
}
