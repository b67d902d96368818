/**
 * Exchanges ownership records between the partners through live state. Ownership decisions never wait for these
 * methods.
 */
export interface OwnershipRecordsPort {
  /**
   * Reads this node's records, keyed by home node ID.
   * @throws LIVE_STATE_UNAVAILABLE
   */
  readOwn(): Promise<ReadonlyMap<string, string>>;
  /**
   * Reads the partner's records, keyed by home node ID. They come from the local replica, which stays readable when the
   * partner is down.
   * @throws LIVE_STATE_UNAVAILABLE
   */
  readPartner(): Promise<ReadonlyMap<string, string>>;
  /**
   * Writes records, keyed by home node ID. Other records are left unchanged.
   * @throws LIVE_STATE_UNAVAILABLE
   */
  publish(texts: ReadonlyMap<string, string>): Promise<void>;
}
