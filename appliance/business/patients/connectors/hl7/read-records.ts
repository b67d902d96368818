/** Reads prescriptions and common data types from HL7 segments (docs/integrator/hl7.md). Pure. */
import { findDate } from '#cluster/base/written-text.js';
import type { Medication } from '#cluster/contracts/patient.js';
import { Hl7Error, type Message, type Segment } from '../../../base/hl7/message.js';
import type { Timestamps } from '../../../base/hl7/timestamp.js';
import type { Tally } from '../his-adapter.js';
import { present, shorten } from '../records.js';

export interface Dialect {
  readonly timestamps: Timestamps;
  readonly assigningAuthority: string | undefined;
  readonly patientIdType?: string | undefined;
  /** A reviewer's choice, which takes the place of PID-3. */
  readonly patientId?: string | undefined;
  /** The message comes from a file, so its encounter starts no follow-up. */
  readonly isHistory?: boolean;
  readonly tally?: Tally | undefined;
}

const ID_LENGTH_MAX = 200;
export const HAN = /\p{Script=Han}/u;

/** Order control codes (ORC-1) and order statuses (ORC-5) of a prescription that is no longer taken. */
const STOPPED_ORDERS = ['CA', 'CR', 'OC', 'DC', 'DR', 'OD', 'HD', 'OH', 'CM'];

/** Returns an empty string only for `""`. A field that has nothing but separators or spaces is absent. */
export function findStated(
  segment: Segment | undefined,
  field: number,
  value = segment?.get(field),
): string | undefined {
  return value !== '' || segment?.field(field).isNull() === true ? value : undefined;
}

export function getId(location: string, ...candidates: readonly (string | undefined)[]): string {
  const id = candidates.find(Boolean);
  if (id === undefined) throw new Hl7Error(101, location, 'the identifier is missing');
  if (id.length > ID_LENGTH_MAX)
    throw new Hl7Error(102, location, `the identifier is longer than ${String(ID_LENGTH_MAX)} characters`);
  return id;
}

/** Returns the first of the fields that has a value. Each is a segment, a field and optionally a component. */
export function findTime(
  { timestamps }: Dialect,
  ...places: readonly (readonly [Segment | undefined, number, number?])[]
): Pick<Medication, 'wallMs' | 'date'> | undefined {
  for (const [segment, field, component] of places) {
    const text = segment?.get(field, component) ?? '';
    if (segment === undefined || text === '') continue;
    const wallMs = timestamps.find(text);
    if (wallMs !== undefined)
      return { wallMs, ...present({ date: /^\d{10}/.test(text) ? undefined : findDate(text) }) };
    throw new Hl7Error(102, `${segment.name}-${String(field)}`, 'expected a time as YYYYMMDDHHMM[SS][+ZZZZ]');
  }
  return undefined;
}

export function joinName(family: string, given: string): string {
  return shorten(HAN.test(family) ? family + given : `${given} ${family}`.trim());
}

/** Reads a group that starts with ORC. One order may cover several drugs, so the ID includes RXE-2. */
export function readMedication(group: Message, dialect: Dialect, messageWallMs: number): Medication {
  const [orc, rxe] = [group.get('ORC'), group.get('RXE')];
  const code = getId('RXE-2', rxe.get(2), rxe.get(2, 2));
  const instructions = findStated(rxe, 7, shorten(rxe.get(7, 2) || rxe.get(7)));
  return {
    id: `${getId('ORC-3', orc.get(3), orc.get(2))}^${code}`,
    name: shorten(rxe.get(2, 2) || code),
    ...(instructions === undefined ? {} : { instructions }),
    status: [orc.get(1), orc.get(5)].some((state) => STOPPED_ORDERS.includes(state)) ? 'stopped' : 'active',
    wallMs: messageWallMs,
    ...findTime(dialect, [orc, 9]),
  };
}
