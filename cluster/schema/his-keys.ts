/** Decides whether a mapping names the patient in its request, and can show whose each record of the answer is. Pure. */
import { OPERATIONS, STATUSES, type OperationName } from './his-catalogue.js';
import type { InterfaceKind } from './interfaces.js';

/** `{{name}}`, or `{{name:yyyy-MM-dd HH:mm}}` for a time. */
export const PLACEHOLDER = /\{\{([^{}:]*)(?::([^{}]*))?\}\}/g;
/** In place of a column or a path, it gives every record the same value. */
export const CONSTANT = /^'([^']*)'$/;

/** A name is not among them, because patients share names. */
const KEYS = ['patientId', 'idNumber', 'appointmentId', 'phone'] as const;
export type Key = (typeof KEYS)[number];

export interface KeyedOperation {
  readonly name: OperationName;
  readonly template?: string | undefined;
  readonly path?: string | undefined;
  readonly fields?: Readonly<Record<string, string>>;
}

interface FlowRequest {
  readonly id: string;
  readonly needsIdentity: boolean;
  readonly results: readonly string[];
}

/**
 * - `request`: it names no key.
 * - `selected`: the query returns its own parameter, which every row would then repeat.
 * - `record`: no field of the answer says whose a record is.
 */
export type KeyGap =
  | { readonly lacks: 'request' | 'selected' }
  | { readonly lacks: 'record'; readonly field: string };

export function listPlaceholders(template: string): readonly string[] {
  return [...template.matchAll(PLACEHOLDER)].map(([, name = '']) => name);
}

/** Returns the placeholders of which a request needs one. A registration is about a patient who has no key yet. */
export function keysOf(name: OperationName): readonly Key[] {
  return name === 'register' ? [] : KEYS.filter((key) => OPERATIONS[name].takes?.includes(key));
}

/** Only a JSON service sends the path. */
export function listSentKeys(
  kind: InterfaceKind,
  { name, template = '', path = '' }: KeyedOperation,
): readonly Key[] {
  const sent = listPlaceholders(kind === 'http' ? template + path : template);
  return keysOf(name).filter((key) => sent.includes(key));
}

/** Whether the answer to an operation has records about patients, which must each say whose they are. */
export function needsOwner(name: OperationName): boolean {
  const { mode, record = '' } = OPERATIONS[name];
  return mode !== 'write' && (record === 'patient' || record in STATUSES);
}

export function findKeyGap(kind: InterfaceKind, operation: KeyedOperation): KeyGap | undefined {
  const { name, template = '', fields = {} } = operation;
  const { mode, record } = OPERATIONS[name];
  if (keysOf(name).length > 0 && listSentKeys(kind, operation).length === 0) return { lacks: 'request' };
  if (!needsOwner(name)) return undefined;
  const [columns] = template.split(/\bFROM\b/i);
  if (kind === 'sql' && listSentKeys(kind, { name, template: columns }).length > 0)
    return { lacks: 'selected' };
  const field = record === 'patient' ? 'id' : 'patientId';
  const constant = [field, 'patientIdNumber'].find((one) => CONSTANT.test(fields[one] ?? ''));
  if (constant !== undefined) return { lacks: 'record', field: constant };
  if (field in fields) return undefined;
  if (mode !== 'query' || !('patientIdNumber' in fields)) return { lacks: 'record', field };
  // A newborn is often registered under a parent's ID number.
  return 'patientName' in fields ? undefined : { lacks: 'record', field: 'patientName' };
}

/** Whether a flow would be given results about a patient that do not say which patient. */
export function lacksPatientId({ needsIdentity, results }: Omit<FlowRequest, 'id'>): boolean {
  return needsIdentity && results.length > 0 && !results.includes('patientId');
}

/** Returns what Wardline does not send. Only release 1.3 could save such operations and requests. */
export function listSwitchedOff(config: {
  readonly kind: InterfaceKind;
  readonly operations?: readonly KeyedOperation[];
  readonly requests?: readonly FlowRequest[];
}): { readonly operations: readonly OperationName[]; readonly requests: readonly string[] } {
  const { kind, operations = [], requests = [] } = config;
  return {
    operations: operations.filter((one) => findKeyGap(kind, one) !== undefined).map(({ name }) => name),
    requests: requests.filter(lacksPatientId).map(({ id }) => id),
  };
}
