/**
 * The interface to the media relay for copying what one party sends. Features use `CallSession.taps` instead, which
 * keeps the copies attached. Errors and deadlines are those of media-port.ts.
 */

export interface RtpEndpoint {
  readonly address: string;
  readonly port: number;
}

export interface TapRequest {
  readonly mediaCallId: string;
  readonly legTag: string;
  readonly homeNodeId: string;
  /** Identifies the copy within the media call. Never reused. */
  readonly tapId: string;
  readonly destination: RtpEndpoint;
}

export interface PreparedTap {
  /** The address from which the copy will be sent. */
  readonly source: RtpEndpoint;
  /** Starts the packets. The partner learns of the copy with the next `MediaPort.persistCall`. */
  start(): Promise<void>;
}

export interface TapPort {
  /**
   * Prepares an unencrypted PCMA or PCMU copy of what a leg sends. It may also carry telephone events.
   * @returns undefined if the media call was restored from its record and the leg has made no offer or answer since.
   */
  prepare(request: TapRequest): Promise<PreparedTap | undefined>;
  /**
   * Removes all copies of a media call except those listed, including any that another process made.
   * @returns The IDs of the remaining copies that have been started.
   */
  removeExcept(mediaCallId: string, tapIds: readonly string[]): Promise<readonly string[]>;
}
