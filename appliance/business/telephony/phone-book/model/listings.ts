/** Decides what a patient may learn of the phone book, and which entries a patient's words name. Pure. */
import { mayBeExtension } from '#cluster/base/telephone-number.js';
import { foldWords } from '#cluster/base/written-text.js';
import { CARDINAL_MAX, chineseNumber } from '#cluster/rules/speech/model/spoken-numbers.js';
import type { PhoneBookEntry } from '../schemas.js';
import { phoneBookHints } from './hints.js';

/** A public entry, as the assistant knows it. */
export interface Listing {
  readonly name: string;
  /** All its names, as `keyOf` writes them. */
  readonly keys: readonly string[];
  readonly hours: string | undefined;
  /** The number that a patient is told. */
  readonly told: string;
  /** What the patient dials after that number. */
  readonly toldExtension: string | undefined;
  /** What a caller may be connected to. An outside line is only told, because the hospital would pay for the call. */
  readonly extension: string | undefined;
}

/** 3病区 and 三病区 are the same ward. */
function keyOf(text: string): string {
  return foldWords(text)
    .map((word) => (/^\d+$/.test(word) && Number(word) <= CARDINAL_MAX ? chineseNumber(Number(word)) : word))
    .join(' ')
    .replaceAll(/ (?=\p{Script=Han})|(?<=\p{Script=Han}) /gu, '');
}

function keysOf({ name, otherNames = '' }: PhoneBookEntry): readonly string[] {
  return [name, ...otherNames.split(/[,，;；、/|\n]/)].map(keyOf).filter((key) => key.length > 1);
}

/** Returns the check of one entry. A patient who says a name that a private entry has too would be sent to the wrong place. */
export function findEntryProblems(all: readonly PhoneBookEntry[]) {
  const known = Map.groupBy(
    all.flatMap((entry) => keysOf(entry).map((key) => ({ key, entry }))),
    ({ key }) => key,
  );
  return (entry: PhoneBookEntry): readonly { readonly field: string; readonly fix: string }[] => {
    const isPublic = entry.isPublic === true;
    const shared = keysOf(entry).find((key) =>
      known
        .get(key)
        ?.some(({ entry: other }) => other.name !== entry.name && (other.isPublic === true) !== isPublic),
    );
    const field = shared === keyOf(entry.name) ? 'name' : 'otherNames';
    const isEmergency = isPublic && /^(?:110|119|120|122|999)$/.test(entry.number);
    return [
      ...(isEmergency ? [{ field: 'number', fix: phoneBookHints.emergency.en }] : []),
      ...(shared === undefined ? [] : [{ field, fix: phoneBookHints.sharedName.en }]),
    ];
  };
}

/** Nothing else of the phone book reaches the assistant, so no reply can depend on an entry that is not public. */
export function listPublic(entries: readonly PhoneBookEntry[]): readonly Listing[] {
  return entries
    .filter(({ isPublic }) => isPublic === true)
    .map((entry) => ({
      name: entry.name,
      keys: keysOf(entry),
      hours: entry.hours,
      told: entry.outsideNumber ?? entry.number,
      toldExtension: entry.extension,
      extension: mayBeExtension(entry.number) ? entry.number : undefined,
    }));
}

const WANTS_NUMBER = /电话|号码|分机|联系方式|\b(?:phone|telephone|number|extension)\b/;
const WANTS_CONNECTION =
  /转|接|找|联系(?!方式|电话)|打到|\b(?:transfer|connect|through|speak|talk|reach|call)\b/;
/** The words of a plain request, before and after the name. A negation is not among them. */
const BEFORE =
  /^(?:[你您]好|请问|麻烦你?|能不能|可不可以|可以|告诉|[查问]|一下|电话|联系|打到|[喂请帮给把我想要能转接找到通]|你们|医院的?|\b(?:hello|hi|please|can|could|you|i|d|would|like|want|need|to|put|me|through|transfer|connect|speak|talk|with|reach|call|what|is|s|the|phone|telephone|number|extension|of|for)\b| )*/;
const AFTER =
  /(?:联系方式|联系|电话|号码|分机号?|是?多少|是什么|一下|谢谢|[好行]吗|可以吗|[的吗吧啊呀呢]|\b(?:please|thanks|s|phone|number|extension)\b| ){0,12}$/;

export interface Mention {
  readonly listings: readonly Listing[];
  /**
   * - `whole`: the words are a name and at most a plain request.
   * - `within`: they contain a name, and say more.
   * - `part`: they are a plain request for a part of a name, such as 心内科 for 心内科一病区.
   */
  readonly fit: 'whole' | 'within' | 'part';
  readonly wish: 'number' | 'connection' | 'unstated';
}

function wishOf(words: string): Mention['wish'] {
  if (WANTS_CONNECTION.test(words)) return 'connection';
  return WANTS_NUMBER.test(words) ? 'number' : 'unstated';
}

/** A name must not match inside a word or a numeral, as ENT would in "appointment" and 三病区 in 十三病区. */
function splitAt(text: string, key: string): readonly [string, string] | undefined {
  const at = text.indexOf(key);
  const [before, after] = [text.slice(0, at), text.slice(at + key.length)];
  const joints = [before.slice(-1) + key.charAt(0), key.slice(-1) + after.charAt(0)];
  const isInWord = joints.some((joint) => /[a-z]{2}|[零一二三四五六七八九十百千]{2}/.test(joint));
  return at < 0 || isInWord ? undefined : [before, after];
}

export function findMention(utterance: string, listings: readonly Listing[]): Mention | undefined {
  const text = keyOf(utterance);
  const hits = listings.flatMap((listing) =>
    listing.keys.flatMap((key) => {
      const around = splitAt(text, key);
      if (around === undefined) return [];
      const isWhole = around[0].replace(BEFORE, '') + around[1].replace(AFTER, '') === '';
      return { listing, isWhole, rest: around.join(' ') };
    }),
  );
  const whole = hits.filter(({ isWhole }) => isWhole);
  const found = whole.length > 0 ? whole : hits;
  const subject = text.replace(BEFORE, '').replace(AFTER, '');
  const longer = listings.filter(
    ({ keys }) => subject.length > 1 && keys.some((key) => splitAt(key, subject)),
  );
  const named = found.map(({ listing }) => listing);
  const [first] = found;
  if (first === undefined)
    return longer.length === 0
      ? undefined
      : { listings: longer, fit: 'part', wish: wishOf(text.replace(subject, ' ')) };
  // 药房 may be the entry of that name, or 东院区药房.
  return {
    listings: [...new Set([...named, ...longer])],
    fit: first.isWhole ? 'whole' : 'within',
    wish: wishOf(first.rest),
  };
}
