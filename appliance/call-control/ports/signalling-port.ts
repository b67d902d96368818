/**
 * What call control asks of SIP, and what it hears. A *leg* is one dialog, or an INVITE that may become one, under the
 * id that call control gives it. No method waits for the network and none throws for what the network does: what came
 * of it is told to the listener.
 */

/** What the other side says before it answers: its ringing tone, or why nobody can be reached (RFC 3960). */
export interface EarlyMedia {
  /** 183 or 180: with the latter a phone may ring by itself. */
  readonly status: number;
  readonly sdp: string;
}

/** Where a message came from. */
export interface Source {
  readonly address: string;
  readonly port: number;
  readonly protocol: string;
}

export interface IncomingCall {
  readonly callId: string;
  readonly sipCallId: string;
  readonly legId: string;
  readonly source: Source;
  /** At which the peer listens, by its own word: over a connection the port of `source` is any one. */
  readonly listeningPort: number;
  /** Address of ours that it came to. */
  readonly localAddress: string;
  /** Whose password the engine has checked; undefined for peers that are not asked. */
  readonly user: string | undefined;
  /** User part of the Request-URI. */
  readonly dialled: string;
  /** User part of To: what was dialled, when the Request-URI is our own Contact at a carrier. */
  readonly to: string;
  /** What the peer says about itself: P-Asserted-Identity, else From; empty: nothing. Believed of trunks only. */
  readonly claimedNumber: string;
  /** The caller wants it to be shown to nobody. */
  readonly isPrivate: boolean;
  /** Empty when the offer is to come from us (RFC 3261 13.2.1). */
  readonly sdp: string;
  /** He has sent something else, and wants it to be understood (RFC 3261 8.2.3). */
  readonly isUnreadable?: boolean;
  /** The call in which it is to take somebody's place (RFC 3891). */
  readonly replaced?: ReplacedDialog | undefined;
  /** How long it has been here already: more than some milliseconds when there is too much to do. */
  readonly waitedMs: number;
}

export interface RegisterContact {
  readonly uri: string;
  /** Undefined: nothing was said (RFC 3261 10.2.1.1). */
  readonly expiresSeconds: number | undefined;
  /** `+sip.instance` and `reg-id` (RFC 5626); two flows of one phone share the instance. */
  readonly instance: string | undefined;
  readonly regId: number | undefined;
}

export interface RegisterRequest {
  /** Whose password it has. */
  readonly user: string;
  /** User part of To: whose phone it says that it is. */
  readonly aor: string;
  /** `Contact: *` with `Expires: 0`: all of them go. */
  readonly isRemoveAll: boolean;
  readonly contacts: readonly RegisterContact[];
  readonly sipCallId: string;
  readonly cseq: number;
  readonly source: Source;
}

export interface RegisterAnswer {
  readonly status: number;
  /** Of a 423. */
  readonly minExpiresSeconds?: number;
  /** What is registered now (RFC 3261 10.3 step 8). */
  readonly contacts: readonly { readonly uri: string; readonly expiresSeconds: number }[];
}

/** What a Replaces names, as the phone writes it (RFC 3891 6.1). */
export interface ReplacedDialog {
  readonly sipCallId: string;
  readonly toTag: string;
  readonly fromTag: string;
}

/** Whom a REFER points at (RFC 3515). */
export interface Referral {
  /** User part of the Refer-To URI. */
  readonly number: string;
  /** Of an attended transfer: the dialog in which the party was consulted. */
  readonly replaced: ReplacedDialog | undefined;
}

export type LegEvent =
  | { readonly kind: 'ringing'; readonly legId: string; readonly early?: EarlyMedia }
  /** Whoever is called has not said a word yet, not even 100: told every 2 s until he does. */
  | { readonly kind: 'unheard'; readonly legId: string }
  | { readonly kind: 'answered'; readonly legId: string; readonly sdp: string }
  /**
   * @property status of the final response; 408: nobody said anything
   * @property forwardTo number to which a phone that was rung sends its callers
   */
  | {
      readonly kind: 'failed';
      readonly legId: string;
      readonly status: number;
      readonly forwardTo?: string | undefined;
    }
  /** A key, by INFO (application/dtmf-relay); those in the media are the relay's to tell. */
  | { readonly kind: 'key'; readonly legId: string; readonly key: string }
  /** Hung up, cancelled, or given up by the engine. @property cause `Reason` text, for the record */
  | {
      readonly kind: 'ended';
      readonly legId: string;
      readonly cause: string;
      /** Nobody has hung up: the way to him is gone, or the other side has forgotten the call. */
      readonly isLost?: boolean;
    };

export interface SignallingListener {
  /**
   * @param sipCallId of the INVITE; one that an earlier process has had comes again
   * @param isRelayed the partner's engine sent it, because nobody answers there
   * @returns the id of the call; its first leg is `<call id>-0`
   */
  callIdFor(sipCallId: string, isRelayed: boolean): string;
  onIncoming(call: IncomingCall): void;
  onLeg(event: LegEvent): void;
  /**
   * @param ours what the party was offered or answered last
   * @returns the answer, or the status with which it is refused
   */
  onRenegotiation(
    legId: string,
    sdp: string,
    ours: string,
  ): Promise<{ readonly sdp: string } | { readonly status: number }>;
  /** @returns who we are for the carrier of the party; undefined for a phone, and for a carrier that wants no password */
  credentialsFor(legId: string): Credentials | undefined;
  /** The party asks what we offer. @param ours as above @returns the offer; its answer comes as an offer of the party would */
  onOfferAsked(ours: string): string;
  /** @returns status of the answer to the REFER: 202, or why not */
  onReferral(legId: string, referral: Referral): number;
  onRegister(request: RegisterRequest): RegisterAnswer;
  /** A phone wants to be told. @property target user part of the Request-URI @returns 202, or a refusal */
  onSubscribe(asked: {
    readonly user: string | undefined;
    readonly target: string;
    readonly event: string;
  }): number;
  /** It is to be told at once. @param isResumed by another process, or at the partner, it has been told before */
  onSubscribed(subscriptionId: string, target: string, event: string, isResumed: boolean): void;
  /** It is to be told everything once more. */
  onRefreshed(subscriptionId: string): void;
  onUnsubscribed(subscriptionId: string): void;
  /** The engine is there, or is gone. */
  onEngine(isConnected: boolean): void;
}

export interface Credentials {
  readonly username: string;
  readonly password: string;
}

/** What a subscription is told. */
export interface Notice {
  readonly contentType: string;
  readonly body: string;
}

export interface OutgoingRegistration {
  /** SIP URI of the carrier. */
  readonly registrar: string;
  readonly aor: string;
  readonly contact: string;
  /** Address of ours to send from. */
  readonly localAddress: string;
  readonly expiresSeconds: number;
  readonly credentials: Credentials | undefined;
  /** The same for all registrations of one Contact, the number higher each time (RFC 3261 10.2). */
  readonly sipCallId: string;
  readonly cseq: number;
}

export interface OutgoingCall {
  readonly legId: string;
  /**
   * Devices ring at the same time; of one device the next contact is tried when the one before cannot be reached.
   * SIP URIs.
   */
  readonly devices: readonly (readonly string[])[];
  readonly sdp: string;
  /** Address of ours to call from; undefined: whichever is here. */
  readonly localAddress: string | undefined;
  /** Shown to whoever is called: a number or an extension, and a name for its display. */
  readonly from: { readonly number: string; readonly name: string | undefined };
  /** Further headers by name. */
  readonly headers: Readonly<Record<string, string>>;
  /** Of a trunk that asks for it. */
  readonly credentials: Credentials | undefined;
  /** Without a final response for so long it has failed: with 480 when somebody has been rung, with 408 when nobody was reached. */
  readonly ringMs: number;
  /** Another trunk would be tried: silence is not waited for until the end. */
  readonly hasBackup?: boolean;
  /** Monotonic: until then whoever says that he is busy may be so with the INVITE of a process that has died. */
  readonly oldInviteUntilMs?: number;
}

export interface ProbeAnswer {
  /** 408: no answer. */
  readonly status: number;
  /** Nobody was asked: the certificate that is there is not one that we believe. */
  readonly isUntrusted: boolean;
}

export interface SignallingPort {
  /**
   * Answers a caller who has offered nothing (RFC 3261 13.2.1).
   * @returns what he answers to our offer; undefined: he has gone
   */
  answerWithOffer(legId: string, offer: string): Promise<string | undefined>;
  /** Address of ours in the dialog; undefined: there is none yet. */
  addressOf(legId: string): string | undefined;
  /** What the party was offered or answered last; undefined: nothing yet. */
  toldTo(legId: string): string | undefined;
  /** Somebody else goes on with the leg: nothing is sent, nothing is heard of it any more. */
  forget(legId: string): void;
  /**
   * Takes the dialogs of the process before, or of the node whose address has come here; what was not answered yet is
   * ended. Subscriptions go on by themselves.
   * @param findCaller the leg of a caller by the Call-ID of his INVITE: one who was being answered at that moment is not noted
   * with his dialog yet
   * @param homes whose service addresses they are at; absent: all that are here
   * @returns legs that are there now; those that nobody wants are to be ended
   */
  adoptLegs(
    findCaller: (sipCallId: string) => string | undefined,
    homes?: ReadonlySet<string>,
  ): Promise<ReadonlySet<string>>;
  /** @returns the leg that it names, if it is one of ours */
  findReplaced(replaced: ReplacedDialog): string | undefined;
  /** What `takeLeg` needs, here or at the partner. @throws SIGNALLING_GONE, or the engine's refusal */
  readLeg(legId: string): Promise<object>;
  /**
   * The leg belongs to this service address from now on; the other side is to be told by `renegotiate`.
   * @throws the engine's refusal
   */
  takeLeg(legId: string, record: object, home: string): Promise<void>;
  /** It has been taken elsewhere. */
  giveLeg(legId: string): void;
  /** 180 to whoever called. */
  ringBack(legId: string, early?: EarlyMedia): void;
  /**
   * 200. While the SIP engine is away it waits: the caller is still there, and his INVITE comes again.
   * @returns whether it is out; false when the caller has gone meanwhile, which is told as `ended`
   */
  answer(legId: string, sdp: string): Promise<boolean>;
  /** @param retryAfterSeconds for which whoever is refused asks elsewhere (RFC 3261 20.33) */
  refuse(legId: string, status: number, retryAfterSeconds?: number): void;
  /**
   * An emergency that nobody here can serve now goes on by the engine's table: to the partner, then to the outside line. It is told
   * as `ended`. Of any other caller nothing comes of it.
   */
  sendElsewhere(legId: string): void;
  /** Of a caller who hears ringing: the same happens by itself when this process hangs for 2 s before his answer (rule 19b). */
  keepServing(legId: string): void;
  /** Rings anew when the SIP engine dies and is back: that is no failure of whoever is called. */
  call(outgoing: OutgoingCall): void;
  /** CANCEL, BYE or a refusal, whichever fits; idempotent, and nothing is heard of the leg after it. */
  end(legId: string, isTaken?: boolean): void;
  /**
   * re-INVITE.
   * @param sdp undefined: what the other side was told last
   * @returns the answer
   * @throws SIGNALLING_REFUSED with the status, SIGNALLING_GONE
   */
  renegotiate(legId: string, sdp: string | undefined): Promise<string>;
  /** Asks the other side whether it still has the call, and changes nothing: one that has not is told as `ended`. */
  ask(legId: string): void;
  /** NOTIFY about a transfer. */
  notifyReferral(legId: string, status: number): void;
  /** NOTIFY of a subscription that is open; nothing for one that is not. */
  notify(subscriptionId: string, notice: Notice): void;
  /** This address of ours is elsewhere, and so are its subscriptions: nobody is told. */
  forgetSubscriptions(localAddress: string): void;
  /** REGISTER at a carrier. @returns the status, 408 for silence, and for how long it is registered */
  register(
    registration: OutgoingRegistration,
  ): Promise<{ readonly status: number; readonly expiresSeconds: number }>;
  /** OPTIONS outside of any dialog. */
  probe(uri: string): Promise<ProbeAnswer>;
}
