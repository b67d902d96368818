/**
 * Makes the two engines of a pair one device to a carrier on a dedicated line (ADR 135). The kernel translates the
 * addresses of the packets. This class translates the SDP in the same way, and passes each message from the line, which
 * the kernel delivers to the first service address, on to the address whose call it belongs to. Audio that
 * would have to pass directly between a line and another party is led through line-relay.ts.
 */
import { isIPv4 } from 'node:net';
import type { LineHome, LinePlans } from '#cluster/base/carrier-lines.js';
import { MessageBuilder } from '../message/message-builder.js';
import { parseSipMessage } from '../message/parse-sip-message.js';
import type { SipMessage } from '../message/sip-message.js';
import { ignoringSyntax } from '../message/sip-syntax-error.js';
import type { Wire } from '../transaction/transaction-port.js';
import { NetworkSet } from '../transport/network-set.js';
import type { SipFlow } from '../transport/sip-flow.js';
import type { Endpoint, LineRelay } from './line-relay.js';
import { HOME_PARAM, type LocalIdentities } from './local-identity.js';

/** The line before a message that an engine passes to its partner. It names the carrier's address and port. */
const ENVELOPE = /^X-Line ([\d.]{7,15}) (\d{1,5})\n/;
const ENVELOPE_BYTES_MAX = 32;
const PORTS = /^(m=\w{1,16} |a=rtcp:)([1-9]\d{0,4})/gm;
/** Ports below this belong to other services, and an RTP port needs the next one for RTCP. */
const RTP_PORTS = { min: 1024, max: 65_534 };

interface Datagram {
  readonly bytes: Buffer;
  readonly flow: SipFlow;
}

function findMessage(bytes: Buffer): SipMessage | undefined {
  const parsed = parseSipMessage(bytes);
  return parsed.kind === 'message' ? parsed.message : undefined;
}

/** Tags and branches begin with the ID of their service address. A dialog that has moved names the new one in its Contact. */
function findHome(message: SipMessage, homes: readonly LineHome[]): LineHome | undefined {
  if (!message.isRequest)
    return homes.find(({ id }) => message.via.branch?.startsWith(`z9hG4bK${id}-`) === true);
  const { tag } = message.to;
  if (tag === undefined) return undefined;
  const params = message.requestUri.split(';');
  return (
    homes.find(({ id }) => params.includes(`${HOME_PARAM}=${id}`)) ??
    homes.find(({ id }) => tag.startsWith(`${id}-`))
  );
}

function findConnectionAddress(sdp: string): string | undefined {
  return /^c=IN IP4 ([\d.]{7,15})/m.exec(sdp)?.[1];
}

/** Replaces the addresses in `from`, and shifts every port that is in use. */
export function moveSdp(sdp: string, from: readonly string[], to: string, portOffset: number): string {
  return sdp
    .replaceAll(/(?<=IN IP4 )[\d.]{7,15}/g, (address) => (from.includes(address) ? to : address))
    .replaceAll(PORTS, (_, start: string, port: string) => `${start}${String(Number(port) + portOffset)}`);
}

/** Returns where the first audio stream is received. Its own connection address overrides the session's (RFC 8866 5.7). */
export function findAudioEndpoint(sdp: string): Endpoint | undefined {
  const [session = '', ...streams] = sdp.split(/^(?=m=)/m);
  const audio = streams.find((stream) => /^m=audio [1-9]/.test(stream)) ?? '';
  const address = findConnectionAddress(audio) ?? findConnectionAddress(session) ?? '';
  const port = Number(/^m=audio (\d{1,5})/.exec(audio)?.[1]);
  return isIPv4(address) && port >= RTP_PORTS.min && port <= RTP_PORTS.max ? { address, port } : undefined;
}

/** Points the audio stream at the relay, and declines the other streams, which the relay does not carry. */
function relaySdp(sdp: string, party: Endpoint, { address, port }: Endpoint): string {
  const audio = `m=audio ${String(party.port)}`;
  return sdp
    .replaceAll(/(?<=IN IP4 )[\d.]{7,15}/g, address)
    .replaceAll(/^a=rtcp:.{0,99}\r?\n/gm, '')
    .replaceAll(PORTS, (line, start: string) => `${start}${line === audio ? String(port) : '0'}`);
}

function withBody(bytes: Buffer, change: (body: string, message: SipMessage) => string): Buffer {
  const message = findMessage(bytes);
  if (message === undefined) return bytes;
  const body = message.body.toString('latin1');
  const changed = change(body, message);
  return changed === body ? bytes : MessageBuilder.from(message).body(Buffer.from(changed, 'latin1')).build();
}

export class LineGateway {
  readonly #identities: LocalIdentities;
  readonly #transport: Wire<SipFlow>;
  readonly #relay: Pick<LineRelay, 'portFor'>;
  #plans: LinePlans | undefined;
  #inside = new NetworkSet([]);

  constructor(identities: LocalIdentities, transport: Wire<SipFlow>, relay: Pick<LineRelay, 'portFor'>) {
    this.#relay = relay;
    this.#identities = identities;
    this.#transport = transport;
  }

  setPlans(plans: LinePlans | undefined): void {
    this.#identities.setLines(plans?.lines ?? []);
    this.#plans = plans;
    this.#inside = new NetworkSet(plans?.insideNetworks ?? []);
  }

  /** @returns The message as its service address receives it, or undefined if it has gone to the partner. */
  route(bytes: Buffer, flow: SipFlow): Datagram | undefined {
    const homes = this.#plans?.homes ?? [];
    if (flow.remoteAddress === homes[0]?.address) return this.#unwrap(bytes, flow) ?? { bytes, flow };
    if (this.#identities.findLineAddress(flow) === undefined) return { bytes, flow };
    const message = findMessage(bytes);
    const address = (message && ignoringSyntax(() => findHome(message, homes)))?.address ?? flow.localAddress;
    if (this.#identities.holds(address)) return { bytes, flow: { ...flow, localAddress: address } };
    const envelope = Buffer.from(`X-Line ${flow.remoteAddress} ${String(flow.remotePort)}\n`);
    const toPartner = { ...flow, remoteAddress: address, remotePort: flow.localPort };
    // If this is lost, SIP retransmits the message as on any other UDP hop.
    this.#transport.send(Buffer.concat([envelope, bytes]), toPartner, { onSendError: () => undefined });
    return undefined;
  }

  /** A carrier that relays no media returns our own SDP in a call to the hospital's number. That audio stays on the LAN. */
  translateReceived(bytes: Buffer, flow: SipFlow): Buffer {
    const lineAddress = this.#identities.findLineAddress(flow);
    if (this.#plans === undefined || lineAddress === undefined) return bytes;
    const { homes, rtp } = this.#plans;
    return withBody(bytes, (sdp) => {
      if (findConnectionAddress(sdp) !== lineAddress) return sdp;
      const port = Number(/^m=audio (\d{1,5})/m.exec(sdp)?.[1]);
      const home = homes.find(
        ({ portOffset }) => port - portOffset >= rtp.portMin && port - portOffset <= rtp.portMax,
      );
      return home === undefined ? sdp : moveSdp(sdp, [lineAddress], home.address, -home.portOffset);
    });
  }

  /** Wraps a wire so that SDP sent to a line names the line's address and ports. */
  around(wire: Wire<SipFlow>): Wire<SipFlow> {
    return {
      send: (bytes, flow, sender) => {
        wire.send(this.#translateSent(this.#relaySent(bytes, flow), flow), flow, sender);
      },
    };
  }

  #relaySent(bytes: Buffer, flow: SipFlow): Buffer {
    const plans = this.#plans;
    // Always the first address, so that both parties' ports move together.
    const home = plans?.homes.find(({ address }) => this.#identities.holds(address));
    if (plans === undefined || home === undefined || !bytes.includes('m=audio')) return bytes;
    return withBody(bytes, (sdp, message) => {
      const party = findAudioEndpoint(sdp);
      if (party === undefined || !this.#needsRelay(party, flow, plans)) return sdp;
      const port = this.#relay.portFor(party, message.header('Call-ID') ?? '', home, plans.rtp);
      return port === undefined ? sdp : relaySdp(sdp, party, { address: home.sdpAddress, port });
    });
  }

  /** Whether a party's SDP is on its way to a peer that cannot reach it. Either node's rtpengine reaches every party. */
  #needsRelay({ address }: Endpoint, flow: SipFlow, { homes }: LinePlans): boolean {
    const isOurs = (one: string): boolean =>
      homes.some((home) => [home.address, home.sdpAddress].includes(one));
    if (isOurs(address) || isOurs(flow.remoteAddress)) return false;
    if (this.#identities.findLineAddress({ protocol: 'udp', remoteAddress: address }) !== undefined)
      return true;
    return this.#identities.findLineAddress(flow) !== undefined && this.#inside.has(address);
  }

  #translateSent(bytes: Buffer, flow: SipFlow): Buffer {
    const lineAddress = this.#identities.findLineAddress(flow);
    if (this.#plans === undefined || lineAddress === undefined) return bytes;
    const { homes } = this.#plans;
    const ours = homes.map(({ sdpAddress }) => sdpAddress);
    // The SDP decides rather than the flow, because the emergency fallback proxies the partner's answer.
    return withBody(bytes, (sdp) => {
      const home = homes[ours.indexOf(findConnectionAddress(sdp) ?? '')];
      return moveSdp(sdp, ours, lineAddress, home?.portOffset ?? 0);
    });
  }

  /** The envelope is trusted by its source address, as the carrier itself is. */
  #unwrap(bytes: Buffer, flow: SipFlow): Datagram | undefined {
    const [envelope, remoteAddress = '', port] =
      ENVELOPE.exec(bytes.toString('latin1', 0, ENVELOPE_BYTES_MAX)) ?? [];
    if (envelope === undefined || !isIPv4(remoteAddress)) return undefined;
    const original = { ...flow, remoteAddress, remotePort: Number(port) };
    if (this.#identities.findLineAddress(original) === undefined) return undefined;
    return { bytes: bytes.subarray(envelope.length), flow: original };
  }
}
