/** Reads a patient from PID or MRG (docs/integrator/hl7.md). Pure. */
import { findDate, findResidentId, isValidResidentId } from '#cluster/base/written-text.js';
import { Hl7Error, type Field, type Segment } from '../../../base/hl7/message.js';
import type { StatedPatient } from '../his-adapter.js';
import { isAmong } from '../../patient-index/decide-identity.js';
import { present, readDeath, readDemographics, REGION_CODE } from '../records.js';
import { findStated, getId, HAN, joinName, type Dialect } from './read-records.js';

/** Identifier types of HL7 table 0203. */
const PATIENT_ID_TYPES = ['MR', 'PI', 'PT'];
const RESIDENT_ID_TYPES = ['NI', 'NNCHN', 'NN', 'CZ'];
/** Other documents, visits and accounts. Such a number may equal another patient's ID. */
const OTHER_TYPES = ['SS', 'PPN', 'DL', 'VN', 'AN', 'HC', 'MB', 'SN'];
/** Local codes that usually stand for the resident ID, as 01 does in CV02.01.101. */
const LOCAL_RESIDENT_ID_TYPES = ['01', 'ID'];

const typeOf = (id: Field): string => id.get(5).toUpperCase();
const authorityOf = (id: Field): string => `${id.get(4, 1)}&${id.get(4, 2)}`.replace(/&$/, '');

/** Under an unknown type the value must prove itself. An old ID has no check character, so it must have no type. */
function isResidentId(id: Field): boolean {
  const [type, number] = [typeOf(id), findResidentId(id.get())];
  if (RESIDENT_ID_TYPES.includes(type)) return true;
  if (LOCAL_RESIDENT_ID_TYPES.includes(type)) return number !== undefined || id.isNull();
  if (number === undefined || PATIENT_ID_TYPES.includes(type)) return false;
  return isValidResidentId(number) && (id.get().length > 15 || type === '');
}

function prefer(ids: readonly Field[], isPreferred: (id: Field) => boolean): readonly Field[] {
  return ids.some(isPreferred) ? ids.filter(isPreferred) : ids;
}

/**
 * Selects the hospital's patient ID from PID-3 or MRG-1. The order of the identifiers never decides.
 * @throws Hl7Error unless exactly one identifier qualifies.
 */
export function readPatientId(
  segment: Segment,
  field: number,
  dialect: Dialect,
): Pick<StatedPatient, 'id' | 'authority' | 'idType'> {
  const { assigningAuthority, patientIdType, patientId, tally } = dialect;
  if (patientId !== undefined) return { id: patientId };
  const location = `${segment.name}-${String(field)}`;
  const isChosenType = (id: Field): boolean => typeOf(id) === patientIdType?.toUpperCase();
  const ids = segment
    .repetitions(field)
    .filter((id) => id.get() !== '')
    .filter((id) => isChosenType(id) || ![...RESIDENT_ID_TYPES, ...OTHER_TYPES].includes(typeOf(id)));
  if (ids.length === 0) throw new Hl7Error(101, location, 'the patient ID is missing');
  for (const id of prefer(ids, (one) => !isResidentId(one)))
    tally?.('authority', `${authorityOf(id)}^${typeOf(id)}`);
  const own = ids.filter(
    (id) => assigningAuthority === undefined || isAmong(authorityOf(id), [assigningAuthority]),
  );
  if (own.length === 0)
    throw new Hl7Error(
      204,
      location,
      `no identifier has the assigning authority ${String(assigningAuthority)}`,
    );
  const candidates =
    patientIdType === undefined ? prefer(own, (id) => !isResidentId(id)) : own.filter(isChosenType);
  const [first, ...others] = prefer(candidates, (id) => PATIENT_ID_TYPES.includes(typeOf(id)));
  if (first === undefined)
    throw new Hl7Error(204, location, `no identifier has the type ${String(patientIdType)}`);
  if (assigningAuthority === undefined && new Set(candidates.map(authorityOf)).size > 1)
    throw new Hl7Error(204, location, "IDs of several authorities; choose the hospital's in Wardline");
  if (others.some((id) => id.get() !== first.get()))
    throw new Hl7Error(204, location, 'several patient IDs; send one, or choose its type in Wardline');
  return {
    id: getId(location, first.get()),
    ...present({ authority: authorityOf(first), idType: typeOf(first) }),
  };
}

/** Prefers the name in Chinese characters to its pinyin, and the legal name to an alias. */
export function readName(segment: Segment, field: number): string {
  const names = prefer(segment.repetitions(field), (one) => HAN.test(one.get()));
  const [name] = prefer(names, (one) => one.get(7) === 'L');
  return name === undefined ? '' : joinName(name.get(1), `${name.get(2)} ${name.get(3)}`.trim());
}

/** Two different numbers, such as a child's and a parent's, are both unusable. */
function findIdNumber(pid: Segment, patientId: string, { tally }: Dialect): string | undefined {
  // A hospital's own number may have 15 digits by chance.
  const ids = pid.repetitions(3).filter((id) => id.get() !== patientId || patientId.length > 15);
  const stated = ids.filter((id) => isResidentId(id) || (typeOf(id) === '01' && id.get() !== patientId));
  const fields = [...stated, pid.field(19)];
  const written = fields.map((one) => one.get()).filter(Boolean);
  if (written.length === 0) return fields.some((one) => one.isNull()) ? '' : undefined;
  const numbers = written.flatMap((one) => findResidentId(one) ?? []);
  const isUnique = new Set(numbers).size === 1;
  if (!isUnique || numbers.length < written.length) tally?.('idNumber');
  return isUnique ? numbers[0] : undefined;
}

function readPhone(field: Field): string {
  const [country, area, local] = [field.get(5).replace('+', ''), field.get(6), field.get(7)];
  const composed = local === '' ? '' : `${country === '' ? '' : `+${country}`}${area}${local}`;
  return [field.get(1), field.get(12), composed].find(Boolean) ?? '';
}

/** Undefined if the field says nothing about phones, as when it has only an e-mail address. */
function findPhones(pid: Segment, field: number): readonly string[] | undefined {
  const entries = pid
    .repetitions(field)
    .filter((one) => one.get(2) !== 'NET' && !['Internet', 'X.400', 'FX'].includes(one.get(3)));
  const phones = entries.map(readPhone).filter(Boolean);
  return phones.length > 0 || entries.some((one) => one.isNull() || one.isNull(7)) ? phones : undefined;
}

/** Prefers the home address. Component 9 is the county, and 8 another geographic code. */
function readRegionCode(pid: Segment): string {
  const addresses = pid.repetitions(11);
  const address = addresses.find((one) => one.get(7) === 'H') ?? addresses[0];
  return [address?.get(9), address?.get(8), pid.get(12)].find((code) => REGION_CODE.test(code ?? '')) ?? '';
}

function readContacts(pid: Segment): Omit<StatedPatient, 'id'> {
  const phonesByKind = present({ home: findPhones(pid, 13), work: findPhones(pid, 14) });
  const lists = Object.values(phonesByKind);
  // A new address without a code ends the old region.
  const hasAddress = [...pid.repetitions(11), pid.field(12)].some(
    (one) => one.isNull() || one.components().some(Boolean),
  );
  return {
    ...(hasAddress ? { regionCode: readRegionCode(pid) } : {}),
    ...(lists.length > 0 ? { phones: lists.flat(), phonesByKind } : {}),
  };
}

export function readPatient(pid: Segment, dialect: Dialect): StatedPatient {
  const identifier = readPatientId(pid, 3, dialect);
  const birthDate = findStated(pid, 7);
  // A placeholder such as 00000000 is only counted, but a mistyped date might hide a contradiction.
  if (/^(19|20)\d{6}/.test(pid.get(7)) && findDate(pid.get(7)) === undefined)
    throw new Hl7Error(102, 'PID-7', 'expected a date as YYYYMMDD');
  const name = findStated(pid, 5, readName(pid, 5));
  const idNumber = findIdNumber(pid, identifier.id, dialect);
  const isDeathCleared = pid.field(30).isNull() && pid.get(29) === '';
  return {
    ...identifier,
    ...readDemographics({ name, birthDate, sex: findStated(pid, 8), idNumber }, dialect.tally),
    ...readContacts(pid),
    ...(pid.field(29).isNull() ? { deathDate: '' } : {}),
    ...readDeath(isDeathCleared ? 'N' : pid.get(30), pid.get(29), dialect.tally),
  };
}
