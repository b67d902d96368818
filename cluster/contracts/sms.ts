/** The SMS methods of the business process (docs/administrator/sms.md). */
import type { SmsSettings } from '../schema/sms.js';
import { SMS_PURPOSES, SMS_STATES, type SmsPurpose, type SmsState } from '../schema/sms-states.js';
import { method, type Done } from '../base/contract.js';
import { anyValue, array, boolean, integer, object, oneOf, optional, string, text } from '../base/params.js';

export interface SmsEntry {
  readonly id: string;
  readonly number: string;
  /** Null for a received message. */
  readonly purpose: SmsPurpose | null;
  readonly state: SmsState;
  readonly createdWallMs: number;
  readonly expiresWallMs: number;
  readonly attempts: number;
  readonly problem: string | null;
}

export interface CallbackUse {
  readonly source: string;
  readonly wallMs: number;
  readonly hasEarlierToken: boolean;
}

export interface SmsStatus {
  /** As seen by this node. `unknown`: nothing was exchanged yet. `standby`: this site is not serving. */
  readonly health: 'up' | 'down' | 'unknown' | 'disabled' | 'standby';
  readonly problem: string | null;
  /** The backlog of the site. */
  readonly waiting: number;
  readonly oldestWallMs: number | null;
  /** The last callback that this node has accepted since it started. */
  readonly lastCallback?: CallbackUse;
  /** The SMPP messages that this node has rejected as malformed since it started. */
  readonly unreadable?: number;
}

export interface SmsSettingsView {
  /** 0 until the settings are saved for the first time. */
  readonly version: number;
  /** Without the gateway's secret and the report portal's key. */
  readonly settings: SmsSettings;
  readonly hasSecret: boolean;
  readonly hasPortalKey?: boolean;
  readonly callback: {
    /** The newest token of an HTTP gateway. Release 1.1 showed its token to every operator, so that one is `exposed`. */
    readonly token: 'none' | 'exposed' | 'secret';
    /** The replaced tokens that are still accepted. */
    readonly earlierTokens: number;
  };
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
  smsSettings: method({}).returns<SmsSettingsView>(),
  /**
   * An omitted secret is kept, unless the gateway's address has changed.
   * @param settings Must match `SmsSettingsSchema`.
   * @throws CONFIG_INVALID, SMS_SETTINGS_CHANGED
   */
  putSmsSettings: method({ settings: anyValue, version: integer(0), by: text(200) }).returns<Done>(),
  /** Validates as `putSmsSettings` does, and describes the change if a second person must approve it. */
  checkSmsSettings: method({ settings: anyValue, version: integer(0) }).returns<{
    readonly newDestination: string | null;
  }>(),

  /**
   * Stores up to 500 messages for sending. A key that was used before has no further effect. `about` is stored with a
   * message, so that its sender can tell what a reply refers to.
   * @param author The account that has chosen the recipient and the values of a single message.
   * @returns The message IDs.
   * @throws SMS_DISABLED or SMS_INVALID, and then stores none of them. With an author also SMS_FOREIGN_NUMBER and
   *   SMS_RECIPIENT_LIMIT; without one, a message to a foreign number is stored and then fails.
   */
  queueSms: method({
    author: optional(object({ accountId: id, isApiClient: boolean })),
    purpose: oneOf(...SMS_PURPOSES),
    validMs: integer(1000),
    messages: array(
      object({ key: text(200), ...content, contact: optional(contact), about: optional(text(200)) }),
    ),
  }).returns<{ readonly ids: readonly string[] }>(),
  /**
   * Sends one message at once. It needs no store leader, and also works at a DR site on standby.
   * @throws SMS_DISABLED, SMS_INVALID; for a test also SMS_RECIPIENT_LIMIT
   */
  sendSmsNow: method({ purpose: oneOf('alert', 'test'), ...content }).returns<{
    readonly state: 'sent' | 'failed' | 'unknown';
    readonly problem: string | null;
  }>(),
  /** Cancels those of the messages that are still waiting. */
  cancelSms: method({ ids: array(id) }).returns<Done>(),

  /** Lists up to 200 messages, newest first. */
  smsMessages: method({
    state: optional(oneOf(...SMS_STATES)),
    number: optional(number),
    beforeWallMs: optional(integer(0)),
  }).returns<{ readonly entries: readonly SmsEntry[] }>(),
  /** Counts the messages since a time, by state. */
  smsCounts: method({ sinceWallMs: integer(0) }).returns<Partial<Record<SmsState, number>>>(),
  /** @throws SMS_NOT_FOUND */
  smsText: method({ id }).returns<{ readonly text: string }>(),

  /** Lists up to 200 numbers that have opted out, most recent first. `by` is null for the patient's own reply. */
  smsOptOuts: method({ number: optional(number) }).returns<{
    readonly entries: readonly {
      readonly number: string;
      readonly by: string | null;
      readonly wallMs: number;
    }[];
  }>(),
  /** @throws SMS_INVALID */
  setSmsOptOut: method({ number, isOptedOut: boolean, by: text(200) }).returns<Done>(),

  /**
   * Makes a callback token, which no method returns again. The earlier ones stay valid.
   * @throws SMS_NO_CALLBACK_SOURCES
   */
  addSmsCallbackToken: method({ by: text(200) }).returns<{ readonly token: string }>(),
  /** Ends every callback token but the newest. */
  retireSmsCallbackTokens: method({ by: text(200) }).returns<Done>(),
  /**
   * Stores a reply (`from` and `text`) or a receipt (`id` and `status`) from an HTTP gateway.
   * @param source The address from which the request came.
   * @throws SMS_NOT_FOUND if the token is wrong, SMS_CALLBACK_SOURCE if the address is.
   */
  smsCallback: method({
    token: text(100),
    source: text(64),
    id: optional(text(100)),
    status: optional(text(40)),
    from: optional(number),
    text: optional(string),
  }).returns<Done>(),
};

export type SmsContract = typeof SMS_CONTRACT;

declare module './business.js' {
  interface PanelMethods extends SmsContract {}
}
