/** No-op implementations of the interfaces that a call session depends on. Tests override only what they need. */
import type { CallControlOptions } from '#appliance/call-control/wiring/parts.js';
import type { MediaPort } from '#appliance/call-control/ports/media-port.js';
import type { SignallingPort } from '#appliance/call-control/ports/signalling-port.js';
import type { CallServices } from '#appliance/call-control/calls/call-services.js';
import type { TapPort } from '#appliance/call-control/ports/tap-port.js';
import type { RecorderAccess } from '#appliance/call-control/recording/call-recording.js';
import { createClient } from '#cluster/base/contract.js';
import type { RecordedCall, RecorderContract } from '#cluster/contracts/recorder.js';

export const noopSignalling: SignallingPort = {
  ringBack: () => undefined,
  answer: () => Promise.resolve(true),
  answerWithOffer: () => Promise.resolve(undefined),
  refuse: () => undefined,
  sendElsewhere: () => undefined,
  keepServing: () => undefined,
  call: () => undefined,
  end: () => undefined,
  renegotiate: () => Promise.resolve(''),
  sendIdentity: () => Promise.resolve(200),
  sendDtmf: () => undefined,
  answerRemotely: () => true,
  resumeRemotely: () => false,
  probeDialog: () => undefined,
  confirmDialog: () => Promise.resolve(),
  keepDialog: () => undefined,
  pingDialog: () => Promise.resolve('responded'),
  notifyReferral: () => undefined,
  addressOf: () => undefined,
  lastSentSdp: () => undefined,
  forget: () => undefined,
  adoptLegs: () => Promise.resolve(new Set()),
  findReplaced: () => undefined,
  readLeg: () => Promise.resolve({}),
  takeLeg: () => Promise.resolve(),
  giveLeg: () => undefined,
  notify: () => undefined,
  forgetSubscriptions: () => undefined,
  register: () => Promise.resolve({ status: 200, expiresSeconds: 60 }),
  probe: () => Promise.resolve({ status: 200, isUntrusted: false }),
  checkSync: () => Promise.resolve({ status: 200, isUntrusted: false }),
  usesTls: () => false,
};

export const noopServices: CallServices = {
  findRoute: () => undefined,
  enqueue: () => undefined,
  leaveQueue: () => undefined,
  moveInQueue: () => undefined,
  requestCallback: () => undefined,
  raiseEmergency: () => undefined,
  undoEmergency: () => undefined,
  claimOffer: () => undefined,
  refuseOffer: () => undefined,
  externalFailed: () => undefined,
  partyLost: () => undefined,
  runApplication: () => undefined,
  seatBusy: () => undefined,
  seatFree: () => undefined,
  mainDepartment: () => 'reception',
  hasPartnerForCalls: () => false,
  ownLeg: () => undefined,
  newMediaCallId: (callId) => `${callId}-new`,
  greeting: () => [],
  onState: () => undefined,
  onStep: () => undefined,
  onClosed: () => undefined,
};

/** The media commands that most tests do not look at. */
export const noopMixing: Pick<MediaPort, 'joinMixer' | 'leaveMixer' | 'readStatistics'> = {
  readStatistics: () => Promise.resolve({}),
  joinMixer: () => Promise.resolve({ source: { address: '127.0.0.21', port: 30_002 }, answer: '' }),
  leaveMixer: () => Promise.resolve(),
};

export const noopTaps: TapPort = {
  prepare: () =>
    Promise.resolve({ source: { address: '127.0.0.21', port: 30_000 }, start: () => Promise.resolve() }),
  removeExcept: (_mediaCallId, tapIds) => Promise.resolve(tapIds),
};

/** For a node that has no IVR flows, no business process, no mixer and no other site. */
export const noIvr: Pick<
  CallControlOptions,
  | 'business'
  | 'flows'
  | 'mixer'
  | 'nodeEndpoints'
  | 'readings'
  | 'riskLists'
  | 'selfService'
  | 'triageExamples'
> = {
  nodeEndpoints: new Map(),
  riskLists: { findCallerAction: () => undefined, findBlockedDestinations: () => [] },
  readings: () => undefined,
  triageExamples: { current: [] },
  mixer: {
    client: () => Promise.reject(new Error('there is no mixer')),
    endpoint: { address: '127.0.0.1', port: 7010 },
  },
  flows: { findActive: () => undefined, findRevision: () => undefined },
  business: () => Promise.reject(new Error('there is no business process')),
  selfService: () => Promise.reject(new Error('there is no business process')),
};

/** A recorder that reports a fresh segment for every call. */
export const noopRecorder: RecorderAccess = {
  client: createClient<RecorderContract>((name, params) => {
    if (name === 'stored')
      return Promise.resolve({
        storedMs: Object.fromEntries(
          (params['calls'] as { callId: string }[]).map(({ callId }) => [callId, Infinity]),
        ),
      });
    const calls = params['calls'] as readonly RecordedCall[];
    return Promise.resolve({ segmentAgesMs: Object.fromEntries(calls.map(({ callId }) => [callId, 0])) });
  }),
  destinationOf: () => ({ address: '127.0.0.31', port: 7000 }),
  hashFiles: () => Promise.resolve('hash'),
};
