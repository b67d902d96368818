/**
 * Commands and events of the user agent process, one JSON object per line. A command has `id` and `do`; its reply has
 * the same `id` and a `result` or `error`; an event has `event` and no `id`.
 */
import type { Subscriber } from './carrier-registrar.js';
import type { HeaderLines } from './sip-text.js';
import type { HostPort, WireCertificate, WireProtocol } from './sip-wire.js';
import type { OfferedCodec } from './ua-sdp.js';
import type { Policy } from './user-agent.js';

export interface OpenUaCommand {
  /** Name of the user agent, and the default for `user`. */
  readonly agent: string;
  readonly user?: string;
  readonly address: string;
  /** Default: a free port. */
  readonly port?: number;
  readonly protocol?: WireProtocol;
  /** Server certificate for inbound connections with `tls`. */
  readonly certificate?: WireCertificate;
  /** Registrar and outbound proxy. */
  readonly server: HostPort;
  /** A second registrar to register with at the same time. */
  readonly backup?: HostPort;
  /**
   * Further servers. The user agent registers with all of them, and a call goes to the next one after a 503 or a
   * timeout. A carrier that has this list, even an empty one, first tries the contacts that are registered with it.
   */
  readonly fallbacks?: readonly HostPort[];
  /** After the last server, a call tries the silent ones again until it is cancelled. Default: it waits for the last. */
  readonly retriesServers?: boolean;
  readonly password?: string;
  /** UUID of the device, for +sip.instance (RFC 5626). */
  readonly instance?: string;
  /** reg-id of the flow, used with `instance`. Default: 1. */
  readonly regId?: number;
  /** Frequency of the tone to send: a multiple of 50 from 300 to 3400, or 0 for silence. */
  readonly hz?: number;
  /** Sends one RTP packet every this many 20 ms ticks; 0 sends none. Default: 1. */
  readonly rtpEvery?: number;
  /** Sequence number of the first RTP packet. Default: random. A value near 65535 forces an early wraparound. */
  readonly firstSequence?: number;
  /** Drops one in this many outgoing packets. Default: no loss. */
  readonly loseEvery?: number;
  /** Interval between RTCP reports. Default: no RTCP. */
  readonly rtcpIntervalMs?: number;
  /** In order of preference. Default: PCMA, PCMU. */
  readonly codecs?: readonly OfferedCodec[];
  /** For a carrier: the account that may register with it. */
  readonly subscriber?: Subscriber;
  /** Offers SRTP. */
  readonly isSecure?: boolean;
  /** Keeps a call's first SRTP keys whatever later SDPs say, and drops replayed packets, as baresip 1.0.0 does. */
  readonly isStrictSrtp?: boolean;
  /**
   * How the phone can be answered remotely. `header`: an INVITE with `answer-after=0`. `talk`, the default: that or a
   * NOTIFY with the `talk` event.
   */
  readonly remoteAnswer?: 'talk' | 'header' | 'none';
  /** Demands its own password for a `check-sync` NOTIFY, as a Grandstream does by default. */
  readonly challengesResync?: boolean;
  /** Default: ring. */
  readonly policy?: Policy;
}

export interface CallCommand {
  readonly agent: string;
  /** A number, or a `sip:` URI that includes the destination. */
  readonly to: string;
  /** User part of To, if it differs from the Request-URI. */
  readonly dialled?: string;
  /** User part of From, for the carrier. */
  readonly from?: string;
  /** Extra headers, such as P-Asserted-Identity. */
  readonly headers?: HeaderLines;
  readonly rtpEvery?: number;
  /** Sends the INVITE without SDP, so that the callee makes the offer. */
  readonly isDelayedOffer?: boolean;
  /** Measured from the answer. */
  readonly hangUpAfterMs?: number;
}

export type UaCommand =
  /** Returns the local address of the new user agent. */
  | ({ readonly do: 'open' } & OpenUaCommand)
  /** Closes the user agent without any signalling, and frees its name. */
  | { readonly do: 'close'; readonly agent: string }
  | { readonly do: 'closeAll' }
  /** Returns the final status. `expires` is in seconds and defaults to 120; 0 unregisters. */
  | { readonly do: 'register'; readonly agent: string; readonly expires?: number }
  /**
   * Returns the final status. `event` is a package such as `dialog`. `expires` is in seconds; 0 fetches the state once.
   */
  | {
      readonly do: 'subscribe';
      readonly agent: string;
      readonly to: string;
      readonly event: string;
      readonly expires: number;
    }
  /** Returns the received NOTIFYs in order. */
  | { readonly do: 'notices'; readonly agent: string }
  /** Returns the registrations that the user agent has accepted, in order. */
  | { readonly do: 'registrations'; readonly agent: string }
  | { readonly do: 'policy'; readonly agent: string; readonly policy: Policy }
  /** Returns the ID of the new call. */
  | ({ readonly do: 'call' } & CallCommand)
  /** Returns the call reports. */
  | { readonly do: 'calls'; readonly agent: string }
  | { readonly do: 'allCalls' }
  /** Returns totals over all calls. */
  | { readonly do: 'totals' }
  /** Returns the time on the clock that reports use, which differs from the clocks of other processes. */
  | { readonly do: 'now' }
  /** Returns the process's longest stall in ms since this was last asked. It is measured only while a call is up. */
  | { readonly do: 'stall' }
  /** Forgets ended calls and returns their final reports. */
  | { readonly do: 'forgetEnded' }
  /** `report` returns the call report, `invite` the received INVITE, and `reinvite` the final status. */
  | {
      readonly do: 'answer' | 'hangUp' | 'reinvite' | 'reset' | 'report' | 'invite' | 'listen';
      readonly call: string;
    }
  /** Skips RTP sequence numbers over the next few packets; 65,536 make one rollover. */
  | { readonly do: 'skip'; readonly call: string; readonly numbers: number }
  | { readonly do: 'reject'; readonly call: string; readonly status: number }
  /** Returns the final status of the re-INVITE. */
  | {
      readonly do: 'hold';
      readonly call: string;
      readonly isHolding: boolean;
      readonly direction?: 'sendonly' | 'inactive';
    }
  /** Returns the final status of the REFER. `replaced` is a call of the same process, for an attended transfer. */
  | { readonly do: 'refer'; readonly call: string; readonly to: string; readonly replaced?: string }
  /** Sends any other in-dialog request and returns its final status. */
  | {
      readonly do: 'ask';
      readonly call: string;
      readonly method: string;
      readonly headers?: HeaderLines;
      readonly body?: string;
    }
  /** Sends DTMF digits of 100 ms each, three per second. Replies once all have been sent. */
  | { readonly do: 'press'; readonly call: string; readonly keys: string }
  /** Sends mu-law audio, given in base64, instead of the tone. `say` replaces unsent audio and `stream` appends to it. */
  | { readonly do: 'say' | 'stream'; readonly call: string; readonly audio: string };

export interface Totals {
  readonly calls: number;
  readonly sent: number;
  readonly received: number;
  readonly lost: number;
  readonly refused: number;
  readonly longestGapMs: number;
}

export type CallEvent =
  | { readonly event: 'incoming'; readonly caller: string; readonly dialled: string; readonly uri: string }
  | { readonly event: 'ringing' | 'up' | 'held' | 'resumed' }
  | { readonly event: 'over'; readonly status: number; readonly by: 'us' | 'them' }
  /** A DTMF digit from the peer. */
  | { readonly event: 'key'; readonly key: string }
  /** After `listen`: the mu-law audio of one received packet, in base64. */
  | { readonly event: 'audio'; readonly audio: string }
  /** Progress of a transfer that this user agent requested. */
  | { readonly event: 'referred'; readonly status: number }
  /** The target of a received REFER. */
  | { readonly event: 'referredTo'; readonly uri: string };

interface EventOrigin {
  readonly agent: string;
  /** CLOCK_MONOTONIC. */
  readonly atMs: number;
}

export type UaEvent =
  | (EventOrigin & { readonly call: string } & CallEvent)
  | (EventOrigin & { readonly event: 'registered'; readonly status: number })
  /** Handling a message or an incoming call threw an error. */
  | (EventOrigin & { readonly event: 'fault'; readonly text: string });
