/** Combines what the nodes know about a phone into its state and the causes that keep it from registering or ringing. Pure. */
import type {
  ControlDeviceStatus,
  PhoneRegistration,
  RefusedCall,
} from '#cluster/contracts/call-control-devices.js';
import type { RefusedRegistration, SourceProblem } from '#cluster/contracts/sip-engine.js';

export type NodeStatus = Pick<ControlDeviceStatus, 'contacts' | 'phones' | 'refusals' | 'sources'> & {
  readonly node: string;
};

type CallProblem = 'forwarded' | 'encryption' | 'unreached' | 'wrongUser' | 'declined';

export interface PhoneCause {
  /** The key of the text that names the cause and its fix. */
  readonly text:
    | `phoneRefusal.${RefusedRegistration['reason']}`
    | `phoneSource.${SourceProblem['reason']}`
    | `phoneState.${Exclude<PhoneRegistration['state'], 'usable'> | 'cutOff' | 'neverSeen' | 'unencrypted'}`
    | `phoneCall.${CallProblem}`;
  /** The nodes that have seen it. */
  readonly nodes: readonly string[];
  readonly atWallMs?: number;
  readonly address?: string;
  /** The SIP status of a refused call. */
  readonly status?: number;
}

export interface PhoneVerdict {
  /** The nodes with which the phone has a usable registration. */
  readonly nodes: readonly string[];
  /** Those of `nodes` at which the phone does not respond to OPTIONS, so that it may be gone. */
  readonly doubtfulNodes: readonly string[];
  /** The phone's last REGISTER or response at any node. */
  readonly heardWallMs: number | undefined;
  /** The latest registration from each address. Several devices may share a seat's account. */
  readonly devices: readonly PhoneRegistration[];
  readonly causes: readonly PhoneCause[];
}

function isUsable({ state }: PhoneRegistration): boolean {
  return state === 'usable' || state === 'unconfirmed';
}

function registrationsOf({ phones }: NodeStatus, seatId: string): readonly PhoneRegistration[] {
  return phones?.[seatId]?.registrations ?? [];
}

/** Release 1.4 reports only the contacts. */
function isRegisteredAt(status: NodeStatus, seatId: string): boolean {
  return status.phones?.[seatId]?.registrations.some(isUsable) ?? (status.contacts[seatId] ?? []).length > 0;
}

function isDoubtfulAt(status: NodeStatus, seatId: string): boolean {
  const states = registrationsOf(status, seatId).map(({ state }) => state);
  return states.includes('unconfirmed') && !states.includes('usable');
}

function diagnoseCall({ status }: RefusedCall): CallProblem {
  if (status >= 300 && status < 400) return 'forwarded';
  if ([415, 488, 606].includes(status)) return 'encryption';
  if ([408, 430, 503].includes(status)) return 'unreached';
  return [401, 403, 404, 407].includes(status) ? 'wrongUser' : 'declined';
}

function* findRegistrationCauses(
  status: NodeStatus,
  seatId: string,
  isRegistered: boolean,
): Iterable<PhoneCause> {
  const nodes = [status.node];
  const registrations = registrationsOf(status, seatId);
  const refusal = status.refusals?.[seatId];
  const isMended = registrations.some(
    ({ address, registeredWallMs }) => address === refusal?.address && registeredWallMs > refusal.atWallMs,
  );
  if (refusal !== undefined && !isMended)
    yield {
      text: `phoneRefusal.${refusal.reason}`,
      nodes,
      atWallMs: refusal.atWallMs,
      address: refusal.address,
    };
  for (const { state, address } of registrations) {
    // A phone that has reconnected or moved to another node leaves its old registration behind.
    const isReplaced =
      state === 'ended'
        ? isRegistered
        : registrations.some((other) => other.address === address && other.state === 'usable');
    if (state !== 'usable' && !isReplaced) yield { text: `phoneState.${state}`, nodes };
  }
  if (status.phones?.[seatId]?.isCutOff === true) yield { text: 'phoneState.cutOff', nodes };
}

function* findCallCauses(statuses: readonly NodeStatus[], seatId: string): Iterable<PhoneCause> {
  const rungWallMs = Math.max(...statuses.map(({ phones }) => phones?.[seatId]?.rungWallMs ?? 0));
  for (const { node, phones } of statuses) {
    const refused = phones?.[seatId]?.refusedCall;
    if (refused !== undefined && refused.atWallMs > rungWallMs)
      yield { text: `phoneCall.${diagnoseCall(refused)}`, nodes: [node], ...refused };
  }
}

/** Shows a cause once, with its latest time, if several nodes have seen it. */
function merge(causes: readonly PhoneCause[]): readonly PhoneCause[] {
  const newestFirst = causes.toSorted((a, b) => (b.atWallMs ?? 0) - (a.atWallMs ?? 0));
  const groups = Map.groupBy(newestFirst, ({ text, address = '' }) => `${text} ${address}`);
  return [...groups.values()].flatMap((same) =>
    same.slice(0, 1).map((newest) => ({
      ...newest,
      nodes: [...new Set(same.flatMap(({ nodes }) => nodes))].toSorted(),
    })),
  );
}

/** Lists the failures of devices that are known only by their address, newest first. */
export function listSourceCauses(statuses: readonly NodeStatus[]): readonly PhoneCause[] {
  return merge(
    statuses.flatMap(({ node, sources = [] }) =>
      sources.map(
        ({ reason, ...seen }) => ({ text: `phoneSource.${reason}`, nodes: [node], ...seen }) as const,
      ),
    ),
  );
}

/**
 * @param sources The result of `listSourceCauses`.
 * @param provisionedAt The addresses from which the phone has fetched its configuration.
 */
export function judgePhone(
  seatId: string,
  statuses: readonly NodeStatus[],
  sources: readonly PhoneCause[],
  provisionedAt: readonly string[],
  isEncrypted = false,
): PhoneVerdict {
  const nodes = statuses.flatMap((status) => (isRegisteredAt(status, seatId) ? status.node : []));
  const isRegistered = nodes.length > 0;
  const registrations = statuses
    .flatMap((status) => registrationsOf(status, seatId))
    .filter(({ state }) => state !== 'ended' || !isRegistered)
    .toSorted((a, b) => a.registeredWallMs - b.registeredWallMs);
  const devices = [...new Map(registrations.map((one) => [one.address, one])).values()];
  // DHCP may have given an earlier address of a registered phone to another device.
  const addresses = new Set([
    ...devices.map(({ address }) => address),
    ...(isRegistered ? [] : provisionedAt),
  ]);
  const causes = merge([
    ...sources.filter(({ address = '' }) => addresses.has(address)),
    ...statuses.flatMap((status) => [...findRegistrationCauses(status, seatId, isRegistered)]),
    ...devices.flatMap(({ address, transport }) =>
      isRegistered && isEncrypted && transport !== 'tls'
        ? ({ text: 'phoneState.unencrypted', nodes: [], address } as const)
        : [],
    ),
    // A phone that is not registered refuses nothing itself.
    ...(isRegistered ? findCallCauses(statuses, seatId) : []),
  ]);
  const isUnexplained = !isRegistered && causes.length === 0;
  const heard = registrations.map(
    ({ registeredWallMs, respondedWallMs = registeredWallMs }) => respondedWallMs,
  );
  return {
    nodes,
    doubtfulNodes: statuses.flatMap((status) => (isDoubtfulAt(status, seatId) ? status.node : [])),
    heardWallMs: heard.length === 0 ? undefined : Math.max(...heard),
    devices,
    causes: isUnexplained ? [{ text: 'phoneState.neverSeen', nodes: [] }] : causes,
  };
}
