/** The two vendor-neutral ways to make a desk phone answer (docs/developer/phone-control.md). */
import { header } from './sip-message.js';
import type { Headers, SrfMessage } from './srf-types.js';

/** The `talk` event of BroadWorks' remote control package answers a ringing call and resumes a held one. */
export const TALK_HEADERS: Headers = { Event: 'talk', 'Subscription-State': 'active' };

/** Phones differ in which of these they read, and ignore the others. Answer-Mode is RFC 5373. */
export const AUTO_ANSWER_HEADERS: Headers = {
  'Call-Info': '<sip:wardline.invalid>;answer-after=0',
  'Alert-Info': '<sip:wardline.invalid>;info=alert-autoanswer;delay=0',
  'Answer-Mode': 'Auto',
};

/** Whether the phone that sent the message accepts the `talk` event. */
export function allowsTalk(message: SrfMessage): boolean {
  return /(^|,)\s*talk\s*(,|$)/i.test(header(message, 'Allow-Events') ?? '');
}
