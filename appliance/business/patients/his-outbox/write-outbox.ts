/**
 * Sends writes to hospital systems. A caller's write is sent at once and never retried, because the caller is offered an
 * agent instead. A document or the answer to a reminder is retried until it is a day old. No write is repeated after an
 * unknown outcome, unless an operator replays it.
 */
import { dayOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import type { OutboxEntry } from '#cluster/contracts/business.js';
import type { Assigned } from '#cluster/contracts/desk.js';
import type { Appointment, ConsentRecord } from '#cluster/contracts/patient.js';
import { JobRunner } from '#cluster/jobs/job.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { InterfaceUse } from '#cluster/schema/interfaces.js';
import { bookableUntil, visitTimeOf, type Assignment } from '#cluster/rules/appointments/model/visit-time.js';
import { Deadline } from '../../base/deadline.js';
import type { FeatureContext } from '../../base/feature.js';
import type { PatientMessagesPort } from '../../base/sms-port.js';
import { businessErrors } from '../../errors.js';
import { HisError, type HisAdapter, type HisEvent, type WriteExchange } from '../connectors/his-adapter.js';
import type { InterfaceLink } from '../connectors/interfaces/interface-link.js';
import type { Campuses } from '../campuses/campuses.js';
import type { InterfaceLinks } from '../connectors/interfaces/interface-links.js';
import { isOpen, present } from '../connectors/records.js';
import type { IndexKeys } from '../patient-index/index-keys.js';
import type { IndexWriter } from '../patient-index/index-writer.js';
import type { PatientDirectory } from '../patient-index/patient-directory.js';
import {
  changeTarget,
  findAssigned,
  findCancelled,
  findEffect,
  isAppointmentWrite,
  isSameChange,
  isSameVisit,
  valuesOfEffect,
} from './appointment-writes.js';
import type {
  AppointmentWrite,
  Ending,
  NewWrite,
  OutboxStore,
  StoredWrite,
  Values,
  Write,
} from './outbox-store.js';

export type Outcome =
  | { readonly outcome: 'done'; readonly values: Values }
  | { readonly outcome: 'refused' | 'unknown' | 'unavailable' }
  /** Another change of the same patient or appointment is unresolved. */
  | { readonly outcome: 'unavailable'; readonly isBlocked: true };

/** Returns what the requester of a change to an appointment is told. */
export function resultOf(sent: Outcome): {
  readonly outcome: Outcome['outcome'];
  readonly assigned?: Assigned;
} {
  const assigned = sent.outcome === 'done' ? findAssigned(sent.values) : undefined;
  return { outcome: sent.outcome, ...(assigned && { assigned }) };
}

/** Returns the PDF in base64. */
export type ReadConsentPdf = (record: ConsentRecord) => Promise<string>;

interface Parts {
  readonly readConsentPdf: ReadConsentPdf;
  readonly campuses: Pick<Campuses, 'locate'>;
  readonly patientMessages: PatientMessagesPort;
  readonly table: OutboxStore;
  readonly keys: IndexKeys;
  readonly writer: IndexWriter;
  readonly links: InterfaceLinks;
  readonly directory: PatientDirectory;
}

interface Confirmation {
  readonly events: readonly HisEvent[];
  readonly values?: Values;
  /** The appointment as the HIS now has it. */
  readonly appointment?: Appointment;
}

/** Added to the interface's deadline. It covers a leader election before and after the request. */
const LEASE_MARGIN_MS = 15_000;
const FOLLOW_INTERVAL_MS = 500;
/** A write is not started with less time than this, because the caller could not be told the result. */
const SEND_MS_MIN = 200;
const RETRY_MS = { first: 5000, max: 300_000 };
const RECORD_ATTEMPTS = 12;
/** The outage that has made an outcome unknown may last a night. */
const RECONCILE_WINDOW_MS = DAY_MS;
const COUNT_BOOKING = `INSERT INTO bookings (id, day, channel, is_move, wall_ms) VALUES (?, ?, ?, ?, ?)
  ON CONFLICT (id) DO NOTHING`;
const USES: Readonly<Partial<Record<Write['kind'], InterfaceUse>>> = {
  register: 'registration',
  callNote: 'callNotes',
  consent: 'consents',
  questionnaire: 'questionnaires',
};

async function perform(adapter: HisAdapter, write: Write, exchange: WriteExchange): Promise<Confirmation> {
  const supported = <T>(started: Promise<T> | undefined): Promise<T> =>
    started ?? Promise.reject(new HisError('refused', `the interface does not support "${write.kind}"`));
  if (write.kind === 'http')
    return {
      events: [],
      values: await supported(adapter.request?.(write.requestId, write.values, exchange)),
    };
  if (write.kind === 'register') {
    await supported(adapter.register?.(write.newPatient, exchange));
    return { events: [] };
  }
  const { patient } = write;
  const changed = (appointment: Appointment, assignment?: Assignment): Confirmation => ({
    events: [{ kind: 'appointment', patientId: patient.id, appointment, ...(assignment && { assignment }) }],
    values: valuesOfEffect(write, appointment),
    appointment,
  });
  switch (write.kind) {
    case 'book': {
      const booked = await supported(adapter.book?.(patient, write.slot, exchange));
      // Completing this move would cancel the patient's only appointment.
      if (booked.id === write.replaces?.id)
        throw new HisError('unknown', 'the HIS answered with the appointment that is being moved');
      const [session, time] = [visitTimeOf(write.slot), visitTimeOf(booked)];
      const hasOwnTime = session.startWallMs !== time.startWallMs || session.endWallMs !== time.endWallMs;
      // A cancellation sends the number back as the HIS has written it.
      const own = { ...time, ...present({ queueNumber: booked.queueNumber }) };
      return changed(booked, session.isPeriod === true && hasOwnTime ? { session, time: own } : undefined);
    }
    case 'confirm':
      await supported(adapter.confirm?.(patient, write.appointment, exchange));
      return changed({ ...write.appointment, status: 'confirmed' });
    case 'cancel':
      await supported(adapter.cancel?.(patient, write.appointment, exchange));
      return changed({ ...write.appointment, status: 'cancelled' });
    case 'callNote':
      await supported(adapter.sendCallNote?.(patient, write.note, exchange));
      return { events: [] };
    case 'questionnaire':
      await supported(adapter.sendQuestionnaire?.(patient, write.record, exchange));
      return { events: [] };
    case 'consent':
      await supported(adapter.sendConsent?.(patient, write.record, write.pdf ?? '', exchange));
      return { events: [] };
  }
}

function decideEnding(error: unknown, entry: OutboxEntry, isForCaller: boolean, nowWallMs: number): Ending {
  const failure = error instanceof HisError ? error.failure : 'unknown';
  const reason = { failure, problem: describeErrorChain(error) };
  if (failure === 'unknown') return { ...reason, state: 'unknown' };
  if (isForCaller) return { ...reason, state: 'failed' };
  if (failure === 'refused' || nowWallMs - entry.createdWallMs > DAY_MS) return { ...reason, state: 'dead' };
  const pauseMs = Math.min(RETRY_MS.first * 2 ** (entry.attempts - 1), RETRY_MS.max);
  return { ...reason, state: 'waiting', dueWallMs: nowWallMs + pauseMs };
}

/** Undefined while the outcome is open. */
function findOutcome(
  state: Ending['state'],
  failure: string | null | undefined,
  values: Values = {},
): Outcome | undefined {
  if (state === 'done') return { outcome: 'done', values };
  if (state === 'failed' || state === 'dead')
    return { outcome: failure === 'refused' ? 'refused' : 'unavailable' };
  return undefined;
}

export class WriteOutbox {
  readonly #context: FeatureContext;
  readonly #parts: Parts;
  readonly #worker: JobRunner;
  readonly #attempts = new Set<Promise<unknown>>();
  #isStopping = false;

  constructor(context: FeatureContext, parts: Parts) {
    this.#context = context;
    this.#parts = parts;
    this.#worker = new JobRunner(context, { name: 'send-waiting-writes', run: () => this.#sendDue() });
  }

  /** Returns the ID of the write with this idempotency key. */
  idOf(requestKey: string): string {
    return Buffer.from(this.#parts.keys.hash('write', requestKey), 'base64url').toString('hex').slice(0, 20);
  }

  /** Returns the outcome of a write that this or another node has begun, or undefined if there is none. */
  async findEarlier(id: string, deadline: Deadline): Promise<Outcome | undefined> {
    const stored = await this.#parts.table.find(id);
    return stored && this.#follow(stored, deadline);
  }

  /** Sends a caller's write, unless it or an unresolved write with the same target has been sent before. */
  async sendNow(
    link: InterfaceLink,
    write: Omit<NewWrite, 'interfaceId'>,
    deadline: Deadline,
  ): Promise<Outcome> {
    if (this.#isStopping) return { outcome: 'unavailable' };
    const { config } = link;
    const leaseMs = config.deadlineMs + LEASE_MARGIN_MS;
    const { stored, isClaimed } = await this.#parts.table.add({ ...write, interfaceId: config.id }, leaseMs);
    if (stored === undefined) return { outcome: 'unknown' };
    if (!isSameChange(stored.write, write.write)) return { outcome: 'unavailable', isBlocked: true };
    if (!isClaimed) return this.#follow(stored, deadline);
    const { state, failure, values } = await this.#attempt(link, stored, deadline);
    return findOutcome(state, failure, values) ?? { outcome: 'unknown' };
  }

  /** Stores a write for the worker. */
  async enqueue(write: NewWrite): Promise<OutboxEntry> {
    const { stored } = await this.#parts.table.add(write);
    if (stored === undefined) throw businessErrors.HIS_NOT_FOUND({ what: 'write' });
    this.wake();
    return stored.entry;
  }

  wake(): void {
    void this.#worker.run();
  }

  /** Resolves the recent dead letters whose effect the HIS has reported since. Returns whether there were any to check. */
  async reconcileRecent(): Promise<boolean> {
    const { clock } = this.#context;
    const recent = await this.#parts.table.listUnknown(Math.floor(clock.wallMs()) - RECONCILE_WINDOW_MS);
    for (const stored of recent) await this.reconcile(stored, new Deadline(clock, LEASE_MARGIN_MS));
    return recent.length > 0;
  }

  /**
   * Marks a write as done if the patient's data shows its effect.
   * @param deadline For asking the HIS. Without it, only the index is read.
   * @returns Undefined if the outcome is still unknown.
   */
  async reconcile(stored: StoredWrite, deadline?: Deadline): Promise<Outcome | undefined> {
    const confirmation = await this.#findConfirmation(stored.write, deadline);
    if (confirmation === undefined) return undefined;
    const values = valuesOfEffect(stored.write, confirmation.appointment);
    await this.#complete(stored, { state: 'done', values }, confirmation);
    return { outcome: 'done', values };
  }

  /** Starts no further write, and waits until the outcomes of those in progress are recorded. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    await this.#worker.stop();
    while (this.#attempts.size > 0) await Promise.allSettled(this.#attempts);
  }

  async #sendDue(): Promise<void> {
    const { table, links, readConsentPdf } = this.#parts;
    await table.expireClaims();
    for (const waiting of await table.listDue()) {
      const { kind, interfaceId } = waiting.entry;
      // A write follows its use to the interface that has replaced the original one.
      const link = kind === 'http' ? links.find(interfaceId) : links.findFor(USES[kind] ?? 'booking');
      if (this.#isStopping || link?.isReadyForWrites !== true) continue;
      const { write: stored } = waiting;
      const write =
        stored.kind === 'consent' ? { ...stored, pdf: await readConsentPdf(stored.record) } : stored;
      const claimed = await table.claim(waiting, link.config.id, link.config.deadlineMs + LEASE_MARGIN_MS);
      if (claimed !== undefined) await this.#attempt(link, { ...claimed, write }, undefined);
    }
  }

  /** @param deadline That of the waiting caller, if there is one. */
  async #attempt(link: InterfaceLink, claimed: StoredWrite, deadline: Deadline | undefined): Promise<Ending> {
    const { clock, log } = this.#context;
    const { entry, write } = claimed;
    const author = isAppointmentWrite(write) ? write.author : undefined;
    const sent = this.#checkBeforeSending(write, deadline).then(() =>
      link.write((exchange) => perform(link.adapter, write, { ...exchange, writeId: entry.id, author })),
    );
    const ended = sent.then(
      (confirmation): [Ending, Confirmation] => [
        { state: 'done', values: confirmation.values ?? {} },
        confirmation,
      ],
      (error: unknown): [Ending, Confirmation] => [
        decideEnding(error, entry, deadline !== undefined, Math.floor(clock.wallMs())),
        { events: [] },
      ],
    );
    const recorded = ended.then(([ending, confirmation]) => this.#record(claimed, ending, confirmation));
    this.#attempts.add(recorded);
    void recorded.finally(() => this.#attempts.delete(recorded));
    const [ending] = await ended;
    if (ending.state === 'unknown' || ending.state === 'dead')
      log.warn({ writeId: entry.id, kind: entry.kind, state: ending.state }, 'a write became a dead letter');
    // The caller learns what the HIS has answered even if the store is slow to record it.
    await (deadline?.less(SEND_MS_MIN).race(recorded, undefined) ?? recorded);
    return ending;
  }

  /**
   * Runs under the claim, which excludes the patient's other bookings. An earlier check could miss one that was about to end.
   * @throws HisError if the write must not be sent.
   */
  async #checkBeforeSending(write: Write, deadline: Deadline | undefined): Promise<void> {
    if (findCancelled(write)?.isOnlyInFile === true)
      throw new HisError('refused', 'the appointment is known only from a loaded file; change it in the HIS');
    if (deadline === undefined) return;
    if (write.kind === 'book') {
      const held = await this.#listAppointments(write, undefined).catch((error: unknown) => {
        throw new HisError('notSent', `cannot read the appointments: ${describeErrorChain(error)}`);
      });
      if (held.some((one) => isOpen(one) && one.id !== write.replaces?.id && isSameVisit(one, write.slot)))
        throw new HisError('refused', 'the patient has this appointment already');
    }
    if (deadline.leftMs < SEND_MS_MIN)
      throw new HisError('notSent', 'the store was too slow to send the request in time');
  }

  /** Never rejects. If the outcome cannot be recorded, the claim expires and the write becomes a dead letter. */
  async #record(claimed: StoredWrite, ending: Ending, confirmation: Confirmation): Promise<void> {
    for (let attempt = 1; ; attempt += 1) {
      try {
        if (ending.state === 'done') await this.#complete(claimed, ending, confirmation);
        else await this.#parts.table.end(claimed, ending, []);
        return;
      } catch (error) {
        if (attempt >= RECORD_ATTEMPTS || !isOperatingError(error) || !error.retryable) {
          const fields = { err: error, writeId: claimed.entry.id, state: ending.state };
          this.#context.log.error(fields, 'cannot record the outcome of a write');
          return;
        }
        await this.#context.clock.sleep(FOLLOW_INTERVAL_MS);
      }
    }
  }

  /** The patient is notified before the write is marked as done, so that a node that fails in between loses no notice. */
  async #complete(stored: StoredWrite, ending: Ending, { events, appointment }: Confirmation): Promise<void> {
    const { table, writer, patientMessages } = this.#parts;
    const { entry, write } = stored;
    if (
      appointment !== undefined &&
      isAppointmentWrite(write) &&
      (write.kind === 'book' || write.isSilent !== true)
    ) {
      const kind = 'replaces' in write ? 'move' : write.kind;
      const { phones } = write.kind === 'book' ? (write.replaces ?? appointment) : write.appointment;
      await patientMessages.sendChange(
        write.patient.phones ?? [],
        `change ${entry.id}`,
        kind,
        this.#parts.campuses.locate(appointment),
        phones,
      );
    }
    // The reminder campaigns compare later changes with this time.
    const booked: readonly HisEvent[] =
      write.kind === 'book' && appointment !== undefined
        ? [
            {
              kind: 'appointment',
              patientId: write.patient.id,
              appointment: { id: appointment.id, bookedTime: visitTimeOf(appointment) },
            },
          ]
        : [];
    await table.end(stored, ending, [
      ...writer.planAnswer([...events, ...booked]),
      ...this.#planAfterBooking(stored),
    ]);
    if ('replaces' in write) this.wake();
  }

  /** Counts a confirmed booking, and queues the cancellation that completes a move. */
  #planAfterBooking({ entry, write }: StoredWrite): readonly Statement[] {
    if (write.kind !== 'book') return [];
    const { table, keys } = this.#parts;
    const { id, interfaceId, callId, createdWallMs } = entry;
    const { patient, replaces, channel = 'ivr' } = write;
    const { timeZone, clock } = this.#context;
    const day = dayOf(createdWallMs, timeZone);
    const count: Statement = [COUNT_BOOKING, id, day, channel, replaces !== undefined, nowOf(clock)];
    if (replaces === undefined) return [count];
    const cancellation: NewWrite = {
      id: this.idOf(`moved ${id}`),
      interfaceId,
      callId,
      target: changeTarget(keys, 'cancel', keys.patientRef(patient.id), replaces),
      write: { kind: 'cancel', patient, appointment: replaces, isSilent: true, author: write.author },
    };
    return [count, table.planAdd(cancellation)];
  }

  async #findConfirmation(write: Write, deadline: Deadline | undefined): Promise<Confirmation | undefined> {
    const { clock, timeZone } = this.#context;
    if (write.kind === 'register') {
      const { patients } = await this.#parts.directory.findByNumber(write.newPatient.phone, deadline);
      return patients.some(({ patient }) => patient.idNumber === write.newPatient.idNumber)
        ? { events: [] }
        : undefined;
    }
    if (!isAppointmentWrite(write)) return undefined;
    const appointment = findEffect(write, await this.#listAppointments(write, deadline), timeZone);
    if (appointment === undefined) return undefined;
    // The patient was never told of a time that has passed meanwhile, and still needs the old appointment.
    if ('replaces' in write && bookableUntil(appointment) <= clock.wallMs()) return undefined;
    return { events: [], appointment };
  }

  async #listAppointments(
    write: AppointmentWrite,
    deadline: Deadline | undefined,
  ): Promise<readonly Appointment[]> {
    const { keys, directory } = this.#parts;
    const patient = await directory.latest.find(keys.patientRef(write.patient.id));
    if (patient === undefined) return [];
    const items = await (deadline === undefined
      ? directory.latest.listItems(patient, 'appointment')
      : (await directory.listItems(patient, 'appointment', deadline)).items);
    return items.map(({ item }) => item);
  }

  /** Waits for the process that holds the claim. That process may be dead, so the HIS's own data counts as well. */
  async #follow(first: StoredWrite, deadline: Deadline): Promise<Outcome> {
    let stored: StoredWrite | undefined = first;
    while (stored !== undefined) {
      const { entry, failure, values }: StoredWrite = stored;
      const outcome = findOutcome(entry.state, failure, values);
      if (outcome !== undefined) return outcome;
      // A later booking of the same slot must not complete a move that was given up.
      if (entry.state === 'discarded' && 'replaces' in stored.write) break;
      const shown = await this.reconcile(stored, deadline.less(FOLLOW_INTERVAL_MS));
      if (shown !== undefined) return shown;
      if (entry.state !== 'sending' || deadline.leftMs < FOLLOW_INTERVAL_MS) break;
      await this.#context.clock.sleep(FOLLOW_INTERVAL_MS);
      stored = await this.#parts.table.find(entry.id);
    }
    return { outcome: 'unknown' };
  }
}
