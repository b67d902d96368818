/**
 * Fields shared by several config schemas. A field's `description` is the fix that is shown when its value is invalid.
 */
import Type from 'typebox';
import { configHints } from './hints.js';
import { requestHints } from '../base/request-hints.js';
import { fillHint } from '../base/text-table.js';

export const strict = { additionalProperties: false } as const;

export const version = Type.Literal(1, { description: configHints.fileVersion.en });

export const id = (description: string) => Type.String({ pattern: '^[a-z][a-z0-9-]{0,31}$', description });

export const name = Type.String({
  minLength: 1,
  maxLength: 64,
  description: requestHints.name64.en,
});

/** Display names in both panel languages. */
export const names = Type.Object({ zh: name, en: name }, strict);

export const address = (description: string) =>
  Type.String({
    pattern: '^(25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(25[0-5]|2[0-4]\\d|1?\\d?\\d)){3}$',
    description,
  });

export const port = (defaultPort: number) =>
  Type.Integer({
    minimum: 1,
    maximum: 65_535,
    default: defaultPort,
    description: configHints.port.en,
  });

export const milliseconds = (minimum: number, maximum: number, defaultMs?: number) =>
  Type.Integer({
    minimum,
    maximum,
    ...(defaultMs === undefined ? {} : { default: defaultMs }),
    description: fillHint(configHints.millisecondRange, { min: minimum, max: maximum }),
  });

export const count = (minimum: number, maximum: number, defaultCount?: number) =>
  Type.Integer({
    minimum,
    maximum,
    ...(defaultCount === undefined ? {} : { default: defaultCount }),
    description: fillHint(requestHints.numberRange, { min: minimum, max: maximum }),
  });

export const flag = (defaultValue: boolean) =>
  Type.Boolean({ default: defaultValue, description: requestHints.boolean.en });

export const path = (defaultPath?: string) =>
  Type.String({
    pattern: '^/[^\\s]+$',
    ...(defaultPath === undefined ? {} : { default: defaultPath }),
    description: 'Enter an absolute path without spaces.',
  });
