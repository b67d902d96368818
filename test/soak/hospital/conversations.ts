/** Patients who chat or send an SMS. The demo's simulated agents answer them. */
import { readMessage } from '#appliance/business/channels/conversations/conversation-rows.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import { ChatClient } from '#ops/tooling/lab/chat/chat-client.js';
import type { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { countBy } from './count.js';
import { SLOW, type Day, type Traffic } from './day.js';

const CHAT_INTERVAL_MS = 20_000;
const SMS_INTERVAL_MS = 30_000;
const MESSAGES = `SELECT conversation_id, sender, sealed FROM conversation_messages
  WHERE sender <> 'system' ORDER BY conversation_id, position`;

export class Conversations implements Traffic {
  readonly name = 'chats and SMS conversations';
  /** The texts of each patient, in order. Each patient's first text is unique. */
  readonly #sent: string[][] = [];
  readonly #day: Day;
  readonly #his: LabHis;
  readonly #url: string;
  #running: Promise<unknown> = Promise.resolve();
  #answeredChats = 0;
  #smsCount = 0;

  /** @param url The sample hospital page. */
  constructor(day: Day, his: LabHis, url: string) {
    this.#day = day;
    this.#his = his;
    this.#url = url;
  }

  start(): void {
    this.#running = Promise.all([
      this.#day.repeat('chat', CHAT_INTERVAL_MS, (index) => this.#chat(index)),
      this.#day.repeat('SMS', SMS_INTERVAL_MS, (index) => this.#sendSms(index)),
    ]);
  }

  count(): number {
    return this.#answeredChats;
  }

  async finish(): Promise<void> {
    await this.#running;
  }

  async check(): Promise<void> {
    const day = this.#day;
    day.expectRate('chats', this.#answeredChats, 2.5);
    day.expectRate('smsReceived', this.#smsCount, 1.5);
    const dataKey = DataKey.parse(day.box.dataKey);
    const messages = (await day.query(MESSAGES)).map(([id, sender, encrypted]) => ({
      id: String(id),
      sender,
      text: readMessage(dataKey, { sealed: encrypted } as TableRow<'conversation_messages'>).text,
    }));
    await day.keep('messages', messages);
    const conversations = (await day.query('SELECT id FROM conversations')).map(([id]) =>
      messages.filter((message) => message.id === id),
    );
    const stored = countBy(conversations, (all) =>
      all.flatMap(({ sender, text }) => (sender === 'patient' ? text : [])).join(' | '),
    );
    const sent = new Set(this.#sent.map((texts) => texts.join(' | ')));
    day.expectNone(
      'patients without exactly one conversation that has each of their messages once',
      [...new Set([...sent, ...stored.keys()])].filter(
        (texts) => !sent.has(texts) || stored.get(texts) !== 1,
      ),
    );
    // The bot and the agents write only in reply.
    day.expectNone(
      'doubled replies',
      conversations.flatMap((all) =>
        all.filter(({ sender }, index) => sender !== 'patient' && all[index - 1]?.sender === sender),
      ),
    );
  }

  /** Repeats each request until it is answered, as the widget does. */
  async #chat(index: number): Promise<void> {
    // Each patient has an address of its own, because the listener limits each address.
    const client = new ChatClient(this.#url, `198.18.${String(index >> 8)}.${String(index & 255)}`);
    const texts: string[] = [];
    this.#sent.push(texts);
    const send = async (text: string, choice?: string): Promise<void> => {
      const id = `message-${String(texts.push(text))}`;
      const outcome = await waitFor('the message is sent', () => client.send(text, choice, id), SLOW);
      if (outcome !== 'opened' && outcome !== 'stored') throw new Error(`the outcome is ${outcome}`);
    };
    const isAnswered = async () => {
      const { state } = await client.wait();
      return client.messages.some(({ sender }) => sender === 'agent') || notYet(state);
    };
    await send(`门诊几点上班？（${String(index)}）`);
    await send('转人工', 'agent');
    await waitFor('an agent answers', isAnswered, { ...SLOW, deadlineMs: 150_000 });
    await waitFor('the chat has ended', async () => (await client.wait()).state === 'ended', SLOW);
    this.#answeredChats += 1;
  }

  async #sendSms(index: number): Promise<void> {
    const text = `请问停车场从哪个门进？（${String(index)}）`;
    this.#sent.push([text]);
    await this.#his.ask('smsReply', { from: String(13_600_000_000 + index), text });
    this.#smsCount += 1;
  }
}
