/** A call that was ringing when its node failed rings again within 1.5 s, on virtual time. */
import { openSeat } from '#appliance/call-control/agents/model/agent-state.js';
import { PLACEHOLDER_OFFER } from '#appliance/call-control/media/sdp/placeholders.js';
import { RtpengineMedia } from '#appliance/call-control/media/rtpengine-media.js';
import type { MediaPort } from '#appliance/call-control/ports/media-port.js';
import type { Clock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { cases } from '#test/support/cases.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { PairModel } from '#test/support/sim/pair-model.js';
import type { Line, Person } from '#test/support/sim/sip-model.js';
import type { TestContext } from '#test/support/spec.js';

const RING_MS_MAX = 1500;
/** Two seats on each node. */
const EXTENSIONS = ['8005', '8006', '8011', '8012'];
/** What rtpengine needs for a command while both cores are full. It handles one at a time. */
const COMMAND_MS = 25;
const log = openLog({ name: 'simulation', level: 'silent' });

interface Failure {
  /** How long the calls have rung. After 3 s their callers are answered and hear music. */
  readonly afterMs?: number;
  /** Encrypted calls that need new keys after the takeover. */
  readonly rekeys?: number;
  /** How long after the failure the phones answer 486, because they still ring for the failed node. */
  readonly busyMs?: number;
}

/** Makes the model's commands wait in the product's own queue for rtpengine, behind the rekeys of a takeover. */
function withQueue(model: MediaPort, clock: Clock, rekeys: number): MediaPort {
  let freeMs = 0;
  const send = async () => {
    freeMs = Math.max(freeMs, clock.monotonicMs()) + COMMAND_MS;
    await clock.sleep(freeMs - clock.monotonicMs());
    return { sdp: PLACEHOLDER_OFFER };
  };
  const nothing = (): undefined => undefined;
  const real = new RtpengineMedia({
    url: '',
    loopback: '',
    loopbackOf: String,
    interfaceOf: String,
    readReplica: () => Promise.resolve(false),
    isPinned: () => true,
    dtmfPort: 0,
    connect: () => ({ isOpen: true, open: nothing, close: nothing, send }),
    clock,
    log,
    onEvent: nothing,
  });
  const rekey = async (index: number): Promise<void> => {
    const leg = { mediaCallId: `encrypted-${String(index)}`, legTag: 'caller', isReplacement: true };
    // An offer and an answer for each party.
    for (let command = 0; command < 4; command += 1) await real.offerAlone(leg, 'srtp');
  };
  let due = rekeys;
  return {
    ...model,
    adopt: (...call) => {
      for (; due > 0; due -= 1) void rekey(due);
      real.adopt(...call);
      model.adopt(...call);
    },
    play: (...what) => real.play(...what).then(() => model.play(...what)),
    offerFrom: async (leg, sdp, ...rest) => {
      await real.offerFrom(leg, PLACEHOLDER_OFFER, ...rest);
      return model.offerFrom(leg, sdp, ...rest);
    },
  };
}

/** @returns The callers who have not rung again in time, with their delays. */
async function findLate({ afterMs = 5000, rekeys = 0, busyMs = 0 }: Failure, t: TestContext) {
  const rings: { readonly callId: string; readonly atMs: number }[] = [];
  let failedMs = Infinity;
  const personOf = (name: string): Person => ({
    name,
    rings: ({ id }: Line) => {
      const atMs = model.clock.monotonicMs();
      if (atMs >= failedMs && atMs < failedMs + busyMs) return false;
      rings.push({ callId: id.split('-', 1)[0]!, atMs });
      return true;
    },
    answered: () => undefined,
    over: () => undefined,
  });
  const phones = EXTENSIONS.map(personOf);
  const model: PairModel = new PairModel({
    rng: t.rng,
    configs: parseExampleCalls(parseSite(exampleSite()), true),
    findPerson: (uri) => phones.find(({ name }) => uri.startsWith(`sip:${name}@`)),
    isSpeaking: () => true,
    observer: { onCall: () => undefined, onClosed: () => undefined, onJoined: () => undefined },
    wrapMedia: (media, clock) => withQueue(media, clock, rekeys),
  });
  const nowWallMs = model.clock.wallMs();
  const loggedIn = EXTENSIONS.map((extension) => {
    const seatId = `seat-${extension}`;
    const times = { sinceWallMs: nowWallMs, untilWallMs: nowWallMs + 3_600_000 };
    const bindings = [{ uri: `sip:${extension}@10.77.0.100`, sipCallId: extension, cseq: 1, ...times }];
    const state = { ...openSeat(seatId, nowWallMs), name: 'ready', agentId: `1${extension.slice(1)}` };
    return [seatId, { bindings, state }] as const;
  });
  model.start(new Map(loggedIn));
  await model.clock.advance(1500);
  for (const extension of EXTENSIONS) {
    const person = personOf(`patient${extension}`);
    model.telephone.call({
      id: person.name,
      homeNodeId: 'a',
      person,
      dialled: '01065129000',
      state: 'calling',
    });
  }
  await model.clock.advance(afterMs);
  const ringing = new Set(rings.splice(0).map(({ callId }) => callId));
  if (ringing.size !== EXTENSIONS.length) throw new Error(`${String(ringing.size)} calls ring`);
  failedMs = model.clock.monotonicMs();
  model.kill('a');
  await model.clock.advance(10_000);
  return [...ringing]
    .map((callId) => (rings.find((one) => one.callId === callId)?.atMs ?? Infinity) - failedMs)
    .filter((delayMs) => delayMs > RING_MS_MAX);
}

cases<Failure>('the delays above 1.5 s until a call rings again after a power cut', findLate, [
  ['callers who hear music', {}, []],
  ['callers who still hear ringing', { afterMs: 1000 }, []],
  ['25 encrypted calls need new keys', { rekeys: 25 }, []],
  ['100 need new keys, and the callers still hear ringing', { rekeys: 100, afterMs: 1000 }, []],
  ['the phones ring for the failed node for another 1.2 s', { busyMs: 1200 }, []],
]);
