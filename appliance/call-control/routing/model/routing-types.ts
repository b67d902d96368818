/**
 * A hospital's routing configuration. It is versioned, can be tried on past calls before activation, and can be rolled
 * back. Validation is in firmware-config, so every department named here exists.
 */
import type { BusinessHours } from '#cluster/base/business-hours.js';
import type { CalendarEntry } from '#cluster/base/hospital-calendar.js';
import type { NumberPlan } from '#cluster/base/telephone-number.js';
import type { RetentionClass } from '#cluster/contracts/recorder.js';
import type { IntentRule } from '#cluster/rules/triage/model/classify.js';

export interface RecordingPolicy {
  readonly mode: 'always' | 'onDemand' | 'never';
  readonly retentionClass: RetentionClass;
}

export interface Department {
  readonly id: string;
  readonly names: { readonly zh: string; readonly en: string };
  /** Undefined means always open. */
  readonly hours?: BusinessHours;
  /** The department that covers for this one when it is closed; if undefined, callers hear the closed announcement. */
  readonly closedTo?: string;
  /** The extension or phone number of the doctor that an agent adds to a call with one click. */
  readonly onCallNumber?: string;
  /** When callers may leave a message instead of being disconnected after an announcement. */
  readonly voicemail?: 'afterHours' | 'overflow' | 'both';
  readonly recording?: RecordingPolicy;
}

/** Where a rule sends a call. */
export interface Target {
  readonly departmentId: string;
  /** Higher goes first; 0 is normal. */
  readonly priority: number;
  readonly skills: readonly string[];
}

export interface NumberRule extends Target {
  readonly id: string;
  /** A normalised number; `400123*` matches every number with that prefix. */
  readonly number: string;
  /** Whether this is an emergency number, which ignores business hours. */
  readonly isEmergency: boolean;
  /** The IVR flow that answers. The department then gets the callers who ask for an agent or whose flow fails. */
  readonly flowId?: string;
}

export interface CallerRule {
  readonly id: string;
  /** A pattern as in `NumberRule`. */
  readonly number: string;
  /** Added to the priority of the dialled number, e.g. for a post-operative patient or an ambulance. */
  readonly priority: number;
  readonly departmentId?: string;
}

export type TriggerAction =
  | { readonly kind: 'emergency' }
  | ({ readonly kind: 'department' } & Target)
  | { readonly kind: 'callback' };

export interface DtmfRule {
  readonly id: string;
  readonly key: string;
  /** Undefined means every queue. */
  readonly departmentId?: string;
  readonly action: TriggerAction;
}

export interface KeywordRule extends IntentRule {
  readonly names?: { readonly zh: string; readonly en: string };
  readonly action: TriggerAction;
  /** Minimum confidence, from 0 to 1, of a text that an external recogniser submits. A less certain match is only recorded. */
  readonly confidenceMin: number;
  /** The rule ignores what a queued caller says unasked. It has no effect on an emergency rule. */
  readonly isOnlyWhenAsked?: boolean;
}

export interface OutboundRule {
  readonly id: string;
  /** A pattern as in `NumberRule`. */
  readonly number: string;
  /** The trunks to try, in order. */
  readonly trunkIds: readonly string[];
}

export interface RoutingConfig {
  readonly numberPlan: NumberPlan;
  readonly departments: readonly Department[];
  readonly calendar?: readonly CalendarEntry[];
  readonly numbers: readonly NumberRule[];
  readonly callers: readonly CallerRule[];
  readonly dtmf: readonly DtmfRule[];
  readonly keywords: readonly KeywordRule[];
  readonly outbound: readonly OutboundRule[];
  /** The target for numbers that match no rule; if undefined, they are rejected with 404. */
  readonly otherwise?: Target;
  /** The policies of calls that belong to no department. */
  readonly recording?: { readonly outgoing?: RecordingPolicy; readonly internal?: RecordingPolicy };
}

/** The reason for a decision: the rule ID, and a message key with its values for the panel and the log. */
export interface Reason {
  readonly key: string;
  readonly ruleId: string | undefined;
  readonly values: Readonly<Record<string, string>>;
}
