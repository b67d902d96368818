/** Processes hundreds of calls in batches, so that no burst overflows a socket buffer. */

/** Runs `work` in batches of `size` and returns the success count and the failure messages. */
export async function inGroups<T>(
  things: readonly T[],
  size: number,
  work: (thing: T) => Promise<unknown>,
): Promise<{ readonly done: number; readonly failures: readonly string[] }> {
  const failures: string[] = [];
  for (let first = 0; first < things.length; first += size) {
    for (const result of await Promise.allSettled(things.slice(first, first + size).map(work))) {
      if (result.status === 'rejected') failures.push(String(result.reason));
    }
  }
  return { done: things.length - failures.length, failures };
}
