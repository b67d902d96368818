/**
 * Decides which changes of an interface need a second person, and what may be tried without one (ADR 151). Every setting needs
 * one unless it is listed here, so a new setting is covered too. Pure.
 */
import { OPERATIONS } from '#cluster/schema/his-catalogue.js';
import type { InterfaceConfig, MappedConfig } from '#cluster/schema/interfaces.js';
import { showChange, showUrl } from '../../../base/new-destination.js';

export interface ConfigChange {
  /** Such as `operations.findPatients.fields.id`. */
  readonly path: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** They decide neither what is asked, nor of whom, nor how it is read. A sender's token lets its holder write to the index. */
const FREE =
  /^(name|isEnabled|deadlineMs|certificate|secrets\.(?!token$)\w+|operations\.[^.]+\.(intervalSeconds|daysAhead|daysBack))$/;
/** Taking a member out of these lists only narrows the interface. */
const SETS = /^(uses|inbound\.sources)\./;
/** A connection test makes no use of these. */
const UNTESTED = /^(uses|inbound|requests|operations(?!\.test\b))\./;

/** The members of a list are keyed by their names, so that inserting one changes no other. */
function membersOf(value: object): readonly (readonly [string, unknown])[] {
  if (!Array.isArray(value)) return Object.entries(value);
  const names = value.map((one: string | { readonly id?: string; readonly name?: string }) =>
    typeof one === 'string' ? one : (one.id ?? one.name ?? ''),
  );
  return names.map((name, index) => {
    const earlier = names.slice(0, index).filter((one) => one === name).length;
    return [earlier === 0 ? name : `${name}#${String(earlier + 1)}`, value[index]];
  });
}

function flatten(value: unknown, path: string): readonly (readonly [string, string])[] {
  if (value === undefined || value === '' || FREE.test(path)) return [];
  if (typeof value !== 'object' || value === null)
    return [[path, typeof value === 'string' ? value : JSON.stringify(value)]];
  return membersOf(value).flatMap(([name, member]) =>
    flatten(member, path === '' ? name : `${path}.${name}`),
  );
}

/** Returns the changes that need a second person. */
export function listChanges(
  saved: InterfaceConfig | undefined,
  next: InterfaceConfig,
): readonly ConfigChange[] {
  const [before, after] = [new Map(flatten(saved, '')), new Map(flatten(next, ''))];
  return [...new Set([...after.keys(), ...before.keys()])]
    .map((path) => ({ path, before: before.get(path), after: after.get(path) }))
    .filter((one) => one.before !== one.after && !(SETS.test(one.path) && one.after === undefined));
}

function showValue(path: string, value: string | undefined): string | undefined {
  if (value === undefined) return undefined;
  if (path === 'secrets.token') return '********';
  if (path === 'caCertificate') return 'PEM';
  return /^(url|oauth\.tokenUrl)$/.test(path) ? showUrl(value) : value;
}

/** Returns a line for the approver, without secrets. */
export function describeChange({ path, before, after }: ConfigChange): string {
  return showChange(path, showValue(path, before), showValue(path, after));
}

/**
 * @returns `approved` if the test uses nothing that has changed, and may have the saved secrets. `connection` for a service whose
 *   URL or test message would be the operator's own question. Otherwise `fixed`: the protocol decides what is sent.
 */
export function decideTest(
  kind: InterfaceConfig['kind'],
  changes: readonly ConfigChange[],
): 'approved' | 'fixed' | 'connection' {
  // A listener sends its secrets nowhere.
  if (kind === 'push' || changes.every(({ path }) => UNTESTED.test(path))) return 'approved';
  return kind === 'soap' || kind === 'http' ? 'connection' : 'fixed';
}

/** @returns What a second person must approve before one operation asks the HIS, or undefined if nothing. */
export function planSample(
  saved: InterfaceConfig | undefined,
  config: MappedConfig,
  index: number,
  input: string,
): readonly ConfigChange[] | undefined {
  const operations = config.operations.slice(index, index + 1);
  const [operation] = operations;
  if (operation === undefined) return undefined;
  const narrowed = (one: MappedConfig): MappedConfig => ({
    ...one,
    ...('requests' in one && { requests: [] }),
    uses: [],
    operations: one === config ? operations : one.operations.filter(({ name }) => name === operation.name),
  });
  const changes = listChanges(saved && 'operations' in saved ? narrowed(saved) : undefined, narrowed(config));
  const { mode, record, takes: [key = ''] = [] } = OPERATIONS[operation.name];
  // Even a masked answer says that this person is a patient, and when.
  if (mode === 'query' && record !== 'slot')
    return [
      ...changes,
      { path: key, before: undefined, after: `…${input.length > 6 ? input.slice(-4) : ''}` },
    ];
  return changes.length > 0 ? changes : undefined;
}
