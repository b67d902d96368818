/** How long a recording is kept, and who may change that. Pure. */
import type { RetentionClass } from '#cluster/contracts/recorder.js';
import type { Role } from '#cluster/schema/roles.js';
import { RETENTION_APPROVER_ROLES } from '#web-admin/auth/model/key-roles.js';
import { CLASSES } from '../../keys/model/retention-classes.js';

export type Years = Readonly<Record<RetentionClass, number>>;

/** The files that make up a destruction certificate. */
export const CERTIFICATE_FILES = ['statement.json', 'statement.json.asc', 'calls.txt', 'vault.asc'] as const;

export const RETENTION_READER_ROLES = [
  ...RETENTION_APPROVER_ROLES,
  'dutyManager',
  'auditor',
  'auditAdministrator',
] as const satisfies readonly Role[];

/** Adds calendar years in UTC. 29 February becomes 1 March. */
export function addYears(wallMs: number, years: number): number {
  const date = new Date(wallMs);
  return date.setUTCFullYear(date.getUTCFullYear() + years);
}

/** Returns the UTC quarter, such as `2026Q4`. */
export function quarterOf(wallMs: number): string {
  const date = new Date(wallMs);
  return `${String(date.getUTCFullYear())}Q${String(Math.floor(date.getUTCMonth() / 3) + 1)}`;
}

/** Returns the class that keeps a call longest, among those of its parts and those to which it was raised. */
export function longestClass(classes: readonly RetentionClass[], years: Years): RetentionClass {
  const [longest = 'inpatient'] = classes.toSorted((a, b) => years[b] - years[a]);
  return longest;
}

export function isShorter(next: Years, current: Years): boolean {
  return CLASSES.some((name) => next[name] < current[name]);
}

export function areSameYears(one: Years, other: Years): boolean {
  return CLASSES.every((name) => one[name] === other[name]);
}

/** Returns the longest period of each class, or undefined if there are no periods. */
export function findLongestYears(all: readonly Years[]): Years | undefined {
  if (all.length === 0) return undefined;
  const longest = (name: RetentionClass): number => Math.max(...all.map((years) => years[name]));
  return {
    emergency: longest('emergency'),
    outpatient: longest('outpatient'),
    inpatient: longest('inpatient'),
  };
}
