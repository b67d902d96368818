/**
 * The FHIR R4 adapter (docs/integrator/fhir.md). A server may ignore a search parameter that it does not know, so every
 * result is checked against the patient who was asked for.
 */
import { DAY_MS } from '#cluster/base/durations.js';
import type {
  Appointment,
  CallNote,
  ConsentRecord,
  Medication,
  NewPatient,
  Patient,
  QuestionnaireRecord,
  Report,
  Slot,
} from '#cluster/contracts/patient.js';
import type { InterfaceOfKind, InterfaceUse } from '#firmware-config/schema/interfaces.js';
import {
  HisError,
  IdentityError,
  type AdapterContext,
  type Exchange,
  type HisAdapter,
  type SlotQuery,
  type WriteExchange,
} from '../his-adapter.js';
import { checkSubject } from '../patients/decide-identity.js';
import { isSameNumber, present } from '../records.js';
import {
  buildAppointment,
  buildCommunication,
  buildConsent,
  buildConsentDocument,
  buildDocumentReference,
  buildPatient,
  buildQuestionnaireResponse,
  WRITE_ID_SYSTEM,
} from './build-resources.js';
import { FhirClient, FhirStatusError, planCreate, planUpdate, token, type Change } from './fhir-client.js';
import { readAppointment, readMedication, readPatient, readReport, readSlot } from './read-resources.js';
import { findId, parseResource, type Reference, type Resource, type ResourceType } from './resources.js';

/** Slots, reports and prescriptions are sorted, and only the first ones are needed. */
const ENOUGH = 100;

/** What the connection test searches for. Documents need only the patient, so that a client may be unable to read them. */
const TESTED_TYPES: Readonly<Record<InterfaceUse, ResourceType>> = {
  patients: 'Patient',
  appointments: 'Appointment',
  slots: 'Slot',
  booking: 'Appointment',
  registration: 'Patient',
  reports: 'DiagnosticReport',
  medication: 'MedicationRequest',
  callNotes: 'Patient',
  consents: 'Patient',
  questionnaires: 'Patient',
};

const instant = (wallMs: number): string => new Date(wallMs).toISOString();
const isPatient = (actor: Reference | undefined, id: string): boolean =>
  findId('Patient', actor?.reference) === id;
const hasPatient = ({ participant }: Resource<'Appointment'>, id: string): boolean =>
  participant.some(({ actor }) => isPatient(actor, id));

function checkMatches<T>(results: readonly T[], parameter: string, isMatch: (result: T) => boolean): void {
  if (!results.every(isMatch))
    throw new HisError('unknown', `the server has ignored the search parameter "${parameter}"`);
}

/** Runs the reads that precede a write. Whatever happens to them, nothing has been written. */
async function prepare<T>(read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    throw error instanceof HisError && error.failure === 'unknown'
      ? new HisError('notSent', error.message)
      : error;
  }
}

export class FhirAdapter implements HisAdapter {
  readonly #config: InterfaceOfKind<'fhir'>;
  readonly #context: AdapterContext;
  readonly #client: FhirClient;

  constructor(config: InterfaceOfKind<'fhir'>, context: AdapterContext) {
    this.#config = config;
    this.#context = context;
    this.#client = new FhirClient(config, context.clock, context.connector);
  }

  /** The capability statement is usually public, so searches that match nothing check the permissions. */
  async test(exchange: Exchange): Promise<string> {
    const { fhirVersion, software } = await this.#client.capabilities(exchange).catch((error: unknown) => {
      throw error instanceof HisError ? new HisError('notSent', error.message) : error;
    });
    if (!fhirVersion.startsWith('4.0'))
      throw new HisError('notSent', 'the FHIR version of the server is not R4');
    const types = new Set(this.#config.uses.map((use) => TESTED_TYPES[use]));
    const search = (type: ResourceType): Promise<unknown> =>
      this.#client
        .search(type, [['_id', 'wardline-connection-test']], exchange, 0)
        .catch((error: unknown) => {
          if (!(error instanceof FhirStatusError)) throw error;
          // One missing permission must not open the circuit breaker for the other uses.
          if (error.status === 403) throw new HisError('refused', error.message);
          // Some servers refuse every search that does not name a patient.
          if (error.status !== 400) throw error;
        });
    await Promise.all([...types].map(search));
    return [software?.name, software?.version, `FHIR ${fhirVersion}`].filter(Boolean).join(' ').slice(0, 120);
  }

  async findPatients(number: string, exchange: Exchange): Promise<readonly Patient[]> {
    const spellings = `${number},+86${number.replace(/^0/, '')}`;
    const resources = (await this.#client.search('Patient', [['phone', spellings]], exchange, ENOUGH))(
      'Patient',
    );
    checkMatches(resources, 'phone', ({ telecom = [] }) =>
      telecom.some(({ value = '' }) => isSameNumber(value, number)),
    );
    return resources
      .flatMap((resource) => readPatient(resource, this.#config, this.#context.tally) ?? [])
      .filter(({ phones = [] }) => phones.some((phone) => isSameNumber(phone, number)));
  }

  async listAppointments(patient: Patient, exchange: Exchange): Promise<readonly Appointment[]> {
    const id = await this.#getLogicalId(patient, exchange);
    const parameters = [
      ['patient', `Patient/${id}`],
      ['date', `ge${instant(this.#context.clock.wallMs() - DAY_MS)}`],
    ] as const;
    const resources = (await this.#client.search('Appointment', parameters, exchange))('Appointment');
    checkMatches(resources, 'patient', (resource) => hasPatient(resource, id));
    for (const { actor } of resources.flatMap(({ participant }) => participant))
      if (isPatient(actor, id)) this.#checkReference(actor, patient);
    return resources.flatMap((resource) => readAppointment(resource, id) ?? []);
  }

  async listReports(patient: Patient, exchange: Exchange): Promise<readonly Report[]> {
    const id = await this.#getLogicalId(patient, exchange);
    const parameters = [
      ['patient', `Patient/${id}`],
      ['_sort', '-_lastUpdated'],
    ] as const;
    const found = await this.#client.search('DiagnosticReport', parameters, exchange, ENOUGH);
    const resources = found('DiagnosticReport');
    checkMatches(resources, 'patient', ({ subject }) => isPatient(subject, id));
    for (const { subject } of resources) this.#checkReference(subject, patient);
    return resources.map(readReport);
  }

  async listMedication(patient: Patient, exchange: Exchange): Promise<readonly Medication[]> {
    const id = await this.#getLogicalId(patient, exchange);
    const parameters = [
      ['patient', `Patient/${id}`],
      ['_sort', '-_lastUpdated'],
      ['_include', 'MedicationRequest:medication'],
    ] as const;
    const found = await this.#client.search('MedicationRequest', parameters, exchange, ENOUGH);
    const resources = found('MedicationRequest');
    checkMatches(resources, 'patient', ({ subject }) => isPatient(subject, id));
    for (const { subject } of resources) this.#checkReference(subject, patient);
    const drugs = new Map<string | undefined, Resource<'Medication'>>(
      found('Medication').map((one) => [one.id, one]),
    );
    return resources.flatMap(
      (one) => readMedication(one, drugs.get(findId('Medication', one.medicationReference?.reference))) ?? [],
    );
  }

  async listSlots(
    { departmentCode, fromWallMs, toWallMs }: SlotQuery,
    exchange: Exchange,
  ): Promise<readonly Slot[]> {
    const parameters = [
      ['status', 'free'],
      ['start', `ge${instant(fromWallMs)}`],
      ['start', `lt${instant(toWallMs)}`],
      ...(departmentCode === undefined ? [] : [['specialty', departmentCode] as const]),
      ['_sort', 'start'],
      ['_include', 'Slot:schedule'],
    ] as const;
    const found = await this.#client.search('Slot', parameters, exchange, ENOUGH);
    const schedules = new Map<string | undefined, Resource<'Schedule'>>(
      found('Schedule').map((one) => [one.id, one]),
    );
    const isInDepartment = ({ specialty = [] }: Resource<'Slot'>): boolean =>
      departmentCode === undefined ||
      specialty.some(({ coding = [] }) => coding.some(({ code }) => code === departmentCode));
    return found('Slot')
      .filter(isInDepartment)
      .flatMap((slot) => readSlot(slot, schedules.get(findId('Schedule', slot.schedule.reference))) ?? [])
      .filter(({ startWallMs }) => startWallMs >= fromWallMs && startWallMs < toWallMs);
  }

  async book(patient: Patient, offered: Slot, exchange: WriteExchange): Promise<Appointment> {
    const { writeId } = exchange;
    const [patientId, slot] = await prepare(() =>
      Promise.all([this.#getLogicalId(patient, exchange), this.#client.read('Slot', offered.id, exchange)]),
    );
    if (readSlot(slot)?.startWallMs !== offered.startWallMs)
      return this.#getEarlierBooking(patientId, exchange);
    const scheduleId = findId('Schedule', slot.schedule.reference);
    const actors =
      scheduleId === undefined
        ? []
        : (await prepare(() => this.#client.read('Schedule', scheduleId, exchange))).actor;
    const create = planCreate(buildAppointment({ writeId, patientId }, slot, actors));
    const others = this.#config.updatesSlots ? [planUpdate({ ...slot, status: 'busy' })] : [];
    const resource = await this.#writeAppointment(create, others, exchange).catch(async (error: unknown) => {
      const isConflict = error instanceof FhirStatusError && [409, 412].includes(error.status);
      if (isConflict && others.length > 0) await this.#retractBooking(patientId, exchange);
      throw error;
    });
    const booked = resource.status === 'booked' ? readAppointment(resource, patientId) : undefined;
    if (booked !== undefined) return booked;
    if (resource.status === 'cancelled')
      throw new HisError('refused', 'the server has declined the appointment');
    throw new HisError('unknown', 'the server has stored the appointment without booking it');
  }

  async confirm(patient: Patient, appointment: Appointment, exchange: WriteExchange): Promise<void> {
    const [patientId, resource] = await this.#readOwn(patient, appointment, exchange);
    if (resource.status !== 'booked') throw new HisError('refused', 'the appointment is no longer booked');
    const isConfirmed = (one: Resource<'Appointment'>) =>
      readAppointment(one, patientId)?.status === 'confirmed';
    if (isConfirmed(resource)) return;
    const participant = resource.participant.map((one) =>
      isPatient(one.actor, patientId) ? { ...one, status: 'accepted' } : one,
    );
    if (!isConfirmed(await this.#writeAppointment(planUpdate({ ...resource, participant }), [], exchange)))
      throw new HisError('unknown', 'the server has not stored the confirmation');
  }

  async cancel(patient: Patient, appointment: Appointment, exchange: WriteExchange): Promise<void> {
    const [, resource] = await this.#readOwn(patient, appointment, exchange);
    if (resource.status === 'cancelled') return;
    if (resource.status !== 'booked') throw new HisError('refused', 'the appointment is no longer booked');
    const slotIds = (resource.slot ?? []).flatMap(({ reference }) => findId('Slot', reference) ?? []);
    const slots = this.#config.updatesSlots
      ? await prepare(() => Promise.all(slotIds.map((id) => this.#client.read('Slot', id, exchange))))
      : [];
    const others = slots
      .filter(({ status }) => status === 'busy')
      .map((slot) => planUpdate({ ...slot, status: 'free' }));
    const { status } = await this.#writeAppointment(
      planUpdate({ ...resource, status: 'cancelled' }),
      others,
      exchange,
    );
    if (status !== 'cancelled') throw new HisError('unknown', 'the server has not stored the cancellation');
  }

  /** The create is conditional on the ID number, so an existing patient is neither doubled nor changed. */
  async register(patient: NewPatient, exchange: WriteExchange): Promise<void> {
    await this.#client.write(planCreate(buildPatient(patient, this.#config.idNumberSystem)), [], exchange);
  }

  /** Both creates are conditional, so an attempt that fails between them can be repeated. */
  async sendCallNote(patient: Patient, note: CallNote, exchange: WriteExchange): Promise<void> {
    const write = {
      writeId: exchange.writeId,
      patientId: await prepare(() => this.#getLogicalId(patient, exchange)),
    };
    const { id } = await this.#client.write(planCreate(buildDocumentReference(write, note)), [], exchange);
    await this.#client.write(planCreate(buildCommunication(write, note, id)), [], exchange);
  }

  /** The creates are conditional, so a form that arrives after its withdrawal leaves the Consent inactive. */
  async sendConsent(
    patient: Patient,
    record: ConsentRecord,
    pdf: string,
    exchange: WriteExchange,
  ): Promise<void> {
    const write = {
      writeId: exchange.writeId,
      patientId: await prepare(() => this.#getLogicalId(patient, exchange)),
    };
    const document = await this.#client.write(
      planCreate(buildConsentDocument(write, record, pdf)),
      [],
      exchange,
    );
    const consent = buildConsent(write, record, document.id);
    const { id } = await this.#client.write(planCreate(consent), [], exchange);
    if (!record.isWithdrawn) return;
    const resource = { ...consent, id };
    await this.#client.write(
      { resource, request: { method: 'PUT', url: `Consent/${encodeURIComponent(id)}` } },
      [],
      exchange,
    );
  }

  async sendQuestionnaire(
    patient: Patient,
    record: QuestionnaireRecord,
    exchange: WriteExchange,
  ): Promise<void> {
    const patientId = await prepare(() => this.#getLogicalId(patient, exchange));
    const response = buildQuestionnaireResponse({ writeId: exchange.writeId, patientId }, record);
    await this.#client.write(planCreate(response), [], exchange);
  }

  /** @throws IdentityError if a reference with the patient's logical ID shows that it means another person. */
  #checkReference(subject: Reference | undefined, patient: Patient): void {
    const { url, patientIdSystem } = this.#config;
    const { reference = '', identifier, display = '' } = subject ?? {};
    if (reference.includes('://') && !reference.startsWith(`${url.replace(/\/$/, '')}/Patient/`))
      throw new IdentityError('authority', 'a reference in the response names a patient of another server');
    const id =
      patientIdSystem !== undefined && identifier?.system === patientIdSystem ? identifier.value : undefined;
    // The display is free text, so it counts only if it has the form of a Chinese name.
    const name = /^(?!患者|病人)\p{Script=Han}{2,4}$/u.exec(display)?.[0];
    checkSubject({ id: id ?? patient.id, ...present({ name }) }, patient);
  }

  /** The server may have another person under the ID that a feed or a file has given the patient. */
  #checkPatient(resource: Resource<'Patient'>, patient: Patient): string {
    const stated = readPatient(resource, this.#config);
    if (stated === undefined)
      throw new HisError('refused', 'the server has no active patient with this patient ID');
    checkSubject(stated, patient);
    return resource.id;
  }

  /** The logical ID is not cached, because it may denote another patient after the server has been replaced. */
  async #getLogicalId(patient: Patient, exchange: Exchange): Promise<string> {
    const { id, name, birthDate } = patient;
    const { patientIdSystem: system } = this.#config;
    if (system === undefined) {
      if (!/^[A-Za-z0-9.-]{1,64}$/.test(id))
        throw new HisError('refused', 'the patient ID is not a FHIR logical ID; set the patient ID system');
      if (name === undefined && birthDate === undefined) return id;
      return this.#checkPatient(await this.#client.read('Patient', id, exchange), patient);
    }
    const found = await this.#client.search('Patient', [['identifier', token(system, id)]], exchange, ENOUGH);
    const resources = found('Patient');
    checkMatches(resources, 'identifier', ({ identifier = [] }) =>
      identifier.some((one) => one.system === system && one.value === id),
    );
    const [match, ...others] = resources.filter((resource) => readPatient(resource, this.#config)?.id === id);
    if (match === undefined) throw new HisError('refused', 'the server has no patient with this patient ID');
    if (others.length > 0)
      throw new IdentityError('ambiguous', 'the server has several patients with this patient ID');
    return this.#checkPatient(match, patient);
  }

  /** Reads an appointment that is about to be changed. It must still be the one that the caller has heard. */
  async #readOwn(
    patient: Patient,
    { id, startWallMs }: Appointment,
    exchange: Exchange,
  ): Promise<readonly [patientId: string, Resource<'Appointment'>]> {
    const [patientId, resource] = await prepare(() =>
      Promise.all([this.#getLogicalId(patient, exchange), this.#client.read('Appointment', id, exchange)]),
    );
    if (!hasPatient(resource, patientId))
      throw new HisError('refused', 'the appointment belongs to another patient');
    if (resource.status === 'booked' && Date.parse(resource.start ?? '') !== startWallMs)
      throw new HisError('refused', 'the appointment has been moved to another time');
    return [patientId, resource];
  }

  async #findOwnBooking(
    patientId: string,
    exchange: WriteExchange,
  ): Promise<Resource<'Appointment'> | undefined> {
    const { writeId } = exchange;
    const parameters = [
      ['patient', `Patient/${patientId}`],
      ['identifier', token(WRITE_ID_SYSTEM, writeId)],
    ] as const;
    return (await this.#client.search('Appointment', parameters, exchange))('Appointment').find(
      ({ status, identifier = [] }) =>
        status === 'booked' && identifier.some(({ value }) => value === writeId),
    );
  }

  /** When a booking is replayed, the slot may have been taken by its own first attempt. */
  async #getEarlierBooking(patientId: string, exchange: WriteExchange): Promise<Appointment> {
    const own = await prepare(() => this.#findOwnBooking(patientId, exchange));
    const earlier = own && readAppointment(own, patientId);
    if (earlier === undefined) throw new HisError('refused', 'the slot is no longer free');
    return earlier;
  }

  /**
   * A transaction creates before it updates (FHIR R4, 3.1.0.11.2). A server that does not roll back therefore keeps the
   * appointment of a booking that has lost its slot to another.
   */
  async #retractBooking(patientId: string, exchange: WriteExchange): Promise<void> {
    try {
      const own = await this.#findOwnBooking(patientId, exchange);
      if (own !== undefined)
        await this.#client.write(planUpdate({ ...own, status: 'entered-in-error' }), [], exchange);
    } catch (error) {
      throw error instanceof HisError ? new HisError('unknown', error.message) : error;
    }
  }

  /** Returns the appointment as the server has stored it, which need not be what was sent. */
  async #writeAppointment(
    change: Change,
    others: readonly Change[],
    exchange: Exchange,
  ): Promise<Resource<'Appointment'>> {
    const { id, resource } = await this.#client.write(change, others, exchange);
    if (resource !== undefined) return parseResource('Appointment', resource);
    return this.#client.read('Appointment', id, exchange).catch((error: unknown) => {
      throw error instanceof HisError ? new HisError('unknown', error.message) : error;
    });
  }
}
