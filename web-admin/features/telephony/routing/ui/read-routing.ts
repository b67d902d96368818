/** Parses call control's routing responses into what the page shows. Pure. */
import type { Routing } from '#firmware-config/schema/routing.ts';
import { readRouting } from '../model/edit-routing.ts';

interface Move {
  readonly from: string;
  readonly to: string;
  readonly calls: number;
}

interface TriggerMove extends Move {
  readonly input: string;
  readonly word: string;
}

export interface DryRun {
  readonly version: number;
  readonly by: string;
  /** `lost`: the process that was running it is gone, along with its results. */
  readonly state: 'running' | 'done' | 'failed' | 'lost';
  /** Progress, from 0 to 1. */
  readonly share: number;
  readonly problem: string;
  readonly calls: number;
  readonly same: number;
  readonly moves: readonly Move[];
  readonly emergenciesLost: number;
  /** Results for DTMF and keyword triggers; undefined if the node's release does not evaluate them. */
  readonly triggers:
    | {
        readonly triggers: number;
        readonly same: number;
        readonly moves: readonly TriggerMove[];
        readonly emergenciesLost: number;
      }
    | undefined;
}

const NO_ROUTING = readRouting({}) as Routing;

type Fields = Readonly<Record<string, unknown>>;

const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : {};
const listOf = (value: unknown): readonly Fields[] => (Array.isArray(value) ? value.map(fieldsOf) : []);
const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
const numberOf = (value: unknown): number => (typeof value === 'number' ? value : 0);

const lengthOf = (value: unknown): number => (Array.isArray(value) ? value.length : 0);

function moveOf(one: Fields): Move {
  return { from: textOf(one['from']), to: textOf(one['to']), calls: numberOf(one['calls']) };
}

function triggersOf(value: unknown): DryRun['triggers'] {
  if (value === undefined) return undefined;
  const report = fieldsOf(value);
  return {
    triggers: numberOf(report['triggers']),
    same: numberOf(report['same']),
    moves: listOf(report['moves']).map((one) => ({
      ...moveOf(one),
      input: textOf(one['input']),
      word: textOf(one['word']),
    })),
    emergenciesLost: lengthOf(report['emergenciesLost']),
  };
}

export function readDryRun(answer: unknown): DryRun | undefined {
  const status = fieldsOf(answer);
  const state = (['running', 'done', 'failed'] as const).find((one) => one === status['state']);
  if (state === undefined) return undefined;
  const report = fieldsOf(status['report']);
  return {
    version: numberOf(status['version']),
    by: textOf(status['by']),
    state,
    share: numberOf(status['share']),
    problem: textOf(status['problem']),
    calls: numberOf(report['calls']),
    same: numberOf(report['same']),
    moves: listOf(report['moves']).map(moveOf),
    emergenciesLost: lengthOf(report['emergenciesLost']),
    triggers: triggersOf(status['triggers']),
  };
}

/** Returns the routing that the responding node uses, and its version. */
export function readActive(answer: unknown): { readonly version: number; readonly routing: Routing } {
  const { config, version } = fieldsOf(fieldsOf(answer)['status']);
  // Call control has validated it, but another release may omit some lists.
  return { version: numberOf(version), routing: readRouting(config) ?? NO_ROUTING };
}

/**
 * Returns the version that the node still uses and why it rejected the active one, or undefined if it uses the active
 * one.
 */
export function readRefusal(
  answer: unknown,
): { readonly version: number; readonly problem: string } | undefined {
  const status = fieldsOf(fieldsOf(answer)['status']);
  const refused = fieldsOf(status['refused']);
  if (typeof refused['problem'] !== 'string') return undefined;
  return { version: numberOf(status['version']), problem: refused['problem'] };
}
