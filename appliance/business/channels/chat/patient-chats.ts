/** What a patient's browser does with its conversation. Nothing is kept in memory, so any node serves any request. */
import { LoadShedder, type Release } from '#cluster/base/load-shedder.js';
import { maskNumber } from '#cluster/base/masks.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { ChatView, PublicContract, SendOutcome } from '#cluster/contracts/chat.js';
import type { ParamsOf } from '#cluster/base/contract.js';
import type { Conversation } from '#cluster/contracts/conversations.js';
import {
  CONVERSATION_COLUMNS,
  planAddMessage,
  planOpenConversation,
  readConversation,
  encryptPhone,
  type ConversationRow,
} from '../conversations/conversation-rows.js';
import type { SqlValue, Statement } from '#cluster/store/store-port.js';
import { TEXT_CHARACTERS_MAX } from '#cluster/rules/triage/model/classify.js';
import type { Verdict } from '#cluster/rules/triage/model/triage-types.js';
import type { FeatureContext } from '../../base/feature.js';
import type { Conversations } from '../conversations/feature.js';
import { businessErrors } from '../../errors.js';
import type { OneTimeCodes } from '../sms/one-time-codes.js';
import { findIdentityStep, IDLE, replyIdOf, type Bot, type BotState } from './bot.js';
import { maskProof } from './chat-identity.js';
import type { CopyOf } from '../../base/settings.js';
import type { chatSettings } from './chat-settings.js';
import { countOpenChats } from './count-chats.js';

/** The queue's side of a chat. Each method is safe to repeat. */
export interface ChatQueue {
  /**
   * Applies triage. The bot does not answer a message that triage has handled.
   * @returns After "not urgent", `heldText` is what the patient was asked about, which the bot answers instead.
   */
  onPatientMessage(
    conversation: Conversation,
    text: string,
  ): Promise<Readonly<{ isHandled: boolean; isEmergency: boolean; heldText?: string | undefined }>>;
  handOver(id: string, known?: BotState['handOver']): Promise<void>;
  /** @returns False if the number is invalid. */
  requestCallback(id: string, number: string, mayCallBack?: boolean): Promise<boolean>;
  endByPatient(conversation: Conversation): Promise<void>;
  judge(text: string): Promise<Verdict>;
  escalate(id: string): Promise<void>;
  /** Passes an emergency message that could open no chat to a person. */
  reportUnopened(id: string, text: string): Promise<void>;
}

export interface PatientChatsParts {
  readonly conversations: Conversations;
  readonly settings: CopyOf<typeof chatSettings>;
  readonly bot: Bot;
  readonly codes: OneTimeCodes;
  readonly queue: ChatQueue;
  /** Returns the path of the rating form, if the conversation gets one. Safe to repeat. */
  readonly offerRating: (conversation: Conversation) => Promise<string | undefined>;
}

type Send = ParamsOf<PublicContract['chatSend']>;

interface Progress {
  readonly conversation: Conversation;
  /** The bot's state as it is stored. */
  readonly encryptedBot: string | null;
  readonly botState: BotState;
  readonly messageCount: number;
  readonly isStored: boolean;
  readonly isAnswered: boolean;
}

const WAIT_MS = 10_000;
/** After this time the token shows nothing, which protects the patient on a shared computer. */
const READABLE_AFTER_END_MS = 3_600_000;
export const ONLY_CHINESE = /^(?!.*[a-z]{4}).*\p{Script=Han}/isu;
const MESSAGES_MAX = 400;
const KEEP_ALL = Number.MAX_SAFE_INTEGER;
/**
 * Anyone can write that it is an emergency. Such messages are never refused, but they too run only a few at a time, so that
 * a flood of them leaves the process time for screen pops and HL7.
 */
const LANES = {
  emergency: { slots: 4, waitMs: Infinity },
  ordinary: { slots: 8, waitMs: 2000 },
} as const;
const NO_CHAT: ChatView = { state: 'new', revision: 0, callback: null, kept: 0, messages: [] };

const PROGRESS = `SELECT ${CONVERSATION_COLUMNS}, bot, COUNT(m.id) AS message_count, SUM(m.id = ?) AS is_stored /* number | null */,
  SUM(m.id = ?) AS is_answered /* number | null */ FROM conversations LEFT JOIN conversation_messages m ON conversation_id = conversations.id
  WHERE conversations.id = ? GROUP BY conversations.id`;

export function conversationIdOf(token: string): string {
  return sha256Of(`chat ${token}`).slice(0, 32);
}

function callbackOf({ callback, phone }: Conversation): Pick<ChatView, 'callback' | 'verifiedNumber'> {
  return callback === 'offered' && phone !== null
    ? { callback, verifiedNumber: maskNumber(phone) }
    : { callback };
}

export class PatientChats {
  /** The conversations whose browser has been connected since this set was last cleared. */
  readonly seen = new Set<string>();
  readonly #context: FeatureContext;
  readonly #parts: PatientChatsParts;
  readonly #sending = new Set<string>();
  readonly #shedder: LoadShedder<keyof typeof LANES>;

  constructor(context: FeatureContext, parts: PatientChatsParts) {
    this.#context = context;
    this.#parts = parts;
    this.#shedder = new LoadShedder(context.clock, LANES);
  }

  /** Handles one message of a conversation at a time, so that parallel requests gain no guesses at a code. */
  async send(request: Send): Promise<SendOutcome> {
    const id = conversationIdOf(request.token);
    if (this.#sending.has(id))
      throw businessErrors.CHAT_UNAVAILABLE({ reason: 'the previous message is being handled' });
    this.#sending.add(id);
    let release: Release | undefined;
    try {
      release = await this.#admit(id, request);
      return await this.#context.attempts.handle(
        `chat ${id} ${request.id}`,
        () => this.#send(id, request),
        () => this.#setAside(id, request),
      );
    } finally {
      release?.();
      this.#sending.delete(id);
    }
  }

  async wait({ token, revision, lastId }: ParamsOf<PublicContract['chatWait']>): Promise<ChatView> {
    const { conversations } = this.#parts;
    const id = conversationIdOf(token);
    let latest: Conversation | undefined;
    // The wait starts before the read, so that no change can fall between them.
    const { changed, cancel } = conversations.waitForChange((one) => {
      if (one.id === id && one.revision !== revision) latest = one;
      return latest !== undefined;
    }, WAIT_MS);
    try {
      const found = await conversations.find(id);
      const endedWallMs = found?.endedWallMs ?? Infinity;
      if (found === undefined || this.#context.clock.wallMs() > endedWallMs + READABLE_AFTER_END_MS)
        return NO_CHAT;
      this.seen.add(id);
      if (found.revision !== revision) return await this.#view(found, lastId);
      await changed;
      if (latest !== undefined || found.state === 'ended') return await this.#view(latest ?? found, lastId);
      // Most waits end without a change, and then the messages need not be read.
      return { state: found.state, revision, ...callbackOf(found), kept: KEEP_ALL, messages: [] };
    } finally {
      cancel();
    }
  }

  async end(token: string): Promise<void> {
    const { conversations, queue } = this.#parts;
    const found = await conversations.find(conversationIdOf(token));
    if (found !== undefined && found.state !== 'ended') await queue.endByPatient(found);
  }

  /** @throws CHAT_BUSY */
  async #admit(id: string, request: Send): Promise<Release> {
    const { client = '' } = request;
    // A message that cannot be judged is treated as an emergency.
    const isUrgent =
      !this.#shedder.hasRoom('ordinary', client) &&
      (await this.#mayBeEmergency(id, request).catch(() => true));
    const release = await this.#shedder.enter(isUrgent ? 'emergency' : 'ordinary', client);
    if (release === undefined) throw businessErrors.CHAT_BUSY();
    return release;
  }

  async #mayBeEmergency(id: string, { text, following }: Send): Promise<boolean> {
    const { conversations, queue } = this.#parts;
    const judge = (written: string): Promise<Verdict> =>
      this.#context.attempts.handle<Verdict>(
        `chatLane ${id} ${written}`,
        () => queue.judge(written),
        () => 'unsure',
      );
    for (const written of following === undefined ? [text] : [text, following])
      if ((await judge(written)) !== 'routine') return true;
    const found = await conversations.find(id);
    return found !== undefined && (found.emergencyWallMs !== null || found.suspicion !== null);
  }

  async #view(conversation: Conversation, lastId: string | undefined): Promise<ChatView> {
    const { id, state, revision } = conversation;
    const { skipped: kept, messages: later } = await this.#parts.conversations.readMessagesAfter(id, lastId);
    const messages = later.map(({ author: _author, ...message }) => message);
    const ratingPath = state === 'ended' ? await this.#parts.offerRating(conversation) : undefined;
    return {
      state,
      revision,
      ...callbackOf(conversation),
      kept,
      messages,
      ...(ratingPath !== undefined && { ratingPath }),
    };
  }

  /** The browser repeats the request until it is answered, so each step is skipped if an earlier attempt has done it. */
  async #send(id: string, request: Send): Promise<SendOutcome> {
    const { conversations, queue } = this.#parts;
    const { dataKey, clock } = this.#context;
    const before = await this.#readProgress(id, request);
    if (before?.isStored !== true) {
      const refusal = await this.#findRefusal(before, request);
      if (refusal !== undefined) return refusal;
      const wallMs = clock.wallMs();
      // An emergency queues the chat in the middle of a check. Only an agent who asks for a date needs to read it.
      const identity =
        before?.conversation.state === 'active' ? undefined : before && findIdentityStep(before.botState);
      const text = maskProof(identity, request.text, wallMs);
      // The widget knows only the browser's language.
      const language = ONLY_CHINESE.test(request.text) ? 'zh' : request.language;
      await conversations.write([
        planOpenConversation(dataKey, { id, channel: 'chat', state: 'bot', language, createdWallMs: wallMs }),
        planAddMessage(dataKey, id, { id: `p-${request.id}`, sender: 'patient', text, wallMs }),
      ]);
    }
    const progress = await this.#readProgress(id, request);
    // The conversation has ended between the check and the write.
    if (progress?.isStored !== true) return 'ended';
    const { isHandled, isEmergency, heldText } = await queue.onPatientMessage(
      progress.conversation,
      request.text,
    );
    const { conversation, botState: state } = progress;
    if (isEmergency && conversation.state === 'bot') {
      const input = { ...request, conversation, state, settings: this.#parts.settings.active.settings };
      // The advice to call 120 must not wait for this.
      this.#parts.bot.leave(input).catch((error: unknown) => {
        this.#context.log.warn({ err: error }, 'cannot record the end of a dialogue');
      });
    } else if (!isHandled && conversation.state === 'bot') {
      const { choice: _choice, ...typed } = request;
      // Held words count as early, so that they confirm no read-back.
      const message =
        heldText === undefined
          ? request
          : { ...typed, text: heldText.slice(0, TEXT_CHARACTERS_MAX), seenId: '' };
      const { handOver } = progress.isAnswered ? state : await this.#answer(progress, message);
      if (handOver !== undefined) await queue.handOver(id, handOver);
    }
    return before === undefined ? 'opened' : 'stored';
  }

  /** Passes a message to a person as an emergency, without any reader seeing it. The sender's limits still apply. */
  async #setAside(id: string, request: Send): Promise<SendOutcome> {
    const { conversations, queue } = this.#parts;
    const { dataKey, clock } = this.#context;
    const found = await conversations.find(id);
    if (found?.state === 'ended') return 'ended';
    if (found === undefined && !request.mayOpen && request.mayOpenForEmergency === false) {
      await queue.reportUnopened(sha256Of(`${request.token} ${request.id}`).slice(0, 32), request.text);
      return 'reported';
    }
    const [{ language }, wallMs] = [request, clock.wallMs()];
    // The message may answer an identity check, and `maskProof` may be what has failed.
    const text = found?.state === 'bot' ? request.text.replaceAll(/\p{N}/gu, '•') : request.text;
    await conversations.write([
      planOpenConversation(dataKey, { id, channel: 'chat', state: 'bot', language, createdWallMs: wallMs }),
      planAddMessage(dataKey, id, { id: `p-${request.id}`, sender: 'patient', text, wallMs }),
    ]);
    await queue.escalate(id);
    return found === undefined ? 'opened' : 'stored';
  }

  async #findRefusal(progress: Progress | undefined, request: Send): Promise<SendOutcome | undefined> {
    const { isEnabled, openChatsMax } = this.#parts.settings.active.settings;
    if (progress?.conversation.state === 'ended') return 'ended';
    if (progress !== undefined) return progress.messageCount >= MESSAGES_MAX ? 'tooLong' : undefined;
    if (!isEnabled) return 'disabled';
    return request.mayOpen && (await countOpenChats(this.#context)) < openChatsMax
      ? undefined
      : this.#findRefusalWhenFull(request);
  }

  /** Other people may have used up the limits, so a message that may be an emergency always reaches a person. */
  async #findRefusalWhenFull({
    token,
    id,
    text,
    mayOpenForEmergency,
  }: Send): Promise<SendOutcome | undefined> {
    const { queue } = this.#parts;
    if ((await queue.judge(text)) === 'routine') return 'full';
    if (mayOpenForEmergency !== false) return undefined;
    await queue.reportUnopened(sha256Of(`${token} ${id}`).slice(0, 32), text);
    return 'reported';
  }

  async #answer({ conversation, botState, encryptedBot }: Progress, request: Send): Promise<BotState> {
    const { conversations, bot, codes, settings } = this.#parts;
    const { dataKey, clock } = this.#context;
    const { id } = conversation;
    const turn = await bot.answer({
      ...request,
      language: conversation.language,
      conversation,
      state: botState,
      settings: settings.active.settings,
    });
    // If both nodes answer from the same state, only the first answer counts, unless the second has written to the HIS.
    const isUnchanged = "state = 'bot' AND bot IS ?";
    const update = (columns: string, ...values: readonly SqlValue[]): Statement => [
      `UPDATE conversations SET ${columns} WHERE id = ? AND ${isUnchanged}`,
      ...values,
      id,
      encryptedBot,
    ];
    const { verified, codeRequest } = turn;
    const patient = verified && [verified.patientRef, ...encryptPhone(dataKey, verified.phone)];
    const reply = {
      ...turn.reply,
      id: replyIdOf(request.id),
      sender: 'bot',
      wallMs: clock.wallMs(),
    } as const;
    await conversations.write([
      planAddMessage(
        dataKey,
        id,
        reply,
        turn.tellsOutcome === true ? undefined : [isUnchanged, encryptedBot],
      ),
      ...(patient ? [update('patient_ref = ?, phone_hash = ?, phone = ?', ...patient)] : []),
      update(
        'bot = ?',
        dataKey.encrypt('conversations.bot', JSON.stringify({ ...turn.state, answeredId: request.id })),
      ),
    ]);
    if (codeRequest !== undefined) codes.send(codeRequest);
    return turn.state;
  }

  async #readProgress(id: string, request: Send): Promise<Progress | undefined> {
    const { store, dataKey } = this.#context;
    const [row] = await store.read([PROGRESS, `p-${request.id}`, replyIdOf(request.id), id]);
    if (row === undefined) return undefined;
    const encryptedBot = row.bot;
    return {
      conversation: readConversation<ConversationRow>(dataKey, row),
      encryptedBot,
      botState:
        encryptedBot === null
          ? IDLE
          : (JSON.parse(dataKey.decrypt('conversations.bot', encryptedBot)) as BotState),
      messageCount: row.message_count,
      isStored: row.is_stored === 1,
      isAnswered: row.is_answered === 1,
    };
  }
}
