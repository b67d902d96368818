import type { ProjectFiles } from '../project-files.js';
import { positionOf, select } from './tidy-check.js';

const SQL = /\b(?:SELECT\s|(?:INSERT|IGNORE|REPLACE) INTO\s|UPDATE \S+\s+SET\s|DELETE FROM\s)/g;

/** Finds SQL in the panel's route files, and in any other file that adds a route. */
export function findRouteSql(files: ProjectFiles): string[] {
  return select(files, (path) => /^web-admin\/.*\.ts$/.test(path))
    .filter(([path, text]) => path.endsWith('routes.ts') || text.includes('routeWith<'))
    .flatMap(([path, text]) =>
      [...text.matchAll(SQL)].map(
        (match) => `${positionOf(path, text, match.index)}: move this SQL to a service or a store module`,
      ),
    );
}
