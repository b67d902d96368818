/** Finds the flow to the remote party of a dialog. */
import type { Dialog } from '../../dialog/dialog.js';
import { replacesConnection, type SipFlow } from '../../transport/sip-flow.js';
import type { EngineContext } from '../engine-context.js';

/**
 * Keeps the TLS server name. A server called by name puts its IP address in Contact and Record-Route, but its
 * certificate contains the name.
 */
function withKnownName(found: SipFlow, { serverName, remoteAddress, remotePort }: SipFlow): SipFlow {
  const isSame =
    found.protocol === 'tls' && found.remoteAddress === remoteAddress && found.remotePort === remotePort;
  return isSame && serverName !== undefined ? { ...found, serverName } : found;
}

export class DialogRoutes {
  readonly #context: EngineContext;

  constructor(context: EngineContext) {
    this.#context = context;
  }

  /** Calls `run` with the dialog's flow, synchronously unless a DNS lookup is needed. */
  withFlow(dialog: Dialog, run: (flow: SipFlow | undefined) => void): void {
    const flow = this.findFlow(dialog);
    if (flow instanceof Promise) void flow.then(run);
    else run(flow);
  }

  /** @returns The flow, undefined if there is none, or a promise if a DNS lookup is needed. */
  findFlow(dialog: Dialog): SipFlow | undefined | Promise<SipFlow | undefined> {
    const { routes } = this.#context;
    const { nextHop } = dialog.planRoute();
    const current = this.#findNewerConnection(dialog, nextHop);
    if (current !== undefined) return current;
    const { route } = dialog.pending;
    if (route?.nextHop === nextHop && routes.isAlive(route.flow)) return route.flow;
    // A phone behind NAT or on a connection is reached over its incoming flow while that flow is open.
    const isDirect = dialog.routeSet.length === 0 && (dialog.isNated || dialog.flow.isReliable);
    if (isDirect && routes.isAlive(dialog.flow)) return dialog.flow;
    const found = this.#resolveFlow(dialog, nextHop);
    if (found instanceof Promise) return found.then((flow) => this.#keepRoute(dialog, nextHop, flow));
    return this.#keepRoute(dialog, nextHop, found);
  }

  /**
   * Returns an alternative flow to the phone's Contact, to be tried if its current connection turns out to be broken.
   */
  findContactFlow(dialog: Dialog, flow: SipFlow): SipFlow | undefined {
    if (flow.connectionId === undefined) return undefined;
    const found = this.#resolveFlow(dialog, dialog.planRoute().nextHop);
    return found instanceof Promise || found?.connectionId === flow.connectionId ? undefined : found;
  }

  /** A phone that has registered again no longer reads its old connection, although that may still look open here. */
  #findNewerConnection({ flow, routeSet }: Dialog, nextHop: string): SipFlow | undefined {
    if (flow.connectionId === undefined || routeSet.length > 0) return undefined;
    const registered = this.#context.routes.findReconnected(nextHop, flow.localAddress);
    return registered !== undefined && replacesConnection(registered, flow) ? registered : undefined;
  }

  #resolveFlow(
    { flow, routeSet }: Dialog,
    nextHop: string,
  ): SipFlow | undefined | Promise<SipFlow | undefined> {
    const { routes } = this.#context;
    const mayHaveReconnected = flow.isReliable && routeSet.length === 0;
    const reconnected = mayHaveReconnected ? routes.findReconnected(nextHop, flow.localAddress) : undefined;
    const found = reconnected ?? routes.findFlow(nextHop, flow.localAddress);
    if (found instanceof Promise) return found;
    return found && withKnownName(found, flow);
  }

  #keepRoute(dialog: Dialog, nextHop: string, flow: SipFlow | undefined): SipFlow | undefined {
    if (flow !== undefined) dialog.pending.route = { nextHop, flow };
    return flow;
  }
}
