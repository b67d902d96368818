/** Finds differences between a panel response and its schema in the API contract. */
import type { TSchema } from 'typebox';
import { checkAgainstSchema } from '#cluster/schema/check-schema.js';
import type { ContractKey } from '#web-admin/http/contract.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { CONTRACT } from './contract.js';

/** Returns the schema with `additionalProperties: false` on every object, so that undocumented fields are reported. */
function closed(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(closed);
  if (typeof schema !== 'object' || schema === null) return schema;
  const fields = Object.fromEntries(Object.entries(schema).map(([name, value]) => [name, closed(value)]));
  return 'properties' in fields ? { additionalProperties: false, ...fields } : fields;
}

/**
 * Finds the contract endpoint that matches a request.
 * @returns Undefined if the path is not part of the API.
 */
export function findEndpoint(method: string, path: string): ContractKey | undefined {
  const isLike = (key: string): boolean => {
    const [wanted, pattern = ''] = key.split(' ');
    return wanted === method && new RegExp(`^${pattern.replaceAll(/:\w+/g, '[^/]+')}$`).test(path);
  };
  // A literal path segment takes precedence over a parameter, as in the server's router.
  const keys = (Object.keys(CONTRACT) as ContractKey[]).filter(isLike);
  return keys.find((key) => key.endsWith(` ${path}`)) ?? keys[0];
}

export function findSchemaMismatches(key: ContractKey, answer: unknown): readonly string[] {
  const { response }: Endpoint = CONTRACT[key];
  const { problems } = checkAgainstSchema(closed(response) as TSchema, answer);
  return problems.map(({ path, problem }) => `${key}: ${path} ${problem}`);
}
