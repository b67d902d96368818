/** Parses JSON from another system, and queries it with JSONPath (RFC 9535). No error quotes the document. */
import { exec, query, type JsonValue } from 'jsonpath-rfc9535';
import { HisError } from '../his-adapter.js';
import { findHisJson } from '../his-request.js';
import type { Item, Message } from './transport.js';

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const PARENT = '../';
const SUGGESTED_DEPTH_MAX = 8;

/** `name` is short for `$.name`. */
const expand = (path: string): string => (path.startsWith('$') ? path : `$.${path}`);

function listPaths(value: JsonValue, path: string, depth: number): readonly string[] {
  if (typeof value !== 'object' || value === null) return [path];
  if (depth >= SUGGESTED_DEPTH_MAX) return [];
  if (Array.isArray(value)) return listPaths(value[0] ?? null, `${path}[*]`, depth + 1);
  return Object.entries(value).flatMap(([name, member]) => {
    const step = /^[\p{L}_][\p{L}\w]*$/u.test(name) ? `.${name}` : `[${JSON.stringify(name)}]`;
    return listPaths(member, path + step, depth + 1);
  });
}

const spread = (value: JsonValue): readonly JsonValue[] =>
  (Array.isArray(value) ? value : [value]).filter((one) => one !== null);

/** @param parents The enclosing objects, innermost first. JSONPath cannot reach them, so each leading `../` does. */
function itemOf(value: JsonValue, parents: readonly JsonValue[]): Item {
  return {
    texts: (path) => {
      if (path.startsWith(PARENT))
        return itemOf(parents[0] ?? null, parents.slice(1)).texts(path.slice(PARENT.length));
      // A serialiser writes null for what it has not loaded, so null does not clear a stored value.
      const found = query(value, expand(path)).flatMap(spread);
      const texts = found.flatMap((one) => (typeof one === 'object' ? [] : String(one).trim()));
      return texts.length < found.length ? undefined : texts;
    },
    paths: () => listPaths(value, '$', 0),
  };
}

function selectItems(root: JsonValue, path = '$'): readonly Item[] {
  const items: Item[] = [];
  exec(root, expand(path), (found, steps) => {
    const parents: JsonValue[] = [];
    let value = root;
    for (const step of steps) {
      if (!Array.isArray(value)) parents.unshift(value);
      value = (value as Record<string, JsonValue> | null)?.[step] ?? null;
    }
    for (const one of spread(found)) items.push(itemOf(one, parents));
  });
  return items;
}

export function parseJsonMessage(text: string): Message {
  const parsed = findHisJson(text);
  if (parsed === undefined) throw new HisError('unknown', 'the response is not valid JSON');
  // JSON.parse rounds a long numeric ID, which then names another patient.
  const quoteLong = (token: string): string => (/^\d{16,}$/.test(token) ? `"${token}"` : token);
  const root = (
    /\d{16}/.test(text) ? findHisJson(text.replaceAll(STRING_OR_NUMBER, quoteLong)) : parsed
  ) as JsonValue;
  return { ...itemOf(root, []), items: (path) => selectItems(root, path) };
}

/** Whether the list that a path selects from exists, even if it is empty. */
export function hasList(text: string, itemsPath = '$'): boolean {
  const [list = ''] = expand(itemsPath).split(/\[[*?]|\.[*.]/);
  return query(findHisJson(text) as JsonValue, list).length > 0;
}
