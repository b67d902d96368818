/** The methods that the business process serves to the public listener (docs/developer/chat.md). */
import type { ChatSettings } from '../schema/chat.js';
import type { ConsentPageContract } from './consents.js';
import { method, type Done } from '../base/contract.js';
import type {
  Conversation,
  ConversationLanguage,
  ConversationMessage,
  MessageBody,
} from './conversations.js';
import type { PROGRAMME_PAGE_CONTRACT } from './programmes.js';
import type { REPORT_PAGE_CONTRACT } from './report-page.js';
import { boolean, integer, oneOf, optional, text, type Schema } from '../base/params.js';
import type { SURVEY_PAGE_CONTRACT } from './surveys.js';

export interface WidgetConfig extends Pick<ChatSettings, 'isEnabled' | 'title' | 'colour'> {
  readonly greeting: Readonly<Record<ConversationLanguage, MessageBody>>;
}

export interface PublicSettings extends Pick<ChatSettings, 'allowedOrigins' | 'trustedProxies'> {
  readonly widget: WidgetConfig;
}

/** A patient's message has the ID that the browser chose, prefixed with `p-`. */
export type ChatMessage = Omit<ConversationMessage, 'author'>;

/** What the patient's browser may know of its conversation. */
export interface ChatView extends Pick<Conversation, 'revision' | 'callback'> {
  /** `new`: the token has no conversation, or that ended more than an hour ago. */
  readonly state: Conversation['state'] | 'new';
  /** How many of the browser's messages stay valid, at most. `messages` follow them. */
  readonly kept: number;
  readonly messages: readonly ChatMessage[];
  /** While a callback is offered: the number that the patient has verified, masked. `chatCallback` accepts it so. */
  readonly verifiedNumber?: string;
  /** The rating form of a conversation that has ended. */
  readonly ratingPath?: string;
}

/**
 * Only with `opened` and `stored` is the message in a conversation. `full` concerns the site, and `tooLong` the
 * conversation. `reported`: the message may be an emergency but could open no chat, and is on the list of emergencies.
 */
export type SendOutcome = 'opened' | 'stored' | 'ended' | 'disabled' | 'full' | 'reported' | 'tooLong';

/** Why a sign-in token was refused, before its patient was looked up. docs/integrator/chat-sign-in.md explains each. */
export type TokenRefusal =
  | 'malformed'
  | 'unknownIssuer'
  | 'badSignature'
  | 'wrongAudience'
  | 'badClaims'
  | 'tooLong'
  | 'expired'
  | 'early'
  | 'beforeStart';
/** Why a genuine token has signed no patient in. */
export type PatientRefusal =
  | 'replayed'
  | 'unknownPatient'
  | 'merged'
  | 'deceased'
  | 'inReview'
  | 'hisUnavailable'
  | 'noRoom';
export type SignInOutcome = 'signedIn' | TokenRefusal | PatientRefusal;

/** The browser learns no reason, because some would disclose something about the patient. */
export interface SignInResult {
  readonly outcome: 'opened' | 'continued' | 'refused';
  /** The browser continues its earlier conversation: that of the same patient or, after a refusal, an anonymous one. */
  readonly keepsEarlier: boolean;
}

export interface ChatStatus {
  /** Whether this node's public listener has made contact in the last 30 s. */
  readonly isListening: boolean;
  /** Requests and connections that the listener has refused since the business process started. */
  readonly refused: number;
  /** Tokens since the business process started. */
  readonly signIns?: Partial<Record<SignInOutcome, number>>;
}

/** Chosen at random by the browser. It is the only credential of a conversation, whose ID is its hash. */
const token: Schema<string> = {
  type: 'string',
  minLength: 32,
  maxLength: 64,
  description: 'a random string of 32 to 64 characters',
};

/**
 * Everything that the public listener can do. It is not trusted, so no method lists conversations or names one other than
 * by its token. Every method is safe to repeat, on any node.
 */
export const CHAT_WIDGET_CONTRACT = {
  /** @param refused The number of refusals since the last call. */
  publicSettings: method({ refused: integer(0) }).returns<PublicSettings>(),
  /**
   * Stores a patient's message, and then the bot's reply. The first message opens the conversation.
   * @param choice The value of the button that was pressed.
   * @param seenId The last message that the browser showed when this one was written. A yes counts only after its read-back.
   * @param mayOpen False if the sender's address has opened too many conversations.
   * @param mayOpenForEmergency False if it has also used up the further ones that an emergency may open.
   * @param following The end of what the browser will send after this message. It is only checked for an emergency, which
   *   must not wait behind a message that is refused.
   * @param client The sender's address, by which an overloaded process shares its time.
   * @throws CHAT_UNAVAILABLE, or CHAT_BUSY if nothing was stored because the process is overloaded.
   */
  chatSend: method({
    token,
    id: text(40),
    text: text(1000),
    choice: optional(text(60)),
    seenId: optional(text(100)),
    language: oneOf('zh', 'en'),
    mayOpen: boolean,
    mayOpenForEmergency: optional(boolean),
    following: optional(text(1000)),
    client: optional(text(100)),
  }).returns<{ readonly outcome: SendOutcome }>(),
  /**
   * Answers when the conversation's revision differs from `revision`, or after 10 s.
   * @param lastId The last message that the browser has.
   */
  chatWait: method({ token, revision: integer(0), lastId: optional(text(100)) }).returns<ChatView>(),
  /**
   * Opens the conversation of a new `token` for the patient whom `jwt` names.
   * @param earlierToken That of the conversation which the browser has open.
   */
  chatSignIn: method({
    token,
    earlierToken: optional(token),
    jwt: text(4096),
    language: oneOf('zh', 'en'),
    mayOpen: boolean,
  }).returns<SignInResult>(),
  chatEnd: method({ token }).returns<Done>(),
  /**
   * Accepts the offer of an emergency callback.
   * @param mayCallBack False if the sender's address has asked for too many.
   */
  chatCallback: method({ token, number: text(40), mayCallBack: optional(boolean) }).returns<{
    readonly isValid: boolean;
  }>(),
};

export type PublicContract = typeof CHAT_WIDGET_CONTRACT &
  ConsentPageContract &
  typeof SURVEY_PAGE_CONTRACT &
  typeof REPORT_PAGE_CONTRACT &
  typeof PROGRAMME_PAGE_CONTRACT;
