/**
 * Errors that stop the set-up. Like all of this folder it is plain JavaScript, because it runs before TypeScript is
 * installed, and its syntax lets an older Node get far enough to report that it is too old.
 */

/** A set-up failure, with a one-sentence message that states the problem and the fix. */
export class SetupProblem extends Error {
  /**
   * @param {string} message
   * @param {number} [exitCode] 2 for a problem with the host, 1 for a problem with the sources
   */
  constructor(message, exitCode = 2) {
    super(message);
    this.name = 'SetupProblem';
    this.exitCode = exitCode;
  }
}

/**
 * @param {readonly string[]} names
 * @param {number} [most] maximum number of names to list
 * @returns {string} "a", "a and b", "a, b and 5 more"
 */
export function listNames(names, most = 4) {
  const rest = names.length - most;
  const shown = rest > 0 ? [...names.slice(0, most), `${String(rest)} more`] : [...names];
  const last = shown.pop() ?? 'none';
  return shown.length === 0 ? last : `${shown.join(', ')} and ${last}`;
}
