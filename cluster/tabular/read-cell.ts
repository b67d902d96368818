/** Converts a cell, as a person has written it, to the type of its field. Pure. */
import type { TSchema } from 'typebox';
import { fillHint } from '../base/text-table.js';
import { foldText, plainText } from '../base/written-text.js';
import { importHints } from './hints.js';

type Names = Readonly<Record<'en' | 'zh', string>>;

export interface ImportField {
  /** The heading in the template. */
  readonly title: Names;
  /** Other headings, best first. The field's key is one too. */
  readonly aliases?: readonly string[];
  /** The values that a cell may give by name. */
  readonly choices?: readonly {
    readonly id: string;
    readonly names: Names;
    readonly aliases?: readonly string[];
  }[];
  /** Returns the cell in its standard form, or undefined if it is not valid. */
  readonly normalise?: (cell: string) => string | undefined;
  /** No two rows may have the same value. */
  readonly isUnique?: boolean;
  /** Free text, which keeps its full-width punctuation. */
  readonly isVerbatim?: boolean;
  /** Kept as written, and never shown in a preview. */
  readonly isSecret?: boolean;
}

export type FieldSchema = TSchema & { readonly type?: string; readonly description?: string };

/** A cell without a value and without a fix is empty. */
interface ReadCell {
  readonly value?: unknown;
  readonly fixes?: readonly string[];
}

/** As in Excel. */
const CELL_LENGTH_MAX = 32_767;
const NAMES_MAX = 100;
const FLAGS = new Map([
  ...['true', 'yes', 'y', '1', '是', '有', '允许', '启用', '√', '✓'].map((word) => [word, true] as const),
  ...['false', 'no', 'n', '0', '否', '无', '不允许', '禁止', '停用', '×'].map(
    (word) => [word, false] as const,
  ),
]);
/** What people write in a cell that does not apply. */
const NOTHING = /^(-*|\/|无|暂无|n\/a)$/i;

const foldName = (name: string): string => foldText(name.slice(0, 200)).replaceAll(/[\s()]/g, '');

function choiceReader(choices: NonNullable<ImportField['choices']>, isList: boolean) {
  const ids = new Map<string, readonly string[]>();
  for (const { id, names, aliases = [] } of choices)
    for (const name of new Set(
      [id, names.en, names.zh, names.zh + names.en, names.en + names.zh, ...aliases].map(foldName),
    ))
      ids.set(name, [...(ids.get(name) ?? []), id]);
  const idsOf = (name: string): readonly string[] => {
    const found = ids.get(foldName(name)) ?? [];
    return found.includes(name) ? [name] : found;
  };
  // A name may itself contain a space or a comma.
  const split = (text: string, separator: RegExp): string[] =>
    !isList || idsOf(text).length > 0 ? [text] : text.split(separator).filter((name) => name !== '');
  return (text: string): ReadCell => {
    if (NOTHING.test(text) && idsOf(text).length === 0) return {};
    if (text.split(/[\s,;、|/]+/, NAMES_MAX + 1).length > NAMES_MAX)
      return { fixes: [importHints.longCell.en] };
    const names = split(text, / ?[,;、|\n] ?/).flatMap((part) => split(part, /[ /]/));
    const fixes = names.flatMap((written) => {
      const [found, name] = [idsOf(written), written.slice(0, 64).replaceAll('\n', ' ')];
      if (found.length === 0) return fillHint(importHints.unknownName, { name });
      return found.length === 1 ? [] : fillHint(importHints.ambiguousName, { name, ids: found.join(', ') });
    });
    const found = [...new Set(names.flatMap(idsOf))];
    return fixes.length > 0 ? { fixes } : { value: isList ? found : found[0] };
  };
}

/** The value has yet to be checked against the schema. */
export function cellReader(field: ImportField, { type, description = '' }: FieldSchema) {
  const readChoice = field.choices && choiceReader(field.choices, type === 'array');
  return (cell: string): ReadCell => {
    if (cell === '') return {};
    if (/^#(N\/A|NAME\?|(REF|VALUE|DIV\/0|NUM|NULL|SPILL|CALC)!)$/.test(cell))
      return { fixes: [importHints.formulaError.en] };
    if (/^\d(\.\d+)?E\+\d+$/i.test(cell)) return { fixes: [importHints.roundedNumber.en] };
    if (field.isVerbatim === true || field.isSecret === true) return { value: cell };
    if (cell.length > CELL_LENGTH_MAX) return { fixes: [importHints.longCell.en] };
    // A program that takes every number for a fraction writes the extension 6201 as 6201.0 or 6,201.
    const text = plainText(cell)
      .replace(/^'/, '')
      .replace(/^(\d+)\.0+$/, '$1')
      .replace(/^\d\d?(?:,\d{3})+$/, (digits) => (type === 'array' ? digits : digits.replaceAll(',', '')));
    if (readChoice !== undefined) return readChoice(text);
    const flag = type === 'boolean' ? FLAGS.get(foldName(text)) : undefined;
    if (flag !== undefined) return { value: flag };
    // A dash could mean "no", while an empty cell gets a default that may be "yes".
    if (type === 'boolean') return { fixes: [importHints.yesOrNo.en] };
    if (NOTHING.test(text)) return {};
    const value = field.normalise === undefined ? text : field.normalise(text);
    if (value === undefined) return { fixes: [description] };
    if (type === 'array') return { value: [...new Set(value.match(/[^\s,;、]+/g))] };
    return { value: type === 'integer' && /^\d+$/.test(value) ? Number(value) : value };
  };
}
