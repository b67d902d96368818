/** Takes the place of spec.ts in a worker. It only collects the tests, so that each can be run alone and repeatedly. */
import type { Define, DefineBefore, TestBody } from '#test/support/spec.js';

export { assert, assertRejects } from '#test/support/assert.js';

export interface CollectedTest {
  readonly suite: string;
  readonly name: string;
  /** Includes the `before` hooks of the spec. */
  readonly body: TestBody;
}

export const collected: CollectedTest[] = [];

/** The options before each last argument hold only deadlines, which worker.ts replaces. */
export function spec(suite: string, ...rest: unknown[]): void {
  const befores: TestBody[] = [];
  const define = rest.at(-1) as (it: Define, before: DefineBefore) => void;
  define(
    (name: string, ...args: unknown[]) => {
      const body: TestBody = async (t) => {
        for (const step of [...befores, args.at(-1) as TestBody]) await step(t);
      };
      collected.push({ suite, name, body });
    },
    (...args: unknown[]) => {
      befores.push(args.at(-1) as TestBody);
    },
  );
}
