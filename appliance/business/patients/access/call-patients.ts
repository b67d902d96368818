/** Finds the patients of a contact, decides how much of them the agent sees, and remembers which one was chosen. */
import { nowOf } from '#cluster/base/clock.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { visitTimeOf } from '#cluster/rules/appointments/model/visit-time.js';
import type { ServiceContext } from '../../base/context.js';
import { callerScopeOf, isInScope } from '../../base/model/roles.js';
import { businessErrors } from '../../errors.js';
import { admit, refuse } from './admit.js';
import type { AgentCall } from './agent-call.js';
import { CallOrigins } from './call-origins.js';
import { readClinicMap } from './clinic-map.js';
import { decideCardChoice, type ChosenBy } from './model/chosen-by.js';
import { maySee } from './model/clinic-scope.js';
import { findRefusal, type ServedPatient } from './model/purposes.js';
import type { ClinicMap } from './schemas.js';
import { SearchLimit } from './search-limit.js';

/** The screen pop does not wait longer than this for the stored choice. */
const READ_TIMEOUT_MS = 300;
const REMEMBERED_MAX = 2000;

const SAVE = `INSERT INTO call_patients (call_id, patient_ref, wall_ms) VALUES (?, ?, ?) ON CONFLICT (call_id)
  DO UPDATE SET patient_ref = excluded.patient_ref, wall_ms = excluded.wall_ms WHERE excluded.wall_ms >= wall_ms`;

interface Choice {
  readonly ref: string;
  readonly wallMs: number;
}

export interface Candidates {
  readonly cards: readonly PatientCard[];
  /** The chosen patient, else the one verified in the IVR, else the only candidate. */
  readonly selected: PatientCard | undefined;
  /** True if the number has led to the selected patient and to no other, and the agent has not chosen it. */
  readonly isSoleCandidate: boolean;
  /** Who has chosen the selected patient or, without one, the number. */
  readonly chosenBy: ChosenBy;
  /** The agent has chosen the number, and has no search left. There are no cards then. */
  readonly isLimitReached: boolean;
  readonly isStale: boolean;
}

const LIMIT_REACHED: Candidates = {
  cards: [],
  selected: undefined,
  isSoleCandidate: false,
  chosenBy: 'agent',
  isLimitReached: true,
  isStale: false,
};

export function maySearch(call: AgentCall): boolean {
  return findRefusal('search', { call: { ...call, isAnswered: true } }) === undefined;
}

/**
 * Returns whether an agent may read about an earlier contact of the selected patient. A transcript stays in its
 * department. The rest crosses departments, so that a patient need not repeat it, if the patient has begun this contact.
 * @param department Null for a contact that reached no department, such as a chat with the bot.
 */
export function mayReadContact(
  { account }: AgentCall,
  { chosenBy }: Pick<Candidates, 'chosenBy'>,
  department: string | null,
  part: 'summary' | 'transcript',
): boolean {
  return (
    isInScope(callerScopeOf(account), department) ||
    (chosenBy === 'patient' && (part === 'summary' || department === null))
  );
}

function hasRef({ ref, mergedRefs }: PatientCard, wanted: string): boolean {
  return ref === wanted || mergedRefs.includes(wanted);
}

export class CallPatients {
  readonly origins: CallOrigins;
  readonly #context: ServiceContext;
  /** Choices made through this panel, by call ID. They apply before the store has them, and without a quorum. */
  readonly #choices = new Map<string, Choice>();
  readonly #searches = new SearchLimit();

  constructor(context: ServiceContext) {
    this.#context = context;
    this.origins = new CallOrigins(context);
  }

  /**
   * Leaves no entry in the access report, so use `show` for anything that the agent gets to see.
   * @param refresh Whether to ask the HIS first.
   * @throws The business process's error.
   */
  async find(call: AgentCall, refresh = false): Promise<Candidates> {
    const { callId, number, conversation } = call;
    const business = admit(this.#context, 'findCandidates', { call });
    const [byNumber, storedRef] = await Promise.all([
      business('patientCards', { callId, refresh, ...(number === '' ? {} : { number }) }),
      this.#findChoice(callId),
    ]);
    const isKnown = byNumber.cards.length > 0;
    if (call.chosenBy === 'agent' && !this.#searches.admitsNumber(this.#context.clock, call, isKnown))
      return LIMIT_REACHED;
    // The patient of a chat has proved this identity with a one-time code.
    const provedRef = conversation?.patientRef ?? '';
    const found = {
      ...byNumber,
      cards: byNumber.cards.map((card) => (hasRef(card, provedRef) ? { ...card, isVerified: true } : card)),
    };
    const chosenRef = storedRef ?? conversation?.patientRef ?? undefined;
    const chosen =
      chosenRef === undefined
        ? undefined
        : (found.cards.find((card) => hasRef(card, chosenRef)) ??
          (await business('patientCard', { patientRef: chosenRef, refresh })));
    const cards =
      chosen === undefined || found.cards.includes(chosen) ? found.cards : [chosen, ...found.cards];
    const selected =
      chosen ??
      cards.find(({ isVerified, isMatched = false }) => isVerified || isMatched || cards.length === 1);
    const isProved = selected !== undefined && hasRef(selected, provedRef);
    const chosenBy = isProved ? 'patient' : decideCardChoice(call.chosenBy, found.cards, selected);
    const isOnly = found.cards.length === 1 && found.cards[0] === selected;
    const isSoleCandidate = isOnly && chosenBy !== 'agent' && selected?.isNumberUnconfirmed !== true;
    return {
      cards,
      selected,
      isSoleCandidate,
      chosenBy,
      isLimitReached: false,
      isStale: found.isStale || selected?.isStale === true,
    };
  }

  /** Like `find`, for the screen pop. It enters the view in the access report of every candidate. */
  async show(call: AgentCall, refresh = false): Promise<Candidates> {
    const found = await this.find(call, refresh);
    const { cards, selected, chosenBy, isLimitReached } = found;
    const others = cards.filter((card) => card !== selected).map(({ ref }) => ref);
    const detail = { patient: selected?.ref ?? '', candidates: others.join(', ') };
    const { audit } = this.#context;
    const { accountId } = call.account;
    if (isLimitReached) audit(accountId, 'patientViewed', call.callId, 'refused', { why: 'searchLimit' });
    if (cards.length > 0) audit(accountId, 'patientViewed', call.callId, 'done', detail);
    return selected !== undefined && chosenBy !== 'patient'
      ? { ...found, selected: await this.#narrow(call, selected) }
      : found;
  }

  /**
   * Looks for the caller by an exact patient ID or ID number, and chooses that patient.
   * @returns Whether there is one.
   * @throws PATIENT_NOT_SERVED, PATIENT_ANONYMOUS_CHAT, PATIENT_SEARCH_LIMIT, HIS_UNAVAILABLE
   */
  async search(call: AgentCall, identifier: string): Promise<boolean> {
    const business = admit(this.#context, 'search', { call });
    this.#searches.take(this.#context, call, 'patientSearched');
    const { cards, isStale } = await business('patientCards', { identifier, isSearch: true, refresh: false });
    const [card] = cards;
    // The identifier itself is patient data, so only the result is audited.
    const detail = card === undefined ? { why: 'noPatient' } : { patient: card.ref };
    this.#context.audit(call.account.accountId, 'patientSearched', call.callId, 'done', detail);
    if (card !== undefined) this.choose(call.callId, card.ref);
    // "Not found" would lead the agent to register the patient again.
    else if (isStale) throw businessErrors.HIS_UNAVAILABLE({ problem: 'the patient could not be looked up' });
    return card !== undefined;
  }

  /** @throws PATIENT_NOT_SERVED unless the patient is a candidate of the call. */
  async get(call: AgentCall, patientRef: string): Promise<ServedPatient> {
    const { cards, selected, chosenBy } = await this.find(call);
    const card = cards.find((one) => hasRef(one, patientRef));
    if (card === undefined) throw refuse(this.#context, call.account, call.callId, 'notServed');
    return { call, card, chosenBy: card === selected ? chosenBy : call.chosenBy };
  }

  /** Returns whether the agent may see the records of a patient that name no clinic, such as other users' consent forms. */
  async showsAllCare({ call, chosenBy }: ServedPatient): Promise<boolean> {
    return chosenBy === 'patient' || maySee(await this.#readMap(), callerScopeOf(call.account));
  }

  /** Links a call to a patient. The store gets the link in the background, for other nodes and later calls. */
  choose(callId: string, ref: string): void {
    const { store, clock, log } = this.#context;
    const wallMs = nowOf(clock);
    this.#choices.set(callId, { ref, wallMs });
    const [oldest = ''] = this.#choices.keys();
    if (this.#choices.size > REMEMBERED_MAX) this.#choices.delete(oldest);
    store.writeOnce([[SAVE, callId, ref, wallMs]]).catch((error: unknown) => {
      log.warn(
        { err: error, call: callId },
        'cannot store the chosen patient; only this node knows the choice',
      );
    });
  }

  /**
   * An agent can always produce a contact, by dialling or by calling in from a phone of their own. A chosen patient's
   * card therefore shows what the patient is being treated for only within the clinics of the agent's departments.
   */
  async #narrow({ account }: AgentCall, card: PatientCard): Promise<PatientCard> {
    const [map, scope] = [await this.#readMap(), callerScopeOf(account)];
    return {
      ...card,
      appointments: card.appointments.map((one) => {
        const { ref, status, department } = one;
        return maySee(map, scope, department) ? one : { ref, status, ...visitTimeOf(one) };
      }),
      reports: maySee(map, scope) ? card.reports : card.reports.map((one) => ({ ...one, title: '' })),
    };
  }

  /** An agent on a call must not wait for a leader. */
  #readMap(): Promise<ClinicMap> {
    const { store, dataKey } = this.#context;
    return readClinicMap({ store: store.toleratingLag(), dataKey });
  }

  async #findChoice(callId: string): Promise<string | undefined> {
    const sql = 'SELECT patient_ref, wall_ms FROM call_patients WHERE call_id = ?';
    // Without the stored choice the agent is asked to choose again.
    const [row] = await this.#context.store
      .within(READ_TIMEOUT_MS)
      .readReplica([sql, callId])
      .catch(() => []);
    const own = this.#choices.get(callId);
    const isStoredLater = row !== undefined && row.wall_ms > (own?.wallMs ?? 0);
    return isStoredLater ? row.patient_ref : own?.ref;
  }
}

const instances = new WeakMap<ServiceContext, CallPatients>();

/** Features share one instance, so that each sees an agent's choice of patient before the store has it. */
export function callPatientsOf(context: ServiceContext): CallPatients {
  const patients = instances.get(context) ?? new CallPatients(context);
  instances.set(context, patients);
  return patients;
}

/** For linking a record to the contact's patient. Returns undefined also while the business process is down. */
export async function findCallPatient(
  context: ServiceContext,
  call: AgentCall,
): Promise<Pick<PatientCard, 'ref' | 'mergedRefs'> | undefined> {
  const found = await callPatientsOf(context)
    .find(call)
    .catch(() => undefined);
  return found?.selected;
}
