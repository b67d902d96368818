/**
 * Ties each answer of a HIS to its question, for every protocol (ADR 154). A service may ignore a parameter, or match an
 * empty one with the records that have none. So no request leaves without a key, and a record counts only if it repeats one.
 */
import { findResidentId } from '#cluster/base/written-text.js';
import type { Patient } from '#cluster/contracts/patient.js';
import type { OperationName } from '#cluster/schema/his-catalogue.js';
import { listSentKeys, listSwitchedOff } from '#cluster/schema/his-keys.js';
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';
import { checkIdentity } from '../patient-index/decide-identity.js';
import { decideOwner, findOwnIdNumber, isKey, type Owner } from '../patient-index/decide-owner.js';
import {
  HisError,
  IdentityError,
  type AdapterContext,
  type Claimed,
  type Exchange,
  type HisAdapter,
  type Listed,
  type ProtocolAdapter,
  type StatedPatient,
} from './his-adapter.js';
import { markPartial } from './read-each.js';
import { isSameNumber, present } from './records.js';

type Context = Pick<AdapterContext, 'tally' | 'listHolders'>;
type ForPatient<Rest extends unknown[], Result> = (patient: Patient, ...rest: Rest) => Promise<Result>;

const REPEATS_KEY = {
  findPatients: ({ phones = [] }, wanted) => phones.some((one) => isSameNumber(one, wanted)),
  findPatientsById: ({ id }, wanted) => id === wanted,
  findPatientsByIdNumber: ({ idNumber }, wanted) => idNumber === (findResidentId(wanted) ?? wanted),
} satisfies Record<string, (patient: StatedPatient, wanted: string) => boolean>;

/** @throws IdentityError if the record is another patient's, or contradicts the patient whose key it has. */
function isOwn(owners: readonly Owner[], patient: Patient, ownIdNumber?: string): boolean {
  const verdicts = owners.map((owner) => decideOwner(owner, patient, ownIdNumber));
  if (verdicts.includes('other'))
    throw new IdentityError('ambiguous', 'the response is about another patient');
  if (!verdicts.includes('own')) return false;
  for (const owner of owners) checkIdentity({ ...owner, id: patient.id }, patient);
  return true;
}

/**
 * Checks the answer to a write. It need not repeat the key, because it only says what became of the request.
 * @throws HisError as `unknown`, because the HIS has changed something.
 */
export function checkWritten(readOwners: () => readonly Owner[], patient: Patient): void {
  try {
    isOwn(readOwners(), patient);
  } catch (error) {
    throw error instanceof IdentityError ? new HisError('unknown', error.message) : error;
  }
}

class AnswerGuard {
  readonly #config: InterfaceConfig;
  readonly #context: Context;
  readonly #switchedOff: ReturnType<typeof listSwitchedOff>;

  constructor(config: InterfaceConfig, context: Context) {
    this.#config = config;
    this.#context = context;
    this.#switchedOff = listSwitchedOff(config);
  }

  find(name: keyof typeof REPEATS_KEY, find: HisAdapter['findPatients']): HisAdapter['findPatients'] {
    if (find === undefined || this.#switchedOff.operations.includes(name)) return undefined;
    return async (wanted, exchange) => {
      if (!isKey(wanted)) return [];
      const answer = await find(wanted, exchange);
      const isWanted = (one: StatedPatient): boolean => isKey(one.id) && REPEATS_KEY[name](one, wanted);
      return this.#keep(name, answer, isWanted);
    };
  }

  /** A list that is switched off is refused instead of being absent, so that no patient is told that there is nothing. */
  list<Rest extends unknown[], Item>(
    name: OperationName,
    list: ForPatient<Rest, Listed<Claimed<Item>>> | undefined,
  ): ForPatient<Rest, Listed<Item>> | undefined {
    if (list === undefined) return undefined;
    return async (patient, ...rest) => {
      if (this.#switchedOff.operations.includes(name))
        throw new HisError('refused', `${name} is switched off until its mapping shows whose each record is`);
      await this.#checkKey(name, patient);
      const answer = await list(patient, ...rest);
      const needsIdNumber = answer.some(({ owners }) => !owners.some(({ id }) => isKey(id)));
      const ownIdNumber = needsIdNumber ? await this.#findOwnIdNumber(patient) : undefined;
      const own = this.#keep(name, answer, ({ owners }) => isOwn(owners, patient, ownIdNumber));
      return markPartial(
        own.flatMap(({ item }) => item ?? []),
        answer.isPartial ?? own.length < answer.length,
      );
    };
  }

  write<Rest extends unknown[], Result>(
    name: OperationName,
    write: ForPatient<Rest, Result> | undefined,
  ): ForPatient<Rest, Result> | undefined {
    if (write === undefined || this.#switchedOff.operations.includes(name)) return undefined;
    return async (patient, ...rest) => {
      await this.#checkKey(name, patient);
      return write(patient, ...rest);
    };
  }

  /** A flow speaks the results, so those about a patient must repeat the patient's ID too. */
  request(send: HisAdapter['request']): HisAdapter['request'] {
    if (send === undefined) return undefined;
    return async (requestId: string, values: Readonly<Record<string, string>>, exchange: Exchange) => {
      const { patientId } = values;
      if (this.#switchedOff.requests.includes(requestId))
        throw new HisError('refused', `${requestId} is switched off until its results include patientId`);
      if (patientId !== undefined && !isKey(patientId)) this.#refuseWithoutKey(requestId);
      const results = await send(requestId, values, exchange);
      if (patientId === undefined || Object.keys(results).length === 0 || results['patientId'] === patientId)
        return results;
      this.#context.tally?.('owner', requestId);
      // A refusal would say that a write has had no effect.
      throw new HisError('writeId' in exchange ? 'unknown' : 'refused', 'the response lacks the patient ID');
    };
  }

  /** @throws HisError if no record is left, because an empty list would say that there is none. */
  #keep<Item>(
    name: OperationName,
    answer: readonly Item[],
    isKept: (item: Item) => boolean,
  ): readonly Item[] {
    let kept: readonly Item[] = [];
    try {
      kept = answer.filter(isKept);
    } finally {
      // One record of another patient costs the whole answer.
      for (let count = kept.length; count < answer.length; count += 1) this.#context.tally?.('owner', name);
    }
    if (kept.length > 0 || answer.length === 0) return kept;
    throw new HisError('refused', `${name}: no record of the response repeats the key of the request`);
  }

  /** HL7 v2 and FHIR always send the patient ID. */
  async #checkKey(name: OperationName, patient: Patient): Promise<void> {
    const config = this.#config;
    const operation = 'operations' in config ? config.operations.find((one) => one.name === name) : undefined;
    const needsIdNumber =
      operation !== undefined && listSentKeys(config.kind, operation).every((key) => key === 'idNumber');
    if (!isKey(needsIdNumber ? await this.#findOwnIdNumber(patient) : patient.id))
      this.#refuseWithoutKey(name);
  }

  #refuseWithoutKey(name: string): never {
    this.#context.tally?.('key', name);
    throw new HisError('refused', `${name} was not sent, because its key does not identify this patient`);
  }

  async #findOwnIdNumber(patient: Patient): Promise<string | undefined> {
    const holderIds =
      patient.idNumber === undefined ? undefined : await this.#context.listHolders?.(patient.idNumber);
    return holderIds && findOwnIdNumber(patient, holderIds);
  }
}

export function tieAnswers(config: InterfaceConfig, context: Context, adapter: ProtocolAdapter): HisAdapter {
  const guard = new AnswerGuard(config, context);
  return present({
    ...adapter,
    findPatients: guard.find('findPatients', adapter.findPatients),
    findPatientsById: guard.find('findPatientsById', adapter.findPatientsById),
    findPatientsByIdNumber: guard.find('findPatientsByIdNumber', adapter.findPatientsByIdNumber),
    listAppointments: guard.list('listAppointments', adapter.listAppointments),
    listReports: guard.list('listReports', adapter.listReports),
    readWholeReports: guard.list('listReports', adapter.readWholeReports),
    listMedication: guard.list('listMedication', adapter.listMedication),
    book: guard.write('book', adapter.book),
    confirm: guard.write('confirm', adapter.confirm),
    cancel: guard.write('cancel', adapter.cancel),
    sendCallNote: guard.write('sendCallNote', adapter.sendCallNote),
    request: guard.request(adapter.request),
  });
}
