/**
 * Feature codes that an agent dials, such as `*11*4711*1234#`. Pure. The codes are configurable because a hospital may
 * already use them for something else.
 */
import type { PhoneCommand } from '#cluster/contracts/phone-control.js';

export type FeatureCommand =
  /** `isAuthenticated`: the panel has authenticated the agent, so the PIN is not checked. It cannot be dialled. */
  | {
      readonly kind: 'login';
      readonly agentId: string;
      readonly pin: string;
      readonly isAuthenticated?: true;
    }
  | { readonly kind: 'logout' }
  | { readonly kind: 'ready' }
  /** `reason` is a number from the hospital's list of reasons; empty if none was dialled. */
  | { readonly kind: 'notReady'; readonly reason: string }
  | { readonly kind: 'disposition'; readonly code: string }
  /** Starts or resumes the recording of the seat's call. */
  | { readonly kind: 'record' }
  | { readonly kind: 'pauseRecording' }
  | { readonly kind: 'emergency' };

/** A command for a seat, which either node may have to execute. */
export type SeatCommand = FeatureCommand | { readonly kind: 'phone'; readonly command: PhoneCommand };

export type FeatureCodes = Readonly<Record<FeatureCommand['kind'] | 'pickup', string>>;

/** Whether the dialled string is or was meant to be a feature code. Phone numbers never contain `*` or `#`. */
export function isCode(dialled: string): boolean {
  return /[*#]/.test(dialled);
}

/** Redacts a dialled string for logs and CDRs. Any feature code, even a mistyped one, may contain a PIN. */
export function withoutPin(dialled: string, codes: FeatureCodes): string {
  if (!isCode(dialled)) return dialled;
  return Object.values(codes).find((code) => dialled.startsWith(code)) ?? '*';
}

/** No valid feature code is longer than this. */
const CHARACTERS_MAX = 40;

/** Returns the arguments that follow `code`, or undefined if a different code was dialled. */
function partsOf(dialled: string, code: string): readonly string[] | undefined {
  if (!dialled.startsWith(code)) return undefined;
  const rest = dialled.slice(code.length).replace(/#$/, '');
  if (rest === '') return [];
  return rest.startsWith('*') ? rest.slice(1).split('*') : undefined;
}

function isDigits(text: string): boolean {
  return /^\d{1,16}$/.test(text);
}

/** The minimum and maximum number of arguments of each code. */
const NUMBERS: Readonly<Record<FeatureCommand['kind'], readonly [least: number, most: number]>> = {
  login: [2, 2],
  logout: [0, 0],
  ready: [0, 0],
  notReady: [0, 1],
  disposition: [1, 1],
  record: [0, 0],
  pauseRecording: [0, 0],
  emergency: [0, 0],
};

/**
 * Builds a command.
 * @param parts The numeric arguments that follow the code.
 * @returns The command, or undefined if the kind is unknown or the arguments are invalid.
 */
export function makeCommand(kind: string, parts: readonly string[]): FeatureCommand | undefined {
  if (!isKind(kind)) return undefined;
  const [least, most] = NUMBERS[kind];
  if (parts.length < least || parts.length > most || !parts.every(isDigits)) return undefined;
  const [first = '', pin = ''] = parts;
  if (kind === 'login') return { kind, agentId: first, pin };
  if (kind === 'notReady') return { kind, reason: first };
  return kind === 'disposition' ? { kind, code: first } : { kind };
}

function isKind(kind: string): kind is FeatureCommand['kind'] {
  return Object.hasOwn(NUMBERS, kind);
}

/** The login code without arguments, as a phone's login key dials it. The agent is then asked for them. */
export const PROMPTED_LOGIN: FeatureCommand = { kind: 'login', agentId: '', pin: '' };

/**
 * Parses a dialled feature code.
 * @returns The command, or undefined if the code is not configured or its arguments are invalid.
 */
export function findFeatureCommand(dialled: string, codes: FeatureCodes): FeatureCommand | undefined {
  if (dialled.length > CHARACTERS_MAX) return undefined;
  if (partsOf(dialled, codes.login)?.length === 0) return PROMPTED_LOGIN;
  for (const [kind, code] of Object.entries(codes)) {
    const parts = partsOf(dialled, code);
    const command = parts === undefined ? undefined : makeCommand(kind, parts);
    if (command !== undefined) return command;
  }
  return undefined;
}

/**
 * Parses a pickup: the code alone for the group, or followed by an extension, as in `*8*8005` or `*88005`.
 * @returns The extension, an empty string for a group pickup, or undefined if something else was dialled.
 */
export function findPickup(dialled: string, codes: FeatureCodes): string | undefined {
  if (!dialled.startsWith(codes.pickup) || findFeatureCommand(dialled, codes) !== undefined) return undefined;
  return /^\*?(\d{0,16})#?$/.exec(dialled.slice(codes.pickup.length))?.[1];
}
