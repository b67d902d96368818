/** Builds a valid request to any route from the API contract. Unlike those of fuzz/requests.ts, it is the same every time. */
import type { ContractKey } from '#web-admin/http/contract.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { CONTRACT } from '../panel/contract.js';
import { BAIT, OWN_HOST, OWN_NUMBER, type LoneUserSite } from './lone-user-site.js';

interface Schema {
  readonly type?: string;
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly default?: unknown;
  readonly anyOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly minItems?: number;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly pattern?: string;
}

type Fields = Readonly<Record<string, unknown>>;

/** What a request has in place of the generated values. */
export interface Aim {
  readonly params?: Readonly<Record<string, string | number>>;
  readonly body?: Fields;
}

export type Write = Aim | ((site: LoneUserSite) => Aim | Promise<Aim>);

const BY_NAME: readonly (readonly [RegExp, string])[] = [
  [/^department(Id)?s?$/, 'reception'],
  [/^(number|phone)s?$/, OWN_NUMBER],
  [/^(identifier|patientId)$/, 'P1'],
  [/^patientName$/, '王珅'],
  [/^digits$/, '19800517'],
  [/^agentId$/, '1001'],
  [/[sS]eatId$/, 'seat-8001'],
  [/^callIds?$/, 'c1'],
  [/^(node|hostId|homeNodeId|keptNodeId)$/, 'b'],
  [/^interfaceId$/, 'his'],
  [/^week$/, '2099-01-05'],
  [/^host$/, OWN_HOST],
  [/base64$/i, Buffer.from(BAIT).toString('base64')],
];
const TEXTS = [
  BAIT,
  `https://${BAIT}`,
  `a@${BAIT}`,
  'evil',
  'evil-example-evil',
  OWN_HOST,
  OWN_NUMBER,
  `+86${OWN_NUMBER}`,
  '8001',
  '1',
  '09:30',
  '2099-01-05',
  'a'.repeat(43),
  'a'.repeat(64),
];

function sampleOf(schema: Schema, name: string): unknown {
  const { type, anyOf, properties = {}, required = [], items = {}, minItems = 0, pattern = '' } = schema;
  if (anyOf?.[0] !== undefined) return sampleOf(anyOf[0], name);
  const fixed = schema.const ?? schema.default ?? schema.enum?.[0];
  if (fixed !== undefined) return fixed;
  if (type === 'boolean') return true;
  if (type === 'integer' || type === 'number') return name === 'to' ? 1000 : (schema.minimum ?? 0);
  if (type === 'array') return Array.from({ length: minItems }, () => sampleOf(items, name));
  if (type !== 'string')
    return Object.fromEntries(required.map((one) => [one, sampleOf(properties[one] ?? {}, one)]));
  const { minLength = 0, maxLength = Infinity } = schema;
  return [...BY_NAME.flatMap(([names, text]) => (names.test(name) ? text : [])), ...TEXTS].find(
    (text) => text.length >= minLength && text.length <= maxLength && new RegExp(pattern, 'u').test(text),
  );
}

function pathOf({ ids }: LoneUserSite, key: ContractKey, given: Aim['params'] = {}): string {
  const { params = {}, query = {} }: Endpoint = CONTRACT[key];
  const samples = sampleOf(params, '') as Fields;
  const path = key
    .replace(/^\w+ \/api\//, '')
    .replaceAll(/([\w-]+)\/:(\w+)|:(\w+)/g, (_, list?: string, ...names: string[]) => {
      const name = names[0] ?? names[1]!;
      const value = given[name] ?? ids.get(name) ?? ids.get(list ?? '') ?? samples[name];
      return [list ?? [], encodeURIComponent(String(value))].flat().join('/');
    });
  const search = new URLSearchParams(sampleOf(query, '') as Record<string, string>).toString();
  return search === '' ? path : `${path}?${search}`;
}

/** Returns what the page would fill the form with, if the same path can be read. */
async function readForm(site: LoneUserSite, key: ContractKey, { params }: Aim): Promise<Fields> {
  const read = key.replace(/^\w+/, 'GET') as ContractKey;
  if (!(read in CONTRACT)) return {};
  const view = JSON.parse(await site.user.send(pathOf(site, read, params))) as Record<string, Fields>;
  const { properties = {} } = CONTRACT[key].body as Schema;
  const fields = Object.entries({ ...view, ...view['settings'], ...view['plan'] });
  return Object.fromEntries(
    fields.filter(([name, value]) => name in properties && value !== null && !Array.isArray(view)),
  );
}

/** Sends the request as the user, and returns the response. */
export async function sendPlain(site: LoneUserSite, key: ContractKey, aim: Aim = {}): Promise<string> {
  const { body: schema }: Endpoint = CONTRACT[key];
  const body = schema && {
    ...(sampleOf(schema, '') as Fields),
    ...(await readForm(site, key, aim)),
    ...aim.body,
  };
  const response = await site.user.send(pathOf(site, key, aim.params), body, key.split(' ')[0] as 'GET');
  site.seen.push(response);
  // The next requests act on what this one has made.
  const [, list = ''] = /^P\w+ \/api\/.*?([\w-]+)$/.exec(key) ?? [];
  for (const [, name = '', id = ''] of list === '' ? [] : response.matchAll(/"(id|[a-z]+Id)":"?([^",}]+)/g)) {
    const known = name === 'id' ? list : name;
    if (!site.ids.has(known)) site.ids.set(known, id);
  }
  return response;
}
