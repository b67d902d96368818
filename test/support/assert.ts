/**
 * Wraps uvu/assert to count assertions, so that spec.ts can fail a test that asserts nothing.
 *
 * It also makes two usages strict that would otherwise pass for any error: `throws(fn, 'text')` treats the text as the
 * assertion message, and `throws(fn, Error)` calls `Error(...)`, which is truthy.
 */
import * as uvuAssert from 'uvu/assert';

let count = 0;

/** Returns the number of assertions made in this process so far. */
export function assertionCount(): number {
  return count;
}

/** Counts an assertion on behalf of a helper that does its own checking, such as `waitFor`. */
export function countAssertion(): void {
  count += 1;
}

type AnyFunction = (...parameters: unknown[]) => unknown;
type ErrorMatcher = RegExp | ((error: unknown) => boolean) | (new (...parameters: never[]) => Error);

function isErrorClass(value: unknown): value is new (...parameters: never[]) => Error {
  return typeof value === 'function' && (value === Error || value.prototype instanceof Error);
}

function strictMatcher(expects: unknown): unknown {
  if (typeof expects === 'string') {
    throw new TypeError(
      `"${expects}" would only be used as the assertion message; pass a regular expression or an error class`,
    );
  }
  return isErrorClass(expects) ? (error: unknown) => error instanceof expects : expects;
}

function counted(check: AnyFunction): AnyFunction {
  return (...parameters) => {
    count += 1;
    return check(...parameters);
  };
}

function countedThrows(check: AnyFunction): AnyFunction {
  return (block, expects, message) => {
    count += 1;
    return check(block, strictMatcher(expects), message);
  };
}

/** Wraps every function of a namespace. `is` and `not` are both functions and namespaces (`is.not`, `not.equal`). */
function countedMembers(namespace: object): Record<string, AnyFunction> {
  const members: Record<string, AnyFunction> = {};
  for (const [name, check] of Object.entries(namespace) as [string, AnyFunction][]) {
    const wrap = name === 'throws' ? countedThrows : counted;
    // uvu defines `not.ok = not`. Do not descend into it, or the recursion would never end.
    const inner = check === namespace ? {} : countedMembers(check);
    members[name] = Object.assign(wrap(check), inner);
  }
  return members;
}

const { Assertion, ...checks } = uvuAssert;

// TypeScript accepts assertion functions only through explicitly typed names, so every alias needs this annotation.
export const assert: typeof uvuAssert = { Assertion, ...countedMembers(checks) } as never;

function matches(error: unknown, expects: ErrorMatcher): boolean {
  if (expects instanceof RegExp) return expects.test(error instanceof Error ? error.message : String(error));
  if (isErrorClass(expects)) return error instanceof expects;
  return expects(error);
}

/**
 * The asynchronous counterpart of `assert.throws`.
 * @param expects A pattern for the message, an error class or a predicate.
 * @returns The thrown value, for further assertions.
 */
export async function assertRejects(
  work: Promise<unknown> | (() => Promise<unknown>),
  expects?: ErrorMatcher,
): Promise<unknown> {
  count += 1;
  let error: unknown;
  try {
    await (typeof work === 'function' ? work() : work);
  } catch (caught) {
    error = caught ?? new Error('rejected without a reason');
  }
  if (error === undefined) uvuAssert.unreachable('Expected the promise to be rejected');
  if (expects !== undefined && !matches(error, expects)) {
    throw new Error(`Expected a rejection matching ${String(expects)}`, { cause: error });
  }
  return error;
}
