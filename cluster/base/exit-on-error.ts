/** How a service ends when it cannot start or stop. */
import { describeErrorChain, isOperatingError } from './errors.js';

/** Prints the error and the operator's next action, and exits with status 1. */
export function exitOnError(error: unknown): never {
  const action = isOperatingError(error) ? `\n${error.action}` : '';
  process.stderr.write(`${describeErrorChain(error)}${action}\n`);
  process.exit(1);
}
