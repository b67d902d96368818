/**
 * Lets each engine of a pair use the flows of the phones that are registered at the other (ADR 180).
 *
 *     phone ── its own flow ──► edge engine ── link ──► engine that has the dialog
 *
 * The engines tell each other their bindings. A message for such a phone is built as if it left from the dialog's own
 * address, and the edge writes it to the phone's flow unchanged. The edge passes back whatever names an address of its
 * partner: a response by its Via branch, and a request in a dialog by its Request-URI. It keeps no state about the call,
 * so the call survives the loss of either engine as any other does.
 *
 * When the link drops, the partner's bindings are forgotten and its connections count as closed.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { LocalIdentities } from '../engine/local-identity.js';
import { plainAddress } from '../message/ip-address.js';
import type { SipMessage } from '../message/sip-message.js';
import { ignoringSyntax } from '../message/sip-syntax-error.js';
import { parseSipUri } from '../message/sip-uri.js';
import type { Wire, WireSender } from '../transaction/transaction-port.js';
import { atEdge, seenFrom, type SipFlow } from '../transport/sip-flow.js';
import { BindingTable, type Binding } from './binding-table.js';

export type FlowMessage =
  /** A binding of the sender. It has a lifetime because the nodes' clocks may differ. */
  | { readonly kind: 'bound'; readonly binding: Binding; readonly forMs: number }
  | { readonly kind: 'unbound'; readonly contact: string; readonly addressId: string }
  | { readonly kind: 'closed'; readonly connectionId: number }
  /** Asks the receiver to write a SIP message, in Latin-1, to one of its flows. */
  | { readonly kind: 'send'; readonly flow: SipFlow; readonly text: string }
  /** A SIP message that arrived at the sender and names an address of the receiver. */
  | { readonly kind: 'received'; readonly flow: SipFlow; readonly text: string };

export interface FlowLink {
  /**
   * @param isUrgent Sends at once instead of batching.
   * @returns false if the link is down.
   */
  send(message: FlowMessage, isUrgent: boolean): boolean;
}

export interface SharedFlowsOptions {
  /** Undefined if the engine has no partner. */
  readonly link: FlowLink | undefined;
  readonly wire: Wire<SipFlow>;
  readonly identities: LocalIdentities;
  readonly ownBindings: () => Iterable<Binding>;
  readonly isAlive: (flow: SipFlow) => boolean;
  readonly bindingsMax: number;
  readonly clock: Clock;
  /** Observes a message that leaves through the partner. */
  readonly onSent: (bytes: Buffer, flow: SipFlow) => void;
  /** Receives a message that arrived at the partner. */
  readonly onReceived: (bytes: Buffer, flow: SipFlow) => void;
  /** Reports that one of the partner's connections can no longer be used. */
  readonly onConnectionClosed: (connectionId: number) => void;
}

export class SharedFlows implements Wire<SipFlow> {
  readonly #options: SharedFlowsOptions;
  /** The phones that are registered at the partner. */
  readonly bindings: BindingTable;
  /** The IDs of the partner's open connections. Each process draws its IDs from a range of its own. */
  readonly #connectionIds = new Set<number>();

  constructor(options: SharedFlowsOptions) {
    this.#options = options;
    this.bindings = new BindingTable({ clock: options.clock, bindingsMax: options.bindingsMax });
  }

  hasConnection(id: number): boolean {
    return this.#connectionIds.has(id);
  }

  send(bytes: Buffer, flow: SipFlow, sender: WireSender): void {
    const { link, wire, identities, onSent } = this.#options;
    const { edgeAddress, localAddress, connectionId } = flow;
    // The transport refuses to send for an address that has left this node.
    if (edgeAddress === undefined || !identities.holds(localAddress)) wire.send(bytes, flow, sender);
    else if (identities.holds(edgeAddress)) wire.send(bytes, atEdge(flow), sender);
    else {
      const isOpen = connectionId === undefined || this.hasConnection(connectionId);
      const message = { kind: 'send', flow: atEdge(flow), text: bytes.toString('latin1') } as const;
      if (isOpen && link?.send(message, true) === true) onSent(bytes, flow);
      // Without the link, a datagram goes straight to the phone, and the transport reports a connection as gone.
      else wire.send(bytes, flow, sender);
    }
  }

  /**
   * Gives a message from the network to the service address that it names.
   * @returns The flow as that address sees it, or undefined if the message has gone to the partner.
   */
  route(message: SipMessage, bytes: Buffer, flow: SipFlow): SipFlow | undefined {
    const { link, identities } = this.#options;
    // A message that has come through the partner never goes back.
    const address = flow.edgeAddress === undefined ? this.#findNamedAddress(message, flow) : undefined;
    if (address === undefined) return flow;
    const named = seenFrom(flow, address);
    if (identities.holds(address)) return named;
    const isPassed = link?.send({ kind: 'received', flow: named, text: bytes.toString('latin1') }, true);
    return isPassed === true ? undefined : flow;
  }

  /** Sent at once, so that it arrives before the first call for the phone. */
  publishBinding(binding: Binding, isUrgent = true): void {
    const { link, clock, isAlive } = this.#options;
    if (!isAlive(binding.flow)) return;
    link?.send({ kind: 'bound', binding, forMs: binding.expiresWallMs - clock.wallMs() }, isUrgent);
  }

  publishRemoval({ contact, addressId }: Binding): void {
    this.#options.link?.send({ kind: 'unbound', contact, addressId }, false);
  }

  publishClosed(connectionId: number): void {
    this.#options.link?.send({ kind: 'closed', connectionId }, false);
  }

  onLinkUp(): void {
    for (const binding of this.#options.ownBindings()) this.publishBinding(binding, false);
  }

  onLinkDown(): void {
    for (const { contact, addressId } of this.bindings) this.bindings.remove(contact, addressId);
    const closed = [...this.#connectionIds];
    this.#connectionIds.clear();
    for (const connectionId of closed) this.#options.onConnectionClosed(connectionId);
  }

  onLinkMessage(message: FlowMessage): void {
    const { wire, clock, onReceived, onConnectionClosed } = this.#options;
    switch (message.kind) {
      case 'bound':
        this.#noteConnection(message.binding.flow);
        this.bindings.put({ ...message.binding, expiresWallMs: clock.wallMs() + message.forMs });
        break;
      case 'unbound':
        this.bindings.remove(message.contact, message.addressId);
        break;
      case 'closed':
        if (this.#connectionIds.delete(message.connectionId)) onConnectionClosed(message.connectionId);
        break;
      case 'send': {
        const { connectionId } = message.flow;
        // A datagram that cannot be sent is lost, and its transaction sends it again.
        const onSendError = (): void => {
          if (connectionId !== undefined) this.publishClosed(connectionId);
        };
        wire.send(Buffer.from(message.text, 'latin1'), message.flow, { onSendError });
        break;
      }
      case 'received':
        this.#noteConnection(message.flow);
        onReceived(Buffer.from(message.text, 'latin1'), message.flow);
    }
  }

  #noteConnection({ connectionId }: SipFlow): void {
    if (connectionId !== undefined) this.#connectionIds.add(connectionId);
  }

  /** Returns the other service address, if the message names it. */
  #findNamedAddress(message: SipMessage, flow: SipFlow): string | undefined {
    const { identities } = this.#options;
    if (message.isRequest && message.to.tag === undefined) return undefined;
    const host = message.isRequest ? ignoringSyntax(() => parseSipUri(message.requestUri).host) : undefined;
    const named = identities
      .listOthers(flow)
      .find(({ address, addressId }) =>
        message.isRequest
          ? host !== undefined && plainAddress(host) === address
          : message.via.branch?.startsWith(`z9hG4bK${addressId}-`),
      );
    return named?.address;
  }
}
