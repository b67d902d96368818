/** Parses the server's field paths, such as `words[2].action.departmentId` or `roles.0`. Pure. */

/** Splits a path: `words[2].action` becomes `['words', 2, 'action']`. */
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
 * Finds the form field on which to show a problem: `roles` for `roles.0`, or `skills` for `seats[3].skills` in a form
 * that edits one row.
 * @returns Undefined if the form has no matching field.
 */
export function findFormField(path: string, names: readonly Name[]): Name | undefined {
  const parts = partsOf(path);
  const isOfRow = typeof parts[1] === 'number';
  return findNearest(parts, names) ?? (isOfRow ? findNearest(parts.slice(2), names) : undefined);
}
