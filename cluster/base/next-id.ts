/**
 * Returns `prefix-N` with the next number after the highest one in use. It is not random, because a change that needs an
 * approval must be sent again unchanged, perhaps from a form that was reopened.
 */
export function nextId(prefix: string, taken: readonly { readonly id: string }[]): string {
  const numbers = taken.map(({ id }) =>
    id.startsWith(`${prefix}-`) ? Number(id.slice(prefix.length + 1)) : 0,
  );
  return `${prefix}-${String(Math.max(0, ...numbers.filter(Number.isInteger)) + 1)}`;
}
