/** Keeps the messages that were put on no card, and carries out a reviewer's decision about them. */
import { isDeepStrictEqual } from 'node:util';
import type { Handlers, ParamsOf } from '#cluster/base/contract.js';
import type { HisReviewContract } from '#cluster/contracts/his-review.js';
import { assertApproved } from '#cluster/rules/identity/weaker-checks.js';
import { Hl7Error } from '../../../base/hl7/message.js';
import type { FeatureContext } from '../../../base/feature.js';
import { businessErrors } from '../../../errors.js';
import { IdentityError, type HisEvent, type RefusedMessage } from '../../connectors/his-adapter.js';
import { describeRefusal } from '../../connectors/hl7/refusals.js';
import type { CopyOf } from '../../../base/settings.js';
import type { storedInterfaces } from '../../connectors/interfaces/stored-interfaces.js';
import type { MessageLog } from '../../connectors/interfaces/message-log.js';
import type { LoadedFiles } from '../bulk/loaded-files.js';
import type { IndexIngest, Submission } from '../index-ingest.js';
import type { IndexKeys } from '../index-keys.js';
import { readPatientRecord } from '../index-rows.js';
import { patientIdOf, type IndexChange } from '../index-writer.js';
import { listNewProofs } from '../patient-numbers.js';
import { updatePatient } from '../update-patient.js';
import { planClose, ReviewStore, type HeldMessage } from './review-store.js';
import { hisHints } from '../../his/model/hints.js';

type Decision = ParamsOf<HisReviewContract['resolveReview']>;

interface Parts {
  readonly keys: IndexKeys;
  readonly ingest: IndexIngest;
  readonly files: LoadedFiles;
  readonly messages: MessageLog;
  readonly configs: CopyOf<typeof storedInterfaces>;
}

const FIXES = {
  patientId: hisHints.rightPatient.en,
  resend: hisHints.discardMessage.en,
  approval: hisHints.secondPerson.en,
  cause: hisHints.correctCause.en,
  replay: hisHints.severalPatients.en,
};

function stillRefused(problem: string, fix: keyof typeof FIXES): Error {
  const path = fix === 'patientId' ? fix : '';
  return businessErrors.HIS_STILL_REFUSED({ problem, problems: [{ path, problem, fix: FIXES[fix] }] });
}

/** The message may correct nothing, so that a mistyped ID is noticed. */
function reassign(event: HisEvent, patientId: string): HisEvent {
  if (event.kind !== 'patient') return { ...event, patientId };
  const { authority, idType, ...patient } = event.patient;
  return { ...event, patient: { ...patient, id: patientId }, corrects: 'none' };
}

/** Returns who has loaded the file from which release 1.3.0 has left this entry, or an empty ID if that is unknown. */
function findLoader({ reason, source }: HeldMessage): string | undefined {
  const isFromFile =
    reason === 'fileChange' || (source && 'hl7' in source && source.exportedWallMs !== undefined);
  return source?.loadedBy ?? (isFromFile === true ? '' : undefined);
}

export class ReviewList {
  readonly table: ReviewStore;
  readonly #context: FeatureContext;
  readonly #parts: Parts;

  constructor(context: FeatureContext, parts: Parts) {
    this.table = new ReviewStore(context);
    this.#context = context;
    this.#parts = parts;
  }

  get handlers(): Omit<Handlers<HisReviewContract>, 'inputCounts'> {
    const { store, clock } = this.#context;
    return {
      reviews: () => this.table.list(),
      reviewContent: async ({ id }) => (await this.table.get(id)).content,
      resolveReview: (decision) => this.#resolve(decision),
      discardReview: async ({ id }) => {
        await this.table.get(id);
        await store.write([planClose(id, clock.wallMs())]);
        return { done: true };
      },
    };
  }

  /** Keeps a message that an adapter has refused. */
  async hold(interfaceId: string, { type, text, problem, review }: RefusedMessage): Promise<void> {
    if (review === undefined) return;
    const { messageId, reason, patients, bytes, isResponse } = review;
    const id = this.#parts.keys.hash('message', interfaceId, messageId, text);
    const source = bytes && (await this.table.putParts(id, bytes));
    await this.#put({
      id,
      interfaceId,
      type,
      reason,
      problem,
      wallMs: this.#context.clock.wallMs(),
      content: { text, ...patients },
      source,
      isResponse,
    });
  }

  /**
   * Stores a change that has no sender to refuse it to, or keeps it for review if it contradicts the index.
   * @param version Identifies a polled change, which is logged as an inbound message and stored only once.
   * @returns Why it was not stored, if it was not.
   */
  async submitOrHold(
    type: string,
    submission: Omit<Submission, 'digest'>,
    version?: string,
  ): Promise<IdentityError | undefined> {
    const { keys, ingest, messages } = this.#parts;
    const { interfaceId, events, eventWallMs } = submission;
    const text = JSON.stringify(events);
    const digest = keys.hash('events', interfaceId, text + (version ?? ''));
    const entry = { interfaceId, direction: 'in', type, outcome: 'ok', content: { request: text } } as const;
    try {
      await ingest.submit({
        ...submission,
        digest,
        ...(version !== undefined && { statements: [messages.planInsert(digest, entry)] }),
      });
      return undefined;
    } catch (error) {
      if (!(error instanceof IdentityError)) throw error;
      await this.#put({
        id: digest,
        interfaceId,
        type,
        reason: error.reason,
        problem: error.message,
        wallMs: this.#context.clock.wallMs(),
        content: { text, ...error.patients },
        source: { events, eventWallMs },
      });
      return error;
    }
  }

  /** Shares the transactions of the index, so that a flood of refusals costs no more than a feed does. */
  async #put(held: HeldMessage): Promise<void> {
    await this.#parts.ingest.submit({
      interfaceId: held.interfaceId,
      events: [],
      statements: [this.table.planPut(held)],
    });
  }

  async #resolve(decision: Decision): Promise<{ readonly patientRefs: readonly string[] }> {
    const { keys, ingest, messages, configs } = this.#parts;
    const held = await this.table.get(decision.id);
    const {
      id: digest,
      interfaceId,
      type,
      content: { text },
    } = held;
    // The authority may just have been chosen on the other node.
    await configs.readAtLeader();
    try {
      const loadedBy = findLoader(held);
      if (loadedBy !== undefined) return await this.#passToApproval(held, loadedBy, decision);
      const { verdict, ...change } = await this.#decide(held, decision);
      await this.#assertApproved(held, change.events, decision);
      const entry = {
        interfaceId,
        direction: 'in',
        type,
        outcome: 'ok',
        content: { request: text },
      } as const;
      const submission = { ...change, interfaceId, digest, statements: [messages.planInsert(digest, entry)] };
      await ingest.submit(submission).catch((error: unknown) => {
        // A verdict covers only the card that the reviewer saw. The card or the settings may have changed since.
        const isAsSeen =
          error instanceof IdentityError && isDeepStrictEqual(error.patients?.stored, held.content.stored);
        if (verdict === undefined || !isAsSeen) throw error;
        return ingest.submit({ ...submission, verdict });
      });
      return { patientRefs: [...new Set(change.events.map((event) => keys.patientRef(patientIdOf(event))))] };
    } catch (error) {
      if (!(error instanceof IdentityError || error instanceof Hl7Error)) throw error;
      const { reason: found, patients, error: located } = describeRefusal(error);
      // As `invalid`, an acknowledged message would leave the alarm.
      const reason = held.reason === 'unapplied' && found === 'invalid' ? held.reason : found;
      const problem = (held.source !== undefined && 'hl7' in held.source ? located : error).message;
      if (decision.action !== 'assign')
        await this.#put({ ...held, reason, problem, content: { text, ...patients } });
      throw stillRefused(
        problem,
        decision.action === 'assign' && error instanceof IdentityError ? 'patientId' : 'cause',
      );
    }
  }

  /**
   * A reviewer alone must not put their own number on a card, or merge a patient into their own record (docs/adr/0153). A
   * replay passes every check, so it stores only what the HIS could have stored by itself.
   * @throws CONFIG_WEAKENS_CHECK
   */
  async #assertApproved(
    { id, type, wallMs }: HeldMessage,
    events: readonly HisEvent[],
    { action, approved }: Decision,
  ): Promise<void> {
    if (action === 'replay' || approved === undefined) return;
    const changes: string[] = [];
    for (const event of events) {
      const ref = this.#parts.keys.patientRef(patientIdOf(event));
      const proofs = await this.#listNewProofs(ref, event, action === 'replace');
      if (proofs.length > 0) changes.push(`card ${ref}: ${proofs.join(', ')}`);
    }
    // The type and the time find the entry in the list. The IDs tie the approval to this message and these cards.
    const entry = `review list: ${action} ${type} of ${new Date(wallMs).toISOString()} (${id})`;
    assertApproved(changes.length === 0 ? [] : [entry, ...changes], approved);
  }

  /** Assumes that the message is later than what the card has. */
  async #listNewProofs(ref: string, event: HisEvent, isReplaced: boolean): Promise<readonly string[]> {
    if (event.kind === 'merge') return ['merge'];
    if (event.kind !== 'patient') return [];
    const { store, dataKey } = this.#context;
    const [row] = await store.readLatest([
      'SELECT fields, event_wall_ms FROM his_patients WHERE ref = ?',
      ref,
    ]);
    if (row === undefined) return [];
    const keyOf = (number: string): string => this.#parts.keys.findPhoneKey(number) ?? number;
    const stored = readPatientRecord(dataKey, row);
    const source = { eventWallMs: 1, isCurrent: true, isSecondary: event.isSecondary === true };
    return listNewProofs(
      stored,
      updatePatient(isReplaced ? undefined : stored, event.patient, source),
      keyOf,
    );
  }

  /** The entry stays open until its file is stored. */
  async #passToApproval(held: HeldMessage, loadedBy: string, { action }: Decision): Promise<never> {
    if (loadedBy === '') throw stillRefused('it is not known who has loaded it', 'resend');
    if (action !== 'replay') throw stillRefused('it came from a file, and can only be replayed', 'approval');
    const { events, eventWallMs } = await this.#read(held, undefined);
    const origin = { interfaceId: held.interfaceId, loadedBy, exportedWallMs: held.wallMs };
    await this.#parts.files.adopt(origin, { line: 0, events, eventWallMs, digest: held.id });
    throw stillRefused('it came from a file, and now waits for a second person', 'approval');
  }

  async #decide(held: HeldMessage, { action, patientId = '' }: Decision): Promise<IndexChange> {
    const change = await this.#read(held, action === 'assign' ? patientId : undefined);
    if (action === 'replay') return change;
    // The reviewer has compared only one patient.
    const isMerge = change.events.some(({ kind }) => kind === 'merge');
    if (
      change.events.filter(({ kind }) => kind === 'patient').length >
      (isMerge && action === 'confirm' ? 2 : 1)
    )
      throw stillRefused('it names several patients', 'replay');
    if (action !== 'assign') return { ...change, verdict: action };
    const ref = this.#parts.keys.patientRef(patientId);
    if (
      (await this.#context.store.read(['SELECT 1 AS found FROM his_patients WHERE ref = ?', ref])).length ===
      0
    )
      throw stillRefused('the index has no patient with this ID', 'patientId');
    return { ...change, events: change.events.map((event) => reassign(event, patientId)) };
  }

  /** The message keeps its own time, so that it does not overwrite what has arrived since. */
  async #read(
    { id: heldId, source, interfaceId, wallMs }: HeldMessage,
    patientId: string | undefined,
  ): Promise<IndexChange> {
    if (source === undefined) throw stillRefused('it was not kept whole', 'resend');
    if ('events' in source) return { events: source.events, eventWallMs: source.eventWallMs ?? wallMs };
    const config = this.#parts.configs.active.settings.find(({ id }) => id === interfaceId);
    if (config?.kind !== 'hl7' && config?.kind !== 'push')
      throw stillRefused('its interface has been deleted', 'resend');
    const bytes = await this.table.findBytes(heldId, source);
    if (bytes === undefined) throw stillRefused('it was not kept whole', 'resend');
    if (config.kind === 'push') {
      const { readPushedInWorker } = await import('../../connectors/mapped/pushed-message.js');
      const input = { text: bytes.toString(), config, receivedWallMs: wallMs };
      const { events, eventWallMs, problem } = await readPushedInWorker(this, input, this.#context);
      if (problem !== undefined) throw stillRefused(problem, 'cause');
      return { events, eventWallMs };
    }
    const { readAgain } = await import('../../connectors/hl7/receiver.js');
    return readAgain(bytes, config, {
      timeZone: this.#context.timeZone,
      wallMs: source.exportedWallMs ?? wallMs,
      isHistory: source.exportedWallMs !== undefined,
      patientId,
    });
  }
}
