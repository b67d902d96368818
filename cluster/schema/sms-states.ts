/** The purposes and states of an SMS. */

/** In the order of sending. From `notice` on, a patient can opt out. */
export const SMS_PURPOSES = [
  'alert',
  'code',
  'reply',
  'test',
  'notice',
  'reminder',
  'survey',
  'broadcast',
] as const;
export type SmsPurpose = (typeof SMS_PURPOSES)[number];

/**
 * - `sent`: the gateway has accepted it, and no final receipt has arrived.
 * - `unknown`: it may have been sent, so it is not sent again.
 * - `limited`: the number has reached its daily limit.
 */
export const SMS_STATES = [
  'waiting',
  'sending',
  'sent',
  'delivered',
  'failed',
  'unknown',
  'expired',
  'cancelled',
  'optedOut',
  'limited',
  'received',
] as const;
export type SmsState = (typeof SMS_STATES)[number];
