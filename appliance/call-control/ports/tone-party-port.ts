/** An RTP endpoint that sends one tone and detects others (media/tone-party.ts). */
export interface TonePartyPort {
  /** This endpoint's SDP, used as both offer and answer. */
  readonly sdp: string;
  /** Sends the tone to the address in this SDP until the endpoint is closed. */
  sendToneTo(sdp: string): void;
  /** Calls `listener` once, when the tone has lasted long enough to rule out noise. Register it before audio can arrive. */
  onHeard(hz: number, listener: () => void): void;
  close(): void;
}
