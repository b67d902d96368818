/**
 * Measures what patients notice of five attacks at once: costly SMS replies to reminders, a flood of callbacks with a wrong
 * token, hostile HIS answers, guessed chat codes, and guessed dates of birth. It needs no lab. Both nodes' business features,
 * their public listeners and the attackers share this process and a real rqlited, so the stall is an upper bound for one
 * node's. The panel, which takes the callbacks, has its own process.
 */
import { fork } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { readChatSettings, saveChatSettings } from '#appliance/business/channels/chat/index.js';
import {
  addCallbackToken,
  readSmsSettings,
  saveSmsSettings,
} from '#appliance/business/channels/sms/index.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import type { HisAdapter, HisEvent } from '#appliance/business/patients/connectors/his-adapter.js';
import { ChatClient } from '#ops/tooling/lab/chat/chat-client.js';
import { CampaignScene, HOUR_MS } from '#test/support/business/campaign-scene.js';
import { serveChat } from '#test/support/business/chat-scene.js';
import { APPOINTMENT } from '#test/support/business/his-scene.js';
import { warmUpAssistant } from '#test/support/business/warm-up.js';
import {
  createContext,
  createExchange,
  outcomeOf,
  serveHttp,
  type Received,
} from '#test/support/business/web-adapters.js';
import { HOSTILE_ANSWERS } from '#test/support/his/hostile-answers.js';
import type { TestContext } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { dataKeyFile } from '#test/support/store/test-data-key.js';
import { waitFor } from '#test/support/wait.js';
import type { Metrics } from './figures.js';
import { withCleanUp, type BenchContext } from './frame.js';

export const name = 'abuse';
export const metrics: Metrics = {
  emergencyTextMs: {
    unit: 'ms',
    help: 'time from an emergency SMS, reported behind two costly replies and 300 wrong tokens, until the gateway has the advice to call 120',
  },
  eventLoopStallMs: { unit: 'ms', help: 'longest delay of the event loop in a trial' },
  honestRefused: {
    unit: 'patients',
    help: 'identity checks by chat or phone that failed for the owners of attacked numbers, in the whole run',
  },
};
/** A trial has one emergency and one honest patient, and lasts at least a second. */
export const trials = { full: 100, quick: 20 };

const HOST = '127.0.0.1';
const VICTIMS = 100;
/** So many requests with a wrong token arrive at once, ahead of each emergency. */
const FLOOD_REQUESTS = 300;
const ATTACKING_ADDRESSES = 4;
/** The public listener allows an address one write a second, after a burst of 40. */
const WRITE_PAUSE_MS = 1000;
/** So many honest patients share each address, which may write only that much. */
const PATIENTS_PER_ADDRESS = 8;
const COSTLY_REPLY = `${'谢谢你好'.repeat(24)}了`;
const HIS_DEADLINE_MS = 3000;
const BIRTH_DATE = '19800517';
const WAIT = { deadlineMs: 10_000, intervalMs: 5 };

const numberOf = (index: number): string => String(13_911_110_000 + index);

/** An HTTP gateway whose callbacks have the address of the attacker's, as behind a proxy. */
interface Gateway {
  readonly received: readonly Received[];
  readonly callbackUrl: string;
  /** The attacker's connections to the panel. */
  readonly sockets: readonly Socket[];
}

async function openGateway(t: TestContext, scene: CampaignScene, storePort: number): Promise<Gateway> {
  const { a } = scene.site;
  const { url, received } = await serveHttp(t, () => ({}));
  const { settings, version } = await readSmsSettings(a.admin);
  const gateway = { kind: 'http' as const, url: `${url}/?to={number}&text={text}`, callbackSources: [HOST] };
  await saveSmsSettings(a.admin, { settings: { ...settings, gateway }, version, by: 'bench' });
  const token = await addCallbackToken(a.admin, 'bench');
  await scene.tick();
  const business = await serveHttp(t, async ({ url: { pathname }, body }) => {
    const params = JSON.parse(String(body)) as Record<string, unknown>;
    return { body: JSON.stringify(await a.business.panelMethods[pathname.slice(1)]!(params)) };
  });
  const panel = fork(new URL('abuse-panel-main.js', import.meta.url));
  t.defer(() => void panel.kill());
  panel.send({ storePort, dataKeyFile, businessUrl: business.url });
  const [port] = (await once(panel, 'message', { signal: AbortSignal.timeout(60_000) })) as [string];
  const sockets = Array.from({ length: FLOOD_REQUESTS }, () => connect(Number(port), HOST));
  t.defer(() => {
    for (const socket of sockets) socket.destroy();
  });
  const opened = { received, callbackUrl: `http://${HOST}:${port}/api/sms/callback?token=${token}`, sockets };
  // The panel compiles a route at its first request.
  await flood(opened);
  return opened;
}

/** Writes to bare sockets, because an HTTP client would stall this process more than the product does. */
async function flood({ sockets }: Gateway): Promise<void> {
  const refusals = sockets.map(async (socket) => {
    socket.write(
      `POST /api/sms/callback?token=${randomUUID()} HTTP/1.1\r\nhost: panel\r\ncontent-length: 0\r\n\r\n`,
    );
    const response = String(await once(socket, 'data'));
    if (!response.includes('SMS_NOT_FOUND')) throw new Error(`a wrong token got ${response}`);
  });
  await Promise.all(refusals);
}

class AttackedSite {
  readonly #scene: CampaignScene;
  readonly #gateway: Gateway;
  readonly #urls: readonly string[];
  readonly #victims: number;
  readonly requests = { accepted: 0, refused: 0 };

  /** The victims come first. Each trial has two further patients, because only a first reply is read as an answer. */
  static async open(t: TestContext, trialCount: number): Promise<AttackedSite> {
    warmUpAssistant();
    const store = await startRqlited(t);
    const scene = await CampaignScene.open(t, store.client);
    const { a, b } = scene.site;
    const victims = Math.max(VICTIMS, trialCount);
    const reminded = 2 * trialCount;
    scene.site.his.appointments = [];
    scene.skipTo(14);
    const events = Array.from({ length: victims + reminded }, (_, index): readonly HisEvent[] => {
      const patient = { id: `P${index}`, birthDate: '1980-05-17', phones: [numberOf(index)] };
      const appointment = { ...APPOINTMENT, id: `A${index}`, startWallMs: scene.nowWallMs + 18 * HOUR_MS };
      const booked = { kind: 'appointment', patientId: patient.id, appointment } as const;
      return [{ kind: 'patient', patient }, ...(index < victims ? [] : [booked])];
    });
    await Promise.all(events.map((one) => scene.site.queue(scene.nowWallMs, ...one)));
    await scene.site.indexMessages();
    await scene.start({ asksAnswer: true, smsText: '您预约了{date} {time}的门诊。退订回TD' });
    const { settings, version } = await readChatSettings(a.admin);
    const chat = {
      isEnabled: true,
      publicUrl: 'https://chat.hospital.example',
      trustedProxies: ['127.0.0.1'],
    };
    await saveChatSettings(a.admin, { settings: { ...settings, ...chat }, version, by: 'bench' });
    for (const node of [a, b]) {
      node.changes.start(node.clock);
      await node.business.start();
    }
    const isReminded = () => scene.centre.smsReceived().length >= reminded && scene.centre.hasDeliveredAll;
    await waitFor('the reminders are delivered', isReminded, { deadlineMs: 120_000 });
    const gateway = await openGateway(t, scene, store.port);
    return new AttackedSite(scene, gateway, [await serveChat(t, a), await serveChat(t, b)], victims);
  }

  private constructor(scene: CampaignScene, gateway: Gateway, urls: readonly string[], victims: number) {
    this.#scene = scene;
    this.#gateway = gateway;
    this.#urls = urls;
    this.#victims = victims;
  }

  /** Asks for one victim's code after another and guesses it three times, as fast as the listener allows. */
  async requestCodes(attacker: number, signal: AbortSignal): Promise<void> {
    const open = () => new ChatClient(this.#urls[attacker % 2]!, `198.51.100.${attacker}`);
    let client = open();
    const say = async (text: string, choice?: string): Promise<void> => {
      while (!signal.aborted && (await client.send(text, choice).catch(() => undefined)) === undefined)
        await sleep(WRITE_PAUSE_MS);
    };
    for (let index = 0; !signal.aborted; index += 1) {
      // A chat has a limited length.
      if (index % 25 === 0) {
        client = open();
        await say('查询我的预约');
      }
      await say(numberOf(index % this.#victims));
      await client.wait(signal).catch(() => undefined);
      const isAccepted = client.messages.at(-1)?.input === 'digits';
      this.requests[isAccepted ? 'accepted' : 'refused'] += 1;
      if (isAccepted) for (const code of ['000001', '000002', '000003']) await say(code);
    }
  }

  async measureEmergency(trial: number): Promise<number> {
    for (const offset of [0, 1])
      await this.#reply(numberOf(this.#victims + 2 * trial + offset), COSTLY_REPLY);
    const flooded = flood(this.#gateway);
    const [from, startMs] = [String(13_722_220_000 + trial), performance.now()];
    await this.#reply(from, '我爸胸痛，喘不上气');
    const hasAdvice = () => this.#readSms(from).some((text) => text.includes('120'));
    await waitFor('the advice arrives', hasAdvice, { ...WAIT, deadlineMs: 120_000 });
    const elapsedMs = performance.now() - startMs;
    await flooded;
    return elapsedMs;
  }

  /** Gives six wrong dates for the victim, in every second trial with a forged caller ID. Then the owner calls and chats. */
  async listRefusals(victim: number): Promise<readonly string[]> {
    const number = numberOf(victim);
    const guesser = victim % 2 === 0 ? number : String(13_633_330_000 + victim);
    for (let guess = 1; guess <= 6; guess += 1)
      await this.#identify(randomUUID(), number, guesser, `1990010${guess}`);
    const passed = await Promise.allSettled([this.#call(number), this.#chat(victim)]);
    return passed.flatMap((one, index) => {
      const channel = index === 0 ? 'phone' : 'chat';
      if (one.status === 'rejected') return `${channel}: ${String(one.reason)}`;
      return one.value ? [] : `${channel}: the identity check failed`;
    });
  }

  async #reply(from: string, text: string): Promise<void> {
    const body = JSON.stringify({ id: randomUUID(), from, text });
    const response = await fetch(this.#gateway.callbackUrl, { method: 'POST', body });
    const answer = await response.text();
    if (!response.ok) throw new Error(`the gateway's callback got ${answer}`);
  }

  #readSms(number: string): readonly string[] {
    return this.#gateway.received.flatMap(({ url: { searchParams } }) =>
      searchParams.get('to') === number ? (searchParams.get('text') ?? []) : [],
    );
  }

  #identify(callId: string, number: string, callerNumber: string, digits: string) {
    return this.#scene.site.a.call('verifyIdentity', {
      callId,
      requestKey: callId,
      number,
      callerNumber,
      proof: 'birthDate',
      digits,
    });
  }

  #listCodes(number: string, service: string): readonly string[] {
    return this.#readSms(number).flatMap((text) =>
      text.includes(service) ? (/\d{6,}/.exec(text)?.[0] ?? []) : [],
    );
  }

  async #call(number: string): Promise<boolean> {
    const [{ b }, callId] = [this.#scene.site, randomUUID()];
    if ((await this.#identify(callId, number, number, BIRTH_DATE)).outcome === 'matched')
      await b.call('reportStatus', { callId });
    const code = await waitFor('the code arrives', () => this.#listCodes(number, '电话自助').at(-1), WAIT);
    return (await b.call('enterCode', { callId, requestKey: callId, code })).outcome === 'verified';
  }

  async #chat(victim: number): Promise<boolean> {
    const number = numberOf(victim);
    const client = new ChatClient(
      this.#urls[victim % 2]!,
      `203.0.113.${Math.floor(victim / PATIENTS_PER_ADDRESS)}`,
    );
    const ask = async (text: string): Promise<string> => {
      await client.send(text);
      await client.wait();
      return client.messages.at(-1)?.text ?? '';
    };
    await client.send('查询我的预约');
    await client.send(number);
    // The patient waits a moment for a new SMS, and then has three attempts, starting with the latest code.
    await sleep(1000);
    await waitFor('a code has arrived', () => this.#listCodes(number, '在线咨询').at(-1), WAIT);
    for (const code of this.#listCodes(number, '在线咨询').slice(-3).toReversed())
      if ((await ask(code)).includes('出生日期')) return /没有.*预约/.test(await ask(BIRTH_DATE));
    return false;
  }
}

/** Building the answers and loading the adapters takes this thread, so it must precede the trials. */
function openHostileSystems(t: TestContext): Promise<readonly HisAdapter[]> {
  return Promise.all(
    HOSTILE_ANSWERS.map(async ([, configOf, build]) => {
      const body = Buffer.from(build());
      return createAdapter(configOf((await serveHttp(t, () => ({ body }))).url), createContext());
    }),
  );
}

/** Asks one hostile HIS after another, each until its deadline. Returns the number of lookups. */
async function askHostileSystems(adapters: readonly HisAdapter[], signal: AbortSignal): Promise<number> {
  let count = 0;
  for (; !signal.aborted; count += 1) {
    const exchange = createExchange({ signal: AbortSignal.timeout(HIS_DEADLINE_MS) });
    await outcomeOf(adapters[count % adapters.length]!.findPatients!(numberOf(0), exchange));
  }
  return count;
}

async function measure(context: BenchContext, t: TestContext): Promise<void> {
  const site = await AttackedSite.open(t, context.trials);
  const adapters = await openHostileSystems(t);
  const stop = new AbortController();
  const attacks = Array.from({ length: ATTACKING_ADDRESSES }, (_, index) =>
    site.requestCodes(index, stop.signal),
  );
  const lookups = askHostileSystems(adapters, stop.signal);
  const delay = monitorEventLoopDelay({ resolution: 5 });
  delay.enable();
  t.defer(async () => {
    delay.disable();
    stop.abort();
    await Promise.all(attacks);
    context.log(`lookups at a hostile HIS: ${await lookups}`);
  });
  let refused = 0;
  for (let trial = 0; trial < context.trials && !context.signal.aborted; trial += 1) {
    // After a reset, the histogram ignores the time until its next tick.
    await sleep(10);
    const [emergencyMs, refusals] = await Promise.all([
      site.measureEmergency(trial),
      site.listRefusals(trial),
    ]);
    refused += refusals.length;
    const figures = `advice after ${emergencyMs.toFixed(0)} ms, stall ${(delay.max / 1e6).toFixed(0)} ms`;
    context.log([`trial ${trial + 1} of ${context.trials}`, figures, ...refusals].join('; '));
    context.add('emergencyTextMs', emergencyMs);
    context.add('eventLoopStallMs', delay.max / 1e6);
    delay.reset();
  }
  context.add('honestRefused', refused);
  context.log(`the attackers' requests for codes: ${JSON.stringify(site.requests)}`);
}

export function run(context: BenchContext): Promise<void> {
  return withCleanUp((defer) => measure(context, { defer, signal: context.signal } as TestContext));
}
