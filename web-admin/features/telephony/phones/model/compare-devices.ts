/** Compares two versions of the devices config. They contain no secrets, so neither does the result. Pure. */
import type { DevicesView } from '../schemas.js';

export interface Difference {
  readonly kind: 'added' | 'removed' | 'changed';
  /** An extension or a trunk's name; empty for the options. */
  readonly name: string;
  /** For example `media: rtp → srtp`. */
  readonly fields: readonly string[];
}

type Entry = Readonly<Record<string, unknown>>;

/** A phone's duties are versioned with the staff. */
const IGNORED = ['revision', 'hasPassword', 'departments', 'skills', 'takesEmergencies'];

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : value === undefined ? '–' : JSON.stringify(value);
}

function entriesOf({
  phones,
  trunks,
  options,
}: DevicesView): ReadonlyMap<string, readonly [name: string, Entry]> {
  return new Map<string, readonly [string, Entry]>([
    ...phones.map((phone) => [`phone ${phone.id}`, [phone.extension, phone]] as const),
    ...trunks.map((trunk) => [`trunk ${trunk.id}`, [trunk.name ?? trunk.id, trunk]] as const),
    ['options', ['', options]],
  ]);
}

export function compareDevices(from: DevicesView, to: DevicesView): readonly Difference[] {
  const [before, after] = [entriesOf(from), entriesOf(to)];
  return [...new Map([...before, ...after])].flatMap(([key, [name]]): Difference[] => {
    const [old, now] = [before.get(key)?.[1], after.get(key)?.[1]];
    if (old === undefined || now === undefined)
      return [{ kind: old ? 'removed' : 'added', name, fields: [] }];
    const fields = Object.keys({ ...old, ...now })
      .filter((field) => !IGNORED.includes(field) && textOf(old[field]) !== textOf(now[field]))
      .map((field) => `${field}: ${textOf(old[field])} → ${textOf(now[field])}`);
    return fields.length === 0 ? [] : [{ kind: 'changed', name, fields }];
  });
}
