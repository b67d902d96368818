/** Config validation problems and their fixes. */
import type { OperatingError } from '../base/errors.js';
import { configErrors } from './errors.js';
import { withoutHintKeys } from '../base/text-table.js';

export interface Problem {
  /** Path of the field, such as `nodes[1].serviceAddress`. Empty for the whole config. */
  readonly path: string;
  readonly problem: string;
  /** What to write instead. */
  readonly fix: string;
}

/** Formats a problem as one line with its path, description and fix. */
export function describeProblem({ path, problem, fix }: Problem): string {
  return `${path === '' ? '(top level)' : path}: ${problem}. ${withoutHintKeys(fix)}`;
}

/** The kinds of config that a node uses. */
export type ConfigKind =
  | 'site'
  | 'node'
  | 'network'
  | 'setup'
  | 'routing'
  | 'telephony'
  | 'staff'
  | 'settings'
  | 'devices'
  | 'interface'
  | 'flows';

/** @param config A `ConfigKind`, or the kind of a feature's settings. */
export function invalidConfig(config: string, problems: readonly Problem[]): OperatingError {
  const list = problems.map((problem) => `  ${describeProblem(problem)}`).join('\n');
  return configErrors.CONFIG_INVALID({ config, count: problems.length, list, problems });
}
