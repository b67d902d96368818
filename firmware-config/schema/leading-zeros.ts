/**
 * Rejects addresses with leading zeros, such as 10.077.0.0: inet_aton reads 077 as octal 63, while other parsers read
 * 77. The check runs at installation rather than in the schemas, so that a node already installed with such an address
 * can still read its config. Pure.
 */
import { fillHint } from '#cluster/base/text-table.js';
import { configHints } from '#cluster/schema/hints.js';
import { invalidConfig, type ConfigKind, type Problem } from '#cluster/schema/problems.js';

const ADDRESS = /^\d+(?:\.\d+){3}(?:\/\d+)?$/;
const ZEROS = /(?<=^|\.)0+(?=\d)/g;

/** @param path Path of the value, such as `trunks[0].host`. Empty for the whole config. */
export function findLeadingZeros(value: unknown, path: string): Problem[] {
  if (typeof value === 'string') {
    const plain = value.replaceAll(ZEROS, '');
    if (plain === value || !ADDRESS.test(value)) return [];
    const problem = `${value} contains a number with a leading zero, which programs interpret inconsistently`;
    return [{ path, problem, fix: fillHint(configHints.writeAs, { value: plain }) }];
  }
  if (typeof value !== 'object' || value === null) return [];
  const pathOf = (key: string): string => {
    if (Array.isArray(value)) return `${path}[${key}]`;
    return path === '' ? key : `${path}.${key}`;
  };
  return Object.entries(value).flatMap(([key, member]) => findLeadingZeros(member, pathOf(key)));
}

/** @throws CONFIG_INVALID */
export function refuseLeadingZeros(kind: ConfigKind, config: unknown): void {
  const problems = findLeadingZeros(config, '');
  if (problems.length > 0) throw invalidConfig(kind, problems);
}
