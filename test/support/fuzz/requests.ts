/** Generates requests to the panel from the API contract. */
import type { Rng } from '#cluster/base/rng.js';
import type { ContractKey } from '#web-admin/http/contract.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { CONTRACT } from '../panel/contract.js';
import { NASTY_VALUES } from './mutate.js';

/** The event stream never ends, two routes end the session, and the recovery kit needs an installed node's files. */
export const LEFT_OUT = '^(GET /api/stream|DELETE /api/session(/others)?|POST /api/recovery-kit)$';
export const ROUTES = (Object.keys(CONTRACT) as ContractKey[]).filter(
  (key) => !new RegExp(LEFT_OUT).test(key),
);

interface Schema {
  readonly type?: string;
  readonly enum?: readonly unknown[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minItems?: number;
  readonly anyOf?: readonly Schema[];
  readonly const?: unknown;
  readonly pattern?: string;
}

/** Texts that exist in the site, or match the common patterns. */
const TEXTS = [
  ...['reception', 'a', '1001', '13800138000', '123456', '09:30', '2027-01-04', '2027-02-30', '2999-12-30'],
  ...[
    'https://hospital.example',
    'a@hospital.example',
    '10.0.0.1',
    'a'.repeat(64),
    '#112233',
    'abcdefghijklmnop',
  ],
];

function textFor({ pattern = '', minLength = 0, maxLength = Infinity }: Schema, rng: Rng): string {
  const fitting = TEXTS.filter(
    (text) => text.length >= minLength && text.length <= maxLength && new RegExp(pattern, 'u').test(text),
  );
  return rng.pick(fitting.length > 0 ? fitting : TEXTS);
}

/** Generates a value that matches the schema, except that one value in sixteen is hostile. */
function valueFor(schema: Schema, rng: Rng): unknown {
  if (rng.integer(0, 15) === 0) return rng.pick(NASTY_VALUES);
  if (schema.anyOf !== undefined) return valueFor(rng.pick(schema.anyOf), rng);
  if (schema.const !== undefined) return schema.const;
  if (schema.enum !== undefined) return rng.pick(schema.enum);
  switch (schema.type) {
    case 'object': {
      const given = Object.entries(schema.properties ?? {}).filter(
        ([name]) => schema.required?.includes(name) === true || rng.integer(0, 1) === 1,
      );
      const extra = rng.integer(0, 19) === 0 ? { unknown: 1 } : {};
      return { ...Object.fromEntries(given.map(([name, one]) => [name, valueFor(one, rng)])), ...extra };
    }
    case 'array':
      return Array.from({ length: (schema.minItems ?? 0) + rng.integer(0, 2) }, () =>
        valueFor(schema.items ?? {}, rng),
      );
    case 'integer':
    case 'number':
      return rng.pick([schema.minimum ?? 0, (schema.minimum ?? 0) + 1, schema.maximum ?? 1_800_000_000_000]);
    case 'boolean':
      return rng.integer(0, 1) === 1;
    case 'string':
      return textFor(schema, rng);
    case undefined:
    default:
      return rng.pick(NASTY_VALUES);
  }
}

const asText = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));

/** @param id The value of every path parameter. */
export function requestFor(key: ContractKey, rng: Rng, id?: string) {
  const { params, query, body }: Endpoint = CONTRACT[key];
  const [method = '', path = ''] = key.split(' ');
  const given = (params === undefined ? {} : valueFor(params, rng)) as Record<string, unknown> | null;
  const encode = (text: string): string => encodeURIComponent(text.replaceAll(/\p{Surrogate}/gu, '?'));
  const filled = path.replaceAll(/:(\w+)/g, (_, name: string) => encode(asText(id ?? given?.[name] ?? 'x')));
  const asked = query === undefined ? {} : (valueFor(query, rng) as object | null);
  const pairs = Object.entries(asked ?? {}).map(([name, value]) => `${name}=${encode(asText(value))}`);
  const url = pairs.length === 0 ? filled : `${filled}?${pairs.join('&')}`;
  const payload = body === undefined ? {} : { payload: JSON.stringify(valueFor(body, rng)) };
  const headers: Record<string, string> = body === undefined ? {} : { 'content-type': 'application/json' };
  return { method: method as 'GET' | 'POST' | 'PATCH' | 'DELETE', url, headers, ...payload };
}
