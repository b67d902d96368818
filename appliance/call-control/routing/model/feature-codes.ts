/**
 * What a call-taker dials to say something to the call centre: `*11*4711*1234#`. Pure; the codes are configuration,
 * because a house may have them already for something else.
 */

export type FeatureCommand =
  | { readonly kind: 'login'; readonly callTakerId: string; readonly pin: string }
  | { readonly kind: 'logout' }
  | { readonly kind: 'ready' }
  /** The reason as its number in the house's list; empty when none was dialled. */
  | { readonly kind: 'notReady'; readonly reason: string }
  | { readonly kind: 'disposition'; readonly code: string }
  | { readonly kind: 'emergency' };

export type FeatureCodes = Readonly<Record<FeatureCommand['kind'], string>>;

export const DEFAULT_FEATURE_CODES: FeatureCodes = {
  login: '*11',
  logout: '*12',
  ready: '*13',
  notReady: '*14',
  disposition: '*15',
  emergency: '*99',
};

/** No number has such a key: what was dialled is a code, or was to be one. */
export function isCode(dialled: string): boolean {
  return /[*#]/.test(dialled);
}

/** What may be written of what was dialled: somewhere in a code, also a mistyped one, may be a PIN. */
export function withoutPin(dialled: string, codes: FeatureCodes): string {
  if (!isCode(dialled)) return dialled;
  return Object.values(codes).find((code) => dialled.startsWith(code)) ?? '*';
}

/** More is no code that anybody dials. */
const CHARACTERS_MAX = 40;

/** @returns the parts behind the code; undefined when it is not this one */
function partsOf(dialled: string, code: string): readonly string[] | undefined {
  if (!dialled.startsWith(code)) return undefined;
  const rest = dialled.slice(code.length).replace(/#$/, '');
  if (rest === '') return [];
  return rest.startsWith('*') ? rest.slice(1).split('*') : undefined;
}

function isDigits(text: string): boolean {
  return /^\d{1,16}$/.test(text);
}

/** How many numbers may follow each code, at least and at most. */
const NUMBERS: Readonly<Record<FeatureCommand['kind'], readonly [least: number, most: number]>> = {
  login: [2, 2],
  logout: [0, 0],
  ready: [0, 0],
  notReady: [0, 1],
  disposition: [1, 1],
  emergency: [0, 0],
};

/** @param parts the numbers behind the code @returns undefined for a command that does not exist, or without what it needs */
export function makeCommand(kind: string, parts: readonly string[]): FeatureCommand | undefined {
  if (!isKind(kind)) return undefined;
  const [least, most] = NUMBERS[kind];
  if (parts.length < least || parts.length > most || !parts.every(isDigits)) return undefined;
  const [first = '', pin = ''] = parts;
  if (kind === 'login') return { kind, callTakerId: first, pin };
  if (kind === 'notReady') return { kind, reason: first };
  return kind === 'disposition' ? { kind, code: first } : { kind };
}

function isKind(kind: string): kind is FeatureCommand['kind'] {
  return Object.hasOwn(NUMBERS, kind);
}

/** @returns undefined for anything that is no code of the house, or one without what it needs */
export function findFeatureCommand(dialled: string, codes: FeatureCodes): FeatureCommand | undefined {
  if (dialled.length > CHARACTERS_MAX) return undefined;
  for (const [kind, code] of Object.entries(codes)) {
    const parts = partsOf(dialled, code);
    const command = parts === undefined ? undefined : makeCommand(kind, parts);
    if (command !== undefined) return command;
  }
  return undefined;
}
