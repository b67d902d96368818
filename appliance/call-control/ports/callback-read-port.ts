/** Reads callback requests from the store, for what live state has lost or cannot know. */
import type { CallbackRecord } from '#cluster/store/cdr/cdr-port.js';

export interface CallbackReadPort {
  /**
   * Returns the pending callback requests, longest waiting first.
   * @param homeNodeId Home node of the service address on which the calls arrived.
   * @param beforeWallMs Only requests written before this wall-clock time are returned.
   * @throws STORE_UNAVAILABLE, STORE_NO_LEADER, STORE_NO_TABLES, STORE_REFUSED
   */
  findCallbacks(homeNodeId: string, beforeWallMs: number): Promise<readonly CallbackRecord[]>;
  /**
   * Returns those of these requests that have been served, given up, or continued under another ID.
   * @throws The same errors.
   */
  findFinished(entryIds: readonly string[]): Promise<readonly string[]>;
}
