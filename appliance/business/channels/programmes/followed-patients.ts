/** The patient index as plans read it. It asks the leader, because a decision from a stale replica would not be revisited. */
import type { Encounter } from '#cluster/contracts/patient.js';
import { Deadline } from '../../base/deadline.js';
import type { FeatureContext } from '../../base/feature.js';
import { NumberPlanSource } from '../../base/number-plan-source.js';
import { readClinicMap } from '../../patients/access/clinic-map.js';
import type { Clinic } from '../../patients/access/model/clinic-scope.js';
import type { IndexedPatient, OutreachIndex } from '../../patients/access/outreach-index.js';
import { findPatientNumber } from '../campaigns/campaign-rules.js';
import { RecipientStore } from '../campaigns/recipient-store.js';
import type { Contact } from './contact-store.js';
import { listAnchors } from './model/decide-enrolments.js';

export interface FollowedPatient extends IndexedPatient {
  /** In E.164 form, or empty if the patient has no number. */
  readonly number: string;
}

/** For a whole batch, so that a slow HIS does not hold up the other programmes. */
const CONFIRM_MS = 10_000;

export class FollowedPatients {
  readonly index: OutreachIndex['atLeader'];
  readonly #context: FeatureContext;
  readonly #his: OutreachIndex;
  readonly #routing: NumberPlanSource;

  constructor(context: FeatureContext, his: OutreachIndex) {
    this.#context = context;
    this.index = his.atLeader;
    this.#his = his;
    this.#routing = new NumberPlanSource(context.store);
  }

  /** As of the last `load`. */
  get routing(): NumberPlanSource['routing'] {
    return this.#routing.routing;
  }

  /** Reads the number plan and the keys of the index. @returns Whether both exist. */
  async load(): Promise<boolean> {
    await this.#routing.load();
    return this.#routing.current !== undefined && this.#his.isReady();
  }

  /** Follows merges. */
  async find(ref: string): Promise<FollowedPatient | undefined> {
    if (this.#routing.current === undefined || !this.#his.keys.isReady) await this.load();
    const indexed = await this.index.find(ref);
    return indexed && { ...indexed, number: this.numberOf(indexed.patient) };
  }

  /**
   * Asks a HIS that pushes no changes whether these patients have died or have another number.
   * @returns Those for whom it has answered in time, or need not be asked.
   */
  async confirm(refs: readonly string[]): Promise<ReadonlySet<string>> {
    const confirmed = new Set(refs);
    const deadline = new Deadline(this.#context.clock, CONFIRM_MS);
    for (const ref of this.#his.followsPatients ? [] : [...confirmed]) {
      const followed = await this.find(ref);
      if (followed !== undefined && !(await this.#his.fetchPatient(followed.patient.id, deadline)))
        confirmed.delete(ref);
    }
    return confirmed;
  }

  /** Like `find`. If the card has no number, the contact goes to that of its own discharge or visit. */
  async findContacted(contact: Contact): Promise<FollowedPatient | undefined> {
    const followed = await this.find(contact.patientRef);
    if (followed?.number !== '') return followed;
    const number = this.numberOf((await this.findAnchor(followed, contact)) ?? {});
    // An opt-out finds its patients by the card's numbers, so it has not ended this enrolment.
    const optedOut = await new RecipientStore(this.#context).filterDoNotContact([number]);
    return optedOut.has(number) ? followed : { ...followed, number };
  }

  /** Returns the discharge or visit that a contact asks about. */
  async findAnchor(patient: IndexedPatient, { plan, anchorDay }: Contact): Promise<Encounter | undefined> {
    const [clinicMap, encounters] = await Promise.all([
      readClinicMap(this.#context),
      this.listEncounters(patient),
    ]);
    const enrolling = { ...plan, department: plan.enrollingDepartment ?? plan.department };
    return listAnchors(
      { clinicMap, encounters },
      { plan: enrolling, day: anchorDay },
      this.#context.timeZone,
    )[0]?.encounter;
  }

  /** Lists the clinics and wards of the patient's stays, visits and appointments. */
  async listClinics(patient: IndexedPatient): Promise<readonly Clinic[]> {
    const appointments = await this.index.listItems(patient, 'appointment');
    const ofEncounters = (await this.listEncounters(patient)).flatMap(({ departments = [] }) => departments);
    return [...ofEncounters, ...appointments.map(({ item }) => item.department)];
  }

  numberOf(record: Pick<Encounter, 'phones'>): string {
    const plan = this.#routing.current;
    return (plan && findPatientNumber(record, plan)) ?? '';
  }

  async listEncounters(patient: IndexedPatient): Promise<readonly Encounter[]> {
    return (await this.index.listItems(patient, 'encounter')).map(({ item }) => item);
  }

  async listHolders(number: string): Promise<readonly IndexedPatient[]> {
    const key = this.#his.keys.findPhoneKey(number);
    return key === undefined ? [] : this.index.findByKey(key);
  }

  /** Whether another patient with this number has the same date of birth, which then tells neither from the other. */
  async hasTwin({ ref, number, patient }: FollowedPatient): Promise<boolean> {
    const holders = patient.birthDate === undefined ? [] : await this.listHolders(number);
    return holders.some((other) => other.ref !== ref && other.patient.birthDate === patient.birthDate);
  }

  /** Whether the date of birth identifies the patient among those who share the number. */
  async canIdentifyAlone(followed: FollowedPatient): Promise<boolean> {
    return followed.patient.birthDate?.length === 'YYYY-MM-DD'.length && !(await this.hasTwin(followed));
  }
}
