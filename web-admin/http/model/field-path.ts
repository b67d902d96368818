/** Paths of fields as the server names them: `words[2].action.departmentId`, `roles.0`. Pure. */

/** `words[2].action` -> `['words', 2, 'action']` */
export function partsOf(path: string): (string | number)[] {
  return path
    .split(/[.[\]]+/)
    .filter((part) => part !== '')
    .map((part) => (/^\d+$/.test(part) ? Number(part) : part));
}

type Name = readonly (string | number)[];

function findNearest(parts: Name, names: readonly Name[]): Name | undefined {
  return names
    .filter((name) => name.length > 0 && name.every((part, index) => part === parts[index]))
    .sort((a, b) => b.length - a.length)[0];
}

/**
 * The field of a form at which it is said: `roles.0` at `roles`, and in a form for one row of a document
 * `callTakers[3].account` at `account`. @returns undefined when the form has none for it
 */
export function findPlace(path: string, names: readonly Name[]): Name | undefined {
  const parts = partsOf(path);
  const isOfRow = typeof parts[1] === 'number';
  return findNearest(parts, names) ?? (isOfRow ? findNearest(parts.slice(2), names) : undefined);
}
