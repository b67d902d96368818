/**
 * Measures `chatDeliveryMs` between a patient at node A's public listener and an agent at node B's panel, in both
 * directions. The other open chats wait for changes, as browsers do, and each asks the bot a question every 40 s.
 */
import { randomUUID } from 'node:crypto';
import { once, setMaxListeners } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { text as readText } from 'node:stream/consumers';
import type { Box } from '#ops/lab/box.js';
import { ChatClient } from '#ops/lab/chat/chat-client.js';
import { LabChat } from '#ops/lab/chat/lab-chat.js';
import { linkDemoAgent } from '#ops/lab/demo-login.js';
import { seedDemo } from '#ops/lab/demo/lab-demo.js';
import { PanelForwarder } from '#ops/lab/panel/panel-forwarder.js';
import { panelSocketOf } from '#ops/lab/state-folder.js';
import type { UaFarm } from '#ops/lab/ua-farm.js';
import { staffSeats, withBenchBox } from '#test/support/box/bench-box.js';
import { largeHospital } from '#test/support/box/large-hospital.js';
import { clock, RELAXED_TIMERS, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { waitFor } from '#test/support/wait.js';
import type { BenchContext } from '../frame.js';

const OPEN_CHATS = 200;
const OPENED_AT_ONCE = 20;
/** How long the server holds a wait without a change. */
const WAIT_MS = 10_000;
const QUESTION_EVERY_MS = 40_000;
const SECONDS = { full: 90, quick: 12 };
/** Keeps the measured patient within the listener's limit of one message a second. */
const PAUSE_MS = 500;
const SLOW = { deadlineMs: 40_000, intervalMs: 500 };

/** Makes the requests of an agent's workspace. */
class AgentPage {
  readonly #socketPath: string;
  readonly #agent = new Agent({ keepAlive: true, rejectUnauthorized: false });
  #cookie = '';
  #version = '';

  constructor(socketPath: string) {
    this.#socketPath = socketPath;
  }

  async ask(path: string, body?: object): Promise<string> {
    const sent = request({
      socketPath: this.#socketPath,
      agent: this.#agent,
      path: `/api/${path}`,
      method: body === undefined ? 'GET' : 'POST',
      headers: {
        cookie: this.#cookie,
        'x-wardline': '1',
        ...(body && { 'content-type': 'application/json' }),
      },
    }).end(body && JSON.stringify(body));
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    const text = await readText(response);
    if (response.statusCode !== 200) throw new Error(`${path}: ${text}`);
    this.#cookie =
      response.headers['set-cookie']?.map((cookie) => cookie.split(';')[0]).join('; ') ?? this.#cookie;
    return text;
  }

  /** Waits for a change of the inbox, and returns the ID of the agent's conversation. */
  async waitForChange(): Promise<string | undefined> {
    const text = await this.ask(this.#version === '' ? 'inbox' : `inbox?version=${this.#version}`);
    const inbox = JSON.parse(text) as { version: string; conversations: { conversationId: string }[] };
    this.#version = inbox.version;
    return inbox.conversations[0]?.conversationId;
  }
}

async function openChats(url: string): Promise<readonly ChatClient[]> {
  const clients = Array.from(
    { length: OPEN_CHATS },
    (_, index) => new ChatClient(url, `198.18.0.${index + 1}`),
  );
  const open = (client: ChatClient): Promise<unknown> =>
    waitFor(
      'a chat is open',
      async () =>
        ['opened', 'stored'].includes(await client.send('门诊几点上班', undefined, 'first').catch(String)),
      SLOW,
    );
  for (let from = 0; from < OPEN_CHATS; from += OPENED_AT_ONCE)
    await Promise.all(clients.slice(from, from + OPENED_AT_ONCE).map(open));
  return clients;
}

function keepChatting(clients: readonly ChatClient[], stop: AbortSignal): Promise<unknown> {
  const follow = async (client: ChatClient, index: number): Promise<void> => {
    // Real browsers do not wait in step.
    await clock.sleep((index / clients.length) * WAIT_MS, stop);
    while (!stop.aborted) await client.wait(stop).catch(() => clock.sleep(500));
  };
  const ask = async (client: ChatClient, index: number): Promise<void> => {
    await clock.sleep((index / clients.length) * QUESTION_EVERY_MS, stop);
    for (;;) await Promise.all([client.send('怎么退号').catch(String), clock.sleep(QUESTION_EVERY_MS, stop)]);
  };
  return Promise.allSettled([...clients.map(follow), ...clients.map(ask)]);
}

async function exchange(
  context: BenchContext,
  patient: ChatClient,
  page: AgentPage,
  id: string,
): Promise<void> {
  const time = async (
    send: (text: string) => Promise<unknown>,
    receive: (text: string) => Promise<boolean>,
  ) => {
    const text = `message ${randomUUID()}`;
    const deliver = async (): Promise<number> => {
      while (!(await receive(text))) context.signal.throwIfAborted();
      return clock.monotonicMs();
    };
    const delivered = deliver();
    delivered.catch(() => undefined);
    // The receiver catches up and is waiting again before the message is sent.
    await clock.sleep(PAUSE_MS);
    const startMs = clock.monotonicMs();
    await send(text);
    context.add('chatDeliveryMs', (await delivered) - startMs);
  };
  const endMs = clock.monotonicMs() + 1000 * (context.quick ? SECONDS.quick : SECONDS.full);
  while (clock.monotonicMs() < endMs && !context.signal.aborted) {
    await time(
      (text) => patient.send(text),
      async (text) =>
        page.waitForChange().then(async () => (await page.ask(`conversations/${id}`)).includes(text)),
    );
    await time(
      (text) => page.ask(`conversations/${id}/messages`, { messageId: randomUUID(), text }),
      async (text) => (await patient.wait()).messages.some((message) => message.text === text),
    );
  }
}

export async function measureChatDelivery(context: BenchContext, box: Box, phones: UaFarm): Promise<void> {
  const chat = new LabChat(box, clock);
  const socket = panelSocketOf(box.plan.boxId);
  const forwarder = new PanelForwarder({
    hubNamespace: box.plan.hub.namespace,
    hub: { socket, addresses: [SERVICE_ADDRESSES.b], port: box.site.ports.panel },
    listen: [],
    nodeProgram: process.execPath,
    clock,
  });
  const stop = new AbortController();
  setMaxListeners(0, stop.signal);
  try {
    await waitFor(
      'the store is ready',
      () => box.requestBusiness('a', 'chatSettings').catch(() => undefined),
      SLOW,
    );
    const [url] = await Promise.all([chat.start(), forwarder.open(), staffSeats(phones, 1)]);
    const page = new AgentPage(socket);
    await waitFor(
      'the agent logs in',
      () => page.ask('session/demo', { role: 'agent' }).catch(() => undefined),
      SLOW,
    );
    await seedDemo(box, ['articles']);
    await waitFor(
      'the bot has articles',
      async () => (await box.requestBusiness('a', 'chatCounts')).publicArticles > 0,
      SLOW,
    );
    const [patient, ...others] = await openChats(url);
    if (patient === undefined) return;
    context.log(`${(await box.requestBusiness('a', 'chatCounts')).openChats} chats are open`);
    const load = keepChatting(others, stop.signal);
    // Each of the other chats now opens a TLS connection, which is not part of the measurement.
    await clock.sleep(WAIT_MS + 2000);
    await patient.send('转人工', 'agent');
    await exchange(
      context,
      patient,
      page,
      await waitFor('the agent has the chat', () => page.waitForChange(), SLOW),
    );
    stop.abort();
    await load;
  } finally {
    stop.abort();
    await Promise.all([chat.stop(), forwarder.close()]);
  }
}

/** Runs a lab site that has the public listener and one agent with a demo login. */
export async function withChatSite(use: (box: Box, phones: UaFarm) => Promise<void>): Promise<void> {
  const { routing, telephony: staffed } = largeHospital(2, 1);
  // The only staffed seat would otherwise be reserved for emergencies.
  const telephony = { ...staffed, dispatch: { ...staffed.dispatch, reserve: 0 } };
  await withBenchBox({ routing, telephony: linkDemoAgent(telephony) }, use, {
    hasDemoLogin: true,
    hasPublicListener: true,
    site: RELAXED_TIMERS,
  });
}
