/**
 * Simulates the agents' workspaces, the chatting patients and the HL7 feed, on the hospital's LAN. Its argument is
 * `UsersOptions` as JSON. Once every chat has an agent, it sends its parent how long each has waited. It then gets the duration of the
 * measurement in milliseconds, starts the traffic, measures after `RAMP_MS`, and answers with the samples.
 */
import { randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { RealClock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { ChatView } from '#cluster/contracts/chat.js';
import { HL7_PORTS } from '#cluster/schema/hl7-ports.js';
import { DemoFeed } from '#ops/tooling/lab/his/demo-feed.js';
import { clinicalMessages, registration } from '#ops/tooling/lab/his/demo-messages.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { CHATS, FIRST_FED_PATIENT, HL7_PER_SECOND, RAMP_MS } from './plan.js';
import { Samples } from './samples.js';
import type { UsersOptions } from './users.js';
import { WebClient } from './web-client.js';
import { WorkspaceSession } from './workspace-session.js';

/** The patient and the agent take turns. */
const CHAT_TURN_MS = 10_000;
const RETRY_MS = 1000;
const START_STEP_MS = 40;

const { agents, addresses, ports, timeZone, listMs } = JSON.parse(process.argv[2] ?? '') as UsersOptions;
const clock = new RealClock();
const samples = new Samples(clock);
const assignmentsMs: number[] = [];
/** Each emits an event that is named by the text of a message that has arrived. */
const [atAgent, atPatient] = [new EventEmitter().setMaxListeners(0), new EventEmitter().setMaxListeners(0)];
const originOf = (index: number, port: number): string =>
  `https://${addresses[index % addresses.length] ?? ''}:${String(port)}`;

let written = 0;

/**
 * Numbers a text with Greek letters. Digits or random letters can read as a symptom, such as 120, and a chat whose patient
 * does not answer the question about urgency reaches an agent only after a minute.
 */
function uniqueText(text: string): string {
  written += 1;
  return `${text} ${String(written).replaceAll(/\d/g, (digit) => 'αβγδεζηθικ'.charAt(Number(digit)))}`;
}

async function followChat(client: WebClient, token: string): Promise<never> {
  let lastId: string | undefined;
  for (let revision = 0; ;) {
    const view = await client.ask<ChatView>('POST', '/chat/wait', { token, revision, lastId });
    ({ revision } = view);
    lastId = view.messages.at(-1)?.id ?? lastId;
    for (const { text } of view.messages) atPatient.emit(text);
  }
}

/** Resolves once an agent has the chat, to a function that sends its next message. */
async function openChat(index: number): Promise<() => void> {
  const client = new WebClient(
    originOf(index, ports.public),
    {
      'x-forwarded-for': `198.18.0.${String(index + 1)}`,
    },
    samples,
    clock,
  );
  const token = randomUUID();
  const send = (fields: object): Promise<{ readonly outcome: string }> =>
    client.ask('POST', '/chat/send', { token, language: 'zh', ...fields });
  const first = { id: 'first', text: uniqueText('转人工'), choice: 'agent' };
  const startMs = clock.monotonicMs();
  const assigned = once(atAgent, first.text) as Promise<[WorkspaceSession, string]>;
  // The node may not have the chat settings yet. The request is safe to repeat.
  while (!['opened', 'stored'].includes(await send(first).then(({ outcome }) => outcome, String)))
    await clock.sleep(RETRY_MS);
  const [session, conversationId] = await assigned;
  assignmentsMs.push(clock.monotonicMs() - startMs);
  every(RETRY_MS, { clock, startsNow: true }, () =>
    followChat(client, token).catch((error: unknown) =>
      samples.fail('chatDeliveryMs', 'POST /chat/wait', error),
    ),
  );

  let turn = index;
  return () => {
    const id = randomUUID();
    const text = uniqueText('请问周末可以停车吗');
    turn += 1;
    if (turn % 2 === 0) {
      const arrived = once(atAgent, text);
      void samples.time(
        'chatDeliveryMs',
        'to the agent',
        Promise.race([arrived, send({ id, text }).then(() => arrived)]),
      );
    } else {
      void samples.time('chatDeliveryMs', 'to the patient', once(atPatient, text));
      void session.ask(
        'POST /api/conversations/:conversationId/messages',
        { conversationId },
        { messageId: id, text },
      );
    }
  };
}

/** Sends registrations, results and prescriptions on one connection. A slow acknowledgement does not lower the rate. */
async function feedHl7(): Promise<never> {
  const feed = new DemoFeed(
    addresses.map((host) => ({ host, port: HL7_PORTS.min })),
    clock,
    new AbortController().signal,
  );
  const timestamps = new Timestamps(timeZone);
  let dueMs = clock.monotonicMs();
  for (let index = FIRST_FED_PATIENT; ; index += 1) {
    const [patient, now] = [demoPatient(index), timestamps.format(clock.wallMs())];
    for (const { type, body } of [
      registration(patient, now),
      ...clinicalMessages(patient, clock.wallMs(), timestamps),
    ]) {
      dueMs += 1000 / HL7_PER_SECOND;
      await clock.sleep(Math.max(0, dueMs - clock.monotonicMs()));
      const header = `MSH|^~\\&|DEMO-HIS||WARDLINE||${now}||${type.join('^')}|${dueMs.toFixed(0)}|P|2.5.1\r`;
      const accepted = feed.send(header + body).then(({ code, text }) => {
        if (code !== 'AA') throw new Error(`${code} ${text}`);
      });
      void samples.time('hl7AckMs', type[0] ?? '', accepted);
    }
  }
}

for (const [index, { agentId, token }] of agents.entries()) {
  const session: WorkspaceSession = new WorkspaceSession({
    agentId,
    client: new WebClient(
      originOf(index, ports.panel),
      {
        cookie: `__Host-wardline=${token}`,
        'x-wardline': '1',
      },
      samples,
      clock,
    ),
    listMs,
    samples,
    clock,
    onMessage: (text, conversationId) => atAgent.emit(text, session, conversationId),
  });
  session.start(index / agents.length);
  await clock.sleep(START_STEP_MS);
}
const chats = await Promise.all(Array.from({ length: CHATS }, (_, index) => openChat(index)));
process.send?.(assignmentsMs);
// oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- the process is an EventEmitter
const [measuredMs] = (await once(process, 'message')) as [number];
for (const [index, takeTurn] of chats.entries())
  clock.schedule((index / CHATS) * CHAT_TURN_MS, () => void setInterval(takeTurn, CHAT_TURN_MS));
void feedHl7();
await clock.sleep(RAMP_MS);
samples.start();
await clock.sleep(measuredMs);
process.send?.(await samples.finish());
