/** Reads the mapped fields of one row or element. No error quotes more than a short code. */
import { isGarbled } from '#cluster/base/garbled-text.js';
import { plainText } from '#cluster/base/written-text.js';
import { fieldsOf, type FieldKind, type FieldName } from '#cluster/schema/his-catalogue.js';
import { CONSTANT } from '#cluster/schema/his-keys.js';
import type { MappedOperation } from '#cluster/schema/interfaces.js';
import { isKey, type Owner } from '../../patient-index/decide-owner.js';
import { EntryError, IdentityError, type AdapterContext } from '../his-adapter.js';
import { present, REGION_CODE, shorten } from '../records.js';
import { quoteCode, splitCodes, type Item } from './transport.js';
import { findWrittenTime, type WrittenTime } from '#cluster/base/written-time.js';

export type ReadContext = Pick<AdapterContext, 'timeZone' | 'tally'>;

/** The limits of one field. They bound the cost of a polled row, whose values the main thread converts. */
const VALUES_MAX = 100;
const LENGTH_MAX = 500;
const LONG_FIELDS: Readonly<Record<string, number>> = { text: Infinity, diagnoses: 2000 };

/** Each returns undefined for an unusable value. */
const TYPES: Readonly<Record<NonNullable<FieldKind['type']>, (text: string) => string | number | undefined>> =
  {
    text: (text) => (isGarbled(text) ? undefined : shorten(text)),
    region: (text) => (REGION_CODE.test(text) ? text : undefined),
    yuan: (text) => {
      const [, amount] = /^¥? ?(\d{1,6}|\d{0,6}\.\d\d?0{0,8}) ?元?$/.exec(plainText(text)) ?? [];
      return amount === undefined ? undefined : Number(amount);
    },
  };

/** One view may write an ID in full width or with invisible characters, and another as a decimal number. */
const normaliseKey = (written: string): string => plainText(written).replace(/^(\d+)\.0+$/, '$1');

/** Splits `1=男, 2=女` into its pairs. */
export const splitTranslation = (translation: string): readonly (readonly string[])[] =>
  splitCodes(translation).map((pair) => pair.split(/[=＝]/).map((part) => part.trim()));

export class MappedRecord {
  readonly operation: MappedOperation;
  readonly context: ReadContext;
  readonly #item: Item;

  constructor(item: Item, operation: MappedOperation, context: ReadContext) {
    this.#item = item;
    this.operation = operation;
    this.context = context;
  }

  /** Returns an empty string for a value that is present and empty. */
  findStated(field: FieldName): string | undefined {
    return this.#read(field)[0];
  }

  find(field: FieldName): string | undefined {
    return this.list(field)[0];
  }

  get(field: FieldName): string {
    return this.find(field) ?? this.fail(field, 'is empty');
  }

  list(field: FieldName): readonly string[] {
    return [...new Set(this.#read(field))].filter(Boolean);
  }

  /** @throws HisError unless the record has exactly one ID. A constant says nothing about the record. */
  getPatientId(field: 'id' | 'patientId'): string {
    const [id, ...others] = this.list(field);
    if (others.length > 0)
      throw new IdentityError(
        'ambiguous',
        `${this.operation.name}: the field "${field}" has several values; select the hospital's authority in its path`,
      );
    return isKey(id) && !CONSTANT.test(this.operation.fields[field] ?? '')
      ? id
      : this.fail(field, 'is empty');
  }

  /** Returns each patient whom the record names. */
  listOwners(): readonly Owner[] {
    const name = present({ name: this.#findOnly('patientName') });
    return [
      ...this.list('patientId').map((id) => ({ ...name, id })),
      ...this.list('patientIdNumber').map((idNumber) => ({ ...name, idNumber })),
    ];
  }

  /** @param day For a time without a date. */
  findTime(field: FieldName, day?: string): WrittenTime | undefined {
    const text = this.#findOnly(field);
    if (text === undefined) return undefined;
    return (
      findWrittenTime(text, this.context.timeZone, day) ?? this.fail(field, 'is not a time, or is ambiguous')
    );
  }

  /** @returns Undefined if the code is mapped to `ignored`. */
  findStatus<Status extends string>(statuses: readonly Status[]): Status | undefined {
    const code = this.#findOnly('status') ?? this.fail('status', 'is empty');
    const isMappedTo = (status: string): boolean =>
      splitCodes(this.operation.statuses[status]).includes(code);
    if (isMappedTo('ignored')) return undefined;
    return statuses.find(isMappedTo) ?? this.fail('status', `has the unmapped code${quoteCode(code)}`);
  }

  /** Returns a reader of the same row that counts nothing. */
  get uncounted(): MappedRecord {
    return new MappedRecord(this.#item, this.operation, { timeZone: this.context.timeZone });
  }

  /** Reads the fields to which the catalogue gives a type. */
  readPlain(): object {
    const entries = Object.entries(fieldsOf(this.operation.name)).flatMap(([name, { type }]) => {
      const field = name as FieldName;
      const value = this.unlessUnusable(() => {
        const text = type && this.find(field);
        return type && text && (TYPES[type](text) ?? this.fail(field, 'has the wrong format'));
      });
      return value === undefined ? [] : [[name, value] as const];
    });
    return Object.fromEntries(entries);
  }

  /** Counts a value that cannot be read, where the record is still true without it. */
  unlessUnusable<Value>(read: () => Value): Value | undefined {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof EntryError)) throw error;
      this.context.tally?.('field', error.location);
      return undefined;
    }
  }

  fail(field: FieldName, problem: string): never {
    throw new EntryError(`${this.operation.name}.${field}`, problem);
  }

  #findOnly(field: FieldName): string | undefined {
    const [text, ...others] = this.list(field);
    return others.length === 0 ? text : this.fail(field, 'has several values');
  }

  /** Returns the texts before any translation, or undefined if the value cannot be read as text. */
  findWritten(field: string): readonly string[] | undefined {
    const path = this.operation.fields[field];
    const texts = path === undefined ? [] : (CONSTANT.exec(path)?.slice(1) ?? this.#item.texts(path));
    if (texts === undefined || texts.length > VALUES_MAX) return undefined;
    return texts.join('').length <= (LONG_FIELDS[field] ?? LENGTH_MAX) ? texts : undefined;
  }

  #read(field: FieldName): readonly string[] {
    const texts = this.findWritten(field) ?? this.fail(field, 'is missing, too long, or not text');
    if (field === 'id' || field === 'patientId') return texts.map((text) => normaliseKey(text));
    const translation = this.operation.translations?.[field];
    if (translation === undefined) return texts;
    const pairs = splitTranslation(translation);
    return texts.map(
      (text) =>
        text &&
        (pairs.find(([code]) => code === text)?.[1] ??
          this.fail(field, `has the unmapped code${quoteCode(text)}`)),
    );
  }
}
