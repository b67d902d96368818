/** What an answer of the panel has that its description has not, or the other way round. */
import type { TSchema } from 'typebox';
import { checkAgainstSchema } from '../../../firmware-config/validate/check-schema.js';
import { CONTRACT, type ContractKey } from '../../../web-admin/http/contract.js';
import type { Endpoint } from '../../../web-admin/http/endpoint.js';

/** With every object closed: a field that is not described is one that nobody can rely on. */
function closed(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(closed);
  if (typeof schema !== 'object' || schema === null) return schema;
  const fields = Object.fromEntries(Object.entries(schema).map(([name, value]) => [name, closed(value)]));
  return 'properties' in fields ? { ...fields, additionalProperties: false } : fields;
}

/** @returns undefined for a path that is none of the interface */
export function findEndpoint(method: string, path: string): ContractKey | undefined {
  const isLike = (key: string): boolean => {
    const [wanted, pattern = ''] = key.split(' ');
    return wanted === method && new RegExp(`^${pattern.replaceAll(/:\w+/g, '[^/]+')}$`).test(path);
  };
  // A name in the path goes before a parameter, as for the server.
  const keys = (Object.keys(CONTRACT) as ContractKey[]).filter(isLike);
  return keys.find((key) => key.endsWith(` ${path}`)) ?? keys[0];
}

export function findMisfits(key: ContractKey, answer: unknown): readonly string[] {
  const { response }: Endpoint = CONTRACT[key];
  const { problems } = checkAgainstSchema(closed(response) as TSchema, answer);
  return problems.map(({ path, problem }) => `${key}: ${path} ${problem}`);
}
