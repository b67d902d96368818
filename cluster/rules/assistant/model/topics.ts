/**
 * The requests that the assistant understands without phrases. A keyword rule with the ID of a topic says which queue and
 * which disposition such a request gets. Stored rules have these IDs, so they must not change.
 */
import type { Intent } from './understanding.js';

interface Topic {
  readonly names: { readonly zh: string; readonly en: string };
  readonly intents: readonly Intent[];
  /** A new rule starts with this phrase, because the routing config requires one. */
  readonly keyword: string;
  /** What patients call the desk that handles it, in lower case. */
  readonly desks?: readonly string[];
}

/** Keyed by rule ID, in the recommended order of precedence. */
export const TOPICS = {
  complaint: {
    names: { zh: '投诉与建议', en: 'Complaints' },
    intents: ['complaint'],
    keyword: '投诉',
    desks: ['投诉', '医患', 'complaint'],
  },
  medication: {
    names: { zh: '用药咨询', en: 'Medication advice' },
    intents: ['medication'],
    keyword: '药师',
    desks: ['药房', '药剂科', '药学部', '药师', 'pharmac'],
  },
  report: { names: { zh: '报告查询', en: 'Test results' }, intents: ['report'], keyword: '报告' },
  symptom: {
    names: { zh: '症状导诊', en: 'Which department' },
    intents: ['guide', 'transfer'],
    keyword: '导诊',
  },
  appointment: {
    names: { zh: '预约挂号', en: 'Appointments' },
    intents: ['book', 'move', 'cancel', 'appointments'],
    keyword: '预约',
    desks: ['挂号处', '挂号室', '预约中心', 'appointment', 'booking'],
  },
  operator: { names: { zh: '人工服务', en: 'Operator' }, intents: ['agent'], keyword: '人工' },
} as const satisfies Record<string, Topic>;
export type TopicId = keyof typeof TOPICS;

/** Returns a new rule for a topic, without its action. */
export function planTopicRule(id: TopicId) {
  const { names, keyword } = TOPICS[id];
  return { id, names, keywords: [keyword], isOnlyWhenAsked: true };
}

export function findTopicId(intent: Intent | undefined): string | undefined {
  return Object.entries<Topic>(TOPICS).find(([, { intents }]) => intents.some((one) => one === intent))?.[0];
}

/** Returns the topic whose desk a text in lower case names. */
export function findDeskTopicId(text: string): string | undefined {
  return Object.entries<Topic>(TOPICS).find(([, { desks = [] }]) =>
    desks.some((desk) => text.includes(desk)),
  )?.[0];
}

/** Returns whether the hospital has made up the rule, so that only its phrases and examples select it. */
export function isOwnRule({ id }: { readonly id: string }): boolean {
  return !Object.hasOwn(TOPICS, id);
}
