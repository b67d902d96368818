/**
 * Decides what a DTMF digit, a keyword or an agent's hot key does to a queued or connected call. Pure. Every input is
 * evaluated and recorded, even if it has no effect, so that the accuracy of triggers can be measured.
 */
import { matchKeyword, readText } from './match-keywords.js';
import type { Reason, RoutingConfig, TriggerAction } from './routing-types.js';

export type TriggerInput =
  | { readonly kind: 'key'; readonly key: string; readonly departmentId: string }
  /** A key that a call application has announced as the emergency key. It needs no rule. */
  | { readonly kind: 'key'; readonly key: string; readonly isEmergencyKey: true }
  | {
      readonly kind: 'text';
      readonly text: string;
      /** The origin of the text: a person or the name of a recogniser. */
      readonly source: string;
      /** 0 to 1; 1 for a person. */
      readonly confidence: number;
    }
  /** An agent's hot key. */
  | { readonly kind: 'hotKey' };

/** A trigger as it is recorded. `number` means that routing recognised an emergency number. */
export type NotedTrigger = TriggerInput | { readonly kind: 'number' };

export interface TriggerDecision {
  readonly action: TriggerAction | { readonly kind: 'none' };
  readonly reason: Reason;
}

const NONE = { kind: 'none' } as const;

export function decideTrigger(config: RoutingConfig, input: TriggerInput): TriggerDecision {
  switch (input.kind) {
    case 'key':
      if ('departmentId' in input) return decideKey(config, input.key, input.departmentId);
      return {
        action: { kind: 'emergency' },
        reason: { key: 'trigger.key', ruleId: undefined, values: { key: input.key } },
      };
    case 'text':
      return decideText(config, input);
    case 'hotKey':
      return {
        action: { kind: 'emergency' },
        reason: { key: 'trigger.hotKey', ruleId: undefined, values: {} },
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

/** Emergency rules are tried first, then the others in table order. */
function decideText(
  config: RoutingConfig,
  { text, source, confidence }: Extract<TriggerInput, { kind: 'text' }>,
): TriggerDecision {
  const read = readText(text);
  let weaker: TriggerDecision | undefined;
  const inOrder = [...config.keywords].sort((a, b) => rank(a.action) - rank(b.action));
  for (const rule of inOrder) {
    for (const word of rule.keywords) {
      const match = matchKeyword(word, read);
      if (match === undefined) continue;
      const values = { word, source, confidence: String(confidence) };
      if (match.isDenied)
        weaker ??= { action: NONE, reason: { key: 'trigger.denied', ruleId: rule.id, values } };
      else if (confidence < rule.confidenceMin)
        weaker ??= { action: NONE, reason: { key: 'trigger.uncertain', ruleId: rule.id, values } };
      else return { action: rule.action, reason: { key: 'trigger.word', ruleId: rule.id, values } };
    }
  }
  const nothing = { key: 'trigger.noKeyword', ruleId: undefined, values: { source } };
  return weaker ?? { action: NONE, reason: nothing };
}

function rank({ kind }: TriggerAction): number {
  return kind === 'emergency' ? 0 : 1;
}
