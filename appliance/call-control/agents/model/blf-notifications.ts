/** NOTIFY bodies for BLF and MWI subscriptions. Pure. */
import type { Notice } from '../../ports/signalling-port.js';

/** Dialog states as named in RFC 4235 4.1.1: idle, ringing and in a call. */
export type BlfState = 'terminated' | 'early' | 'confirmed';

/**
 * Builds a dialog-info body for BLF.
 * @param extension Digits only, so it needs no escaping.
 * @param version Starts at 0 and increases with each notification (RFC 4235 4.1).
 */
export function dialogInfo(extension: string, state: BlfState, version: number): Notice {
  const entity = `sip:${extension}@localhost`;
  // Include a dialog for an idle seat too: some phones keep the BLF lit until they see a terminated dialog.
  const dialog = `<dialog id="${extension}" direction="recipient"><state>${state}</state></dialog>`;
  return {
    contentType: 'application/dialog-info+xml',
    body:
      '<?xml version="1.0"?>' +
      `<dialog-info xmlns="urn:ietf:params:xml:ns:dialog-info" version="${String(version)}" state="full" entity="${entity}">` +
      `${dialog}</dialog-info>`,
  };
}

/**
 * Builds a message-summary body for MWI (RFC 3842 3.5).
 * @param waiting The number of messages and pending callbacks.
 */
export function messageSummary(waiting: number): Notice {
  return {
    contentType: 'application/simple-message-summary',
    body: `Messages-Waiting: ${waiting > 0 ? 'yes' : 'no'}\r\nVoice-Message: ${String(waiting)}/0\r\n`,
  };
}
