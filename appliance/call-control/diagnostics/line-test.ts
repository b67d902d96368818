/**
 * Performs the stages of "Test this line" on this node, with the requests that real traffic uses. The panel decides their
 * order. The calls are test calls to one of the hospital's own numbers (test-calls.ts).
 */
import { isIPv4 } from 'node:net';
import type { Clock } from '#cluster/base/clock.js';
import type { ParamsOf } from '#cluster/base/contract.js';
import type { DEVICE_METHODS } from '#cluster/contracts/call-control-devices.js';
import { diagnoseRefusal } from '#cluster/schema/diagnosis.js';
import { TRIAL_SETTINGS, type LineStepResult } from '#cluster/schema/line-test.js';
import type { Telephony, TelephonyTrunk } from '#cluster/schema/telephony.js';
import { getDevice } from '#firmware-config/changes/change-devices.js';
import { createMatcher } from '#firmware-config/derive/media-networks.js';
import { planProbe } from '#firmware-config/derive/trunk-requests.js';
import { OUTSIDE_NUMBER } from '../emergency/model/own-legs.js';
import { findEndpoint } from '../media/sdp/endpoint.js';
import type { LegEvent, SignallingPort } from '../ports/signalling-port.js';
import type { TrunkCapacity } from '../trunks/trunk-capacity.js';
import { isAlive } from '../trunks/trunk-monitor.js';
import { isGranted, type TrunkRegistrar } from '../trunks/trunk-registration.js';
import { judgeLineCall } from './judge-line-call.js';
import type { SipTraces } from './sip-traces.js';
import type { TestCalls } from './test-calls.js';

export interface LineTestOptions {
  readonly telephony: Pick<Telephony, 'trunks'>;
  readonly control: {
    readonly tests: Pick<TestCalls, 'runForLine'>;
    readonly registrar: Pick<TrunkRegistrar, 'findServiceRoute' | 'renew'>;
    readonly lines: Pick<TrunkCapacity, 'countLines'>;
  };
  readonly signalling: Pick<SignallingPort, 'probe'>;
  readonly traces: Pick<SipTraces, 'follow' | 'flush'>;
  /** Whether the firewall admits audio from an address. */
  readonly isAdmitted: (address: string) => boolean;
  readonly nextId: () => string;
  readonly clock: Clock;
}

type Request = ParamsOf<(typeof DEVICE_METHODS)['testLine']>;
type Results = Promise<readonly LineStepResult[]>;

/** The call leaves on one channel and returns on another. */
const CHANNELS = 2;
const TRACE_TIMEOUT_MS = 3000;

export class LineTest {
  readonly #options: LineTestOptions;

  constructor(options: LineTestOptions) {
    this.#options = options;
  }

  /** @throws DEVICE_NOT_FOUND, PANEL_BAD_REQUEST or CALLS_TEST_IN_PROGRESS. */
  async run(request: Request): Results {
    const { id, trial } = request;
    const { telephony, nextId } = this.#options;
    const trunk = { ...getDevice('trunk', telephony.trunks, id), ...(trial && TRIAL_SETTINGS[trial]) };
    const traceId = nextId();
    const results = await this.#runStage(request, trunk, traceId);
    if (trial === undefined && results.some(({ state }) => state === 'failed')) await this.storeTraces();
    return results.map((result) => (result.state === 'failed' ? { ...result, traceId } : result));
  }

  /** Waits until the panel can read the traces. A test must work without the store, so the wait is limited. */
  async storeTraces(): Promise<void> {
    const { traces, clock } = this.#options;
    await Promise.race([traces.flush(), clock.sleep(TRACE_TIMEOUT_MS)]);
  }

  #runStage(request: Request, trunk: TelephonyTrunk, traceId: string): Results {
    if (request.stage === 'reachability') return this.#probe(trunk, traceId);
    return request.stage === 'registration'
      ? this.#register(trunk, traceId)
      : this.#call(request, trunk, traceId);
  }

  async #probe(trunk: TelephonyTrunk, traceId: string): Results {
    const { control, signalling, traces } = this.#options;
    const step = 'reachability';
    const { uri, ...options } = planProbe(trunk, control.registrar.findServiceRoute(trunk.id));
    const { status, isUntrusted } = await signalling.probe(uri, { ...options, sipCallId: traceId });
    if (isAlive(status)) return [{ step, state: 'passed' }];
    traces.follow(traceId, traceId);
    return [
      isUntrusted
        ? { step, state: 'failed', finding: 'certificate' }
        : { step, state: 'failed', diagnosis: 'unreachable', status },
    ];
  }

  async #register({ id, kind }: TelephonyTrunk, traceId: string): Results {
    const { control, traces } = this.#options;
    const step = 'registration';
    if (kind !== 'registering') return [{ step, state: 'passed', finding: 'notNeeded' }];
    const answers = await control.registrar.renew(id);
    const refused = answers.find((answer) => !isGranted(answer));
    if (refused === undefined) return answers.length === 0 ? [] : [{ step, state: 'passed' }];
    const { status, refusal, sipCallId } = refused;
    traces.follow(traceId, sipCallId);
    if (status === 200) return [{ step, state: 'failed', status, finding: 'notGranted' }];
    return [
      {
        step,
        state: 'failed',
        status,
        diagnosis: diagnoseRefusal({ method: 'REGISTER', status, ...refusal }),
      },
    ];
  }

  async #call({ stage, number, trial }: Request, trunk: TelephonyTrunk, callId: string): Results {
    const { control, isAdmitted } = this.#options;
    const { id: trunkId, kind, host, allowedSources } = trunk;
    const isForwarded = stage === 'forwarded';
    const { used, ordinary } = control.lines.countLines(trunkId);
    // The emergency reserve stays free. A small trunk may consist of nothing else, and is tested while it is idle.
    if (used > 0 && used + CHANNELS > ordinary)
      return [{ step: isForwarded ? 'forwarded' : 'callOut', state: 'untested', finding: 'lineFull' }];
    const events: LegEvent[] = [];
    const dialled = await control.tests.runForLine(trunk, number, {
      callId,
      forwardedFrom: isForwarded ? OUTSIDE_NUMBER : undefined,
      isMeasured: !isForwarded && trial === undefined,
      onLeg: (event) => void events.push(event),
    });
    const media = events.flatMap((event) =>
      event.kind === 'answered' ? (findEndpoint(event.sdp)?.address ?? []) : [],
    );
    return judgeLineCall({
      ...dialled,
      trunkId,
      events,
      isForwarded,
      // The panel asks for a call only after the registration has passed.
      isRegistered: kind === 'registering' ? true : undefined,
      unknownServer: isIPv4(host) && !createMatcher(allowedSources)(host) ? host : undefined,
      blockedMedia: media.find((address) => isIPv4(address) && !isAdmitted(address)),
    });
  }
}
