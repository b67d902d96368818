/** Applies the approved specialty table to what patients say (docs/administrator/assistant.md). */
import { dayOf } from '#cluster/base/calendar.js';
import type { Clinic } from '#cluster/contracts/desk.js';
import {
  SORT_REQUEST_CONTRACT,
  SPECIALTIES_CONTRACT,
  type Offer,
  type SortedRequest,
  type Suggestion,
} from '#cluster/contracts/specialties.js';
import type { Job } from '#cluster/jobs/job.js';
import { understand } from '#cluster/rules/assistant/model/understand.js';
import type { Guidance, Understanding } from '#cluster/rules/assistant/model/understanding.js';
import type { GuidancePolicy } from '#cluster/rules/specialties/model/guide.js';
import { classify } from '#cluster/rules/triage/model/classify.js';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.js';
import type { Routing } from '#cluster/schema/routing.js';
import { mainDepartmentOf } from '#firmware-config/derive/dispatch-settings.js';
import { serve, type Feature, type FeatureContext, type FeatureRpc } from '../../base/feature.js';
import { NumberPlanSource } from '../../base/number-plan-source.js';
import {
  codesOf,
  decideQueue,
  findNamedQueue,
  requestOf,
  type QueueDecision,
  type Request,
  type Target,
} from './model/decide-queue.js';
import { offersOf, policyOf, proposeRows } from './model/offers.js';
import type { SpecialtyRow } from './schemas.js';
import type { CopyOf } from '../../base/settings.js';
import { specialtyTable } from './stored-table.js';

interface SpecialtiesOptions {
  readonly readings: Readings;
  /** The clinics and doctors that the HIS has named. */
  readonly listClinics: () => Promise<readonly Clinic[]>;
}

/** These bound the time that a long conversation takes. */
const SENTENCES_MAX = 10;
const CHARACTERS_MAX = { understood: 600, matched: 4000 };

/** Returns the sentences that reach into the last `characters` of a conversation. */
function keepLatest(sentences: readonly string[], characters: number): readonly string[] {
  let length = 0;
  return sentences.slice(
    Math.max(
      0,
      sentences.findLastIndex((text) => (length += text.length) >= characters),
    ),
  );
}

export class SpecialtiesFeature implements Feature {
  readonly rpc: FeatureRpc;
  readonly jobs: readonly Job[];
  readonly #context: FeatureContext;
  readonly #options: SpecialtiesOptions;
  readonly #table: CopyOf<typeof specialtyTable>;
  readonly #routing: NumberPlanSource;
  #indexed: { readonly approval: string; readonly policy: GuidancePolicy };
  #proposed: { readonly names: string; readonly rows: readonly SpecialtyRow[] } | undefined;

  constructor(context: FeatureContext, options: SpecialtiesOptions) {
    this.#context = context;
    this.#options = options;
    this.#table = specialtyTable.follow(context);
    this.#routing = new NumberPlanSource(context.store);
    this.#indexed = { approval: '', policy: { readings: options.readings } };
    this.jobs = [
      this.#table.job,
      { name: 'specialty-queues', topics: ['config_versions'], run: () => this.#routing.load() },
    ];
    this.rpc = {
      panel: serve(SPECIALTIES_CONTRACT, {
        suggestSpecialties: ({ text, codes }) => this.#suggest(text.split('\n'), codes),
      }),
      calls: serve(SORT_REQUEST_CONTRACT, { sortRequest: ({ text }) => this.#sort(text) }),
    };
  }

  /** The hospital's approved words. It stays the same object for as long as the version does, so it is indexed once. */
  get policy(): GuidancePolicy {
    const { approved } = this.#table.active.settings;
    // Two sites may have given out the same number during a disaster.
    const approval = [approved?.version, approved?.wallMs].join();
    if (approved !== null && approval !== this.#indexed.approval)
      this.#indexed = { approval, policy: policyOf(approved.rows, this.#options.readings) };
    return this.#indexed.policy;
  }

  /** The department that takes a request without a queue of its own. */
  get defaultDepartmentId(): string | undefined {
    const { routing } = this.#routing;
    return routing && (routing.otherwise?.departmentId ?? mainDepartmentOf(routing));
  }

  reloadSettings(): Promise<void> {
    return this.#table.readAtLeader();
  }

  /**
   * Returns the specialties that a patient may be told, best first. Without any, the patient needs an agent. Until a
   * clinician has approved the table, they are only those that the patient has named.
   */
  async findOffers({ matches }: Pick<Guidance, 'matches'>): Promise<readonly Offer[]> {
    const allowed =
      this.#table.active.settings.approved === null ? matches.filter(({ isNamed }) => isNamed) : matches;
    return allowed.length === 0
      ? []
      : offersOf(
          await this.#getRows(),
          allowed.map(({ code }) => code),
        );
  }

  /**
   * Returns the queue for a hand-over, or undefined if the request has none of its own.
   * @param text The sentence that has led to it.
   */
  async findQueue(request: Request, text?: string): Promise<Target | undefined> {
    if (this.#routing.routing === undefined) await this.#routing.load();
    const { routing } = this.#routing;
    return routing && this.decide(routing, text === undefined ? [] : [text], request).target;
  }

  /**
   * Decides the queue of a patient's sentences, by the built-in rules alone.
   * @param known What the assistant has established with the patient, which replaces the reading of the sentences.
   */
  decide(
    routing: Routing,
    sentences: readonly string[],
    known: Request = {},
  ): QueueDecision & { readonly codes: readonly string[] } {
    const understood = this.#understand(sentences);
    const read = requestOf(understood);
    const request = { intent: known.intent ?? read.intent, code: known.code ?? read.code };
    const matched = keepLatest(sentences, CHARACTERS_MAX.matched).flatMap((text) =>
      classify(routing.keywords, text, this.#options.readings).intents.map(({ rule }) => rule),
    );
    const decision = decideQueue(routing, this.#approvedRows, request, matched);
    const isTransfer = understood.at(-1)?.intent === 'transfer' && !decision.isBySpecialty;
    const named = isTransfer ? findNamedQueue(routing, sentences.at(-1) ?? '') : undefined;
    return { ...decision, target: named ?? decision.target, codes: codesOf(understood) };
  }

  get #approvedRows(): readonly SpecialtyRow[] {
    return this.#table.active.settings.approved?.rows ?? [];
  }

  /** Returns the approved table, or else the HIS's clinics by their names. */
  async #getRows(): Promise<readonly SpecialtyRow[]> {
    if (this.#table.active.settings.approved !== null) return this.#approvedRows;
    const clinics = (await this.#options.listClinics())
      .filter(({ doctor }) => doctor === undefined)
      .map(({ department }) => ({ ...department, departments: [] }));
    const names = JSON.stringify(clinics);
    if (this.#proposed?.names !== names) this.#proposed = { names, rows: proposeRows([], clinics) };
    return this.#proposed.rows;
  }

  #understand(sentences: readonly string[]): readonly Understanding[] {
    const { clock, timeZone } = this.#context;
    const today = dayOf(clock.wallMs(), timeZone);
    return keepLatest(sentences.slice(-SENTENCES_MAX), CHARACTERS_MAX.understood).map((text) =>
      understand(text, { today }, this.policy),
    );
  }

  /** An agent judges the suggestion, so it needs no approval. */
  async #suggest(sentences: readonly string[], known: readonly string[]): Promise<Suggestion> {
    // The agent's page asks again and again, also about a message that has been set aside.
    const understood = await this.#context.attempts.handle(
      `suggestion ${sentences.join()}`,
      () => this.#understand(sentences),
      () => [],
    );
    const codes = known.length > 0 ? known : codesOf(understood);
    const day = understood.findLast(({ when }) => when?.from !== undefined)?.when?.from;
    return {
      offers: codes.length === 0 ? [] : offersOf(await this.#getRows(), codes),
      isApproved: this.#table.active.settings.approved !== null,
      ...(day !== undefined && { day }),
    };
  }

  #sort(text: string): SortedRequest {
    const { routing } = this.#routing;
    if (routing === undefined) return {};
    const { rule, codes, target, isBySpecialty } = this.decide(routing, [text]);
    return {
      specialties: codes,
      ...(rule && { ruleId: rule.id }),
      ...(isBySpecialty && target && { departmentId: target.departmentId }),
    };
  }
}
