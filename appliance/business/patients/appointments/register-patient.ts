/** Registers a first-time patient. The HIS assigns the patient ID, which is then found by a query for the phone number. */
import type { ParamsOf } from '#cluster/base/contract.js';
import { badField } from '#cluster/base/request-errors.js';
import {
  findDate,
  findResidentId,
  foldKeyword,
  isValidResidentId,
  plainText,
} from '#cluster/base/written-text.js';
import type { DeskContract, Registration } from '#cluster/contracts/desk.js';
import type { NewPatient } from '#cluster/contracts/patient.js';
import type { Deadline } from '../../base/deadline.js';
import type { IndexKeys } from '../patient-index/index-keys.js';
import type { DeskParts } from './appointment-desk.js';
import { hisHints } from '../his/model/hints.js';

type Request = ParamsOf<DeskContract['registerPatient']>;

/** The date of birth and the sex are part of a resident ID (GB 11643). */
function parsePatient(keys: IndexKeys, request: Request): NewPatient {
  const name = plainText(request.name).trim();
  const idNumber = findResidentId(request.idNumber) ?? '';
  const birthDate = findDate(idNumber.slice(6, 14));
  if (name === '') throw badField('name', 'the name is empty', hisHints.nameOnCard.en);
  if (!isValidResidentId(idNumber) || birthDate === undefined)
    throw badField('idNumber', 'the ID number is invalid', hisHints.idNumber.en);
  if (keys.findPhoneKey(request.phone) === undefined)
    throw badField('phone', 'the number is invalid', hisHints.phoneNumber.en);
  const sex = Number(idNumber[16]) % 2 === 0 ? 'female' : 'male';
  return { name, idNumber, birthDate, sex, phone: keys.nationalForm(request.phone) };
}

/** @throws PANEL_BAD_REQUEST */
export async function registerPatient(
  { keys, links, directory, table, outbox }: DeskParts,
  request: Request,
  deadline: Deadline,
): Promise<Registration> {
  const newPatient = parsePatient(keys, request);
  const { name, idNumber, phone } = newPatient;
  const { callId, requestKey } = request;
  const target = keys.hash('target', 'register', idNumber);
  /** Returns undefined if the HIS has answered, and no known patient has the ID number. */
  const lookUp = async (): Promise<Registration | undefined> => {
    // The HIS may have the patient under another number.
    const [{ isStale }, isAnswered] = await Promise.all([
      directory.findByNumber(phone, deadline),
      directory.fetchByIdentifier(idNumber, deadline),
    ]);
    const [holder, ...others] = await directory.listHolders(idNumber);
    if (holder === undefined) return isStale || !isAnswered ? { outcome: 'unavailable' } : undefined;
    const isSame =
      others.length === 0 &&
      foldKeyword(holder.patient.name ?? '') === foldKeyword(name) &&
      keys.isRegistered(phone, holder.patient.phones);
    // A registration counts as an identity check, so it must not open a record that another contact has created.
    const isOwn = isSame && (await table.wasSentIn(callId, target));
    return isOwn ? { outcome: 'done', patientRef: holder.ref } : { outcome: 'exists' };
  };
  const known = await lookUp();
  const link = links.findFor('registration');
  if (known !== undefined || link === undefined) return known ?? { outcome: 'unavailable' };
  // A HIS may take a while to list a patient whom it has accepted.
  if (await table.wasDone(target)) return { outcome: 'unknown' };
  const id = outbox.idOf(JSON.stringify(['register', callId, requestKey, newPatient]));
  const write = { kind: 'register', newPatient } as const;
  const { outcome } = await outbox.sendNow(link, { id, callId, target, write }, deadline);
  if (outcome !== 'done') return { outcome };
  const registered = await lookUp();
  return registered === undefined || registered.outcome === 'unavailable'
    ? { outcome: 'unknown' }
    : registered;
}
