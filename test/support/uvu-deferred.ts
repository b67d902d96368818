/**
 * Must be imported before uvu. Sets the same two globals as uvu's own CLI, so that uvu collects suites without running
 * them and spec.ts controls their execution and outcome.
 */
export type UvuSuiteRun = () => Promise<unknown>;

const uvuGlobals = globalThis as { UVU_DEFER?: number; UVU_QUEUE?: UvuSuiteRun[][] };
const collected: UvuSuiteRun[] = [];
uvuGlobals.UVU_DEFER = 1;
uvuGlobals.UVU_QUEUE = [collected];

/** Removes and returns the next suite in uvu's queue, or undefined if there is none. */
export function nextUvuSuite(): UvuSuiteRun | undefined {
  return collected.shift();
}
