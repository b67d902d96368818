/**
 * Validates the configuration against its schema. Start-up time adds to an outage, so a valid configuration only runs
 * the precompiled check; typebox is loaded to explain an invalid one.
 */
import { createRequire } from 'node:module';
import type { TLocalizedValidationError } from 'typebox/error';
import type * as Validator from 'typebox/schema';
import type * as System from 'typebox/system';
import { isObject } from '#cluster/base/json.js';
import { quoteForError } from '../message/sip-syntax-error.js';
import type { ConfigProblems } from './config-problems.js';
import { CONFIG_SCHEMA, type Schema } from './config-schema.js';
import { matchesSchema } from './precompiled-check.js';

export type JsonObject = Record<string, unknown>;

/** Formats a value for an error message. Lists and objects are shown only by their type. */
export function showValue(value: unknown): string {
  if (typeof value === 'string') return quoteForError(value);
  if (Array.isArray(value)) return 'a list';
  return isObject(value) ? 'an object' : String(value);
}

/** Returns a copy with defaults filled in. null and an empty list count as absent, and so select the default. */
function withDefaults({ items, properties }: Schema, value: unknown): unknown {
  if (items && Array.isArray(value)) return value.map((item) => withDefaults(items, item));
  if (!properties || !isObject(value)) return value;
  const fields = new Map(Object.entries(value));
  for (const [name, schema] of Object.entries(properties)) {
    const given = fields.get(name);
    const isEmptyList = schema.items !== undefined && Array.isArray(given) && given.length === 0;
    const field = isEmptyList ? schema.default : (given ?? schema.default);
    if (field === undefined) fields.delete(name);
    else fields.set(name, withDefaults(schema, field));
  }
  return Object.fromEntries(fields);
}

/** Returns typebox's errors, with those of an object's fields before the object's own. */
function findErrors(config: unknown): TLocalizedValidationError[] {
  const require = createRequire(import.meta.url);
  const { Settings } = require('typebox/system') as typeof System;
  const { maxErrors } = Settings.Get();
  Settings.Set({ maxErrors: Infinity });
  const [, errors] = (require('typebox/schema') as typeof Validator).Errors(CONFIG_SCHEMA, config);
  Settings.Set({ maxErrors });
  const lastBelow = ({ instancePath }: TLocalizedValidationError): number =>
    errors.findLastIndex((other) => `${other.instancePath}/`.startsWith(`${instancePath}/`));
  return errors.toSorted(
    (a, b) => lastBelow(a) - lastBelow(b) || b.instancePath.length - a.instancePath.length,
  );
}

function resolvePointer(root: unknown, pointer: string): unknown {
  const names = pointer.split('/').slice(1);
  return names.reduce((value, name) => (value as JsonObject)[name], root);
}

function report(error: TLocalizedValidationError, config: unknown, problems: ConfigProblems): void {
  // typebox reports an unknown field twice; the `additionalProperties` error is the one used.
  if (error.keyword === 'boolean') return;
  const {
    description,
    properties = {},
    writeOnly,
  } = resolvePointer(CONFIG_SCHEMA, error.schemaPath) as Schema;
  const path = error.instancePath.replaceAll(/\/(\d+)/g, '[$1]').replaceAll('/', '.');
  const add = (field: string, problem: string, fix: string): void => {
    problems.add(field.slice(1), problem, fix);
  };
  if (error.keyword === 'required') {
    for (const name of error.params.requiredProperties)
      add(`${path}.${name}`, 'is required', properties[name]?.description ?? '');
  } else if (error.keyword === 'additionalProperties') {
    const fix = `Remove it, or use one of ${Object.keys(properties).join(', ')}.`;
    for (const name of error.params.additionalProperties) add(`${path}.${name}`, 'unknown field', fix);
  } else {
    const shown = writeOnly ? 'the value' : showValue(resolvePointer(config, error.instancePath));
    add(path, `${shown} is not valid`, description);
  }
}

/** @returns The configuration with its defaults. It matches the schema unless problems were added. */
export function validateConfig(input: JsonObject, problems: ConfigProblems): unknown {
  const config = withDefaults(CONFIG_SCHEMA, input);
  if (!matchesSchema(config)) for (const error of findErrors(config)) report(error, config, problems);
  return config;
}
