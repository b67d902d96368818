/** The patient index as plans read it. It asks the leader, because a decision from a stale replica would not be revisited. */
import type { Encounter } from '#cluster/contracts/patient.js';
import type { DataContext } from '../../base/context.js';
import { NumberPlanSource } from '../../base/number-plan-source.js';
import type { IndexedPatient, OutreachIndex } from '../../patients/access/outreach-index.js';
import { findPatientNumber } from '../campaigns/campaign-rules.js';

export interface FollowedPatient extends IndexedPatient {
  /** In E.164 form, or empty if the patient has no number. */
  readonly number: string;
}

export class FollowedPatients {
  readonly index: OutreachIndex['atLeader'];
  readonly #his: OutreachIndex;
  readonly #routing: NumberPlanSource;

  constructor({ store }: DataContext, his: OutreachIndex) {
    this.index = his.atLeader;
    this.#his = his;
    this.#routing = new NumberPlanSource(store);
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
    const [indexed, plan] = [await this.index.find(ref), this.#routing.current];
    return indexed && { ...indexed, number: (plan && findPatientNumber(indexed.patient, plan)) ?? '' };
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
