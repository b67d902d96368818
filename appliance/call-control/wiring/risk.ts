/** Wires the screening of calls by the fraud and risk rules. */
import { CallScreening } from '../risk/call-screening.js';
import { ScreeningApplication } from '../risk/screening-application.js';
import type { CallControlOptions, Parts } from './parts.js';

export function wireScreening(
  { riskLists: lists, telephony, prompts, clock, rng, log }: CallControlOptions,
  parts: Pick<Parts, 'applications' | 'callbackCalls' | 'dialPlan' | 'flowDestinations' | 'inbound'>,
): Pick<Parts, 'screening'> {
  const { applications, callbackCalls, dialPlan, flowDestinations: destinations, inbound } = parts;
  const proceed = inbound.proceed.bind(inbound);
  const start = applications.register(
    new ScreeningApplication({ telephony, destinations, proceed, prompts, clock }),
  );
  const screening = new CallScreening({ lists, start, telephony, dialPlan, callbackCalls, clock, rng, log });
  dialPlan.isBlocked = screening.isBlocked.bind(screening);
  return { screening };
}
