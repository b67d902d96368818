/** A message that has been acknowledged and waits in the store to be indexed (docs/adr/0104). */
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { InboundMessage } from '../../connectors/his-adapter.js';

export type SiteLocation = 'site' | 'dr';

export interface QueuedMessage extends Pick<InboundMessage, 'type' | 'text' | 'events'> {
  readonly interfaceId: string;
  /** The message's key in the message log and in the review list. */
  readonly digest: string;
  /** The node that received it. */
  readonly nodeId: string;
  readonly receivedWallMs: number;
  readonly eventWallMs: number;
  /** The message as it arrived, in base64, so that a review can read it again with other settings. */
  readonly hl7?: string | undefined;
}

const FIELD = 'his_queue.sealed';

/** Even positions are the primary site's and odd ones the DR site's, so the two queues never collide in a merge. */
export const locationOf = (position: number): SiteLocation => (position % 2 === 0 ? 'site' : 'dr');

/** Returns the first position of a location after `last`. It follows the clock, so the nodes seldom need to ask for it. */
export function nextPosition(last: number, wallMs: number, location: SiteLocation): number {
  const position = Math.max(last + 1, 2 * Math.floor(wallMs));
  return locationOf(position) === location ? position : position + 1;
}

/** The ciphertext includes the position, so a writer without the key cannot move the message to another one. */
export function encryptMessage(dataKey: DataKeyPort, position: number, json: string): string {
  return dataKey.encrypt(FIELD, `${String(position)} ${json}`);
}

/**
 * Returns undefined for a row that is forged or has been moved.
 * @throws DATA_KEY_WRONG, DATA_KEY_MISSING
 */
export function findMessage(
  dataKey: DataKeyPort,
  position: number,
  encrypted: string,
): QueuedMessage | undefined {
  const [text, prefix] = [dataKey.findDecrypted(FIELD, encrypted), `${String(position)} `];
  return text?.startsWith(prefix) === true
    ? (JSON.parse(text.slice(prefix.length)) as QueuedMessage)
    : undefined;
}
