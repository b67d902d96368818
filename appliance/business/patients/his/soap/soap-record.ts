/** Reads the mapped fields of one record in a response. */
import type { Node } from '@xmldom/xmldom';
import { findDate, plainText } from '#cluster/base/written-text.js';
import type { Timestamps } from '../../../base/hl7/timestamp.js';
import { EntryError, IdentityError } from '../his-adapter.js';
import { quoteCode, splitCodes, type SoapOperation } from './soap-client.js';
import { hasNode, selectText, selectTexts } from './xml.js';

/** A server that formats times for its locale writes `下午 3:30` or `3:30 PM`. */
function to24Hours(text: string): string {
  const isAfternoon = /下午|晚|p\.?m/i.test(text);
  if (!isAfternoon && !/上午|凌晨|a\.?m/i.test(text)) return text;
  return text.replace(/\d\d?(?= ?(?:[:点时]|[ap]\.?m))/i, (hour) =>
    Number(hour) > 12 ? hour : String((Number(hour) % 12) + (isAfternoon ? 12 : 0)).padStart(2, '0'),
  );
}

/** Converts `2026-12-28 09:30`, ISO 8601 and similar forms to an HL7 timestamp. */
function toTimestamp(written: string): string {
  const text = to24Hours(plainText(written));
  const [, local = '', offset = ''] = /^(.*?:.*?|[\dT.]+)(Z|[+-]\d\d:?\d\d)$/.exec(text) ?? ['', text];
  const digits = local
    .replace(/(\d\d)\.\d{3,}$/, '$1')
    .split(/\D+/)
    .filter(Boolean)
    .map((part) => part.padStart(2, '0'));
  return digits.join('') + (offset === 'Z' ? '+0000' : offset.replace(':', ''));
}

export class SoapRecord {
  readonly #node: Node;
  readonly #operation: SoapOperation;
  readonly #timestamps: Timestamps;

  constructor(node: Node, operation: SoapOperation, timestamps: Timestamps) {
    this.#node = node;
    this.#operation = operation;
    this.#timestamps = timestamps;
  }

  find(field: string): string | undefined {
    const path = this.#operation.fields[field];
    const text = path === undefined ? '' : selectText(path, this.#node);
    return text === '' ? undefined : text;
  }

  get(field: string): string {
    return this.find(field) ?? this.#fail(field, 'is empty');
  }

  list(field: string): readonly string[] {
    const path = this.#operation.fields[field];
    return path === undefined ? [] : selectTexts(path, this.#node).filter(Boolean);
  }

  /** Returns an empty string for an element or attribute that is present and empty. */
  findStated(field: string): string | undefined {
    const path = this.#operation.fields[field];
    return this.find(field) ?? (path !== undefined && hasNode(path, this.#node) ? '' : undefined);
  }

  /** @throws IdentityError if the path selects different IDs, of which XPath would take the first. */
  findPatientId(field: string): string | undefined {
    const [id, ...others] = new Set(this.list(field));
    if (others.length === 0) return id;
    throw new IdentityError(
      'ambiguous',
      `${this.#operation.name}: the field "${field}" has several values; select the hospital's authority in its XPath`,
    );
  }

  /** A time without an offset is in the hospital's time zone. `date` is present if the field has no time of day. */
  getTime(field: string): { readonly wallMs: number; readonly date?: string } {
    const timestamp = toTimestamp(this.get(field));
    const wallMs = this.#timestamps.find(timestamp) ?? this.#fail(field, 'is not a time');
    const date = /^\d{10}/.test(timestamp) ? undefined : findDate(timestamp);
    return date === undefined ? { wallMs } : { wallMs, date };
  }

  /** A date alone is refused, because the caller would be told to come at midnight. */
  getTimeOfDay(field: string): number {
    return /^\d{10}/.test(toTimestamp(this.get(field)))
      ? this.getTime(field).wallMs
      : this.#fail(field, 'has no time of day');
  }

  /** @returns Undefined if the code is mapped to `ignored`. */
  findStatus<Status extends string>(statuses: readonly Status[]): Status | undefined {
    const code = this.get('status');
    const isMappedTo = (status: string): boolean =>
      splitCodes(this.#operation.statuses[status]).includes(code);
    if (isMappedTo('ignored')) return undefined;
    return statuses.find(isMappedTo) ?? this.#fail('status', `has the unmapped code${quoteCode(code)}`);
  }

  #fail(field: string, problem: string): never {
    throw new EntryError(`${this.#operation.name}.${field}`, problem);
  }
}
