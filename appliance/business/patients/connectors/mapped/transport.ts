/** What the mapped connector needs of a transport, so that one reader serves rows, XML and JSON. */
import { isList } from '#cluster/schema/his-catalogue.js';
import type { MappedOperation } from '#cluster/schema/interfaces.js';
import { HisError, type Exchange, type HisAdapter, type Listed, type WriteExchange } from '../his-adapter.js';
import { markPartial } from '../read-each.js';
import type { Values } from './template.js';

/** A row, an XML element or a JSON object. */
export interface Item {
  /**
   * Returns the trimmed texts at a column or path: none if it is absent, and an empty one if it is present and empty.
   * Returns undefined if the value cannot be read as text.
   */
  texts(path: string): readonly string[] | undefined;
  /** Lists the columns or paths that a mapping can choose from. */
  paths(): readonly string[];
}

/** A parsed XML or JSON message. */
export interface Message extends Item {
  /** Without a path, the message is its own item. */
  items(path: string | undefined): readonly Item[];
}

export interface Transport extends Pick<HisAdapter, 'test' | 'request'> {
  /** @throws HisError */
  call(operation: MappedOperation, values: Values, exchange: Exchange | WriteExchange): Promise<Listed<Item>>;
}

/** Stands for the password in the message log. */
export const HIDDEN = '********';

export const splitCodes = (codes = ''): readonly string[] =>
  codes
    .split(/[,，]/)
    .map((code) => code.trim())
    .filter(Boolean);

/** A code may be quoted in an error only if it cannot be a name or a patient's number. */
export const quoteCode = (code: string): string => (/^[\w.-]{1,5}$/.test(code) ? ` "${code}"` : '');

export function textAt(item: Item, path: string | undefined): string {
  return path === undefined ? '' : (item.texts(path)?.[0] ?? '');
}

/** A fault may repeat the request, so this hides each spelling of the password in a response. */
export function hide(text: string, spellings: readonly string[]): string {
  return spellings.filter(Boolean).reduce((shown, secret) => shown.replaceAll(secret, HIDDEN), text);
}

/** Many platforms carry the actual message as the text of one element or member. */
export function unwrap(outer: Message, path: string | undefined, parse: (text: string) => Message): Message {
  if (path === undefined) return outer;
  const nested = textAt(outer, path);
  if (nested === '')
    throw new HisError('unknown', 'the response has no text at the path of the nested message');
  return parse(nested);
}

/**
 * Selects the records of a response. They are partial if its total is larger.
 * @throws HisError if a total is mapped, and a response with records has none.
 */
export function selectItems(response: Message, { itemsPath, totalPath }: MappedOperation): Listed<Item> {
  const items = response.items(itemsPath);
  const total = textAt(response, totalPath);
  if (totalPath === undefined || (total === '' && items.length === 0)) return items;
  if (!/^\d+$/.test(total))
    throw new HisError('refused', 'the response has no count at the path of the total');
  return markPartial(items, items.length < Number(total));
}

/** @throws HisError unless the result code says that the request has succeeded, or that a query has found nothing. */
export function readResult(
  response: Message,
  config: { readonly resultPath?: string; readonly successCodes?: string; readonly emptyCodes?: string },
  operation: MappedOperation,
): Listed<Item> {
  const { name } = operation;
  const code = textAt(response, config.resultPath);
  if (code === '') throw new HisError('unknown', 'the response has no text at the path of the result code');
  if (splitCodes(config.successCodes).includes(code)) return selectItems(response, operation);
  if ((name === 'test' || isList(name)) && splitCodes(config.emptyCodes).includes(code)) return [];
  throw new HisError(
    'refused',
    `the platform has refused the request with the result code${quoteCode(code)}`,
  );
}
