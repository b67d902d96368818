/**
 * Implements `SignallingPort` with drachtio-srf; the only file that connects to an engine. It owns the leg table and
 * delegates to incoming-leg.ts, outgoing-leg.ts, in-dialog.ts, out-of-dialog.ts and dialog-recovery.ts. Each leg is in
 * exactly one state:
 *
 *     incoming ──answer──► dialog ──BYE──► (gone)          outgoing ──2xx──► dialog
 *        └──refuse, CANCEL──► (gone)                          └──failed, end──► (gone)
 *
 * An exception in a handler ends only the leg concerned. Uncaught in a drachtio-srf event, it would crash the process
 * that handles every call.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type {
  Credentials,
  EarlyMedia,
  Identity,
  Notice,
  OutgoingCall,
  OutgoingRegistration,
  ProbeAnswer,
  ProbeOptions,
  RegistrationAnswer,
  ReplacedDialog,
  SignallingListener,
  SignallingPort,
} from '../ports/signalling-port.js';
import { DialogRecovery, TAG } from './dialog-recovery.js';
import { InDialogRequests } from './in-dialog.js';
import { IncomingLegs } from './incoming-leg.js';
import { LegTable } from './leg-table.js';
import { OutOfDialogRequests } from './out-of-dialog.js';
import { OutgoingLeg } from './outgoing-leg.js';
import { findAssertedNumber } from './sip-message.js';
import { hostOfUri } from './sip-values.js';
import { newSrf, type SrfApi, type SrfRequest, type SrfResponse } from './srf-types.js';
import { Subscriptions } from './subscriptions.js';

export interface DrachtioSignallingOptions {
  readonly host: string;
  readonly port: number;
  readonly secret: string;
  readonly onSipCallId?: LegTable['onSipCallId'];
  readonly clock: Clock;
  readonly log: Log;
}

export class DrachtioSignalling implements SignallingPort {
  readonly #options: DrachtioSignallingOptions;
  readonly #srf: SrfApi = newSrf(TAG);
  readonly #legs: LegTable;
  readonly #subscriptions: Subscriptions;
  readonly #incoming: IncomingLegs;
  readonly #inDialog: InDialogRequests;
  readonly #outOfDialog: OutOfDialogRequests;
  readonly #recovery: DialogRecovery;

  constructor(options: DrachtioSignallingOptions) {
    this.#options = options;
    const { clock, log } = options;
    this.#legs = new LegTable(log);
    this.#legs.onSipCallId = options.onSipCallId;
    this.#subscriptions = new Subscriptions(this.#srf, clock, log);
    const shared = { srf: this.#srf, legs: this.#legs, clock, log };
    this.#inDialog = new InDialogRequests({
      ...shared,
      guarded: (handle, legId) => this.#guarded(handle, legId),
      endUnknown: (legId, dialog) => this.#recovery.endUnknown(legId, dialog),
    });
    this.#incoming = new IncomingLegs({ ...shared, inDialog: this.#inDialog });
    this.#outOfDialog = new OutOfDialogRequests(this.#srf, clock, log);
    this.#recovery = new DialogRecovery({
      ...shared,
      inDialog: this.#inDialog,
      subscriptions: this.#subscriptions,
    });
  }

  /** Connects to the engine and reconnects whenever the connection is lost. */
  start(listener: SignallingListener): void {
    this.#legs.listener = listener;
    const { host, port, secret, log } = this.#options;
    this.#srf.on('connect', (error: unknown) => {
      if (error !== null && error !== undefined)
        log.error({ err: error }, 'the SIP engine rejected the connection');
      else {
        this.#recovery.reclaim();
        this.#incoming.awaitCallers();
        for (const { outgoing } of this.#legs.values()) outgoing?.ringAgain();
      }
      listener.onEngine(error === null || error === undefined);
    });
    this.#srf.on('close', () => {
      this.#incoming.stopAwaitingCallers();
      listener.onEngine(false);
    });
    this.#srf.on('error', (error: unknown) => {
      log.warn({ err: error }, 'SIP engine connection error');
    });
    // A phone that transfers before the answer may send its REFER in the early dialog of the consultation.
    this.#srf.use((request, response, next) => {
      const leg = request.method === 'REFER' ? this.#incoming.findUnanswered(request) : undefined;
      if (leg === undefined) next();
      else
        this.#guarded(() => {
          this.#inDialog.onRefer(leg, request, response);
        })(request, response);
    });
    this.#srf.invite(
      this.#guarded((request, response) => {
        this.#incoming.onInvite(request, response, listener);
      }),
    );
    this.#srf.cancel(
      this.#guarded((request) => {
        this.#incoming.onWithdrawn(request);
      }),
    );
    this.#srf.register(
      this.#guarded((request, response) => {
        this.#outOfDialog.onRegister(request, response, listener);
      }),
    );
    this.#srf.subscribe(
      this.#guarded((request, response) => {
        this.#subscriptions.onSubscribe(request, response, listener);
      }),
    );
    this.#srf.options(
      this.#guarded((request, response) => {
        this.#outOfDialog.onOptions(request, response, listener);
      }),
    );
    this.#srf.connect({ host, port, secret });
  }

  stop(): void {
    try {
      this.#srf.disconnect();
    } catch (error) {
      // drachtio-srf throws if it is not connected, which in a signal handler would prevent an orderly shutdown.
      this.#options.log.debug({ err: error }, 'disconnect skipped: not connected to the SIP engine');
    }
  }

  /** The current number of legs, for health reporting. */
  get legs(): number {
    return this.#legs.size;
  }

  hasLeg(legId: string): boolean {
    return this.#legs.has(legId);
  }

  ringBack(legId: string, early?: EarlyMedia): void {
    this.#incoming.ringBack(legId, early);
  }

  keepServing(legId: string): void {
    this.#incoming.keepServing(legId);
  }

  answer(legId: string, sdp: string): Promise<boolean> {
    return this.#incoming.answer(legId, sdp);
  }

  answerWithOffer(legId: string, offer: string): Promise<string | undefined> {
    return this.#incoming.answerWithOffer(legId, offer);
  }

  refuse(legId: string, status: number, retryAfterSeconds?: number, reason?: string): void {
    this.#incoming.refuse(legId, status, retryAfterSeconds, reason);
  }

  sendElsewhere(legId: string): void {
    this.#incoming.sendElsewhere(legId);
  }

  call(outgoing: OutgoingCall): void {
    const { legId } = outgoing;
    const leg = this.#legs.add(legId);
    const isOurs = (): boolean => this.#legs.get(legId) === leg;
    leg.outgoing = new OutgoingLeg(
      this.#srf,
      outgoing,
      {
        onRinging: (early) => {
          if (isOurs())
            this.#legs.emit({ kind: 'ringing', legId, ...(early === undefined ? {} : { early }) });
        },
        onSent: (request) => this.#legs.onSipCallId?.(legId, request.get('Call-ID')),
        onNoResponse: () => {
          if (isOurs()) this.#legs.emit({ kind: 'noResponse', legId });
        },
        onAnswered: (dialog, sdp) => {
          delete leg.outgoing;
          if (!isOurs()) {
            this.#inDialog.destroy(dialog);
            return;
          }
          this.#inDialog.registerDialog(leg, dialog);
          if (isOurs()) this.#legs.emit({ kind: 'answered', legId, sdp });
          const number = dialog.res && findAssertedNumber(dialog.res);
          if (number !== undefined && isOurs()) this.#legs.emit({ kind: 'identity', legId, number });
        },
        onFailed: (status, redirects, refusal) => {
          if (!isOurs()) return;
          this.#legs.remove(legId);
          this.#legs.emit({ kind: 'failed', legId, status, redirects, refusal });
        },
      },
      this.#options.clock,
    );
    leg.outgoing.start();
  }

  answerRemotely(legId: string): boolean {
    const leg = this.#legs.get(legId);
    return leg?.outgoing?.answerRemotely() ?? leg?.dialog !== undefined;
  }

  resumeRemotely(legId: string): boolean {
    return this.#inDialog.resumeRemotely(legId);
  }

  end(legId: string, isTaken = false): void {
    const leg = this.#legs.remove(legId);
    if (leg === undefined) return;
    if (leg.incoming !== undefined) this.#incoming.sendRefusal(leg.incoming, { status: 480, headers: {} });
    leg.outgoing?.cancel(isTaken);
    if (leg.dialog === undefined) return;
    this.#inDialog.setCredentials(legId, leg.dialog);
    this.#inDialog.destroy(leg.dialog);
  }

  forget(legId: string): void {
    this.#inDialog.forget(legId);
  }

  findReplaced({ sipCallId, toTag, fromTag }: ReplacedDialog): string | undefined {
    const leg = [...this.#legs.values()].find(({ dialog }) => {
      if (dialog === undefined) return false;
      const { callId, localTag, remoteTag } = dialog.sip;
      // The tags are from the phone's point of view: to-tag is its peer's tag, which is ours (RFC 3891 3).
      const tags = [toTag, fromTag];
      // Some versions of baresip send only the Call-ID.
      const isNamed = `${toTag}${fromTag}` === '' || (tags.includes(localTag) && tags.includes(remoteTag));
      return callId === sipCallId && isNamed;
    });
    return leg?.legId;
  }

  addressOf(legId: string): string | undefined {
    const contact = this.#legs.get(legId)?.dialog?.local.contact;
    return contact === undefined ? undefined : hostOfUri(contact);
  }

  usesTls(legId: string): boolean | undefined {
    const { incoming, dialog } = this.#legs.get(legId) ?? {};
    if (incoming !== undefined) return incoming.request.protocol === 'tls';
    // The engine's Contact names the transport on which the dialog was set up.
    return dialog && /sips:|;transport=tls/i.test(dialog.local.contact);
  }

  lastSentSdp(legId: string): string | undefined {
    return this.#legs.get(legId)?.dialog?.local.sdp;
  }

  renegotiate(legId: string, newSdp: string | undefined, hasNewTypes = false): Promise<string> {
    return this.#inDialog.renegotiate(legId, newSdp, hasNewTypes);
  }

  probeDialog(legId: string): void {
    this.#inDialog.probeDialog(legId);
  }

  confirmDialog(legId: string): Promise<void> {
    return this.#inDialog.confirmDialog(legId);
  }

  keepDialog(legId: string): void {
    this.#inDialog.keepDialog(legId);
  }

  pingDialog(legId: string): Promise<'responded' | 'silent' | 'notAsked'> {
    return this.#inDialog.pingDialog(legId);
  }

  sendIdentity(legId: string, identity: Identity): Promise<number> {
    return this.#inDialog.sendIdentity(legId, identity);
  }

  sendDtmf(legId: string, key: string, durationMs: number): void {
    this.#inDialog.sendDtmf(legId, key, durationMs);
  }

  notifyReferral(legId: string, status: number): void {
    this.#inDialog.notifyReferral(legId, status);
  }

  notify(subscriptionId: string, notice: Notice): void {
    this.#subscriptions.notify(subscriptionId, notice);
  }

  forgetSubscriptions(localAddress: string): void {
    this.#subscriptions.forgetAt(localAddress);
  }

  probe(uri: string, options?: ProbeOptions): Promise<ProbeAnswer> {
    return this.#outOfDialog.probe(uri, options);
  }

  checkSync(uri: string, credentials: Credentials | undefined): Promise<ProbeAnswer> {
    return this.#outOfDialog.checkSync(uri, credentials);
  }

  register(registration: OutgoingRegistration): Promise<RegistrationAnswer> {
    return this.#outOfDialog.register(registration);
  }

  readLeg(legId: string): Promise<object> {
    return this.#recovery.readLeg(legId);
  }

  takeLeg(legId: string, record: object, homeNodeId: string): Promise<void> {
    return this.#recovery.takeLeg(legId, record, homeNodeId);
  }

  giveLeg(legId: string): void {
    this.#recovery.giveLeg(legId);
  }

  adoptLegs(
    findCaller: (sipCallId: string) => string | undefined,
    homeNodeIds?: ReadonlySet<string>,
  ): Promise<ReadonlySet<string>> {
    return this.#recovery.adoptLegs(findCaller, homeNodeIds);
  }

  /**
   * Ends dialogs that belong to no local leg and that no other process could still adopt.
   * @returns How many there were.
   */
  endOrphanedDialogs(): Promise<number> {
    return this.#recovery.endOrphanedDialogs();
  }

  #guarded(
    handle: (request: SrfRequest, response: SrfResponse) => void,
    legId?: string,
  ): (request: SrfRequest, response: SrfResponse) => void {
    return (request, response) => {
      try {
        handle(request, response);
      } catch (error) {
        this.#options.log.error(
          { err: error, leg: legId, method: request.method },
          'SIP request handler failed',
        );
        if (!response.finalResponseSent) response.send(500, undefined, {});
        if (legId === undefined) return;
        this.end(legId);
        this.#legs.emit({ kind: 'ended', legId, cause: 'internal error', by: 'wardline' });
      }
    };
  }
}
