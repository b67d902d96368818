/** Tells the number of a ward or an office, or connects the caller to it (docs/adr/0175). Pure. */
import { localTimeOf } from '#cluster/base/calendar.js';
import { mayBeExtension } from '#cluster/base/telephone-number.js';
import { findCampuses } from '#cluster/rules/appointments/model/campuses.js';
import { pattern, replaceSpans } from '#cluster/rules/assistant/model/patterns.js';
import { cleanText } from '#cluster/rules/assistant/model/respell.js';
import type { Line, Template } from '#cluster/rules/speech/model/assistant-templates.js';
import { findMention, type Listing, type Mention } from '../../../telephony/phone-book/model/listings.js';
import { decideOpening, type Now } from '../../../telephony/phone-book/model/opening-hours.js';
import type { DialogueState, ListingOption, Option, Transition, Turn, World } from './dialogue-types.js';
import { line, textValue } from './lines.js';
import { abandon, ask, askRequest, handOver, isPersonal, say, startOption } from './questions.js';

/** A longer list is of no use by phone, so the patient is asked for more of the name. */
const LISTED_MAX = 9;
/** The words that turn down the name in their clause. */
const REFUSAL =
  /^[那我说要找的]{0,4}(?:不[是要用想]?|别)(?!.*[吗么?])|就?(?:不[用要]了|算了|不对),?$|^(?:no )?not /;
/** A clinic is left out, because its queue can take the call, and so is the emergency department. */
const ASKS_NUMBER = pattern(
  '^(?!.*急[诊救]).*(?:病[区房]|[室站办处]|中心|值班|药房|icu)的?,?(?:联系|值班)?(?:电话|号码|分机|联系方式)(?:号码?)?(?:是?(?:多少|什么|啥))?[啊呀呢吗,?]*$',
  '^(?!.*emergency).*\\b(?:number|extension) (?:of|for) [a-z ]{0,30}\\b(?:ward|unit|office|icu)\\b',
);

/** Returns undefined unless the office is known to be closed. */
function findClosedLine({ name, hours }: Listing, now: Now): Line | undefined {
  const opening = decideOpening(hours, now);
  if (opening.state !== 'closed') return undefined;
  const office = textValue(name);
  if (opening.opensWallMs === undefined) return line('officeClosed', { office });
  const { date, minutes } = localTimeOf(opening.opensWallMs, now.timeZone);
  const time = [Math.floor(minutes / 60), minutes % 60]
    .map((part) => String(part).padStart(2, '0'))
    .join(':');
  return line('officeClosedUntil', {
    office,
    when: [
      { kind: 'date', date },
      { kind: 'time', time },
    ],
  });
}

/** The entry is looked up again, because it may have been withdrawn since it was offered. */
export function serveListing(before: DialogueState, option: ListingOption, world: World): Transition {
  const { phoneBook } = world;
  const listing = phoneBook?.listings.find(({ name }) => name === option.name);
  if (phoneBook === undefined || listing === undefined) return handOver(before, 'unavailable');
  const { name, told, toldExtension, extension } = listing;
  const office = textValue(name);
  const closed = findClosedLine(listing, phoneBook);
  const state = { ...before, task: undefined, failures: 0 };
  const mayConnect = phoneBook.canConnect && extension !== undefined && closed === undefined;
  if (mayConnect && option.action === 'connect')
    return ask({ ...state, extension }, 'agent', [line('toOffice', { office })]);
  const numbers = [told, toldExtension ?? []].flat().map((digits, at) =>
    line(at > 0 || mayBeExtension(digits) ? 'officeExtension' : 'officeNumber', {
      office,
      number: [{ kind: 'digits', digits }],
    }),
  );
  const served = say({ ...state, isServed: true }, ...numbers, ...(closed === undefined ? [] : [closed]));
  return mayConnect
    ? offer(served, { ...option, action: 'connect' }, 'askConnect')
    : askRequest(served, world, 'anythingElse');
}

function offer(state: DialogueState, option: ListingOption, question: Template): Transition {
  return ask(
    state,
    'listing',
    [line(question, { office: textValue(option.name) })],
    [option, { kind: 'decline' }],
  );
}

/** An entry is at a campus only if one of its names says so. */
export function findCampusOf({ keys }: Listing, { campuses = [] }: World): string | undefined {
  return findCampuses(keys.join(), campuses)[0]?.campus.name;
}

/** `unplaced` is set if no entry is known to be at the named campus. */
function findAtCampus(text: string, all: readonly Listing[], world: World) {
  const named = findCampuses(text, world.campuses ?? []);
  const mention: (Mention & { readonly unplaced?: readonly Listing[] }) | undefined = findMention(text, all);
  if (named.length !== 1 || mention?.fit === 'whole') return mention;
  const plain = findMention(replaceSpans(text, named, '\n').replace(/\n的?/, ''), all);
  // Further words may refuse the campus.
  const found = plain === undefined || plain.fit === 'within' ? mention : plain;
  if (found === undefined) return undefined;
  const there =
    found === plain ? found.listings.filter((one) => findCampusOf(one, world) === named[0]?.campus.name) : [];
  const unplaced = found.listings.filter((one) => findCampusOf(one, world) === undefined);
  return there.length > 0 ? { ...found, listings: there, unplaced: undefined } : { ...found, unplaced };
}

function statesOtherRequest({ understanding: { intent, alsoIntent, isGuess } }: Turn['heard']): boolean {
  const isOther = intent === 'agent' || (intent !== 'other' && isPersonal(intent));
  return alsoIntent !== undefined || (isOther && isGuess === undefined);
}

/** Returns undefined unless the utterance turns an entry down. The entries that remain are offered, and never taken as chosen. */
function findRefusal({ state, heard, world }: Turn, all: readonly Listing[]): Transition | undefined {
  const clauses = cleanText(heard.text)
    .split(/(?<=[,?])/)
    .map((text) => {
      const named = REFUSAL.test(text) ? findAtCampus(text.replace(REFUSAL, ''), all, world) : undefined;
      return named?.fit === 'whole' ? { rest: '', refused: named.listings } : { rest: text, refused: [] };
    });
  const refused = clauses.flatMap((one) => one.refused).map(({ name }) => name);
  if (refused.length === 0) return undefined;
  const rest = clauses.map((one) => one.rest).join('');
  const wanted = findAtCampus(rest, all, world);
  const offered = state.question.options.filter((one) => one.kind === 'listing');
  const action = wanted?.wish === 'number' ? 'tell' : (offered[0]?.action ?? 'connect');
  const options = (wanted?.listings ?? offered)
    .filter(({ name }) => !refused.includes(name))
    .map(({ name }): ListingOption => ({ kind: 'listing', name, action }));
  if (rest !== '' && wanted === undefined && statesOtherRequest(heard)) return undefined;
  const [only, ...others] = options;
  if (only === undefined) return abandon(state, world);
  const asked = { ...state, task: undefined };
  return others.length === 0
    ? offer(asked, only, 'askThisOffice')
    : ask(asked, 'listing', [line('askWhichOffice')], options);
}

/** The reply is the same for a private entry and for an unknown one. */
export function refuseNumber(state: DialogueState): Transition {
  const options = [startOption({ intent: 'agent' }), { kind: 'decline' }] as const;
  return ask(say(state, 'noNumber', 'ifUrgent'), 'offer', [line('askAgent')], options);
}

/** Returns undefined unless the utterance is about a public entry of the phone book, or asks for a ward's or an office's number. */
export function findListingRequest(turn: Turn): Transition | undefined {
  const { state, heard, world } = turn;
  const { phoneBook } = world;
  const { intent, isGuess } = heard.understanding;
  const isFree = state.task === undefined || state.task.intent === 'transfer';
  if (!isFree || phoneBook === undefined) return undefined;
  const text = cleanText(heard.text);
  const mention = findAtCampus(text, phoneBook.listings, world);
  // The hospital may have published the number in an article.
  if (mention === undefined && ASKS_NUMBER.test(text) && !statesOtherRequest(heard))
    return {
      state: { ...state, task: undefined, wantsNumber: true },
      effect: { kind: 'findAnswer', text: heard.text, intent: 'question' },
    };
  const refusal = findRefusal(turn, phoneBook.listings);
  if (refusal !== undefined || mention === undefined) return refusal;
  const { listings, fit, wish, unplaced } = mention;
  // The bare name of a clinic may ask for a booking, and other words around a name for anything.
  const isAsked = {
    whole: wish !== 'unstated' || heard.places.length === 0 || state.question.step === 'listing',
    part: wish !== 'unstated' && (intent !== 'agent' || isGuess === true),
    within: intent === 'transfer' || (wish === 'number' && (intent === 'question' || intent === 'other')),
  };
  if (!isAsked[fit]) return undefined;
  const action = wish === 'number' ? 'tell' : 'connect';
  const options = listings.map(({ name }): ListingOption => ({ kind: 'listing', name, action }));
  const notes = (unplaced ?? [])
    .slice(0, 3)
    .map(({ name }) => line('officeUnplaced', { office: textValue(name) }));
  const asked = say({ ...state, task: undefined, failures: 0 }, ...notes);
  // The department may have a queue of its own, which the phone book must not hide.
  const queue: readonly Option[] =
    fit !== 'whole' && action === 'connect' && heard.places.length > 0
      ? [startOption({ intent: 'transfer', places: heard.places })]
      : [];
  const [only, ...others] = options;
  if (options.length > LISTED_MAX) return ask(asked, 'listing', [line('askWholeName')], queue);
  if (only === undefined || others.length + queue.length > 0)
    return ask(asked, 'listing', [line('askWhichOffice')], [...options, ...queue]);
  if (fit === 'whole' && wish !== 'unstated' && !unplaced) return serveListing(asked, only, world);
  return offer(asked, only, 'askThisOffice');
}
