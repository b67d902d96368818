/** Manages service addresses on this node's network interface. */
export interface ServiceAddressPort {
  /** Adds the address if it is missing, and announces it on the LAN. Resolves once it is on the interface. */
  take(address: string): Promise<void>;
  /** Announces the address on the LAN if it is on the interface. */
  announce(address: string): void;
  /** Removes the address from the interface. Does nothing if it is absent. */
  drop(address: string): Promise<void>;
  /**
   * Resets the local connections of this address, so that their peers reconnect at once. This must happen before the
   * address is removed, because no reset can be sent afterwards. Never rejects.
   */
  resetConnections(address: string): Promise<void>;
  has(address: string): boolean;
}
