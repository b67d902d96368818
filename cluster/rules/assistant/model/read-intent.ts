/**
 * Decides what an utterance asks for. A linear classifier, which the build trains, weighs its characters, sounds and concepts.
 * The specialty guidance and the encoder's opinion then shift the odds.
 */
import trained from '#intent-weights' with { type: 'json' };
import type { Readings } from '../../triage/model/read-tokens.js';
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
  return { intent: INTENTS[combined.indexOf(highest)] ?? 'other', odds: highest };
}
