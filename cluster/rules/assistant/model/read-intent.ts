/**
 * Decides what an utterance asks for. A linear classifier, which the build trains, weighs its characters, sounds and concepts.
 * The specialty guidance and the encoder's opinion then shift the odds.
 */
import trained from '#intent-weights' with { type: 'json' };
import type { Readings } from '../../triage/model/read-tokens.js';
import { CONCEPTS } from './concepts.js';
import { DISCLAIMED, featuresOf } from './intent-features.js';
import { predict, softmax, unpackWeights, type Weights } from './softmax.js';
import { INTENTS, type Guidance, type Intent, type IntentOdds } from './understanding.js';

/** How much the encoder's opinion counts, against 1 for the classifier's. */
const ENCODER_WEIGHT = 0.55;
/** What other findings add to the scores. The classifier knows far fewer complaints than the specialty guidance does. */
const POINTS = { complaint: 1, specialtyAndDay: 1.5, anySpecialty: -2, explicit: 5 };
const ASKS_DEPARTMENT = /[挂看去找是](?:什么|哪一?个?)科|\b(?:which|what) department should/;
/** A day and a department suggest a new visit, unless they describe an existing one. */
const NAMES_APPOINTMENT = /取消|退|改|那个|的预约|[挂约]的|\b(?:my|the) [a-z ]{0,24}(?:appointment|booking)/;
const ASKS_AGENT = /[转接找要]个?(?:一下|到)?(?:人工(?![流关晶授耳智髋膝心瓣])|真人)/;
/** A prescription needs a visit. */
const WANTS_PRESCRIPTION =
  /(?:[想要来去得需再]|帮我|给我|找[^,]{1,4})(?:[^,不没]{0,4})(?:[开配续][点些个一下张]{0,2}(?:[^,的了]{0,5}[药方盒瓶]|,|$)|复[诊查])|(?:[吃用喝]完|没有?|不多)了|不够|见底|续个?方|\b(?:refill|renew\w*|repeat prescription|(?:run(?:ning)?|ran) out)\b/;
const MISTAKEN_FOR_RENEWAL: readonly Intent[] = ['medication', 'guide', 'transfer', 'question', 'other'];
const ASKS = /[吗么呢哪几?]|多[少久]|如何|是否|([^不])不\1|[不没],?$|\b(?:how|where|can)\b/;
/** A question on how, whether or with what effect a medicine is taken. Which one to take is for a doctor to say. */
const ASKS_ABOUT_TAKING =
  /药师|药房|[用问]药|药[^,]{0,3}(?:问题|的事)|过敏|副作用|不良反应|[剂用药]量|用法|正常[吗么不]|(?:怎[么样]|如何|能|可以|[用要]不[用要]|需要|该|还|继续|一[起块]|同时)[^,什哪]{0,5}[吃服喝用停抹涂滴打减加换](?![点些]?(?:什么|哪))|[吃服喝用停抹涂滴打](?:几|多[少久长])|[漏忘多错][了记]?[吃服]|[吃服][错多]|药[^,]{0,6}(?:有关|引起|影响|区别|作用)/;
/** Below this score a specialty is only a hint, such as a part of the body. */
const SPECIALTY_SCORE_MIN = 0.4;

/** Unpacked on first use, because several programs import this module without ever reading an utterance. */
let weights: Weights | undefined;

export interface Judgement {
  readonly intent: Intent;
  /** From 0 to 1. */
  readonly odds: number;
}

export interface Findings {
  readonly guidance?: Guidance;
  /** Whether the text wants a day after today. */
  readonly wantsDay?: boolean;
  /** The odds according to the encoder. */
  readonly encoder?: IntentOdds | undefined;
}

/** The pharmacy ends the dialogue, so it gets only questions. A renewal or a complaint that mentions a medicine needs a doctor. */
function findVisitForMedicine(
  text: string,
  intent: Intent,
  hasComplaint: boolean,
  wantsDay: boolean,
): Intent | undefined {
  const isRenewal =
    (intent === 'medication' || CONCEPTS['medicine']?.test(text) === true || /续个?方/.test(text)) &&
    WANTS_PRESCRIPTION.test(text);
  const isAboutTaking = ASKS_ABOUT_TAKING.test(text);
  const asks = ASKS.test(text);
  if (isRenewal && MISTAKEN_FOR_RENEWAL.includes(intent) && (wantsDay || !(asks || isAboutTaking)))
    return 'book';
  const isEnglish = !/\p{Script=Han}/u.test(text);
  return intent === 'medication' && !isEnglish && !isAboutTaking && (hasComplaint || !asks)
    ? 'guide'
    : undefined;
}

/** @param text A result of `respell`. */
export function decideIntent(
  text: string,
  readings: Readings,
  { guidance, wantsDay, encoder }: Findings = {},
): Judgement {
  weights ??= unpackWeights(trained);
  const odds = predict(weights, featuresOf(text, readings));
  const best = guidance?.matches.find(({ score }) => score >= SPECIALTY_SCORE_MIN);
  const isVisit = wantsDay === true && guidance?.matches[0] !== undefined && !NAMES_APPOINTMENT.test(text);
  const isComplaint = best?.isNamed === false && !isVisit;
  // 我挂的是什么科 asks about an existing appointment.
  const asksDepartment = ASKS_DEPARTMENT.test(text) && !/[挂约]的|[挂约]了/.test(text);
  const points: Partial<Record<Intent, number>> = {
    book: isVisit ? POINTS.specialtyAndDay : 0,
    guide: (isComplaint ? POINTS.complaint : 0) + (asksDepartment ? POINTS.explicit : 0),
    agent: ASKS_AGENT.test(text.replaceAll(DISCLAIMED, ',')) ? POINTS.explicit : 0,
    other: best === undefined ? 0 : POINTS.anySpecialty,
  };
  const combined = softmax(
    INTENTS.map(
      (intent, at) =>
        Math.log(odds[at] ?? 1) + ENCODER_WEIGHT * Math.log(encoder?.[at] ?? 1) + (points[intent] ?? 0),
    ),
  );
  const highest = Math.max(...combined);
  const intent = INTENTS[combined.indexOf(highest)] ?? 'other';
  const visit = findVisitForMedicine(text, intent, best !== undefined, wantsDay === true);
  return visit === undefined ? { intent, odds: highest } : { intent: visit, odds: Math.max(highest, 0.5) };
}
