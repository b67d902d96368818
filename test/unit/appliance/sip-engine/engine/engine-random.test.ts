/**
 * Phones and applications perform random actions, including invalid ones. The engine must never throw, every request
 * must get one final response, and no state may remain after all calls have ended.
 */
import { seededRng, type Rng } from '#cluster/base/rng.js';
import { assert, spec } from '#test/support/spec.js';
import { EngineBench, SDP } from './engine-bench.js';
import type { VirtualApplication } from './virtual-application.js';
import type { PhoneCall, VirtualPhone } from './virtual-phone.js';

const ROUNDS = 20;
const STEPS = 60;
const STATUSES = [180, 183, 200, 202, 302, 401, 407, 481, 486, 487, 491, 500];
const IN_DIALOG = ['INVITE', 'UPDATE', 'INFO', 'BYE', 'NOTIFY', 'REFER', 'OPTIONS', 'PRACK', 'MESSAGE'];

interface World {
  readonly rng: Rng;
  readonly bench: EngineBench;
  readonly phones: readonly VirtualPhone[];
  readonly calls: PhoneCall[];
  /** The branches that were already cancelled, so that each CANCEL is sent once. */
  readonly cancelled: Set<string>;
  /** The request that was sent last, and when. */
  newest: { readonly call: PhoneCall; readonly atMs: number } | undefined;
  apps: VirtualApplication[];
  /** All applications, including disconnected ones. */
  readonly everyApp: VirtualApplication[];
}

function headersFor(rng: Rng, method: string): Record<string, string> {
  const timer = rng.pick(['100;refresher=uas', '100;refresher=uac', '30', '4000']);
  return {
    ...(method === 'PRACK'
      ? { RAck: `${String(rng.integer(1, 3))} ${String(rng.integer(1, 3))} INVITE` }
      : {}),
    ...(method === 'REFER' ? { 'Refer-To': '<sip:x@10.77.1.99>' } : {}),
    ...(method === 'NOTIFY' ? { Event: 'x', 'Subscription-State': rng.pick(['active', 'terminated']) } : {}),
    ...(rng.integer(0, 3) === 0 ? { Supported: 'timer, 100rel', 'Session-Expires': timer } : {}),
  };
}

function bodyFor({ rng }: World): string {
  return rng.pick([SDP, '']);
}

const PHONE_ACTS: readonly ((world: World) => void)[] = [
  (world) => {
    const call = world.rng.pick(world.phones).call();
    call.invite({ headers: headersFor(world.rng, 'INVITE'), body: bodyFor(world) });
    world.calls.push(call);
    world.newest = { call, atMs: world.bench.clock.monotonicMs() };
  },
  (world) => {
    const { rng, calls } = world;
    const method = rng.pick(IN_DIALOG);
    if (calls.length === 0) return;
    const call = rng.pick(calls);
    call.request(method, { headers: headersFor(rng, method), body: bodyFor(world) });
    world.newest = { call, atMs: world.bench.clock.monotonicMs() };
  },
  ({ rng, calls }) => {
    const call = calls.length > 0 ? rng.pick(calls) : undefined;
    const response = call?.phone.received.findLast((one) => !one.isRequest && one.callId === call.callId);
    if (call !== undefined && response !== undefined) call.ack(response);
  },
  ({ rng, calls, cancelled }) => {
    const call = calls.length > 0 ? rng.pick(calls) : undefined;
    if (call === undefined || call.branch === '' || cancelled.has(call.branch)) return;
    cancelled.add(call.branch);
    call.cancel();
  },
  ({ bench, newest }) => {
    // A client never retransmits after 64 * T1 or over a stream transport.
    const isRepeated = newest !== undefined && newest.call.phone.user !== 'tina';
    if (isRepeated && bench.clock.monotonicMs() - newest.atMs < 20_000) newest.call.repeat();
  },
  (world) => {
    const { rng, phones, calls } = world;
    const requests = rng
      .pick(phones)
      .received.filter(({ isRequest, method }) => isRequest && method !== 'ACK');
    if (requests.length === 0) return;
    const request = rng.pick(requests);
    const call = calls.find(({ callId }) => callId === request.callId) ?? rng.pick(phones).call(request);
    if (!calls.includes(call)) calls.push(call);
    const reliable =
      rng.integer(0, 2) === 0 ? { Require: '100rel', RSeq: String(rng.integer(1, 3)) } : undefined;
    call.respond(request, rng.pick(STATUSES), {
      body: bodyFor(world),
      ...(reliable && { headers: reliable }),
    });
  },
];

const APP_ACTS: readonly ((world: World) => void)[] = [
  (world) => {
    const { rng, apps } = world;
    const reported = rng
      .pick(apps)
      .reported.filter(({ sip, transactionId }) => sip?.isRequest === true && transactionId !== '');
    if (reported.length === 0) return;
    const { transactionId, sip } = rng.pick(reported);
    const status = rng.pick(STATUSES);
    const headers = {
      ...(rng.integer(0, 3) === 0 ? { Require: '100rel' } : {}),
      CSeq: sip?.header('CSeq') ?? '',
    };
    rng.pick(apps).respond(transactionId, status, headers, bodyFor(world));
  },
  (world) => {
    const { rng, apps } = world;
    const reported = rng.pick(apps).reported.filter(({ dialogId }) => dialogId !== '');
    if (reported.length === 0) return;
    const method = rng.pick([...IN_DIALOG, 'ACK', 'ACK', 'BYE']);
    rng
      .pick(apps)
      .requestInDialog(rng.pick(reported).dialogId, method, headersFor(rng, method), bodyFor(world));
  },
  (world) => {
    const { rng, apps, phones } = world;
    const method = rng.pick(['INVITE', 'INVITE', 'OPTIONS', 'SUBSCRIBE']);
    rng
      .pick(apps)
      .request(`${method} sip:x@${rng.pick(phones).hostPort}`, headersFor(rng, method), bodyFor(world));
  },
  ({ rng, apps }) => {
    const reported = rng.pick(apps).reported.filter(({ name }) => name === 'sent INVITE');
    if (reported.length > 0) rng.pick(apps).cancel(rng.pick(reported).transactionId);
  },
  (world) => {
    const { rng, apps, bench } = world;
    if (rng.integer(0, 4) > 0) return;
    const lost = rng.pick(apps);
    bench.loseApplication(lost);
    const routes = ['invite', 'info', 'options', 'subscribe'];
    const next = bench.application({ routes, tags: lost.tags });
    world.apps = [...apps.filter((app) => app !== lost), next];
    world.everyApp.push(next);
  },
];

async function play(seed: string): Promise<World> {
  const bench = new EngineBench({ seed, cdrs: true, transactionsMax: 400 });
  const routes = ['invite', 'info', 'options', 'subscribe', 'cdr:attempt', 'cdr:stop'];
  const apps = [bench.application({ routes }), bench.application({ routes, tags: ['desk'] })];
  const phones = [
    bench.phone('alice', 50),
    bench.phone('bob', 60),
    bench.phone('tina', 70, { protocol: 'tcp', connectionId: 7 }),
  ];
  const world: World = {
    rng: seededRng(seed),
    bench,
    phones,
    calls: [],
    cancelled: new Set(),
    newest: undefined,
    apps,
    everyApp: [...apps],
  };
  for (let step = 0; step < STEPS; step += 1) {
    world.rng.pick(world.rng.integer(0, 1) === 0 ? PHONE_ACTS : APP_ACTS)(world);
    await bench.advance(world.rng.pick([0, 0, 10, 100, 700, 5000]));
  }
  return world;
}

/** Hangs up every dialog, disconnects all applications and lets the remaining timers expire. */
async function end({ bench, apps, everyApp }: World): Promise<void> {
  const names = new Set(everyApp.flatMap(({ reported }) => reported.map(({ dialogId }) => dialogId)));
  for (const name of names) if (name !== '') apps[0]?.requestInDialog(name, 'BYE');
  for (const app of apps) bench.loseApplication(app);
  await bench.advance(200_000);
}

/**
 * Returns the phones' requests that did not get exactly one final response; retransmissions count once. A non-INVITE
 * request that an application received but never answered may end without one (RFC 4320 4.2).
 */
function findUnanswered({ bench, everyApp }: World): string[] {
  const given = new Set(
    everyApp.flatMap(({ reported }) => reported.map(({ sip }) => sip && bench.keyOf(sip))),
  );
  const statuses = new Map<string, Set<number>>();
  for (const { message } of bench.sent) {
    if (message.isRequest || message.status < 200) continue;
    const key = bench.keyOf(message);
    statuses.set(key, (statuses.get(key) ?? new Set()).add(message.status));
  }
  return [...bench.received].flatMap(([key, { method }]) => {
    const answers = [...(statuses.get(key) ?? [])];
    const mayBeSilent = method === 'ACK' || (method !== 'INVITE' && given.has(key));
    const isRight = answers.length === 1 || (answers.length === 0 && mayBeSilent);
    return isRight ? [] : [`${key}: ${answers.join(' and ') || 'nothing'}`];
  });
}

spec('random phone and application behaviour', (it) => {
  it('sends exactly one final response per request and leaks no state', { deadlineMs: 60_000 }, async (t) => {
    for (let round = 0; round < ROUNDS; round += 1) {
      const seed = `${t.seed} ${String(round)}`;
      const world = await play(seed);
      await end(world);
      const { bench } = world;
      assert.equal(findUnanswered(world), [], seed);
      const { dialogs, transactions, clientRequests } = bench.engine.counts();
      assert.equal(
        [transactions.transactions, clientRequests],
        [0, 0],
        `${seed} ${JSON.stringify(transactions)}`,
      );
      assert.equal(dialogs, { uas: 0, uac: 0 }, seed);
    }
  });
});
