/** Simulated patients who use the sample page's web chat, or send an SMS. A failure ends only that patient's visit. */
import type { Clock } from '#cluster/base/clock.js';
import type { Rng } from '#cluster/base/rng.js';
import { ChatClient } from '../chat/chat-client.js';
import type { LabHis } from '../his/lab-his.js';

interface TextTrafficOptions {
  /** The sample page. Without it there are no chats. */
  readonly url: string | undefined;
  readonly his: LabHis;
  readonly clock: Clock;
  readonly rng: Rng;
}

/** What a patient asks the bot, and then the agent. Without the second text, the bot's answer is enough. */
const CHATS: readonly (readonly [toBot: string, toAgent?: string])[] = [
  ['门诊几点上班？', '周末也可以做抽血检查吗？'],
  ['怎么退号？'],
  ['我的化验单出来了吗？', '可以让家属代取吗？'],
  ['孩子发烧两天了，该挂什么科？', '现在过去还来得及吗？'],
  ['医保报销要带什么材料？', '外地的医保可以直接结算吗？'],
];
const TEXTS = ['明天的检查能改到下午吗？', '请问停车场从哪个门进？', '这个药饭前吃还是饭后吃？'];

const FIRST_MS = 10_000;
const CHAT_INTERVAL_MS = 60_000;
const SMS_INTERVAL_MS = 300_000;
const TYPING_MS = 5000;
/** A patient leaves after this long without a reply. */
const PATIENCE_MS = 120_000;
/** These are simulated callers too, so their history has calls. */
const SMS_SENDERS = ['13900000002', '13900000003', '13900000004'];

export class TextTraffic {
  readonly #options: TextTrafficOptions;
  readonly #stop = new AbortController();

  constructor(options: TextTrafficOptions) {
    this.#options = options;
  }

  start(): void {
    const { url, his, rng } = this.#options;
    if (url !== undefined) void this.#repeat(FIRST_MS, CHAT_INTERVAL_MS, (visit) => this.#chat(url, visit));
    // The demo starts with one SMS already.
    void this.#repeat(SMS_INTERVAL_MS, SMS_INTERVAL_MS, () =>
      his.ask('smsReply', { from: rng.pick(SMS_SENDERS), text: rng.pick(TEXTS) }),
    );
  }

  stop(): void {
    this.#stop.abort();
  }

  async #repeat(
    firstMs: number,
    intervalMs: number,
    visit: (count: number) => Promise<unknown>,
  ): Promise<void> {
    for (let count = 0; ; count += 1) {
      await this.#pause(count === 0 ? firstMs : intervalMs).catch(() => undefined);
      if (this.#stop.signal.aborted) return;
      // The lab's faults make visits fail, and the status table shows the cause.
      visit(count).catch(() => undefined);
    }
  }

  #pause(ms: number): Promise<void> {
    return this.#options.clock.sleep(ms, this.#stop.signal);
  }

  async #chat(url: string, visit: number): Promise<void> {
    const [toBot = '', toAgent] = CHATS[visit % CHATS.length] ?? [];
    // Each patient has an address of TEST-NET-2 (RFC 5737), because the listener limits each address.
    const client = new ChatClient(url, `198.51.100.${String(1 + (visit % 250))}`);
    await client.send(toBot);
    await this.#pause(TYPING_MS);
    if (toAgent !== undefined) {
      await client.send('转人工', 'agent');
      await this.#pause(TYPING_MS);
      await client.send(toAgent);
      if (await this.#waitForAgent(client)) {
        await this.#pause(TYPING_MS);
        await client.send('好的，谢谢');
      }
    }
    await client.end();
  }

  /** Returns true once the agent has replied, unless the agent has also ended the chat. */
  async #waitForAgent(client: ChatClient): Promise<boolean> {
    const { clock } = this.#options;
    const untilMs = clock.monotonicMs() + PATIENCE_MS;
    while (clock.monotonicMs() < untilMs && (await client.wait(this.#stop.signal)).state !== 'ended')
      if (client.messages.some(({ sender }) => sender === 'agent')) return true;
    return false;
  }
}
