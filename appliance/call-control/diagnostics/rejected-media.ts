/**
 * Finds parties whose audio reaches this node but is all rejected, by the firewall or by rtpengine (docs/adr/0053). A
 * party that sends nothing, because it is muted or on hold, has no flow and is never reported.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { MediaFlow } from '#cluster/contracts/call-control.js';
import type { ControlRejectedMedia } from '#cluster/contracts/call-control-status.js';
import type { CallState, Leg } from '../calls/model/call-types.js';
import type { RtpengineMedia } from '../media/rtpengine-media.js';
import { findEndpoint } from '../media/sdp/endpoint.js';
import type { SignallingPort } from '../ports/signalling-port.js';

export interface RejectedMediaOptions {
  readonly calls: () => readonly Pick<CallState, 'mediaCallId' | 'caller' | 'other'>[];
  readonly signalling: Pick<SignallingPort, 'lastSentSdp'>;
  readonly media: Pick<RtpengineMedia, 'findSource'>;
  readonly isPinned: (sdpAddress: string) => boolean;
  /** Called after each report, with the legs whose audio has been rejected in it and in the one before. */
  readonly onRejected?: (legIds: ReadonlySet<string>) => void;
  readonly clock: Clock;
  readonly log: Log;
}

/** A silent call is soon hung up, so a finding outlasts its call. */
const SHOWN_MS = 15 * 60_000;
const FINDINGS_MAX = 5;
/** A source that sends steadily to more ports than this that belong to no call is sweeping the port range. */
const STRAY_PORTS_MAX = 4;

type Finding = Omit<ControlRejectedMedia, 'sinceWallMs'>;

function endpointOf(sdp: string | undefined): string {
  const endpoint = findEndpoint(sdp ?? '');
  return endpoint === undefined ? '' : `${endpoint.address}:${String(endpoint.port)}`;
}

export function addressOf(endpoint: string): string {
  return endpoint.replace(/:\d+$/, '');
}

/** Groups the flows to the given targets by target, without those of sweeping sources. */
function groupFlows(
  flows: readonly MediaFlow[],
  targets: readonly string[],
): ReadonlyMap<string, MediaFlow[]> {
  const groups = new Map(targets.map((target) => [target, [] as MediaFlow[]]));
  const strayPorts = new Map<string, number>();
  for (const { source, target } of flows)
    if (!groups.has(target)) strayPorts.set(source, (strayPorts.get(source) ?? 0) + 1);
  for (const flow of flows)
    if ((strayPorts.get(flow.source) ?? 0) <= STRAY_PORTS_MAX) groups.get(flow.target)?.push(flow);
  return groups;
}

export class RejectedMediaMonitor {
  readonly #options: RejectedMediaOptions;
  /** The legs whose audio was rejected in the previous report. One report alone may show a re-INVITE in progress. */
  #suspectLegIds: ReadonlySet<string> = new Set();
  /** Keyed by source address, least recently seen first. */
  readonly #findings = new Map<string, { readonly finding: ControlRejectedMedia; readonly seenMs: number }>();

  constructor(options: RejectedMediaOptions) {
    this.#options = options;
  }

  list(): readonly ControlRejectedMedia[] {
    const nowMs = this.#options.clock.monotonicMs();
    for (const [address, { seenMs }] of this.#findings)
      if (nowMs - seenMs >= SHOWN_MS) this.#findings.delete(address);
    return [...this.#findings.values()].map(({ finding }) => finding);
  }

  async onFlows(flows: readonly MediaFlow[]): Promise<void> {
    const { calls, signalling } = this.#options;
    const legs = calls().flatMap(({ mediaCallId, caller, other }) =>
      (other === undefined ? [caller] : [caller, other]).map((leg) => ({
        mediaCallId,
        leg,
        target: endpointOf(signalling.lastSentSdp(leg.legId)),
      })),
    );
    const groups = groupFlows(
      flows,
      legs.map(({ target }) => target),
    );
    const suspectLegIds = new Set<string>();
    for (const { mediaCallId, leg, target } of legs) {
      const finding = await this.#check(mediaCallId, leg, groups.get(target) ?? []);
      if (finding === undefined) continue;
      suspectLegIds.add(leg.legId);
      if (this.#suspectLegIds.has(leg.legId)) this.#keep(finding);
    }
    this.#options.onRejected?.(new Set([...suspectLegIds].filter((id) => this.#suspectLegIds.has(id))));
    this.#suspectLegIds = suspectLegIds;
  }

  async #check(mediaCallId: string, leg: Leg, flows: readonly MediaFlow[]): Promise<Finding | undefined> {
    const { media, isPinned } = this.#options;
    const isAccepted = (expected: string): boolean =>
      flows.some(({ source, isAdmitted }) => isAdmitted && source === expected);
    const advertised = endpointOf(leg.sdp);
    const flow = flows.find(({ source }) => addressOf(source) === addressOf(advertised)) ?? flows[0];
    if (flow === undefined || isAccepted(advertised)) return undefined;
    // The query fails if the call has just ended or rtpengine is down, which has its own alarm.
    const expected = await media.findSource({ mediaCallId, legTag: leg.legId }).catch(() => undefined);
    if (expected === undefined || isAccepted(expected)) return undefined;
    const pinningReason = isPinned(addressOf(advertised)) ? 'sdpMismatch' : 'sourceChanged';
    const { party } = leg;
    return {
      reason: flow.isAdmitted ? pinningReason : 'firewall',
      source: flow.source,
      expected,
      partyId: party.kind === 'trunk' ? party.trunkId : party.seatId,
      isTrunk: party.kind === 'trunk',
    };
  }

  #keep(finding: Finding): void {
    const { clock, log } = this.#options;
    const address = addressOf(finding.source);
    const known = this.#findings.get(address)?.finding;
    if (known === undefined && this.list().length >= FINDINGS_MAX) {
      const [oldest = ''] = this.#findings.keys();
      this.#findings.delete(oldest);
    }
    if (known === undefined) log.warn(finding, 'all audio of a party is rejected');
    const sinceWallMs = known?.sinceWallMs ?? clock.wallMs();
    this.#findings.delete(address);
    this.#findings.set(address, { finding: { ...finding, sinceWallMs }, seenMs: clock.monotonicMs() });
  }
}
