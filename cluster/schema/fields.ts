/**
 * Fields shared by several config schemas. A field's `description` is the fix that is shown when its value is invalid.
 */
import Type from 'typebox';

export const strict = { additionalProperties: false } as const;

export const version = Type.Literal(1, { description: 'This release supports only version 1.' });

export const id = (what: string) =>
  Type.String({
    pattern: '^[a-z][a-z0-9-]{0,31}$',
    description: `Enter an ID for ${what} using a-z, 0-9 and "-", starting with a letter.`,
  });

export const name = Type.String({
  minLength: 1,
  maxLength: 64,
  description: 'Enter a name of at most 64 characters.',
});

/** Display names in both panel languages. */
export const names = Type.Object({ zh: name, en: name }, strict);

export const address = (what: string) =>
  Type.String({
    pattern: '^(25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(25[0-5]|2[0-4]\\d|1?\\d?\\d)){3}$',
    description: `Enter ${what} as an IPv4 address such as 10.77.0.1.`,
  });

export const port = (defaultPort: number) =>
  Type.Integer({
    minimum: 1,
    maximum: 65_535,
    default: defaultPort,
    description: 'Enter a port from 1 to 65535.',
  });

export const milliseconds = (minimum: number, maximum: number, defaultMs?: number) =>
  Type.Integer({
    minimum,
    maximum,
    ...(defaultMs === undefined ? {} : { default: defaultMs }),
    description: `Enter a whole number of milliseconds from ${String(minimum)} to ${String(maximum)}.`,
  });

export const count = (minimum: number, maximum: number, defaultCount?: number) =>
  Type.Integer({
    minimum,
    maximum,
    ...(defaultCount === undefined ? {} : { default: defaultCount }),
    description: `Enter a whole number from ${String(minimum)} to ${String(maximum)}.`,
  });

export const flag = (defaultValue: boolean) =>
  Type.Boolean({ default: defaultValue, description: 'Use true or false.' });

export const path = (defaultPath?: string) =>
  Type.String({
    pattern: '^/[^\\s]+$',
    ...(defaultPath === undefined ? {} : { default: defaultPath }),
    description: 'Enter an absolute path without spaces.',
  });
