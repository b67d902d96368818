/**
 * Wires the test of the emergency key. Each of its calls gets a second call control with this node's routing, flows,
 * settings and prompts, on virtual time. That copy has no connection to the SIP engine, rtpengine, the partner or the
 * store, so a test cannot ring a phone, dial a number or leave a record, whatever the configuration says.
 */
import { FakeClock } from '#cluster/base/clock.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { callerLegId } from '../calls/model/call-draft.js';
import { KeyTest, type IsolatedCall } from '../diagnostics/key-test.js';
import { PromptResolver } from '../prompts/prompt-resolver.js';
import type { CallControlOptions, Parts } from './parts.js';

/** Reserved for documentation (RFC 5737). */
const ADDRESS = '192.0.2.1';
const ENDPOINT = { address: ADDRESS, port: 5060 };
const SDP = `v=0\r\nc=IN IP4 ${ADDRESS}\r\nm=audio 4000 RTP/AVP 8 101\r\na=rtpmap:101 telephone-event/8000\r\n`;
const CALL_ID = 'keytest';
const PROMPT_MS = 500;
const TRUNK: TelephonyTrunk = {
  id: 'key-test',
  kind: 'static',
  host: ADDRESS,
  port: ENDPOINT.port,
  transport: 'udp',
  allowedSources: [ADDRESS],
  callsMax: 100,
  optionsEverySeconds: 0,
  isEmergencyTrunk: false,
  callerId: '00',
  numberFormat: 'e164',
  media: 'rtp',
  drWay: 'manual',
};

const nothing = (): undefined => undefined;
const succeed = (): Promise<void> => Promise.resolve();
/** The request is dropped with the copy. */
const neverAnswer = (): Promise<never> => new Promise(nothing);
const refuse = (): Promise<never> => Promise.reject(new Error('a test call reaches no other process'));

/** Returns a port whose other methods succeed without doing anything. */
function inert<Port extends object>(known: Partial<NoInfer<Port>> = {}): Port {
  return new Proxy(known, {
    get: (target, name): unknown => (name in target ? Reflect.get(target, name) : succeed),
  }) as Port;
}

/** Names every option, so that a new connection of call control cannot reach the copy by accident. */
function isolate(
  live: CallControlOptions,
  own: Pick<CallControlOptions, 'clock' | 'dispatch' | 'routing'>,
  heard: string[],
): CallControlOptions {
  const { node, telephony, prompts } = live;
  const findPrompt = (path: string): string | undefined => {
    const id = path.slice(path.indexOf('/') + 1);
    return prompts.has(id) ? id : undefined;
  };
  return {
    ...own,
    node,
    telephony: {
      ...telephony,
      seats: [],
      agents: [],
      trunks: [TRUNK],
      requireEncryption: { phones: false, trunks: false },
    },
    flows: live.flows,
    prompts: new PromptResolver('', () => telephony.prompts.languageOrder, findPrompt),
    readings: live.readings,
    ports: live.ports,
    rng: live.rng,
    log: live.log.child({}, { level: 'silent' }),
    media: inert({
      isHung: false,
      taps: inert({ prepare: () => Promise.resolve({ source: ENDPOINT, start: succeed }) }),
      toneListener: ENDPOINT,
      readSlownessMs: () => 0,
      offerFrom: () => Promise.resolve(SDP),
      openAlone: () => Promise.resolve(SDP),
      play: (_leg, _others, { file }) => {
        if (typeof file === 'string') heard.push(file);
        return Promise.resolve({ lengthMs: PROMPT_MS });
      },
    }),
    signalling: inert({ answer: () => Promise.resolve(true), lastSentSdp: nothing, addressOf: nothing }),
    observer: inert({ onTrigger: () => CALL_ID }),
    liveRecords: inert(),
    recorder: { client: neverAnswer, destinationOf: () => ENDPOINT, hashFiles: () => Promise.resolve('') },
    mixer: { client: refuse, endpoint: ENDPOINT },
    selfService: refuse,
    business: refuse,
    openToneParty: refuse,
    triageExamples: { current: [] },
    riskLists: { findCallerAction: nothing, findBlockedDestinations: () => [] },
    serviceAddresses: new Map([[node, ADDRESS]]),
    nodeEndpoints: new Map(),
    isDrSite: false,
    isStandby: () => false,
    isFenced: () => false,
    isIsolated: () => Promise.resolve(false),
    nextCallId: () => CALL_ID,
    credentialsOf: nothing,
    onLogin: nothing,
    onAudit: nothing,
    onEmergency: nothing,
    onAgentState: nothing,
    onReplicas: nothing,
  };
}

export function wireKeyTest(
  live: CallControlOptions,
  parts: Pick<Parts, 'acd' | 'dialPlan'>,
  createParts: (options: CallControlOptions) => Parts,
): Pick<Parts, 'keyTest'> {
  const dial = (routing: CallControlOptions['routing'], dialled: string): IsolatedCall => {
    // The copy needs no stopping: only this clock holds its timers.
    const clock = new FakeClock({ wallMs: live.clock.wallMs() });
    const heard: string[] = [];
    const own = { clock, routing, dispatch: parts.acd.state.settings };
    const { acd, calls, events, inbound, legs } = createParts(isolate(live, own, heard));
    let isUnserved = false;
    events.on('stateChanged', ({ call }) => {
      isUnserved = call.endReason === 'closed' || call.endReason === 'maxWait';
    });
    const legId = callerLegId(CALL_ID);
    inbound.route({
      callId: CALL_ID,
      sipCallId: CALL_ID,
      legId,
      source: { ...ENDPOINT, protocol: 'udp' },
      listeningPort: ENDPOINT.port,
      localAddress: ADDRESS,
      user: undefined,
      dialled,
      to: dialled,
      claimedNumber: '',
      isPrivate: true,
      sdp: SDP,
      waitedMs: 0,
    });
    return {
      heard,
      state: () => calls.states.find(({ name }) => name !== 'ended'),
      isEmergency: () => acd.state.entries[CALL_ID]?.emergency !== undefined,
      hasEndedUnserved: () => isUnserved,
      press: (key) => {
        const leg = { mediaCallId: CALL_ID, legTag: legId };
        legs.onMedia({ kind: 'dtmf', transport: 'rtp', leg, key, durationMs: 100 });
      },
      say: (text) => {
        const [call] = calls.states;
        if (call === undefined) return;
        const party = { callId: CALL_ID, legId, speaker: 'caller', priority: 'waiting' } as const;
        const start = { ...party, id: CALL_ID, startWallMs: clock.wallMs() };
        events.emit('speechStarted', { call, start });
        events.emit('utterance', { call, utterance: { ...start, endWallMs: clock.wallMs(), text } });
      },
      wait: () => clock.advance(PROMPT_MS / 2),
    };
  };
  const recognise = async (audio: string) => {
    const startMs = live.clock.monotonicMs();
    const heard = (await live.speech?.recognise?.(audio)) ?? '';
    return { heard, ms: Math.round(live.clock.monotonicMs() - startMs) };
  };
  return { keyTest: new KeyTest({ routing: () => parts.dialPlan.routing, dial, recognise }) };
}
