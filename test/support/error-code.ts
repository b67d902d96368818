import { isOperatingError } from '#cluster/base/errors.js';

/** Returns the code with which some work is refused, or undefined if it succeeds. Any other error is thrown. */
export async function findErrorCode(work: () => unknown): Promise<string | undefined> {
  try {
    await work();
    return undefined;
  } catch (error) {
    if (isOperatingError(error)) return error.code;
    throw error;
  }
}
