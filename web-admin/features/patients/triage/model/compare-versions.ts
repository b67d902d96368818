/** Compares the draft with the approved version. Pure. */
import type { Example, TriageDraft, TriageRules } from '#appliance/business/patients/triage/schemas.js';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.js';
import {
  scoreTriage,
  type LabelledSentence,
  type TriageScore,
} from '#cluster/rules/triage/model/score-triage.js';
import { triage } from '#cluster/rules/triage/model/triage.js';

export interface Change<Item> {
  readonly item: Item;
  readonly change: 'added' | 'removed' | 'kept';
}

interface Comparison {
  readonly before: TriageScore;
  readonly after: TriageScore;
  /** The emergencies that only the approved version finds. */
  readonly lost: readonly string[];
}

/** Lists the changed items first. */
export function listChanges<Item>(before: readonly Item[], after: readonly Item[]): Change<Item>[] {
  const keyOf = (item: Item): string => JSON.stringify(item);
  const [old, current] = [new Set(before.map(keyOf)), new Set(after.map(keyOf))];
  const mark = (change: Change<Item>['change'], items: readonly Item[]) =>
    items.map((item) => ({ item, change }));
  const added = after.filter((item) => !old.has(keyOf(item)));
  const removed = before.filter((item) => !current.has(keyOf(item)));
  const kept = after.filter((item) => old.has(keyOf(item)));
  return [...mark('added', added), ...mark('removed', removed), ...mark('kept', kept)];
}

/** Includes the removed examples, so that the comparison shows what their removal loses. */
export function ownSentencesOf({ approved, draft }: TriageDraft): LabelledSentence[] {
  const byText = new Map<string, Example>(
    [...approved.examples, ...draft.examples].map((one) => [one.text, one]),
  );
  return Array.from(byText.values(), ({ text, category, verdict }) => ({
    text,
    category,
    label: verdict === 'emergency' ? 'emergency' : 'hard',
  }));
}

export function compareVersions(
  { approved, draft }: TriageDraft,
  sentences: readonly LabelledSentence[],
  readings: Readings,
): Comparison {
  const judge = ({ rules, examples }: TriageRules) => {
    const action = { kind: 'emergency' } as const;
    const policy = { rules: rules.map((rule) => ({ ...rule, action })), examples, readings };
    return sentences.map((sentence) => ({ ...sentence, verdict: triage(policy, sentence.text).verdict }));
  };
  const [before, after] = [judge(approved), judge(draft)];
  const lost = after.filter(
    ({ label, verdict }, at) =>
      label === 'emergency' && verdict === 'routine' && before[at]?.verdict !== 'routine',
  );
  return { before: scoreTriage(before), after: scoreTriage(after), lost: lost.map(({ text }) => text) };
}
