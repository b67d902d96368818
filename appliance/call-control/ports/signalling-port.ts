/**
 * The interface between call control and SIP. A *leg* is a dialog, or an INVITE that may become one, identified by an
 * ID that call control assigns. Methods do not block on the network or throw on network errors; outcomes are reported
 * to the listener. Every SDP that is sent gets its dialog's origin and version (RFC 3264 8).
 */
import type { Refusal } from '#cluster/schema/diagnosis.js';

/** Describes an emergency call or callback that one node offers to another (emergency/tie-trunks.ts). */
export const HAND_OVER_HEADER = 'X-Wardline-Hand-Over';

/** Media that the callee sends before answering, such as ringback or an announcement (RFC 3960). */
export interface EarlyMedia {
  /** 183 or 180. With 180 a phone may generate its own ringback. */
  readonly status: number;
  readonly sdp: string;
}

/** Where a message came from. */
export interface Source {
  readonly address: string;
  readonly port: number;
  readonly protocol: string;
}

/** A number from which a call was diverted on its way here (RFC 5806, RFC 7044). */
export interface Diversion {
  readonly number: string;
  /** Whether the number must not be shown. */
  readonly isPrivate: boolean;
}

/** The identity to display on a phone. An empty number is withheld. */
export interface Identity {
  readonly number: string;
  readonly name: string | undefined;
}

export interface IncomingCall {
  readonly callId: string;
  readonly sipCallId: string;
  readonly legId: string;
  readonly source: Source;
  /** The port on which the peer says it listens. On a connection, the port in `source` is ephemeral. */
  readonly listeningPort: number;
  /** The local address on which the INVITE arrived. */
  readonly localAddress: string;
  /** The user that the engine authenticated; undefined for peers that are not challenged. */
  readonly user: string | undefined;
  /** User part of the Request-URI. */
  readonly dialled: string;
  /** User part of To. This is the dialled number when the Request-URI is our own Contact at a carrier. */
  readonly to: string;
  /** The caller number from P-Asserted-Identity, else From; empty if absent. Trusted only from trunks. */
  readonly claimedNumber: string;
  /** Whether the caller requested privacy. */
  readonly isPrivate: boolean;
  /** The diversions, starting with the number that the caller dialled. Trusted only from trunks. */
  readonly diversions?: readonly Diversion[];
  /** What claims to be the mark of one of our test calls (diagnostics/test-marks.ts). Not verified. */
  readonly testMark?: string | undefined;
  /** The value of `HAND_OVER_HEADER`. Not verified. */
  readonly handOver?: string | undefined;
  /** Empty if we must make the offer (RFC 3261 13.2.1). */
  readonly sdp: string;
  /** The INVITE has a mandatory body that is not SDP (RFC 3261 8.2.3). */
  readonly isUnreadable?: boolean;
  /** The dialog named in the Replaces header (RFC 3891). */
  readonly replaced?: ReplacedDialog | undefined;
  /** Time since the engine received the INVITE. More than a few milliseconds indicates overload. */
  readonly waitedMs: number;
}

export interface RegisterContact {
  readonly uri: string;
  /** Undefined if the request gives no expiry (RFC 3261 10.2.1.1). */
  readonly expiresSeconds: number | undefined;
  /** `+sip.instance` and `reg-id` (RFC 5626); two flows of one phone share the instance. */
  readonly instance: string | undefined;
  readonly regId: number | undefined;
}

export interface RegisterRequest {
  /** The authenticated user. */
  readonly user: string;
  /** User part of To: the address of record being registered. */
  readonly aor: string;
  /** `Contact: *` with `Expires: 0`, which removes all bindings. */
  readonly isRemoveAll: boolean;
  readonly contacts: readonly RegisterContact[];
  readonly sipCallId: string;
  readonly cseq: number;
  readonly source: Source;
  readonly userAgent?: string | undefined;
}

export interface RegisterAnswer {
  readonly status: number;
  /** The Min-Expires value of a 423 response. */
  readonly minExpiresSeconds?: number;
  /** The current bindings (RFC 3261 10.3 step 8). */
  readonly contacts: readonly { readonly uri: string; readonly expiresSeconds: number }[];
}

/** The dialog named in a Replaces header, with the tags as the phone sent them (RFC 3891 6.1). */
export interface ReplacedDialog {
  readonly sipCallId: string;
  readonly toTag: string;
  readonly fromTag: string;
}

/** The target of a REFER (RFC 3515). */
export interface Referral {
  /** User part of the Refer-To URI. */
  readonly number: string;
  /** For an attended transfer, the consultation dialog. */
  readonly replaced: ReplacedDialog | undefined;
}

/** A Contact of a 3xx response. */
export interface Redirect {
  /** The user part. */
  readonly number: string;
  /** Empty for a tel URI. */
  readonly host: string;
  readonly port: number | undefined;
}

export type RefusalDetails = Pick<Refusal, 'text' | 'wasAuthenticated' | 'isLocal'>;

export type LegEvent =
  | { readonly kind: 'ringing'; readonly legId: string; readonly early?: EarlyMedia }
  /** The callee has sent no response yet, not even 100. Repeated every 2 s until it does. */
  | { readonly kind: 'noResponse'; readonly legId: string }
  | { readonly kind: 'answered'; readonly legId: string; readonly sdp: string }
  /**
   * An outgoing leg has failed.
   * @property status The final response status; 408 if there was no response.
   * @property redirects The targets of a 3xx response, most preferred first.
   */
  | {
      readonly kind: 'failed';
      readonly legId: string;
      readonly status: number;
      readonly redirects?: readonly Redirect[] | undefined;
      /** Undefined if there was no response. */
      readonly refusal?: RefusalDetails | undefined;
    }
  /**
   * The peer has asserted who is at its end now (RFC 3325). Trusted only from trunks.
   * @property number Empty if withheld.
   */
  | { readonly kind: 'identity'; readonly legId: string; readonly number: string }
  /** A DTMF digit sent by INFO (application/dtmf-relay or application/dtmf). rtpengine reports digits sent in RTP. */
  | {
      readonly kind: 'key';
      readonly legId: string;
      readonly key: string;
      readonly durationMs?: number | undefined;
    }
  /**
   * The leg was hung up, cancelled or abandoned by the engine.
   * @property cause What happened, for the log.
   */
  | {
      readonly kind: 'ended';
      readonly legId: string;
      readonly cause: string;
      readonly by: EndedBy;
      /** The leg was dropped rather than hung up: the party is unreachable or no longer knows the dialog. */
      readonly isLost?: boolean;
      /** The SIP engine has taken the INVITE back, and the call continues at the partner or the external number. */
      readonly isElsewhere?: boolean;
      /** The Reason header of the BYE. */
      readonly text?: string;
    };

/**
 * Who has ended a leg. Only `party` is a person's choice, that of the caller or agent on this leg.
 * - network: the far side has named a cause other than normal clearing (RFC 3326), or has lost the dialog.
 * - wardline: the SIP engine or call control has given the leg up, or has missed its end.
 */
export type EndedBy = 'party' | 'network' | 'wardline';

export interface SignallingListener {
  /**
   * Assigns a call ID to an incoming INVITE.
   * @param sipCallId Call-ID of the INVITE, which may be a redelivery of one that an earlier process received.
   * @param isRelayed Whether the partner's engine forwarded it because no application answered there.
   * @returns The call ID; the first leg is `<call id>-0`.
   */
  callIdFor(sipCallId: string, isRelayed: boolean): string;
  onIncoming(call: IncomingCall): void;
  onLeg(event: LegEvent): void;
  /**
   * Handles an SDP offer in a re-INVITE or UPDATE.
   * @param ours The SDP last sent on this leg.
   * @returns The SDP answer, or the status with which to reject the request.
   */
  onRenegotiation(
    legId: string,
    sdp: string,
    ours: string,
  ): Promise<{ readonly sdp: string } | { readonly status: number }>;
  /** Returns our credentials for the leg's carrier; undefined for a phone or for a carrier that requires none. */
  credentialsFor(legId: string): Credentials | undefined;
  /**
   * Handles a re-INVITE without SDP.
   * @param ours The SDP last sent on this leg.
   * @returns Our offer. The party's answer is delivered as if it were an offer.
   */
  onOfferAsked(ours: string): string;
  /**
   * Handles a REFER.
   * @returns The response status: 202 or an error.
   */
  onReferral(legId: string, referral: Referral): number | Promise<number>;
  /**
   * Handles an out-of-dialog OPTIONS to `user`.
   * @param handOver The value of `HAND_OVER_HEADER`. Not verified.
   * @returns What the sender gets as `ProbeAnswer.nodeReply`; undefined unless it is another node.
   */
  answerNode(user: string, localAddress: string, handOver?: string): string | undefined;
  onRegister(request: RegisterRequest): RegisterAnswer;
  /**
   * Authorises a SUBSCRIBE. `target` is the user part of the Request-URI.
   * @returns The response status: 202 or an error.
   */
  onSubscribe(asked: {
    readonly user: string | undefined;
    readonly target: string;
    readonly event: string;
  }): number;
  /**
   * A subscription is active and needs an immediate NOTIFY.
   * @param isResumed Whether another process or the partner has already sent NOTIFYs on it.
   */
  onSubscribed(subscriptionId: string, target: string, event: string, isResumed: boolean): void;
  /** A subscription was refreshed and needs the full state again. */
  onRefreshed(subscriptionId: string): void;
  onUnsubscribed(subscriptionId: string): void;
  /** The connection to the SIP engine went up or down. */
  onEngine(isConnected: boolean): void;
}

export interface Credentials {
  readonly username: string;
  readonly password: string;
}

/** The body of a NOTIFY. */
export interface Notice {
  readonly contentType: string;
  readonly body: string;
}

export interface OutgoingRegistration {
  /** SIP URI of the carrier. */
  readonly registrar: string;
  /** The next hop, if it is not the host of the Request-URI. */
  readonly proxy?: string;
  readonly aor: string;
  readonly contact: string;
  /** The local address to send from. */
  readonly localAddress: string;
  readonly expiresSeconds: number;
  readonly credentials: Credentials | undefined;
  /**
   * The Call-ID stays the same for all registrations of a Contact, and the CSeq increases each time (RFC 3261 10.2).
   */
  readonly sipCallId: string;
  readonly cseq: number;
}

export interface OutgoingCall {
  readonly legId: string;
  /**
   * SIP URIs grouped by device. Devices ring in parallel; a device's next contact is tried if the previous one is
   * unreachable.
   */
  readonly devices: readonly (readonly string[])[];
  /** The next hop, if it is not the host of the Request-URI. */
  readonly proxy?: string;
  readonly sdp: string;
  /** The local address to call from; undefined for any address that this node holds. */
  readonly localAddress: string | undefined;
  /** The caller ID shown to the callee: a number or extension, and a display name. `domain` defaults to our address. */
  readonly from: { readonly number: string; readonly name: string | undefined; readonly domain?: string };
  /** Additional headers, keyed by name. */
  readonly headers: Readonly<Record<string, string>>;
  /** Credentials for a trunk that requires authentication. */
  readonly credentials: Credentials | undefined;
  /** Timeout for a final response. The leg then fails with 480 if it rang, or 408 if the callee was not reached. */
  readonly ringMs: number;
  /** Whether another trunk can be tried. If so, an unresponsive trunk fails early. */
  readonly hasBackup?: boolean;
  /** Whether the earlier trunks are tried again afterwards. If so, a trunk that sends no response at all fails early. */
  readonly isRetried?: boolean;
  /** Monotonic time until which a busy response may be caused by an INVITE from a process that has crashed. */
  readonly oldInviteUntilMs?: number;
  /** Asks the phone to answer by itself. Only the first device is asked; the others ring. */
  readonly isAutoAnswer?: boolean;
}

export interface RegistrationAnswer {
  readonly status: number;
  /** What a 200 has granted, which may be 0, or what a 423 demands. */
  readonly expiresSeconds: number;
  /** The Route header that the carrier wants in calls (RFC 3608). */
  readonly serviceRoute?: string | undefined;
  /** For a 200: whether it lists more than one binding (RFC 3261 10.3, step 8). */
  readonly listsOthers?: boolean;
  readonly refusal?: RefusalDetails;
}

export interface ProbeOptions {
  /** Default: a random one. */
  readonly sipCallId?: string;
  /** The next hop, if it is not the host of the Request-URI. */
  readonly proxy?: string;
  /** The URI in From. Default: our address. */
  readonly from?: string;
  /** The Route header, which does not change the next hop. */
  readonly route?: string;
  /** The value of `HAND_OVER_HEADER`. */
  readonly handOver?: string;
}

export interface ProbeAnswer {
  /** 408 if there was no response. */
  readonly status: number;
  /** The request was not sent because the peer's certificate is not trusted. */
  readonly isUntrusted: boolean;
  /** Sent only by another Wardline node. */
  readonly nodeReply?: string | undefined;
  /** The User-Agent or Server header. */
  readonly userAgent?: string | undefined;
}

export interface SignallingPort {
  /**
   * Answers an INVITE without SDP with our own offer (RFC 3261 13.2.1).
   * @returns The caller's SDP answer, or undefined if the caller has gone.
   */
  answerWithOffer(legId: string, offer: string): Promise<string | undefined>;
  /** Returns the dialog's local address; undefined if there is no dialog yet. */
  addressOf(legId: string): string | undefined;
  /** Whether the leg's signalling uses TLS; undefined if the leg is unknown or not answered yet by a callee. */
  usesTls(legId: string): boolean | undefined;
  /** Returns the SDP last sent on the leg; undefined if none has been sent. */
  lastSentSdp(legId: string): string | undefined;
  /** Drops a leg that continues elsewhere, without sending anything. It produces no further events. */
  forget(legId: string): void;
  /**
   * Adopts the dialogs of the previous process, or of the node whose address has moved here. Unanswered legs are ended.
   * Subscriptions resume automatically.
   * @param findCaller Maps the Call-ID of an INVITE to the caller's leg. Needed for a caller who was just being
   *   answered, whose dialog does not record the leg ID yet.
   * @param homeNodeIds Home node IDs of the service addresses to adopt; defaults to all that this node holds.
   * @returns The legs that now exist. The caller of this method must end those that belong to no call.
   */
  adoptLegs(
    findCaller: (sipCallId: string) => string | undefined,
    homeNodeIds?: ReadonlySet<string>,
  ): Promise<ReadonlySet<string>>;
  /** Returns the local leg that a Replaces header names, if any. */
  findReplaced(replaced: ReplacedDialog): string | undefined;
  /**
   * Reads the dialog record that `takeLeg` needs, on this node or the partner.
   * @throws SIGNALLING_GONE, or the engine's error.
   */
  readLeg(legId: string): Promise<object>;
  /**
   * Moves a leg to this service address. Use `renegotiate` afterwards to inform the remote party.
   * @throws The engine's error.
   */
  takeLeg(legId: string, record: object, homeNodeId: string): Promise<void>;
  /** Releases a leg that has been taken over elsewhere. */
  giveLeg(legId: string): void;
  /** Sends 180 Ringing, or the early-media response, to the caller. */
  ringBack(legId: string, early?: EarlyMedia): void;
  /**
   * Sends 200 OK. If the SIP engine is unavailable, waits for the INVITE to be redelivered, because the caller is still
   * there.
   * @returns Whether the response was sent; false if the caller has gone, which is reported as `ended`.
   */
  answer(legId: string, sdp: string): Promise<boolean>;
  /**
   * Rejects an INVITE.
   * @param retryAfterSeconds How long the client should send its requests elsewhere (RFC 3261 20.33).
   * @param reason Why the call is forbidden, for the log entry of a 403.
   */
  refuse(legId: string, status: number, retryAfterSeconds?: number, reason?: string): void;
  /**
   * Passes an emergency that this node cannot serve to the engine's fallback table: first the partner, then the
   * external number. The leg is reported as `ended`. Has no effect on other calls.
   */
  sendElsewhere(legId: string): void;
  /**
   * Arms the fallback for a caller who hears ringback: the engine reroutes the call if this process hangs for 2 s
   * before answering (rule 19b).
   */
  keepServing(legId: string): void;
  /** Reports that the party sends audio. For at least 30 s, a missing ACK, response or session refresh does not end the leg. */
  keepDialog(legId: string): void;
  /**
   * Sends an INVITE. If the SIP engine crashes and restarts, the callee is rung again rather than reported as failed.
   */
  call(outgoing: OutgoingCall): void;
  /**
   * Asks a ringing phone to answer: by NOTIFY if it offers the `talk` event, otherwise by replacing the INVITE with one
   * that requests auto-answer. A phone that supports neither keeps ringing.
   * @returns false if no device is ringing yet.
   */
  answerRemotely(legId: string): boolean;
  /**
   * Asks a phone to resume a call that it has put on hold.
   * @returns false if the phone has not offered the `talk` event to this process.
   */
  resumeRemotely(legId: string): boolean;
  /** Ends a leg with CANCEL, BYE or a rejection, as appropriate. Idempotent; the leg produces no further events. */
  end(legId: string, isTaken?: boolean): void;
  /**
   * Sends a re-INVITE.
   * @param sdp The offer; defaults to the SDP last sent.
   * @param hasNewTypes Keeps the offer's payload types instead of giving its codecs their earlier ones.
   * @returns The SDP answer.
   * @throws SIGNALLING_REFUSED with the status, or SIGNALLING_GONE.
   */
  renegotiate(legId: string, sdp: string | undefined, hasNewTypes?: boolean): Promise<string>;
  /** Checks that the remote party still has the dialog, without changing it. If not, the leg is reported as `ended`. */
  probeDialog(legId: string): void;
  /**
   * Like `probeDialog`, but only a 481 ends the leg, never a timeout. It sends an UPDATE, because a party may answer
   * OPTIONS without looking for the dialog. Never rejects.
   */
  confirmDialog(legId: string): Promise<void>;
  /**
   * Sends an OPTIONS within the dialog. The leg ends only if the party confirms that it has no such dialog. Never rejects.
   * @returns `responded` for any response from the remote party, whatever its status; `silent` if the request timed out or
   *   could not be delivered; `notAsked` if the SIP engine is unavailable.
   */
  pingDialog(legId: string): Promise<'responded' | 'silent' | 'notAsked'>;
  /**
   * Tells a phone who is at the other end, with P-Asserted-Identity in an UPDATE and in all later re-INVITEs.
   * @returns The status of the response.
   * @throws SIGNALLING_REFUSED or SIGNALLING_GONE if there is no response.
   */
  sendIdentity(legId: string, identity: Identity): Promise<number>;
  /** Sends a DTMF digit by INFO (application/dtmf-relay). */
  sendDtmf(legId: string, key: string, durationMs: number): void;
  /** Sends a NOTIFY with the progress of a transfer. */
  notifyReferral(legId: string, status: number): void;
  /** Sends a NOTIFY on a subscription. Does nothing if the subscription is not active. */
  notify(subscriptionId: string, notice: Notice): void;
  /** Drops the subscriptions of a local address that has moved to the partner, without notifying the subscribers. */
  forgetSubscriptions(localAddress: string): void;
  /**
   * Sends a REGISTER to a carrier.
   * @returns The status (408 if there was no response) and the granted expiry.
   */
  register(registration: OutgoingRegistration): Promise<RegistrationAnswer>;
  /** Sends an out-of-dialog OPTIONS. */
  probe(uri: string, options?: ProbeOptions): Promise<ProbeAnswer>;
  /**
   * Sends an out-of-dialog NOTIFY with `Event: check-sync`, which makes a desk phone fetch its configuration.
   * @param credentials Answer the phone's challenge, if it sends one.
   */
  checkSync(uri: string, credentials: Credentials | undefined): Promise<ProbeAnswer>;
}
