/** Holds an agent's open notes, and saves each change until a node has confirmed it. */
import type { NoteDraft } from '#appliance/business/patients/screen-pop/schemas.ts';
import { callApi, toApiError, type ApiError } from '#web-admin/ui/api.ts';
import { keepUnsavedInput } from '#web-admin/ui/unsaved-input.ts';

export interface Draft extends NoteDraft {
  /** False once the agent has sent, kept or discarded the note. */
  readonly isOpen: boolean;
  readonly isSaved: boolean;
  /** Why the last attempt to save failed. */
  readonly error?: ApiError | undefined;
}

const SAVE_DELAY_MS = 700;
const RETRY_MS = 2000;
/** A node that has just taken over may refuse a call that it does not know yet. Each refusal is audited. */
const REFUSALS_MAX = 5;

export class DraftSaver {
  readonly accountId: string;
  /** Replaced on every change, as `useSyncExternalStore` requires. */
  drafts: readonly Draft[] = [];
  readonly #listeners = new Set<() => void>();
  readonly #saving = new Set<string>();

  constructor(accountId: string) {
    this.accountId = accountId;
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Adds the server's drafts. Those that this page knows are at least as recent, and stay. */
  load(stored: readonly NoteDraft[]): void {
    for (const draft of stored)
      if (this.#find(draft.draftId) === undefined) this.#put({ ...draft, isOpen: true, isSaved: true });
  }

  change(draft: Draft): void {
    this.#put({ ...draft, isSaved: false });
    if (!this.#saving.has(draft.draftId)) void this.#save(draft.draftId);
  }

  #find(draftId: string): Draft | undefined {
    return this.drafts.find((one) => one.draftId === draftId);
  }

  #put(draft: Draft): void {
    const known = this.#find(draft.draftId);
    this.drafts =
      known === undefined ? [...this.drafts, draft] : this.drafts.map((one) => (one === known ? draft : one));
    // The browser asks before it unloads a note that no node has yet.
    const isAtRisk = this.drafts.some(({ isSaved, isOpen, text }) => !isSaved && (isOpen || text !== ''));
    keepUnsavedInput('callNotes', this.accountId, isAtRisk ? true : undefined);
    for (const listener of this.#listeners) listener();
  }

  /** Sends one request at a time, so that an earlier text does not overtake a later one. Never rejects. */
  async #save(draftId: string): Promise<void> {
    this.#saving.add(draftId);
    let delayMs = SAVE_DELAY_MS;
    for (let refusals = 0; refusals < REFUSALS_MAX && this.#find(draftId)?.isSaved === false;) {
      await new Promise((resolve) => window.setTimeout(resolve, delayMs));
      const error = await this.#send(draftId);
      if (error?.body.retryable === false) refusals += 1;
      delayMs = error === undefined ? SAVE_DELAY_MS : RETRY_MS;
    }
    this.#saving.delete(draftId);
  }

  async #send(draftId: string): Promise<ApiError | undefined> {
    const sent = this.#find(draftId);
    if (sent === undefined) return undefined;
    const { callId, patientRef, text, isOpen } = sent;
    const input = { params: { callId, draftId }, body: { patientRef, text, isOpen } };
    const error = await callApi('PUT /api/calls/:callId/note-drafts/:draftId', input).then(
      () => undefined,
      toApiError,
    );
    const latest = this.#find(draftId) ?? sent;
    this.#put({ ...latest, isSaved: error === undefined && latest === sent, error });
    return error;
  }
}

let saver: DraftSaver | undefined;

/** Returns the account's saver, which outlives the workspace so that leaving the page loses nothing. */
export function getDraftSaver(accountId: string): DraftSaver {
  if (saver?.accountId !== accountId) saver = new DraftSaver(accountId);
  return saver;
}
