/**
 * Detects whether the partner's VRRP advertisements reach this node. keepalived cannot report this, because it does not
 * listen in the FAULT state.
 */
export interface HeartbeatPort {
  /**
   * Listens for less than a second.
   * @param homeNodeId The home node of the service address.
   * @returns Whether an advertisement for this address arrived from the partner.
   */
  isHeard(homeNodeId: string): Promise<boolean>;
}
