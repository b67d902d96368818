/** Web chat: the public listener's methods, the settings, and the upkeep of conversations (docs/developer/chat.md). */
import { DAY_MS } from '#cluster/base/durations.js';
import type { BusinessStatus } from '#cluster/contracts/business.js';
import type { ChatContract, ChatStatus, PublicContract } from '#cluster/contracts/chat.js';
import type { Handlers } from '#cluster/base/contract.js';
import { planEndConversation } from '#cluster/conversations/conversation-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { ChatSettings } from '#firmware-config/schema/chat.js';
import type { Feature, FeatureContext } from '../../base/feature.js';
import { businessErrors } from '../../errors.js';
import type { SelfService } from '../../patients/his/self-service/self-service.js';
import type { OneTimeCodes } from '../sms/one-time-codes.js';
import { Bot } from './bot.js';
import { ChatSettingsStore } from './chat-settings.js';
import { conversationIdOf, PatientChats, type PatientChatsParts } from './patient-chats.js';
import { PublicArticles } from './public-articles.js';

interface Parts extends Pick<PatientChatsParts, 'conversations' | 'queue' | 'offerRating'> {
  readonly codes: OneTimeCodes;
  readonly selfService: SelfService;
}

const UPKEEP_INTERVAL_MS = 30_000;
const LISTENER_SILENT_MS = 30_000;
const BOT_IDLE_MS = 30 * 60_000;
const DONE = { done: true } as const;

const UNCHANGED = 'SELECT id FROM conversations WHERE state = ? AND changed_wall_ms < ? LIMIT 200';
const LISTED = 'id IN (SELECT value FROM json_each(?))';

export class ChatFeature implements Feature {
  readonly #context: FeatureContext;
  readonly #parts: Parts;
  readonly #settings: ChatSettingsStore;
  readonly #articles: PublicArticles;
  readonly #bot: Bot;
  readonly #chats: PatientChats;
  #upkeepWallMs = -Infinity;
  #listenerMs: number;
  #refused = 0;

  constructor(context: FeatureContext, parts: Parts) {
    const { conversations, queue, offerRating, codes, selfService } = parts;
    const settings = new ChatSettingsStore(context.store.configVersions);
    const articles = new PublicArticles(context);
    const bot = new Bot(context, { articles, codes, selfService });
    this.#context = context;
    this.#parts = parts;
    this.#settings = settings;
    this.#articles = articles;
    this.#bot = bot;
    this.#chats = new PatientChats(context, { conversations, queue, offerRating, settings, bot, codes });
    this.#listenerMs = context.clock.monotonicMs();
  }

  get status(): ChatStatus {
    const isListening = this.#context.clock.monotonicMs() - this.#listenerMs < LISTENER_SILENT_MS;
    return { isListening, refused: this.#refused };
  }

  get alarms(): BusinessStatus['alarms'] {
    const isMissed = this.#settings.settings.isEnabled && !this.status.isListening;
    return isMissed ? [{ code: 'publicListenerDown', detail: '' }] : [];
  }

  get panel(): Handlers<ChatContract> {
    const store = this.#settings;
    return {
      chatSettings: async () => {
        await store.readAtLeader();
        return { version: store.version, settings: store.settings };
      },
      putChatSettings: ({ settings, version, by }) =>
        store.put(settings as ChatSettings, version, by).then(() => DONE),
      chatCounts: async () => ({
        openChats: await this.#chats.countOpen(),
        publicArticles: await this.#articles.count(),
      }),
    };
  }

  get publicMethods(): Omit<Handlers<PublicContract>, 'consentPage' | 'surveyPage'> {
    return {
      publicSettings: async ({ refused }) => {
        this.#listenerMs = this.#context.clock.monotonicMs();
        this.#refused += refused;
        await this.#settings.poll();
        const { settings } = this.#settings;
        const { isEnabled, title, colour, publicUrl, allowedOrigins, trustedProxies } = settings;
        const greeting = { zh: this.#bot.greet(settings, 'zh'), en: this.#bot.greet(settings, 'en') };
        return {
          allowedOrigins: publicUrl === undefined ? allowedOrigins : [publicUrl, ...allowedOrigins],
          trustedProxies,
          widget: { isEnabled, title, colour, greeting },
        };
      },
      chatSend: async (request) => ({ outcome: await this.#getChats().send(request) }),
      chatWait: (request) => this.#getChats().wait(request),
      chatEnd: async ({ token }) => {
        await this.#getChats().end(token);
        return DONE;
      },
      chatCallback: async ({ token, number }) => {
        this.#getChats();
        return { isValid: await this.#parts.queue.requestCallback(conversationIdOf(token), number) };
      },
    };
  }

  async tick(): Promise<void> {
    const { isServing, clock } = this.#context;
    await this.#settings.poll();
    const nowWallMs = Math.floor(clock.wallMs());
    if (!isServing() || Math.abs(nowWallMs - this.#upkeepWallMs) < UPKEEP_INTERVAL_MS) return;
    this.#upkeepWallMs = nowWallMs;
    const statements = [...(await this.#planIdle(nowWallMs)), ...(await this.#planExpired(nowWallMs))];
    const { seen } = this.#chats;
    if (seen.size > 0)
      statements.push([
        `UPDATE conversations SET seen_wall_ms = ? WHERE ${LISTED}`,
        nowWallMs,
        JSON.stringify([...seen]),
      ]);
    seen.clear();
    if (statements.length > 0) await this.#parts.conversations.write(statements);
  }

  stop(): Promise<void> {
    return Promise.resolve();
  }

  /** @throws CHAT_UNAVAILABLE */
  #getChats(): PatientChats {
    if (!this.#context.isServing())
      throw businessErrors.CHAT_UNAVAILABLE({ reason: 'this node is not serving' });
    return this.#chats;
  }

  async #findUnchanged(state: 'bot' | 'ended', sinceWallMs: number): Promise<readonly string[]> {
    return (await this.#context.store.readReplica([UNCHANGED, state, sinceWallMs])).map((row) =>
      String(row['id']),
    );
  }

  async #planIdle(nowWallMs: number): Promise<readonly Statement[]> {
    const sinceWallMs = nowWallMs - BOT_IDLE_MS;
    const isIdle: Statement = ["state = 'bot' AND changed_wall_ms < ?", sinceWallMs];
    return (await this.#findUnchanged('bot', sinceWallMs)).flatMap((id) =>
      planEndConversation(this.#context.dataKey, id, 'timeout', nowWallMs, isIdle),
    );
  }

  async #planExpired(nowWallMs: number): Promise<readonly Statement[]> {
    const find = (): Promise<readonly string[]> =>
      this.#findUnchanged('ended', nowWallMs - this.#settings.settings.retentionDays * DAY_MS);
    if ((await find()).length === 0) return [];
    // A replica that is behind may lack a change to a longer period.
    await this.#settings.readAtLeader();
    return [[`DELETE FROM conversations WHERE ${LISTED}`, JSON.stringify(await find())]];
  }
}
