/**
 * Finds the field of each column from its heading. A heading that merely contains a field's name may mean something else:
 * 家属电话 is not the patient's number, and 出生日期 is not the day of the visit. The user is asked about those. Pure.
 */
import { foldKeyword, foldWords, plainText } from '../base/written-text.js';
import type { ImportField } from './read-cell.js';

export interface HeadingMatch {
  /** Empty if the column is left out, or if the user must choose. */
  readonly field: string;
  /** The fields that the column may be. */
  readonly candidates: readonly string[];
}

/** Words that do not change what a heading means, in any list. */
const NEUTRAL = [
  ...'所在 所属 归属 隶属 工作 当前 现 本人 个人 常用 默认 主要 名称 名 号码 号 码 组 列表 的'.split(' '),
  ...'name number no list group default current primary assigned of the'.split(' '),
];
/** What a remark may say about filling a column in. Any other word, as in 电话（家属）, may change the heading's meaning. */
const INSTRUCTIONS =
  /(?:如|例|格式|e\.g|format).*|[必选可][填选空]|本人|[位是否男女岁年月日时分秒]|required|optional|digits|yes|no|\b[ymdhs]+\b|\P{L}/gisu;
const HEADING_LENGTH_MAX = 64;
/** Ranks below every name. */
const CONTAINED = 1000;

/** Puts a space around each ideograph and each other word, so that `mac` is not found in `pharmacy`. */
function spaced(text: string): string {
  const units = foldWords(text).flatMap((word) => word.match(/\p{Script=Han}|.+/gu) ?? []);
  return units.map((unit) => ` ${unit.replace(/(?<=...)s$/, '')} `).join('');
}

/**
 * Returns a function that matches a row of headings. Of 手机号 and 电话, only the better name gets the field.
 * @param subjects Words for what a row is about, such as 员工. They are neutral in this list.
 */
export function headingMatcher(
  fields: readonly (ImportField & { readonly key: string })[],
  subjects: readonly string[] = [],
): (headings: readonly string[]) => HeadingMatch[] {
  const names = fields
    .flatMap(({ key, title, aliases = [] }) =>
      [key, title.zh, title.en, ...aliases].map((name, rank) => ({ name, key, rank })),
    )
    .sort((a, b) => b.rank - a.rank);
  const exact = new Map(names.map((one) => [foldKeyword(one.name), one]));
  const keys = new Map([
    ...NEUTRAL.map((word) => [spaced(word), ''] as const),
    ...names.map(({ name, key }) => [spaced(name), key] as const),
    ...subjects.map((word) => [spaced(word), ''] as const),
  ]);
  const words = new RegExp([...keys.keys()].sort((a, b) => b.length - a.length).join('|'), 'g');

  /** A heading without a rank has words that may change its meaning. */
  const read = (heading: string): { readonly keys: readonly string[]; readonly rank?: number } => {
    const whole = plainText(heading.slice(0, HEADING_LENGTH_MAX));
    // A remark, as in 手机号（必填）, is no part of the name, and neither is the 是否 of a question.
    const text = whole.replaceAll(/^是否|[(【\n].*/gs, '');
    const isPlain = (/[(【\n].*/s.exec(whole)?.[0] ?? '').replaceAll(INSTRUCTIONS, '') === '';
    const name = exact.get(foldKeyword(whole)) ?? (isPlain ? exact.get(foldKeyword(text)) : undefined);
    if (name !== undefined) return { keys: [name.key], rank: name.rank };
    const units = spaced(text);
    const found = [...new Set(units.match(words)?.flatMap((word) => keys.get(word) || []))];
    const isClear = isPlain && found.length === 1 && units.replaceAll(words, '') === '';
    return { keys: found, ...(isClear && { rank: CONTAINED }) };
  };

  return (headings) => {
    const found = headings.map(read);
    const chosen = found.map((one) => {
      const {
        keys: [key = ''],
        rank,
      } = one;
      // Two columns with the same name both get the field, and are then reported as repeated.
      const isBetter = ({ rank: other = Infinity }: typeof one): boolean =>
        rank === CONTAINED ? other <= rank : other < (rank ?? 0);
      const hasRival = found.some((other) => other !== one && other.keys[0] === key && isBetter(other));
      return rank === undefined || hasRival ? '' : key;
    });
    return found.map((one, at) => ({
      field: chosen[at] ?? '',
      candidates: one.keys.filter((key) => !chosen.includes(key)),
    }));
  };
}
