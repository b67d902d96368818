/** The SMS methods of the business process (docs/administrator/sms.md). */
import { SMS_PURPOSES } from '../schema/sms-states.js';
import { method } from '../base/contract.js';
import { array, boolean, integer, object, oneOf, optional, string, text } from '../base/params.js';

export interface CallbackUse {
  readonly source: string;
  readonly wallMs: number;
  readonly hasEarlierToken: boolean;
}

export interface SmsStatus {
  /**
   * As seen by this node. `unknown`: nothing was exchanged yet. `standby`: this site is not serving. `degraded`: the
   * gateway answers, but too many of the site's messages do not arrive.
   */
  readonly health: 'up' | 'degraded' | 'down' | 'unknown' | 'disabled' | 'standby';
  readonly problem: string | null;
  /** The backlog of the site. */
  readonly waiting: number;
  readonly oldestWallMs: number | null;
  /** The last callback that this node has accepted since it started. */
  readonly lastCallback?: CallbackUse;
  /** The receipts and replies that this node has rejected as malformed since it started. */
  readonly unreadable?: number;
}

/** Makes an SMS or an automated call count towards the patient's contact limit. */
export interface CountedContact {
  /** Names one matter, such as a reminder, whose messages and calls count once together. Stored in clear. */
  readonly key: string;
  /** Without it, the contact counts for every patient with the number. */
  readonly patientRef?: string;
}

const id = text(64);
const number = text(40);

const content = {
  number,
  /** Without it, the template `text` is used, whose only variable is `text`. */
  templateId: optional(text(32)),
  values: array(object({ name: text(40), value: string })),
};

/** See `CountedContact`. */
const contact = object({ key: text(200), patientRef: optional(id) });

export const SMS_CONTRACT = {
  /**
   * Stores up to 500 messages for sending. A key that was used before has no further effect. `about` is stored with a
   * message, so that its sender can tell what a reply refers to.
   * @param author The account that has chosen the recipient and the values of a single message.
   * @param isResentBySender The sender itself queues another message after a receipt that reports a failure.
   * @returns The message IDs.
   * @throws SMS_DISABLED or SMS_INVALID, and then stores none of them. With an author also SMS_FOREIGN_NUMBER and
   *   SMS_RECIPIENT_LIMIT; without one, a message to a foreign number is stored and then fails.
   */
  queueSms: method({
    author: optional(object({ accountId: id, isApiClient: boolean })),
    purpose: oneOf(...SMS_PURPOSES),
    validMs: integer(1000),
    isResentBySender: optional(boolean),
    messages: array(
      object({ key: text(200), ...content, contact: optional(contact), about: optional(text(200)) }),
    ),
  }).returns<{ readonly ids: readonly string[] }>(),
  /**
   * Sends one message at once. It needs no store leader, and also works at a DR site on standby.
   * @throws SMS_DISABLED, SMS_INVALID; for a test also SMS_RECIPIENT_LIMIT
   */
  sendSmsNow: method({ purpose: oneOf('alert', 'test'), ...content }).returns<{
    readonly id: string;
    readonly state: 'sent' | 'failed' | 'unknown';
    readonly problem: string | null;
  }>(),
  /**
   * Stores the replies and receipts of a provider's callback, and returns the response that the provider expects.
   * @param body JSON or a form.
   * @param source The address from which the request came.
   * @throws SMS_NOT_FOUND if the token is wrong, SMS_CALLBACK_SOURCE if the address is.
   */
  smsCallback: method({
    token: text(100),
    source: text(64),
    body: string,
  }).returns<Readonly<Record<string, string | number | boolean>>>(),
};

export type SmsContract = typeof SMS_CONTRACT;

declare module './business.js' {
  interface PanelMethods extends SmsContract {}
}
