/** The one way from the other features of the business process to a patient (docs/developer/patient-access.md). */
import { SELF_SERVICE_CONTRACT } from '#cluster/contracts/business.js';
import type { ConsentRecord, Patient, QuestionnaireRecord } from '#cluster/contracts/patient.js';
import { REPORT_PAGE_CONTRACT } from '#cluster/contracts/report-page.js';
import { Deadline } from '../../base/deadline.js';
import { serve, type Feature, type FeatureContext, type FeatureRpc } from '../../base/feature.js';
import { businessErrors } from '../../errors.js';
import type { HisParts } from '../his/feature.js';
import { OutreachIndex } from './outreach-index.js';
import { PublicSlots } from './public-slots.js';
import { recordUse } from './record-use.js';
import type { SendReportLink } from './reports/patient-reports.js';
import { ReportVisits } from './reports/report-visits.js';
import { SelfService } from './self-service.js';
import { SignIns } from './sign-ins.js';

const action = 'patientAnswerWritten';
const QUERY_MS = 4500;

export class PatientAccess implements Feature {
  readonly rpc: FeatureRpc;
  /** For the IVR and the chat, where the patient's identity check is the proof. */
  readonly selfService: SelfService;
  /** For the chat, where a token of a trusted application is the proof. */
  readonly signIns: SignIns;
  /** For the assistant, which offers slots before it knows the patient. */
  readonly slots: PublicSlots;
  /** For campaigns and follow-up plans, which reach the patients of their clinics. */
  readonly outreach: OutreachIndex;
  readonly #context: FeatureContext;
  readonly #his: HisParts;

  constructor(context: FeatureContext, his: HisParts, sendReportLink: SendReportLink) {
    this.#context = context;
    this.#his = his;
    this.selfService = new SelfService(context, { ...his, sendReportLink });
    this.signIns = new SignIns(context, his);
    this.slots = new PublicSlots(context, his);
    this.outreach = new OutreachIndex(context, his);
    const visits = new ReportVisits(context, { ...his, sendReportLink });
    this.rpc = {
      calls: serve(SELF_SERVICE_CONTRACT, this.selfService.handlers),
      public: serve(REPORT_PAGE_CONTRACT, { reportPage: (request) => visits.serve(request) }),
    };
  }

  /**
   * Returns whether a one-time code may be sent to a number, and nothing about whose it is. Undefined means that
   * this cannot be told now: the node is starting, or the HIS has not answered.
   * @param asksHis If false, only the index is read.
   * @throws HIS_INDEX_BEHIND, because a waiting message may take the number away from its patient.
   */
  async isPatientsNumber(number: string, asksHis: boolean): Promise<boolean | undefined> {
    const { keys, queue, directory } = this.#his;
    if (!keys.isReady) return undefined;
    await queue.catchUp();
    const deadline = asksHis ? new Deadline(this.#context.clock, QUERY_MS) : undefined;
    const { patients, doubted, isStale } = await directory.findOwners(number, deadline);
    if (patients.length > 0) return true;
    return isStale || doubted.length > 0 ? undefined : false;
  }

  /**
   * Returns the patient to whom a consent form is addressed. The panel has admitted its sender. The numbers include
   * every acknowledged change.
   * @throws HIS_NOT_FOUND, HIS_INDEX_BEHIND
   */
  async getCurrentAddressee(patientRef: string) {
    await this.outreach.indexMessages();
    const indexed = await this.#his.directory.latest.find(patientRef);
    if (indexed === undefined) throw businessErrors.HIS_NOT_FOUND({ what: 'patient' });
    return { ref: indexed.ref, patient: indexed.patient };
  }

  get takesConsents(): boolean {
    return this.#his.findInterface('consents') !== undefined;
  }

  /**
   * Stores a signed document in the outbox, and returns the ID of the write. Safe to repeat.
   * @throws HIS_NO_INTERFACE, HIS_NOT_FOUND
   */
  async writeConsent(patientRef: string, record: ConsentRecord): Promise<string> {
    const { keys, cards, outbox, findInterface } = this.#his;
    const interfaceId = findInterface('consents');
    if (interfaceId === undefined) throw businessErrors.HIS_NO_INTERFACE({ use: 'consent forms' });
    const { ref, patient } = await cards.getPatient(patientRef);
    const id = outbox.idOf(`${record.kind} ${record.id}`);
    await recordUse(this.#context, keys, {
      action,
      proof: 'form',
      subject: record.id,
      patientRef: ref,
      request: 'consent',
    });
    const write = { kind: 'consent', patient, record } as const;
    await outbox.enqueue({ id, interfaceId, callId: record.callId ?? '', target: id, write });
    return id;
  }

  /**
   * Stores a patient's answers in the outbox. Safe to repeat.
   * @returns The ID of the write, or undefined if no interface is used for questionnaires.
   */
  async writeQuestionnaire(patient: Patient, record: QuestionnaireRecord): Promise<string | undefined> {
    const { keys, outbox, findInterface } = this.#his;
    const interfaceId = findInterface('questionnaires');
    if (interfaceId === undefined) return undefined;
    const [id, patientRef] = [outbox.idOf(`questionnaire ${record.id}`), keys.patientRef(patient.id)];
    await recordUse(this.#context, keys, {
      action,
      proof: 'checkedIdentity',
      subject: record.id,
      patientRef,
      request: 'questionnaire',
    });
    const write = { kind: 'questionnaire', patient, record } as const;
    await outbox.enqueue({ id, interfaceId, callId: '', target: id, write });
    return id;
  }
}
