/**
 * Decides what a DTMF digit, a keyword or an agent's hot key does to a queued or connected call. Pure. Every input is
 * evaluated and recorded, even if it has no effect, so that the accuracy of triggers can be measured.
 */
import type { Intent } from '#cluster/rules/triage/model/classify.js';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.js';
import type { Triage } from '#cluster/rules/triage/model/triage-types.js';
import { triage } from '#cluster/rules/triage/model/triage.js';
import type { KeywordRule, Reason, RoutingConfig, TriggerAction } from './routing-types.js';

/** An intent that has been recognised in a caller's speech. */
export interface SpeechInput extends Intent<KeywordRule> {
  readonly kind: 'speech';
  readonly place: 'ivr' | 'queue' | 'conversation';
}

export interface TextInput {
  readonly kind: 'text';
  readonly text: string;
  /** The origin of the text: a person or the name of a recogniser. */
  readonly source: string;
  /** 0 to 1; 1 for a person. */
  readonly confidence: number;
}

export type TriggerInput =
  | SpeechInput
  | { readonly kind: 'key'; readonly key: string; readonly departmentId: string }
  /** A key that a call application has announced as the emergency key. It needs no rule. */
  | { readonly kind: 'key'; readonly key: string; readonly isEmergencyKey: true }
  | TextInput
  /** The caller was asked whether it is an emergency, and has not denied it. */
  | { readonly kind: 'question' }
  /** An agent's hot key. */
  | { readonly kind: 'hotKey' };

/** A trigger as it is recorded. `number` means that routing recognised an emergency number. */
export type NotedTrigger = TriggerInput | { readonly kind: 'number' };

export interface TriggerDecision {
  readonly action: TriggerAction | { readonly kind: 'none' };
  readonly reason: Reason;
}

const NONE = { kind: 'none' } as const;

const NO_READINGS: Readings = () => undefined;

/** Stands for the built-in signs, which apply even if the routing config has no emergency rule. */
const BUILT_IN_RULE: KeywordRule = {
  id: 'triage',
  keywords: [],
  action: { kind: 'emergency' },
  confidenceMin: 0.5,
};

/** Returns the rule and the phrase under which a verdict other than `routine` is recorded. */
export function emergencyIntentOf({ intents, phrase }: Triage<KeywordRule>): Intent<KeywordRule> {
  return {
    rule: intents.find(({ rule }) => rule.action.kind === 'emergency')?.rule ?? BUILT_IN_RULE,
    phrase,
  };
}

/** @param found The triage of a text. By default, the text matches by characters alone. */
export function decideTrigger(
  config: RoutingConfig,
  input: TriggerInput,
  found?: Triage<KeywordRule>,
): TriggerDecision {
  switch (input.kind) {
    case 'key':
      if ('departmentId' in input) return decideKey(config, input.key, input.departmentId);
      return {
        action: { kind: 'emergency' },
        reason: { key: 'trigger.key', ruleId: undefined, values: { key: input.key } },
      };
    case 'text':
      return decideText(
        input,
        found ?? triage({ rules: config.keywords, readings: NO_READINGS }, input.text),
      );
    case 'speech':
      return {
        action: input.rule.action,
        reason: { key: 'trigger.word', ruleId: input.rule.id, values: { word: input.phrase } },
      };
    case 'question':
    case 'hotKey':
      return {
        action: { kind: 'emergency' },
        reason: { key: `trigger.${input.kind}`, ruleId: undefined, values: {} },
      };
  }
}

/** A department's own rule takes precedence over a global one. */
function decideKey(config: RoutingConfig, key: string, departmentId: string): TriggerDecision {
  const fitting = config.dtmf.filter((rule) => rule.key === key);
  const rule =
    fitting.find((one) => one.departmentId === departmentId) ??
    fitting.find((one) => one.departmentId === undefined);
  const values = { key };
  if (rule === undefined)
    return { action: NONE, reason: { key: 'trigger.noKey', ruleId: undefined, values } };
  return { action: rule.action, reason: { key: 'trigger.key', ruleId: rule.id, values } };
}

function decideText({ source, confidence }: TextInput, found: Triage<KeywordRule>): TriggerDecision {
  const { hits } = found;
  const intents = found.isEmergency ? [emergencyIntentOf(found), ...found.intents] : found.intents;
  const reasonOf = (key: string, ruleId: string, word: string): Reason => ({
    key,
    ruleId,
    values: { word, source, confidence: String(confidence) },
  });
  // Resembling an example is too weak a reason to move a caller who was not asked.
  const matched = intents.filter(({ phrase }) => phrase !== '');
  const certain = matched.find(({ rule }) => confidence >= rule.confidenceMin);
  if (certain !== undefined)
    return { action: certain.rule.action, reason: reasonOf('trigger.word', certain.rule.id, certain.phrase) };
  const [uncertain] = matched;
  if (uncertain !== undefined)
    return { action: NONE, reason: reasonOf('trigger.uncertain', uncertain.rule.id, uncertain.phrase) };
  const denied = hits.find(({ isEmergency }) => isEmergency) ?? hits[0];
  if (denied !== undefined)
    return { action: NONE, reason: reasonOf('trigger.denied', denied.ruleId, denied.phrase) };
  return { action: NONE, reason: { key: 'trigger.noKeyword', ruleId: undefined, values: { source } } };
}
