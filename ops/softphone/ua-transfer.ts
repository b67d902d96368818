/** Sends and handles transfer requests in one call (RFC 3515, RFC 3891). */
import type { DialogExchange } from './dialog-exchange.js';
import { headerOf, type HeaderLines, type SipMessage } from './sip-text.js';
import type { HostPort } from './sip-wire.js';
import { parseReferTo, type ReferTarget } from './ua-dialog.js';
import type { CallEvent } from './ua-commands.js';
import type { UserAgent } from './user-agent.js';

export interface TransferOptions {
  readonly agent: UserAgent;
  readonly exchange: DialogExchange;
  readonly emit: (event: CallEvent) => void;
  /** Whether the call has ended, after which no NOTIFY is sent. */
  readonly isOver: () => boolean;
}

export class UaTransfer {
  readonly #options: TransferOptions;
  /** Status codes of NOTIFYs, in order. */
  readonly referred: number[] = [];

  constructor(options: TransferOptions) {
    this.#options = options;
  }

  /**
   * Sends a REFER and returns its final status.
   * @param to A number or a URI.
   * @param replaces The dialog to replace at the target.
   */
  refer(to: string, replaces: string | undefined): Promise<number> {
    const { agent, exchange } = this.#options;
    const uri = /^sips?:/i.test(to) ? to : `sip:${to}@${agent.options.server.address}`;
    const suffix = replaces === undefined ? '' : `?Replaces=${encodeURIComponent(replaces)}`;
    return exchange.requestStatus('REFER', [['Refer-To', `<${uri}${suffix}>`], ...agent.capabilityHeaders]);
  }

  /** Accepts a REFER, calls the target and reports progress by NOTIFY. The transferor ends the original call. */
  onRefer(request: SipMessage, from: HostPort): void {
    const { agent, exchange, emit } = this.#options;
    const target = parseReferTo(headerOf(request, 'refer-to'));
    exchange.respond(request, from, target === undefined ? 400 : 202);
    if (target === undefined) return;
    this.#notify(100);
    emit({ event: 'referredTo', uri: target.uri });
    agent.attempt(() => this.#call(target));
  }

  onNotify(request: SipMessage): void {
    const status = Number(/^SIP\/2\.0 (\d{3})/.exec(request.body)?.[1] ?? 0);
    if (status === 0) return;
    this.referred.push(status);
    this.#options.emit({ event: 'referred', status });
  }

  async #call({ uri, replaces }: ReferTarget): Promise<void> {
    const headers: HeaderLines = replaces === undefined ? [] : [['Replaces', replaces]];
    const onStatus = (status: number): void => {
      if (status > 100) this.#notify(status);
    };
    await this.#options.agent.call({ to: uri, headers, onStatus });
  }

  #notify(status: number): void {
    const { agent, exchange, isOver } = this.#options;
    if (isOver()) return;
    const state = status < 200 ? 'active;expires=60' : 'terminated;reason=noresource';
    const headers: HeaderLines = [
      ['Event', 'refer'],
      ['Subscription-State', state],
      ['Content-Type', 'message/sipfrag;version=2.0'],
      ...agent.capabilityHeaders,
    ];
    exchange.request({ method: 'NOTIFY', headers, body: `SIP/2.0 ${String(status)} Status\r\n` });
  }
}
