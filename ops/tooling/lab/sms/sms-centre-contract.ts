/** The methods with which the lab and the tests control the demo SMS centre. */
import { method } from '#cluster/base/contract.js';
import { oneOf, text } from '#cluster/base/params.js';

export const DEMO_SMS_PORT = 2775;
export const DEMO_SMS_LOGIN = { account: 'wardline', secret: 'demo' } as const;

/**
 * - `hung`: takes each message, and does not answer.
 * - `throttled`: asks for each message to be sent later.
 * - `down`: closes every connection.
 */
export const SMS_CENTRE_MODES = ['up', 'hung', 'throttled', 'down'] as const;
export type SmsCentreMode = (typeof SMS_CENTRE_MODES)[number];

export interface CentreMessage {
  readonly to: string;
  readonly text: string;
}

export const SMS_CENTRE_CONTRACT = {
  setSmsMode: method({ mode: oneOf(...SMS_CENTRE_MODES) }).returns<null>(),
  /** The last 20,000 messages, oldest first. One that was sent twice is listed twice. */
  smsReceived: method({}).returns<readonly CentreMessage[]>(),
  /** Sends a patient's message to the site. */
  smsReply: method({ from: text(20), text: text(1000) }).returns<null>(),
};

export type SmsCentreContract = typeof SMS_CENTRE_CONTRACT;
