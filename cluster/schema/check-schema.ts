/** Validates a config against its schema, reporting each problem with its path and a fix. */
import type { TSchema } from 'typebox';
import { Value } from 'typebox/value';
import type { Problem } from '../schema/problems.js';
import { configHints } from './hints.js';
import { editDistance } from '../base/edit-distance.js';
import { requestHints } from '../base/request-hints.js';
import { fillHint } from '../base/text-table.js';

interface SchemaError {
  readonly keyword: string;
  readonly schemaPath: string;
  readonly instancePath: string;
  readonly params: object;
  readonly message: string;
}

/** `/nodes/1/id` -> `nodes[1].id` */
function fieldPath(pointer: string): string {
  return pointer
    .split('/')
    .slice(1)
    .reduce(
      (path, part) => (/^\d+$/.test(part) ? `${path}[${part}]` : path === '' ? part : `${path}.${part}`),
      '',
    );
}

function at(root: unknown, parts: readonly string[]): unknown {
  return parts.reduce<unknown>(
    (value, part) =>
      typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[part] : undefined,
    root,
  );
}

/** A field's `description` in the schema is the fix that is shown. */
function fixFor(schema: TSchema, schemaPath: string): string {
  const description = at(schema, [...schemaPath.split('/').slice(1), 'description']);
  return typeof description === 'string' ? description : configHints.seeInstallationGuide.en;
}

function unknownKey(schema: TSchema, schemaPath: string, key: string): string {
  const parent = at(schema, [...schemaPath.split('/').slice(1), 'properties']);
  const known = Object.keys(typeof parent === 'object' && parent !== null ? parent : {});
  const nearest = known.toSorted((a, b) => editDistance(key, a) - editDistance(key, b))[0];
  return nearest !== undefined && editDistance(key, nearest) <= 3
    ? fillHint(configHints.misspeltKey, { key: nearest })
    : fillHint(requestHints.unknownKey, { keys: known.join(', ') });
}

function listOf(params: object, name: string): string[] {
  const value = (params as Record<string, unknown>)[name];
  return Array.isArray(value) ? value.map(String) : [];
}

/** Converts an error from one variant of a union into an error about the union field itself. */
function toUnion(error: SchemaError): SchemaError {
  const [schemaPath = '', form] = error.schemaPath.split('/anyOf/');
  if (form === undefined) return error;
  const depth = schemaPath.match(/\/(?:properties\/[^/]+|items)/g)?.length ?? 0;
  const instancePath = error.instancePath
    .split('/')
    .slice(0, depth + 1)
    .join('/');
  return { ...error, keyword: 'anyOf', schemaPath, instancePath };
}

/** Reports the problems of the variant that `kind` selects, or a general problem if it selects none. */
function unionProblems(schema: TSchema, config: unknown, error: SchemaError): Problem[] {
  const forms = at(schema, [...error.schemaPath.split('/').slice(1), 'anyOf']) as TSchema[];
  const value = at(config, error.instancePath.split('/').slice(1));
  const kind = at(value, ['kind']);
  const meant = forms.find(
    (form) => kind !== undefined && at(form, ['properties', 'kind', 'const']) === kind,
  );
  const path = fieldPath(error.instancePath);
  return meant === undefined
    ? [{ path, problem: 'does not match any allowed form', fix: fixFor(schema, error.schemaPath) }]
    : checkAgainstSchema(meant, value).problems.map((one) => ({ ...one, path: `${path}.${one.path}` }));
}

function toProblems(schema: TSchema, config: unknown, error: SchemaError): Problem[] {
  const here = (key: string): string => fieldPath(`${error.instancePath}/${key}`);
  switch (error.keyword) {
    case 'boolean':
      return []; // The same problem is also reported as additionalProperties, with the key's name.
    case 'additionalProperties':
      return listOf(error.params, 'additionalProperties').map((key) => ({
        path: here(key),
        problem: 'unknown key',
        fix: unknownKey(schema, error.schemaPath, key),
      }));
    case 'required':
      return listOf(error.params, 'requiredProperties').map((key) => ({
        path: here(key),
        problem: 'is missing',
        fix: fixFor(schema, `${error.schemaPath}/properties/${key}`),
      }));
    case 'anyOf':
      return unionProblems(schema, config, error);
    case 'pattern':
      // The validator's own message quotes the regular expression.
      return [
        {
          path: fieldPath(error.instancePath),
          problem: 'has the wrong format',
          fix: fixFor(schema, error.schemaPath),
        },
      ];
    default:
      return [
        {
          path: fieldPath(error.instancePath),
          problem: error.message,
          fix: fixFor(schema, error.schemaPath),
        },
      ];
  }
}

/**
 * Fills in defaults and validates against the schema.
 * @returns The config and its problems. The config is complete only if there are none.
 */
export function checkAgainstSchema(
  schema: TSchema,
  input: unknown,
): { config: unknown; problems: Problem[] } {
  const config: unknown = Value.Default(schema, structuredClone(input));
  const errors = Value.Check(schema, config) ? [] : ([...Value.Errors(schema, config)] as SchemaError[]);
  const findings = new Map(
    errors.map(toUnion).map((error) => [`${error.instancePath} ${error.keyword}`, error]),
  );
  return {
    config,
    problems: [...findings.values()].flatMap((error) => toProblems(schema, config, error)),
  };
}
