/**
 * The engine's strings are *wire text*: one character per byte (latin1). String offsets therefore equal datagram
 * offsets, and unparsed data passes through unchanged. Only human-readable text (display names, reason phrases) and
 * text for applications is decoded as UTF-8 (RFC 3261 7.3.1: TEXT-UTF8).
 */
import { codeAt } from './code-at.js';

function hasBeyond(text: string, max: number): boolean {
  for (let index = 0; index < text.length; index += 1) if (codeAt(text, index) > max) return true;
  return false;
}

/** Unicode -> wire text. */
export function toWireText(text: string): string {
  return hasBeyond(text, 0x7f) ? Buffer.from(text, 'utf8').toString('latin1') : text;
}

/** Wire text -> Unicode. Invalid UTF-8 becomes U+FFFD. */
export function fromWireText(wire: string): string {
  return hasBeyond(wire, 0x7f) ? Buffer.from(wire, 'latin1').toString('utf8') : wire;
}

/**
 * Returns an independent copy. V8 keeps a whole string alive for any slice of it, so a 20-byte tag in a dialog would
 * retain its header line. Use it for anything that outlives the message.
 */
export function detachedText(wire: string): string {
  return Buffer.from(wire, 'latin1').toString('latin1');
}
