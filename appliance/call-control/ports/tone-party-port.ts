/** An RTP endpoint that sends one tone and detects others (media/tone-party.ts). */
export interface TonePartyPort {
  /** This endpoint's SDP, used as both offer and answer. */
  readonly sdp: string;
  /** Sends the tone to the address in this SDP until the endpoint is closed. */
  sendToneTo(sdp: string): void;
  /** Sends the audio that arrives back to the address in this SDP, a moment later, and reports each packet. */
  echoTo(sdp: string, onPacket: () => void): void;
  /** Calls `listener` once, when the tone has lasted long enough to rule out noise. Register it before audio can arrive. */
  onHeard(hz: number, listener: () => void): void;
  /** Replaces the tone with DTMF tones, then with `counted`, and from then on with `lastHz`. */
  sendPattern(keys: string, counted: { readonly hz: number; readonly forMs: number }, lastHz: number): void;
  /** Calls `listener` for each key that arrives as a DTMF tone from now on. */
  onKey(listener: (key: string) => void): void;
  /** Returns how much of a tone has arrived. */
  heardMs(hz: number): number;
  close(): void;
}
