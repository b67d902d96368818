/** Asks the HIS for one feed, one query at a time, and remembers what saves it work. Nothing here must survive a restart. */
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { Appointment, Patient } from '#cluster/contracts/patient.js';
import type { PollName } from '#cluster/schema/his-catalogue.js';
import type { MappedOperation } from '#cluster/schema/interfaces.js';
import type { FeatureContext } from '../../../base/feature.js';
import {
  HisError,
  TooLargeError,
  type Exchange,
  type Listed,
  type PollQuery,
  type PolledRow,
  type StatedPatient,
} from '../his-adapter.js';
import type { InterfaceLink } from '../interfaces/interface-link.js';
import type { PollLease } from './poll-lease.js';

/** A first poll may name thousands of unknown patients, and must still leave time for the changes. */
const LOOKUPS_PER_ROUND = 500;
const LOOKUP_MS_PER_ROUND = 5000;
const LOOKUP_RETRY_MS = 10 * MINUTE_MS;
/** A service that ignores the time of day would otherwise be asked for each minute of each day. */
const HALVINGS_MAX = 500;

export interface Answer {
  /** `isPartial`: the HIS has counted more records than it has returned. */
  readonly rows: Listed<PolledRow>;
  readonly askedWallMs: number;
}

export class FeedSource {
  readonly link: InterfaceLink;
  /** The digests of the rows that are unusable, ignored or doubled, so that each is counted once. */
  readonly skipped = new Map<string, 'unusable' | 'ignored' | 'doubled'>();
  /** The refs of the missing appointments that their patient's own list lacks too. */
  readonly unlisted = new Set<string>();
  /** The current round has found something that only a full round can settle. */
  needsFullRound = false;
  /** An answer of the current round has had fewer records than its total. */
  isCutOff = false;
  /** How long the HIS has worked for the current round. */
  spentMs = 0;
  /** The first failure of the current round. */
  failure: HisError | undefined;
  readonly #context: FeatureContext;
  readonly #lease: PollLease;
  readonly #operation: MappedOperation & { readonly name: PollName };
  readonly #tooLarge = new Set<string>();
  readonly #failedLookups = new Map<string, { readonly error: HisError; readonly wallMs: number }>();
  readonly #patients = new Map<string, readonly StatedPatient[]>();
  #lookupMs = 0;

  constructor(
    context: FeatureContext,
    lease: PollLease,
    link: InterfaceLink,
    operation: MappedOperation & { readonly name: PollName },
  ) {
    this.link = link;
    this.#context = context;
    this.#lease = lease;
    this.#operation = operation;
  }

  beginRound(): void {
    this.spentMs = 0;
    this.failure = undefined;
    this.isCutOff = false;
    this.needsFullRound = false;
    this.#lookupMs = 0;
    this.#patients.clear();
  }

  /** @throws HisError */
  #ask<Result>(query: (exchange: Exchange) => Promise<Result>, link = this.link): Promise<Result> {
    const { clock } = this.#context;
    const timed = async (exchange: Exchange): Promise<Result> => {
      const startMs = clock.monotonicMs();
      try {
        return await query(exchange);
      } finally {
        this.spentMs += clock.monotonicMs() - startMs;
      }
    };
    return this.#lease.keepDuring(() => link.pollInTurn(timed));
  }

  /** Halves a period whose answer is too large or cut off, if the request names the time of day. @throws HisError */
  async *list(query: PollQuery): AsyncGenerator<Answer> {
    const { fromWallMs, toWallMs } = query;
    const poll = this.link.adapter[this.#operation.name];
    if (poll === undefined) throw new HisError('notSent', 'the interface could not be started');
    const key = [fromWallMs, toWallMs].join();
    const canHalve =
      this.#namesMinutes && toWallMs - fromWallMs > MINUTE_MS && this.#tooLarge.size < HALVINGS_MAX;
    if (!this.#tooLarge.has(key) || query.sinceWallMs !== undefined) {
      try {
        const answer = await this.#ask(async (exchange) => ({
          askedWallMs: Math.floor(this.#context.clock.wallMs()),
          rows: await poll(query, exchange),
        }));
        if (answer.rows.isPartial !== true || !canHalve) {
          yield answer;
          return;
        }
      } catch (error) {
        if (!(error instanceof TooLargeError)) throw error;
        // As a refusal, it costs only its own day.
        if (!canHalve) throw new HisError('refused', error.message);
      }
      this.#tooLarge.add(key);
    }
    const middleWallMs = Math.floor((fromWallMs + toWallMs) / 2 / MINUTE_MS) * MINUTE_MS;
    yield* this.list({ ...query, toWallMs: middleWallMs });
    yield* this.list({ ...query, fromWallMs: middleWallMs });
  }

  /** @returns A patient's own list, or undefined if it must be asked for in a later round. */
  async listAppointments(getPatient: () => Promise<Patient>): Promise<Listed<Appointment> | undefined> {
    const list = this.link.adapter.listAppointments?.bind(this.link.adapter);
    if (list === undefined || this.#lookupMs >= LOOKUP_MS_PER_ROUND) return undefined;
    const [patient, { spentMs }] = [await getPatient(), this];
    try {
      return await this.#ask((exchange) => list(patient, exchange));
    } catch (error) {
      if (!(error instanceof HisError)) throw error;
      return undefined;
    } finally {
      this.#lookupMs += this.spentMs - spentMs;
    }
  }

  /** @returns Undefined if the patient must be asked for in a later round. */
  async findPatients(
    id: string,
    link: InterfaceLink | undefined,
  ): Promise<readonly StatedPatient[] | undefined> {
    const find = link?.adapter.findPatientsById?.bind(link.adapter);
    if (find === undefined) return [];
    const { clock } = this.#context;
    const failed = this.#failedLookups.get(id);
    if (failed !== undefined && clock.wallMs() - failed.wallMs < LOOKUP_RETRY_MS) {
      this.failure ??= failed.error;
      return undefined;
    }
    if (
      this.#patients.has(id) ||
      this.#patients.size >= LOOKUPS_PER_ROUND ||
      this.#lookupMs >= LOOKUP_MS_PER_ROUND
    )
      return this.#patients.get(id);
    const { spentMs } = this;
    try {
      this.#patients.set(id, await this.#ask((exchange) => find(id, exchange), link));
    } catch (error) {
      if (!(error instanceof HisError)) throw error;
      // Some services refuse an ID that they do not know.
      if (error.failure === 'refused') this.#patients.set(id, []);
      else {
        this.failure ??= error;
        this.#failedLookups.set(id, { error, wallMs: clock.wallMs() });
        this.#lookupMs = Infinity;
      }
    }
    this.#lookupMs += this.spentMs - spentMs;
    return this.#patients.get(id);
  }

  get #namesMinutes(): boolean {
    const { path = '', template = '' } = this.#operation;
    return [/\{\{from(:[^{}m]*mm[^{}]*)?\}\}/, /\{\{to(:[^{}m]*mm[^{}]*)?\}\}/].every((time) =>
      time.test(path + template),
    );
  }
}
