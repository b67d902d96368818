/** Decides whether a message is about the patient that the index has under its ID. Pure. */
import { findResidentId, foldWords } from '#cluster/base/written-text.js';
import type { Contradiction, Identity } from '#cluster/contracts/his-review.js';
import { IdentityError, type StatedPatient } from '../connectors/his-adapter.js';
import { present } from '../connectors/records.js';

export interface IdentityRules {
  /** See `HisEvent`. */
  readonly corrects: 'all' | 'one' | 'none';
  /** The names that the interfaces' settings give the hospital's authority. */
  readonly hospitalAuthorities: readonly string[];
  /** Only results or orders have named the stored patient, so its authority may not be the hospital's. */
  readonly isUnregistered?: boolean;
}

type TypedIdentity = Identity & Pick<StatedPatient, 'idType'>;

/** `open`: the values neither show that this is the same person, nor that it is another. */
type Match = 'same' | 'different' | 'open';

const HAN = /\p{Script=Han}/u;
const FIELDS = ['name', 'birthDate', 'sex', 'idNumber'] as const;
const LABELS: Readonly<Record<Contradiction, string>> = {
  authority: 'assigning authority or identifier type',
  name: 'name',
  birthDate: 'date of birth',
  sex: 'sex',
  idNumber: 'resident ID',
};

export function isAmong(authority: string, names: readonly string[]): boolean {
  return [authority, ...authority.split('&')].some((name) => name !== '' && names.includes(name));
}

/** Two campuses may both call their system HIS, so the universal IDs decide if both have one. */
export function isSameAuthority(a: string, b: string): boolean {
  const [first, second] = [a.split('&')[1], b.split('&')[1]];
  return first !== undefined && second !== undefined ? first === second : isAmong(a, b.split('&'));
}

function matchValues(a = '', b = ''): Match {
  if (a === '' || b === '') return 'open';
  return a === b ? 'same' : 'different';
}

const isOtherType = (a: TypedIdentity, b: TypedIdentity): boolean =>
  matchValues(a.idType, b.idType) === 'different';

function matchDates(a = '', b = ''): Match {
  if (!a.startsWith(b) && !b.startsWith(a)) return 'different';
  return a === b && a.length === 'YYYY-MM-DD'.length ? 'same' : 'open';
}

/** Pinyin cannot be compared with Chinese characters, so it passes only if another value has identified the patient. */
function matchNames(a: string, b: string, isIdentified: boolean): Match {
  const [first, second] = [foldWords(a), foldWords(b)];
  const match = matchValues(first.join(''), second.join(''));
  if (match !== 'different') return match;
  if (HAN.test(a) !== HAN.test(b)) return isIdentified ? 'open' : 'different';
  return HAN.test(a) ? match : matchValues(first.toSorted().join(), second.toSorted().join());
}

function isAuthorityInDoubt(
  { authority: stated }: Identity,
  { authority: stored }: Identity,
  { hospitalAuthorities, isUnregistered = false }: IdentityRules,
  isIdentified: boolean,
): boolean {
  if (stated === undefined)
    return isUnregistered && stored !== undefined && !isAmong(stored, hospitalAuthorities) && !isIdentified;
  const isHospital = isAmong(stated, hospitalAuthorities);
  // The record came from a source that names no authority.
  if (stored === undefined) return !isHospital && !isIdentified;
  if (isSameAuthority(stated, stored)) return false;
  // Each interface may have its own name for the hospital's authority.
  const otherNames = hospitalAuthorities.filter((name) => !isAmong(stated, [name]));
  return !isHospital || !isAmong(stored, otherNames);
}

export function findContradiction(
  stated: TypedIdentity,
  stored: TypedIdentity,
  rules: IdentityRules,
): Contradiction | undefined {
  const birthDate = matchDates(stated.birthDate, stored.birthDate);
  const idNumber = matchValues(...[stated, stored].map((one) => findResidentId(one.idNumber ?? '')));
  const name = matchNames(stated.name ?? '', stored.name ?? '', [birthDate, idNumber].includes('same'));
  const matches = { name, birthDate, idNumber, sex: matchValues(stated.sex, stored.sex) };
  const different = FIELDS.filter((field) => matches[field] === 'different');
  const isIdentified = [name, birthDate, idNumber].includes('same') && different.length <= 1;
  if (isAuthorityInDoubt(stated, stored, rules, isIdentified)) return 'authority';
  if (isOtherType(stated, stored) && !(isIdentified && different.length === 0)) return 'authority';
  return rules.corrects === 'all' || (rules.corrects === 'one' && isIdentified) ? undefined : different[0];
}

export function identityOf({ id, authority, name, sex, birthDate, idNumber }: Identity): Identity {
  return { id, ...present({ authority, name, sex, birthDate, idNumber }) };
}

/** @throws IdentityError */
export function checkIdentity(
  stated: TypedIdentity,
  stored: TypedIdentity,
  rules: IdentityRules = { corrects: 'none', hospitalAuthorities: [] },
): void {
  const field = findContradiction(stated, stored, rules);
  if (field === undefined) return;
  // The reviewer must see what differs.
  const show = (one: TypedIdentity): Identity =>
    identityOf(
      isOtherType(stated, stored) ? { ...one, authority: [one.authority, one.idType].join('^') } : one,
    );
  throw new IdentityError(field, `the ${LABELS[field]} is not that of the patient who has this ID`, {
    stated: show(stated),
    stored: show(stored),
  });
}
