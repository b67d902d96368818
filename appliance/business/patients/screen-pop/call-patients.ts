/** Finds the patients of a call, and remembers which one an agent has chosen. */
import { nowOf } from '#cluster/base/clock.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import type { ServiceContext } from '../../base/context.js';
import { notServed, type AgentCall } from './agent-call.js';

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
  /** True if the contact itself has led to the selected patient, rather than an agent's search, and to no other. */
  readonly isSoleCandidate: boolean;
  readonly isStale: boolean;
}

function hasRef({ ref, mergedRefs }: PatientCard, wanted: string): boolean {
  return ref === wanted || mergedRefs.includes(wanted);
}

export class CallPatients {
  readonly #context: ServiceContext;
  /** Choices made through this panel, by call ID. They apply before the store has them, and without a quorum. */
  readonly #choices = new Map<string, Choice>();

  constructor(context: ServiceContext) {
    this.#context = context;
  }

  /**
   * @param refresh Whether to ask the HIS first.
   * @throws The business process's error.
   */
  async find({ callId, number, conversation }: AgentCall, refresh = false): Promise<Candidates> {
    const { business } = this.#context;
    const [byNumber, storedRef] = await Promise.all([
      business('patientCards', { callId, refresh, ...(number === '' ? {} : { number }) }),
      this.#findChoice(callId),
    ]);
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
    const isSoleCandidate = found.cards.length === 1 && found.cards[0] === selected;
    return { cards, selected, isSoleCandidate, isStale: found.isStale || selected?.isStale === true };
  }

  /** @throws PATIENT_NOT_SERVED unless the patient is a candidate of the call. */
  async get(call: AgentCall, patientRef: string): Promise<PatientCard> {
    const card = (await this.find(call)).cards.find((one) => hasRef(one, patientRef));
    if (card === undefined) throw notServed(this.#context, call.account, call.callId);
    return card;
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

  async #findChoice(callId: string): Promise<string | undefined> {
    const sql = 'SELECT patient_ref, wall_ms FROM call_patients WHERE call_id = ?';
    // Without the stored choice the agent is asked to choose again.
    const [row] = await this.#context.store
      .within(READ_TIMEOUT_MS)
      .readReplica<{ patient_ref: string; wall_ms: number }>([sql, callId])
      .catch(() => []);
    const own = this.#choices.get(callId);
    const isStoredLater = row !== undefined && row.wall_ms > (own?.wallMs ?? 0);
    return isStoredLater ? row.patient_ref : own?.ref;
  }
}

/** Returns undefined also while the business process, which knows the patients, is down. */
export async function findCallPatient(
  context: ServiceContext,
  call: AgentCall,
): Promise<PatientCard | undefined> {
  const found = await new CallPatients(context).find(call).catch(() => undefined);
  return found?.selected;
}
