/** The registrations of a seat's phones (RFC 3261 10.3, RFC 5626). Pure; the state is plain JSON. */
import type { RegisterAnswer, RegisterRequest } from '../../ports/signalling-port.js';

export interface Binding {
  readonly uri: string;
  readonly untilWallMs: number;
  readonly instance: string | undefined;
  readonly regId: number | undefined;
  /** An older REGISTER with the same Call-ID is ignored (RFC 3261 10.3 step 7). */
  readonly sipCallId: string;
  readonly cseq: number;
  readonly sinceWallMs: number;
  /** The IP address from which the REGISTER came. */
  readonly source?: string;
  /** The transport of the REGISTER, if it was TCP or TLS. */
  readonly connection?: string;
  /** The time of the last REGISTER. */
  readonly registeredWallMs?: number;
  readonly userAgent?: string;
  /** The connection is gone and the phone does not accept a new one, or the phone has stopped responding. */
  readonly isDisconnected?: boolean;
  /** The phone has stopped responding, so its connection proves nothing even if it is still open. */
  readonly isSilent?: boolean;
  /** Whether the phone has responded to OPTIONS since it started. Absent until that is known. */
  readonly answersOptions?: boolean;
}

/** What the checks of a phone have found. */
export type Health = Pick<Binding, 'isDisconnected' | 'isSilent' | 'answersOptions'>;

export interface RegistrarRules {
  readonly expiresSecondsMin: number;
  readonly expiresSecondsMax: number;
  /** Maximum bindings per seat. Each flow of a phone counts separately. */
  readonly bindingsMax: number;
}

export const DEFAULT_REGISTRAR_RULES: RegistrarRules = {
  expiresSecondsMin: 60,
  expiresSecondsMax: 120,
  bindingsMax: 8,
};

export interface Registration {
  readonly bindings: readonly Binding[];
  readonly answer: RegisterAnswer;
}

/** Grace period that keeps a phone reachable if it re-registers just as its registration expires. */
const LATE_REGISTER_MS = 15_000;

export function liveBindings(bindings: readonly Binding[], nowWallMs: number): readonly Binding[] {
  return bindings.filter(({ untilWallMs }) => untilWallMs + LATE_REGISTER_MS > nowWallMs);
}

/** Returns the bindings at which the phone can be called. */
export function usableBindings(bindings: readonly Binding[], nowWallMs: number): readonly Binding[] {
  return liveBindings(bindings, nowWallMs).filter(({ isDisconnected }) => isDisconnected !== true);
}

/** Returns the user, host and port of a contact. They identify a binding that has no instance ID. */
function addressOf(uri: string): string {
  return uri.replace(/^sips?:/i, '').split(/[;?]/, 1)[0] ?? '';
}

/** Returns the host of a contact, which is the address that the phone believes it has. */
export function contactHostOf({ uri }: Pick<Binding, 'uri'>): string {
  return addressOf(uri).replace(/^.*@/, '').replace(/:\d+$/, '');
}

function isSame(binding: Binding, contact: RegisterRequest['contacts'][number]): boolean {
  if (binding.instance !== undefined && contact.instance !== undefined)
    return binding.instance === contact.instance && binding.regId === contact.regId;
  return addressOf(binding.uri) === addressOf(contact.uri);
}

function isOld(binding: Binding, { sipCallId, cseq }: RegisterRequest): boolean {
  return binding.sipCallId === sipCallId && cseq <= binding.cseq;
}

function answerWith(
  status: number,
  bindings: readonly Binding[],
  nowWallMs: number,
  rest: Partial<RegisterAnswer> = {},
): RegisterAnswer {
  const contacts = bindings.map(({ uri, untilWallMs }) => ({
    uri,
    expiresSeconds: Math.max(1, Math.round((untilWallMs - nowWallMs) / 1000)),
  }));
  return { status, contacts, ...rest };
}

/**
 * Applies a REGISTER.
 * @returns The resulting bindings and the response for the phone.
 */
export function applyRegister(
  before: readonly Binding[],
  request: RegisterRequest,
  nowWallMs: number,
  rules: RegistrarRules,
): Registration {
  const live = liveBindings(before, nowWallMs);
  if (request.isRemoveAll) return { bindings: [], answer: answerWith(200, [], nowWallMs) };
  const { expiresSecondsMin, expiresSecondsMax, bindingsMax } = rules;
  let bindings = live;
  for (const contact of request.contacts) {
    const asked = contact.expiresSeconds ?? expiresSecondsMax;
    if (asked > 0 && asked < expiresSecondsMin) {
      const answer = answerWith(423, live, nowWallMs, { minExpiresSeconds: expiresSecondsMin });
      return { bindings: live, answer };
    }
    const known = bindings.find((one) => isSame(one, contact));
    // A retransmitted or reordered REGISTER changes nothing; the response lists the current bindings.
    if (known !== undefined && isOld(known, request)) continue;
    const others = bindings.filter((one) => one !== known);
    const { uri, instance, regId } = contact;
    const { sipCallId, cseq, userAgent } = request;
    const answersOptions = known?.sipCallId === sipCallId ? known.answersOptions : undefined;
    const untilWallMs = nowWallMs + Math.min(asked, expiresSecondsMax) * 1000;
    const sinceWallMs = known?.sinceWallMs ?? nowWallMs;
    const { protocol, address: source } = request.source;
    const connection = protocol === 'udp' ? {} : { connection: protocol };
    const binding = {
      uri,
      instance,
      regId,
      untilWallMs,
      sipCallId,
      cseq,
      sinceWallMs,
      source,
      registeredWallMs: nowWallMs,
      ...connection,
      ...(userAgent !== undefined && { userAgent }),
      ...(answersOptions !== undefined && { answersOptions }),
    };
    bindings = asked === 0 ? others : [...others, binding];
  }
  // Evict the oldest binding, so that a phone that forgets its registrations does not lock itself out.
  bindings = bindings.slice(-bindingsMax);
  return { bindings, answer: answerWith(200, bindings, nowWallMs) };
}

/** A phone is reachable again within this time after it has lost its connection. */
const RECONNECT_SECONDS = 10;
/** With more TLS registrations than this rate allows, the refresh interval grows. */
const REFRESHES_PER_SECOND_MAX = 20;

/**
 * Tells a TLS phone to refresh early. We cannot connect to it without a trusted certificate, so after a takeover only its
 * next REGISTER restores the connection. RFC 5626 keep-alives do not help: baresip 1.0 then waits 30 to 60 s before it
 * reconnects (section 4.5; measured). The binding keeps its full lifetime, so one failed refresh does not unregister it.
 * @param countTls Counts the TLS registrations on this node.
 */
export function withEarlyRefresh(
  answer: RegisterAnswer,
  request: RegisterRequest,
  countTls: () => number,
): RegisterAnswer {
  const { source, contacts } = request;
  if (answer.status !== 200 || source.protocol !== 'tls') return answer;
  const seconds = Math.max(RECONNECT_SECONDS, Math.ceil(countTls() / REFRESHES_PER_SECOND_MAX));
  return {
    ...answer,
    contacts: answer.contacts.map(({ uri, expiresSeconds }) => ({
      uri,
      expiresSeconds: contacts.some((one) => one.uri === uri)
        ? Math.min(expiresSeconds, seconds)
        : expiresSeconds,
    })),
  };
}

/**
 * Groups contacts by device. Devices ring in parallel; the flows of one device are tried in turn, newest first.
 * Contacts belong to one device if they have the same instance ID or, without one, the same user and host. Two phones
 * may share a seat's account.
 * @param registrars The bindings on each node, with the preferred node first.
 */
export function planDevices(
  registrars: readonly (readonly Binding[])[],
  nowWallMs: number,
): readonly (readonly string[])[] {
  const devices = new Map<string, Set<string>>();
  for (const bindings of registrars)
    for (const { instance, uri } of usableBindings(bindings, nowWallMs).toSorted(newestFirst)) {
      const key = instance ?? addressOf(uri).replace(/:\d+$/, '');
      devices.set(key, (devices.get(key) ?? new Set()).add(uri));
    }
  return [...devices.values()].map((flows) => [...flows]);
}

function newestFirst(a: Binding, b: Binding): number {
  return b.untilWallMs - a.untilWallMs;
}
