/**
 * Reads one object of the configuration through typed accessors. An invalid field is recorded as a problem and a
 * placeholder is returned, so that the remaining fields are validated too. Placeholders never escape, because a
 * configuration with problems is never returned.
 */
import { quoteForError } from '../message/sip-syntax-error.js';
import type { ConfigProblems } from './config-problems.js';

export type ConfigDocument = Readonly<Record<string, unknown>>;

export function isDocument(value: unknown): value is ConfigDocument {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Formats a value for an error message. Lists and objects are shown only by their type. */
export function showValue(value: unknown): string {
  if (typeof value === 'string') return quoteForError(value);
  if (Array.isArray(value)) return 'a list';
  return isDocument(value) ? 'an object' : String(value);
}

export interface IntegerRange {
  readonly min: number;
  readonly max: number;
  /** Unit for the error message, such as `milliseconds`. */
  readonly unit: string;
}

/**
 * Validates a string.
 * @returns The problem (without a full stop) and the fix, or undefined if the string is valid.
 */
export type TextCheck = (text: string) => readonly [problem: string, fix: string] | undefined;

/** Longest interval that a timer supports (24 days). A larger value is treated as a mistake. */
const MILLISECONDS_MAX = 2 ** 31 - 1;

export class ConfigSection {
  readonly problems: ConfigProblems;
  readonly path: string;
  readonly #fields: ConfigDocument;
  readonly #knownFields = new Set<string>();

  constructor(problems: ConfigProblems, path: string, fields: ConfigDocument) {
    this.problems = problems;
    this.path = path;
    this.#fields = fields;
  }

  pathOf(name: string): string {
    return this.path === '' ? name : `${this.path}.${name}`;
  }

  /** Returns the raw value of a field. null counts as absent, so a file can use it to select the default. */
  value(name: string): unknown {
    this.#knownFields.add(name);
    return Object.hasOwn(this.#fields, name) ? (this.#fields[name] ?? undefined) : undefined;
  }

  optionalText(name: string, check?: TextCheck): string | undefined {
    const value = this.value(name);
    if (value === undefined) return undefined;
    if (typeof value !== 'string' || value === '') {
      this.#addProblem(name, `${showValue(value)} is no text`, 'Write a text that is not empty.');
      return undefined;
    }
    const wrong = check?.(value);
    if (wrong !== undefined) this.#addProblem(name, ...wrong);
    return value;
  }

  text(name: string, check?: TextCheck): string {
    const before = this.problems.count;
    const text = this.optionalText(name, check);
    if (text === undefined && this.problems.count === before)
      this.#addProblem(name, 'it is missing', 'Write a text that is not empty.');
    return text ?? '';
  }

  optionalInteger(name: string, { min, max, unit }: IntegerRange): number | undefined {
    const value = this.value(name);
    if (value === undefined) return undefined;
    if (typeof value === 'number' && Number.isSafeInteger(value) && value >= min && value <= max)
      return value;
    const fix = `Write a whole number from ${String(min)} to ${String(max)} (${unit}).`;
    this.#addProblem(name, `${showValue(value)} will not do`, fix);
    return undefined;
  }

  integer(name: string, fallback: number, range: IntegerRange): number {
    return this.optionalInteger(name, range) ?? fallback;
  }

  milliseconds(name: string, fallback: number, min = 1): number {
    return this.integer(name, fallback, { min, max: MILLISECONDS_MAX, unit: 'milliseconds' });
  }

  optionalMilliseconds(name: string): number | undefined {
    return this.optionalInteger(name, { min: 1, max: MILLISECONDS_MAX, unit: 'milliseconds' });
  }

  boolean(name: string, fallback: boolean): boolean {
    const value = this.value(name);
    if (value === undefined || typeof value === 'boolean') return value ?? fallback;
    this.#addProblem(
      name,
      `${showValue(value)} is neither true nor false`,
      'Write true or false, without quotes.',
    );
    return fallback;
  }

  choice<T extends string>(name: string, choices: readonly T[], fallback: T): T {
    const value = this.value(name);
    if (value === undefined) return fallback;
    const choice = choices.find((candidate) => candidate === value);
    if (choice === undefined)
      this.#addProblem(name, `${showValue(value)} is not known`, `Write one of ${choices.join(', ')}.`);
    return choice ?? fallback;
  }

  /** @param read Called with each item and its path. Returns undefined for an invalid item. */
  list<T>(name: string, read: (item: unknown, path: string) => T | undefined): readonly T[] {
    const value = this.value(name);
    if (value === undefined) return [];
    if (!Array.isArray(value)) {
      this.#addProblem(name, `${showValue(value)} is no list`, 'Write a list in square brackets.');
      return [];
    }
    return value.flatMap(
      (item: unknown, index) => read(item, `${this.pathOf(name)}[${String(index)}]`) ?? [],
    );
  }

  texts(name: string, check?: TextCheck): readonly string[] {
    return this.list(name, (item, path) => {
      const wrong =
        typeof item === 'string' && item !== ''
          ? check?.(item)
          : ([`${showValue(item)} is no text`, 'Write a text that is not empty.'] as const);
      if (wrong !== undefined) this.problems.add(path, ...wrong);
      return wrong === undefined ? (item as string) : undefined;
    });
  }

  /** @returns The result of `read`, or undefined if the field is absent or not an object. */
  optionalSection<T>(name: string, read: (section: ConfigSection) => T): T | undefined {
    const value = this.value(name);
    return value === undefined ? undefined : readSection(this.problems, this.pathOf(name), value, read);
  }

  sections<T>(name: string, read: (section: ConfigSection) => T): readonly T[] {
    return this.list(name, (item, path) => readSection(this.problems, path, item, read));
  }

  /** Like `optionalSection`, for a section whose fields all have defaults. */
  section<T>(name: string, read: (section: ConfigSection) => T): T {
    return this.optionalSection(name, read) ?? read(new ConfigSection(this.problems, this.pathOf(name), {}));
  }

  /** Reports every field that was not read as unknown. */
  end(): void {
    for (const name of Object.keys(this.#fields)) {
      if (!this.#knownFields.has(name))
        this.problems.addUnknown(this.pathOf(name), 'field', name, this.#knownFields);
    }
  }

  #addProblem(name: string, problem: string, fix: string): void {
    this.problems.add(this.pathOf(name), problem, fix);
  }
}

/**
 * Reads an object and reports its unknown fields.
 * @returns The result of `read`, or undefined (with a problem recorded) if the value is not an object.
 */
export function readSection<T>(
  problems: ConfigProblems,
  path: string,
  value: unknown,
  read: (section: ConfigSection) => T,
): T | undefined {
  if (!isDocument(value)) {
    problems.add(path, `${showValue(value)} is no object`, 'Write an object in braces.');
    return undefined;
  }
  const section = new ConfigSection(problems, path, value);
  const result = read(section);
  section.end();
  return result;
}
