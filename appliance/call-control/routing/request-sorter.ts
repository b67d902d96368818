/**
 * Asks the business process what a caller's words are about (docs/administrator/assistant.md). If it is slow or down, only
 * the hospital's own phrases apply.
 */
import { waitAtMost, type Clock } from '#cluster/base/clock.js';
import type { Client } from '#cluster/base/contract.js';
import type { SortRequestContract } from '#cluster/contracts/specialties.js';
import { findSpecialty } from '#cluster/rules/specialties/model/catalogue.js';
import { TEXT_CHARACTERS_MAX, type Intent } from '#cluster/rules/triage/model/classify.js';
import type { KeywordRule, RoutingConfig } from './model/routing-types.js';

interface RequestSorterOptions {
  readonly business: Client<SortRequestContract>;
  readonly routing: () => RoutingConfig;
  readonly clock: Clock;
}

/** An intent that was understood without a phrase. Its `phrase` is the name of the specialty or of the rule. */
export interface UnderstoodIntent extends Intent<KeywordRule> {
  /** The rule's action leads to the specialty's queue. */
  readonly isBySpecialty: boolean;
}

/** The first request after a start of the business process can take seconds. */
const DEADLINE_MS = 5000;
/** How long an agent, or a caller in the IVR, waits for the answer. */
export const SORT_WAIT_MS = 500;

export class RequestSorter {
  readonly #options: RequestSorterOptions;

  constructor(options: RequestSorterOptions) {
    this.#options = options;
  }

  /** Never rejects, and answers within 5 s. The specialties are codes, best first. */
  async sort(
    text: string,
  ): Promise<{ readonly specialties: readonly string[]; readonly intent?: UnderstoodIntent }> {
    const { business, routing, clock } = this.#options;
    if (text.trim() === '') return { specialties: [] };
    // A business process that is down has an alarm of its own.
    const asked = business('sortRequest', { text: text.slice(0, TEXT_CHARACTERS_MAX) }).catch(
      () => undefined,
    );
    const { ruleId, specialties = [], departmentId } = (await waitAtMost(clock, DEADLINE_MS, asked)) ?? {};
    const rule = routing().keywords.find(({ id }) => id === ruleId);
    if (departmentId === undefined)
      return {
        specialties,
        ...(rule && { intent: { rule, phrase: rule.names?.zh ?? rule.id, isBySpecialty: false } }),
      };
    const action = { kind: 'department', departmentId, priority: 0, skills: [] } as const;
    const intent = {
      rule: { id: 'symptom', keywords: [], confidenceMin: 0.5, ...rule, action },
      phrase: findSpecialty(specialties[0] ?? '')?.zh ?? departmentId,
      isBySpecialty: true,
    };
    return { specialties, intent };
  }
}
