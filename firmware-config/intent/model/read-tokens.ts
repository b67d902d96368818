/** Splits text into the units that phrases are matched on: ideographs, Latin words and punctuation. */

/** Returns a character's most common reading in pinyin with a tone number, such as `xiong1`. */
export type Readings = (character: string) => string | undefined;

export interface Token {
  /** In lower case, simplified script and, for a Latin word, the singular. */
  readonly text: string;
  readonly kind: 'ideograph' | 'word' | 'punctuation';
  /** Empty unless the token is an ideograph with a known reading. */
  readonly reading: string;
  /** Equal for ideographs that sound alike; the text for any other token. */
  readonly sound: string;
  /** The position in the original text, in UTF-16 code units. */
  readonly start: number;
  readonly end: number;
}

/**
 * Traditional characters, each followed by its simplified form. The list covers negations, fillers and the default
 * phrases. Other traditional characters match by their sound.
 */
const TRADITIONAL =
  '沒没無无並并認认現现發发髮发覺觉顯显過过麼么麽么嗎吗點点兒儿還还劇剧厲厉別别會会與与來来開开經经間间個个們们這这說说裡里裏里' +
  '識识暈晕厥厥應应喚唤悶闷絞绞壓压臟脏髒脏驟骤脈脉難难氣气窘窘紺绀喉喉嚨咙異异嗆呛嘔呕噴喷癲癫癇痫驚惊風风攣挛瘋疯腦脑癱瘫話话' +
  '邊边動动頭头藥药農农誤误過过觸触電电擊击車车禍祸墜坠樓楼傷伤燒烧燙烫斷断護护殺杀輕轻產产陰阴懷怀熱热體体溫温燙烫訴诉舉举報报' +
  '態态見见議议滿满掛挂號号預预約约專专門门診诊醫医複复復复換换時时處处劑剂檢检驗验結结單单費费銷销價价錢钱務务轉转總总機机線线' +
  '瀉泻噁恶惡恶險险遺遗礙碍問问題题師师腸肠嬰婴寶宝臉脸陣阵東东湯汤黃黄從从緩缓夠够';

const SIMPLIFIED = new Map(
  Array.from(TRADITIONAL.matchAll(/(.)(.)/gu), ([, traditional = '', simplified = '']) => [
    traditional,
    simplified,
  ]),
);

/** Spaces, hyphens and symbols separate words but are not tokens. */
const TOKEN =
  /(?<ideograph>\p{Script=Han})|(?<word>[\p{Script=Latin}\p{Nd}][\p{Script=Latin}\p{Nd}'’]*)|[,.;:!?/()[\]{}，。；：！？／（）、【】「」…\n]/gu;

/** Drops the tone and the distinctions that many speakers do not make: z/zh, c/ch, s/sh, n/l and n/ng. */
export function soundOf(reading: string): string {
  return reading
    .replace(/\d$/, '')
    .replace(/^([zcs])h/, '$1')
    .replace(/^n/, 'l')
    .replace(/ng$/, 'n');
}

/** Strips a plural "s". This is crude but sufficient, because it is applied to both sides of a comparison. */
function singular(word: string): string {
  return word.length > 3 && word.endsWith('s') && !word.endsWith('ss') ? word.slice(0, -1) : word;
}

export function readTokens(text: string, readings: Readings): readonly Token[] {
  return Array.from(text.matchAll(TOKEN), ({ 0: source, index: start, groups }): Token => {
    const end = start + source.length;
    const plain = source.normalize('NFKC').toLowerCase();
    if (groups?.['ideograph'] !== undefined) {
      const character = SIMPLIFIED.get(plain) ?? plain;
      const reading = readings(character) ?? '';
      // The prefix keeps a syllable apart from an English word with the same spelling.
      const sound = reading === '' ? character : `~${soundOf(reading)}`;
      return { text: character, kind: 'ideograph', reading, sound, start, end };
    }
    const isWord = groups?.['word'] !== undefined;
    const word = isWord ? singular(plain.replace(/['’]/g, '')) : plain;
    return { text: word, kind: isWord ? 'word' : 'punctuation', reading: '', sound: word, start, end };
  });
}

/** Joins tokens for matching by regular expression. Each Latin word has a space on both sides. */
export function joinTokens(tokens: readonly Token[]): string {
  return tokens
    .map(({ kind, text }) => (kind === 'word' ? ` ${text} ` : text))
    .join('')
    .replaceAll('  ', ' ');
}
